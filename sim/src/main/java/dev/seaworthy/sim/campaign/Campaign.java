package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Runs a range of seeds on several threads.
 *
 * <p>Threads take seeds in ascending order, one at a time, and finish every seed they take, so the seeds that were run
 * always form a contiguous range. A run that throws, or that exceeds the {@link RunWatchdog}, is recorded as a
 * {@link CrashViolation} and does not end the campaign. A campaign can run only once.
 */
@OutsideTheWorld
public final class Campaign {
    /** The maximum number of findings in a result; further violations are only counted. */
    public static final int FINDINGS_MAX = 100;

    private final LongFunction<RunResult> runs;
    private final CampaignPlan plan;
    private final LongSupplier nanoTime;
    private final LongSupplier threadNanos;
    private final CampaignProgress progress;
    private final RunWatchdog limit;
    private final AtomicLong nextSeed;
    private final Object progressLock = new Object();
    private boolean stopsWhenEndless;
    private long seedsDone;
    private long eventsDone;
    private long violationsFound;

    /** A run, and how long it kept its thread busy. */
    private record Timed(RunResult result, long nanos) {}

    /** Creates a campaign that takes the real time of its runs for the time they kept their threads busy. */
    public Campaign(Simulator simulator, CampaignPlan plan, LongSupplier nanoTime, CampaignProgress progress) {
        this(simulator, plan, nanoTime, nanoTime, progress);
    }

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
        this(simulator, plan, nanoTime, threadNanos, progress, RunWatchdog.DEFAULT);
    }

    /** Creates a campaign of runs that need no {@link Simulator}. The plan's portfolio is ignored. */
    public Campaign(
            LongFunction<RunResult> runs,
            CampaignPlan plan,
            LongSupplier nanoTime,
            LongSupplier threadNanos,
            CampaignProgress progress) {
        this(runs, plan, nanoTime, threadNanos, progress, RunWatchdog.DEFAULT);
    }

    Campaign(
            Simulator simulator,
            CampaignPlan plan,
            LongSupplier nanoTime,
            LongSupplier threadNanos,
            CampaignProgress progress,
            RunWatchdog limit) {
        this(
                seed -> simulator.run(simulator.scenario(seed, plan.portfolio()), null),
                plan,
                nanoTime,
                threadNanos,
                progress,
                limit);
    }

    private Campaign(
            LongFunction<RunResult> runs,
            CampaignPlan plan,
            LongSupplier nanoTime,
            LongSupplier threadNanos,
            CampaignProgress progress,
            RunWatchdog limit) {
        this.runs = runs;
        this.plan = plan;
        this.nanoTime = nanoTime;
        this.threadNanos = threadNanos;
        this.progress = progress;
        this.limit = limit;
        this.nextSeed = new AtomicLong(plan.fromSeed());
    }

    /**
     * Runs all seeds, or as many as time permits.
     *
     * @throws InterruptedException if the calling thread is interrupted; runs in progress are then abandoned
     */
    public CampaignResult run() throws InterruptedException {
        long start = nanoTime.getAsLong();
        TotalsAccumulator sum = new TotalsAccumulator();
        // More threads than seeds would be idle.
        int jobs = (int) Math.min(plan.jobs() - 1, plan.toSeed() - plan.fromSeed()) + 1;
        ExecutorService threads = Executors.newFixedThreadPool(jobs);
        try {
            List<Future<TotalsAccumulator>> workers = new ArrayList<>();
            for (int i = 0; i < jobs; i++) {
                workers.add(threads.submit(() -> work(start)));
            }
            for (Future<TotalsAccumulator> worker : workers) {
                sum.add(worker.get());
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

    private TotalsAccumulator work(long start) {
        TotalsAccumulator tally = new TotalsAccumulator();
        while (nanoTime.getAsLong() - start < plan.wallNanosMax()
                && !Thread.currentThread().isInterrupted()) {
            long seed = nextSeed.getAndIncrement();
            if (seed > plan.toSeed()) {
                break;
            }
            runOne(seed, tally);
        }
        return tally;
    }

    private void runOne(long seed, TotalsAccumulator tally) {
        RunResult result;
        try {
            Timed run = limit.run(() -> timed(seed));
            tally.addBusy(run.nanos());
            result = run.result();
        } catch (InterruptedException abandoned) {
            Thread.currentThread().interrupt();
            return;
        } catch (Throwable failure) {
            if (stopsWhenEndless && failure instanceof EndlessRunException) {
                nextSeed.set(plan.toSeed() + 1);
            }
            tally.addCrash(new Finding(seed, CrashViolation.of(failure)));
            report(0, true);
            return;
        }
        tally.add(result);
        report(result.events(), result.violation().isPresent());
    }

    private Timed timed(long seed) {
        long begun = threadNanos.getAsLong();
        RunResult result = runs.apply(seed);
        return new Timed(result, threadNanos.getAsLong() - begun);
    }

    private void report(long events, boolean violated) {
        synchronized (progressLock) {
            seedsDone++;
            eventsDone += events;
            violationsFound += violated ? 1 : 0;
            progress.seedDone(seedsDone, eventsDone, violationsFound);
        }
    }
}
