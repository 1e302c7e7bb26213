package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.CoreOptions;

/**
 * A machine's clock and election priority.
 *
 * @param offsetNanos what its clock shows at the start of the run
 * @param driftPpm how much faster than true time its clock runs, in parts per million; negative if slower
 * @param electionPriority as in {@link CoreOptions}: 0 for the machines that should lead
 */
public record MachineSpec(long offsetNanos, int driftPpm, int electionPriority) {
    /** An accurate clock, and the highest election priority. */
    public static final MachineSpec PLAIN = new MachineSpec(0, 0, 0);

    private static final int DRIFT_BOUND_PPM = 1_000_000;

    public MachineSpec {
        if (driftPpm <= -DRIFT_BOUND_PPM || driftPpm >= DRIFT_BOUND_PPM) {
            throw new IllegalArgumentException("a clock drifts by less than 1000000 ppm, not by " + driftPpm);
        }
        if (electionPriority < 0 || electionPriority > CoreOptions.PRIORITY_MAX) {
            throw new IllegalArgumentException("an election priority lies between 0 and " + CoreOptions.PRIORITY_MAX
                    + ", not at " + electionPriority);
        }
    }
}
