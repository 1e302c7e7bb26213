package dev.seaworthy.zoo;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.RunWatchdog;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.sweep.Sweeps;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Runs the scenarios of seeds, and their share of sweeps, in a broken simulator until one of them shows that it is
 * broken. A scenario that the good simulator fails in as well shows nothing of the bug, and the hunt goes on.
 *
 * <p>For any number of threads, one hunt each.
 */
public record ZooSearch(
        LongFunction<Scenario> ofSeed, Runs good, Budget budget, RunWatchdog limit, Predicate<String> wanted) {
    /** Includes one seed of the sweeps. */
    private static final int CONFIRMING_SEEDS = 50;

    private static final int VARIANTS = 500;

    /**
     * What a hunt may spend.
     *
     * @param cpuNanosMax the processor time after which no further run begins
     * @param sweeps whether a {@link PatchedRunner} also runs the sweeps' share of the seeds
     */
    public record Budget(long seedsMax, long cpuNanosMax, boolean sweeps) {}

    /**
     * A hunt.
     *
     * @param ofSeed the scenario of the nth seed, from 1
     * @param good the simulator without the bug
     * @param seedsMax how many seeds to try
     */
    public ZooSearch(LongFunction<Scenario> ofSeed, Runs good, long seedsMax) {
        this(ofSeed, good, seedsMax, RunWatchdog.DEFAULT);
    }

    public ZooSearch(LongFunction<Scenario> ofSeed, Runs good, long seedsMax, RunWatchdog limit) {
        this(ofSeed, good, new Budget(seedsMax, Long.MAX_VALUE, false), limit, property -> true);
    }

    public ZooSearch(LongFunction<Scenario> ofSeed, Runs good, Budget budget) {
        this(ofSeed, good, budget, RunWatchdog.DEFAULT, property -> true);
    }

    /**
     * The search for a replacement of a recording. It begins with variants of the recording, and skips the runs that
     * violate another property. The scenarios expect that failure, because a run would otherwise end at its cause.
     */
    public ZooSearch replacing(Reproducer old) {
        long variants = old.scenario() == null ? 0 : VARIANTS;
        return new ZooSearch(
                nth -> nth <= variants
                        ? ScenarioVariants.of(old.scenario(), nth)
                        : ofSeed.apply(nth - variants).expecting(old.expect()),
                good,
                budget,
                limit,
                old.expect().property()::equals);
    }

    /**
     * Hunts one bug.
     *
     * @param broken the simulator with the bug
     * @throws ZooPatchException if the broken modules do not fit those that were not compiled with them
     */
    public ZooResult hunt(ZooPatch patch, Runs broken) throws ZooPatchException {
        long cpuNanos = 0;
        long spoilt = 0;
        long tried = 0;
        while (tried < budget.seedsMax()
                && cpuNanos < budget.cpuNanosMax()
                && !Thread.currentThread().isInterrupted()) {
            tried++;
            Scenario scenario = ofSeed.apply(tried);
            TimedRun run = TimedRun.of(patch, limit, () -> broken.run(scenario, null));
            cpuNanos += run.cpuNanos();
            if (isWanted(run)) {
                if (good.run(scenario, null).isEmpty()) {
                    return new ZooResult(
                            patch, scenario.seed(), scenario, run.violation().get(), tried, cpuNanos, spoilt);
                }
                spoilt++;
            }
            Optional<SweepStep> sample =
                    Sweeps.after(scenario.seed()).filter(it -> budget.sweeps() && wanted.test(SweepStep.PROPERTY));
            if (sample.isPresent() && broken instanceof PatchedRunner runner) {
                TimedRun swept = TimedRun.of(patch, limit, runner, sample.get());
                cpuNanos += swept.cpuNanos();
                Optional<SweepStep> failed = swept.violation().flatMap(SweepStep::of);
                if (failed.isPresent()) {
                    if (Sweeps.run(failed.get()).violation().isEmpty()) {
                        return new ZooResult(
                                patch,
                                failed.get().seed(),
                                null,
                                swept.violation().get(),
                                tried,
                                cpuNanos,
                                spoilt);
                    }
                    spoilt++;
                }
            }
        }
        return new ZooResult(patch, 0, null, null, tried, cpuNanos, spoilt);
    }

    /**
     * Hunts one bug in a simulator that has run other bugs before. Its constants may stem from another patch or from
     * none, so a new simulator must confirm the result.
     *
     * @param fresh a simulator that has only ever had this bug
     */
    public ZooResult hunt(ZooPatch patch, Runs reused, Runs fresh) throws ZooPatchException {
        ZooResult result = hunt(patch, reused);
        if (result.isFound()) {
            boolean confirmed = isWanted(
                    result.step().isPresent() && fresh instanceof PatchedRunner runner
                            ? TimedRun.of(patch, limit, runner, result.step().get())
                            : TimedRun.of(patch, limit, () -> fresh.run(result.scenario(), null)));
            return confirmed ? result : hunt(patch, fresh);
        }
        // A wrong constant shows in the first seeds.
        Budget first = new Budget(Math.min(result.seeds(), CONFIRMING_SEEDS), Long.MAX_VALUE, budget.sweeps());
        ZooResult again = new ZooSearch(ofSeed, good, first, limit, wanted).hunt(patch, fresh);
        return again.isFound() ? again : result;
    }

    private boolean isWanted(TimedRun run) {
        return run.violation().map(Violation::property).filter(wanted).isPresent();
    }
}
