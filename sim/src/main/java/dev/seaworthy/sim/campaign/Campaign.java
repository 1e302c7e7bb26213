package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs a range of seeds on several threads.
 *
 * <p>Threads take seeds in ascending order, one at a time, and finish every seed they take, so the seeds that were run
 * always form a contiguous range. A run that throws, or that exceeds the {@link RunWatchdog}, is recorded as a
 * {@link CrashViolation} and does not end the campaign. A campaign can run only once.
 */
@OutsideTheWorld
@ApiStatus.Internal
public final class Campaign {
    /** The maximum number of findings in a result; further violations are only counted. */
    public static final int FINDINGS_MAX = 100;

    private final LongFunction<RunResult> runs;
    private final CampaignPlan plan;
    private final LongSupplier nanoTime;
    private final LongSupplier threadNanos;
    private final CampaignProgress progress;
    private final AtomicLong nextSeed;
    private final Object progressLock = new Object();
    private boolean stopsWhenEndless;
    private LongFunction<Optional<CampaignResult>> extra = seed -> Optional.empty();

    /** The seeds that are done so far. Guarded by {@link #progressLock}. */
    private CampaignResult sum = CampaignResult.EMPTY;

    /**
     * Creates a campaign.
     *
     * @param simulator runs the seeds
     * @param plan which seeds to run, and how
     * @param nanoTime monotonic real time in nanoseconds; called by all threads
     * @param threadNanos how long the calling thread has been busy, in nanoseconds
     * @param progress notified after every seed
     */
    public Campaign(
            Simulator simulator,
            CampaignPlan plan,
            LongSupplier nanoTime,
            LongSupplier threadNanos,
            CampaignProgress progress) {
        this(
                seed -> simulator.run(simulator.scenario(seed, plan.portfolio()), null),
                plan,
                nanoTime,
                threadNanos,
                progress);
    }

    /** Creates a campaign of runs that need no {@link Simulator}. The plan's portfolio is ignored. */
    public Campaign(
            LongFunction<RunResult> runs,
            CampaignPlan plan,
            LongSupplier nanoTime,
            LongSupplier threadNanos,
            CampaignProgress progress) {
        this.runs = runs;
        this.plan = plan;
        this.nanoTime = nanoTime;
        this.threadNanos = threadNanos;
        this.progress = progress;
        this.nextSeed = new AtomicLong(plan.fromSeed());
    }

    /** Makes the thread that has run a seed also run what this function has for it, and adds the result. */
    public Campaign followingSeedsWith(LongFunction<Optional<CampaignResult>> extra) {
        this.extra = extra;
        return this;
    }

    /**
     * Runs all seeds, or as many as time permits.
     *
     * @throws InterruptedException if the calling thread is interrupted; runs in progress are then abandoned
     */
    public CampaignResult run() throws InterruptedException {
        return run(RunWatchdog.DEFAULT);
    }

    CampaignResult run(RunWatchdog limit) throws InterruptedException {
        long start = nanoTime.getAsLong();
        // More threads than seeds would be idle.
        int jobs = (int) Math.min(plan.jobs() - 1, plan.toSeed() - plan.fromSeed()) + 1;
        ExecutorService threads = Executors.newFixedThreadPool(jobs);
        try {
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < jobs; i++) {
                workers.add(threads.submit(() -> work(start, limit)));
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        } catch (ExecutionException failure) {
            throw new IllegalStateException("the campaign itself failed, not one of its runs", failure.getCause());
        } finally {
            threads.shutdownNow();
        }
        return new CampaignResult(
                sum.totals(), sum.violations(), sum.findings(), nanoTime.getAsLong() - start, sum.busyNanos());
    }

    /** The same, but begins no seed after a run has not ended, which has left its thread behind. */
    public CampaignResult runUntilEndless() throws InterruptedException {
        stopsWhenEndless = true;
        return run();
    }

    private void work(long start, RunWatchdog limit) {
        while (nanoTime.getAsLong() - start < plan.wallNanosMax()
                && !Thread.currentThread().isInterrupted()) {
            long seed = nextSeed.getAndIncrement();
            if (seed > plan.toSeed()) {
                break;
            }
            runOne(seed, limit)
                    .map(run -> extra.apply(seed).map(run::plus).orElse(run))
                    .ifPresent(this::add);
        }
    }

    /** Empty if the thread is interrupted. */
    private Optional<CampaignResult> runOne(long seed, RunWatchdog limit) {
        try {
            return Optional.of(limit.run(() -> timed(seed)));
        } catch (InterruptedException abandoned) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (Throwable failure) {
            if (stopsWhenEndless && failure instanceof EndlessRunException) {
                nextSeed.set(plan.toSeed() + 1);
            }
            return Optional.of(CampaignResult.ofCrash(seed, failure, 0));
        }
    }

    private CampaignResult timed(long seed) {
        long begun = threadNanos.getAsLong();
        RunResult result = runs.apply(seed);
        return CampaignResult.ofOne(result, threadNanos.getAsLong() - begun);
    }

    private void add(CampaignResult run) {
        synchronized (progressLock) {
            sum = sum.plus(run);
            progress.seedDone(sum.totals().seeds(), sum.totals().events(), sum.violations());
        }
    }
}
