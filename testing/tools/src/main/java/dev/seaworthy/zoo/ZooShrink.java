package dev.seaworthy.zoo;

import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.shrink.CandidateSearch;
import dev.seaworthy.sim.shrink.ShrinkProgress;
import dev.seaworthy.sim.shrink.ShrinkResult;
import dev.seaworthy.sim.shrink.Shrinker;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Optional;

/**
 * How small a scenario became that shows a bug.
 *
 * @param before the scenario that was found
 * @param shrunk what came of it
 * @param cpuNanos CPU time that took
 */
public record ZooShrink(Scenario before, ShrinkResult shrunk, long cpuNanos) {
    private static final double NANOS_PER_SECOND = 1e9;

    /**
     * Shrinks what a hunt has found, on the caller's thread. The result fails with the bug, and passes without it.
     *
     * @param reused a simulator with the bug that is already warm, but may have kept constants of other bugs
     * @param fresh a simulator that has only ever had this bug
     * @param triesMax the number of candidates after which shrinking ends
     */
    public static ZooShrink of(ZooResult found, Runs reused, Runs fresh, long triesMax) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        Runs confirmed = (scenario, listener) -> fresh.run(scenario, listener)
                .filter(violation -> CrashViolation.orViolation(new RaftSimulator(), scenario, null)
                        .isEmpty());
        // Confirming every candidate is slow, and rarely necessary.
        ShrinkResult shrunk = shrink(found, reused, triesMax)
                .filter(result -> confirmed
                        .run(result.scenario(), null)
                        .filter(violation -> violation.isAs(result.scenario().expect()))
                        .isPresent())
                .or(() -> shrink(found, confirmed, triesMax))
                .orElseThrow(() -> new IllegalStateException("seed " + found.seed() + " fails no more"));
        return new ZooShrink(found.scenario(), shrunk, threads.getCurrentThreadCpuTime() - start);
    }

    private static Optional<ShrinkResult> shrink(ZooResult found, Runs runs, long triesMax) {
        return new Shrinker(runs, CandidateSearch.IN_TURN, ShrinkProgress.NONE, triesMax).shrink(found.scenario());
    }

    public double cpuSeconds() {
        return cpuNanos / NANOS_PER_SECOND;
    }

    /** How many faults and actions a scenario has. */
    public static int faults(Scenario scenario) {
        return scenario.faults().size() + scenario.actions().size();
    }
}
