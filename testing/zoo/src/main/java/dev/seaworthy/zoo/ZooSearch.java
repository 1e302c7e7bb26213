package dev.seaworthy.zoo;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.RunWatchdog;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Runs the scenarios of seeds in a broken simulator until one of them shows that it is broken. A scenario that the good
 * simulator fails in as well shows nothing of the bug, and the hunt goes on.
 *
 * <p>For any number of threads, one hunt each.
 */
public record ZooSearch(
        LongFunction<Scenario> ofSeed, Runs good, long seedsMax, RunWatchdog limit, Predicate<Violation> wanted) {
    private static final int CONFIRMING_SEEDS = 50;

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
        this(ofSeed, good, seedsMax, limit, violation -> true);
    }

    /**
     * The same search, but it skips the seeds that violate another property than that of this failure. The scenarios
     * expect it, because a run would otherwise end at the cause of the harm.
     */
    public ZooSearch expecting(FailureSignature failure) {
        return new ZooSearch(
                nth -> ofSeed.apply(nth).expecting(failure),
                good,
                seedsMax,
                limit,
                violation -> violation.property().equals(failure.property()));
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
        while (tried < seedsMax && !Thread.currentThread().isInterrupted()) {
            tried++;
            Scenario scenario = ofSeed.apply(tried);
            TimedRun run = TimedRun.of(patch, limit, () -> broken.run(scenario, null));
            cpuNanos += run.cpuNanos();
            if (run.violation().filter(wanted).isEmpty()) {
                continue;
            }
            if (good.run(scenario, null).isEmpty()) {
                return new ZooResult(
                        patch, scenario.seed(), scenario, run.violation().get(), tried, cpuNanos, spoilt);
            }
            spoilt++;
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
            boolean confirmed = TimedRun.of(patch, limit, () -> fresh.run(result.scenario(), null))
                    .violation()
                    .filter(wanted)
                    .isPresent();
            return confirmed ? result : hunt(patch, fresh);
        }
        // A wrong constant shows in the first seeds.
        ZooResult again =
                new ZooSearch(ofSeed, good, Math.min(seedsMax, CONFIRMING_SEEDS), limit, wanted).hunt(patch, fresh);
        return again.isFound() ? again : result;
    }
}
