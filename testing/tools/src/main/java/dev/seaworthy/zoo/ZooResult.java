package dev.seaworthy.zoo;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sweep.SweepStep;
import java.util.Optional;

/**
 * How the hunt for one bug went.
 *
 * @param patch the bug
 * @param seed the one that showed it; 0 if none did
 * @param scenario that of the seed; null if there is none, or if a sweep has found the bug
 * @param violation what gave it away; null if nothing did
 * @param seeds how many seeds were run
 * @param cpuNanos CPU time of those runs and their sweeps; compiling is not in it
 * @param spoiltSeeds how many seeds proved nothing, because the good code fails in them too
 */
public record ZooResult(
        ZooPatch patch,
        long seed,
        Scenario scenario,
        Violation violation,
        long seeds,
        long cpuNanos,
        long spoiltSeeds) {
    private static final double NANOS_PER_SECOND = 1e9;

    public boolean isFound() {
        return violation != null;
    }

    /** The step that has found the bug, if a sweep has. */
    public Optional<SweepStep> step() {
        return Optional.ofNullable(violation).flatMap(SweepStep::of);
    }

    public double cpuSeconds() {
        return cpuNanos / NANOS_PER_SECOND;
    }
}
