package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.CoreOptions;

/**
 * A machine's clock and initial software.
 *
 * @param offsetNanos what its clock shows at the start of the run
 * @param driftPpm how much faster than true time its clock runs, in parts per million; negative if slower
 * @param electionPriority as in {@link CoreOptions}: 0 for the machines that should lead
 * @param capabilities the capability bits of its release; {@link FaultKind#UPGRADE} sets all of them
 */
public record MachineSpec(long offsetNanos, int driftPpm, int electionPriority, int capabilities) {
    /** An accurate clock, the newest release, and the highest election priority. */
    public static final MachineSpec PLAIN = new MachineSpec(0, 0, 0, Capabilities.ALL);

    /** What a release needs to serve at every member. All published releases have it; some simulated ones do not. */
    private static final int SERVING = Capabilities.TRANSFER | Capabilities.SNAPSHOT | Capabilities.READ_INDEX;

    private static final int DRIFT_BOUND_PPM = 1_000_000;

    public MachineSpec {
        if (driftPpm <= -DRIFT_BOUND_PPM || driftPpm >= DRIFT_BOUND_PPM) {
            throw new IllegalArgumentException("a clock drifts by less than 1000000 ppm, not by " + driftPpm);
        }
        if (electionPriority < 0 || electionPriority > CoreOptions.PRIORITY_MAX) {
            throw new IllegalArgumentException("an election priority lies between 0 and " + CoreOptions.PRIORITY_MAX
                    + ", not at " + electionPriority);
        }
        if (capabilities < 0 || capabilities > 0xffff) {
            throw new IllegalArgumentException("capabilities are 16 bits, not " + capabilities);
        }
    }

    /** Whether a release with these capabilities can serve reads at followers, and hand over its leadership. */
    public static boolean canServe(int capabilities) {
        return Capabilities.have(capabilities, SERVING);
    }

    /** This machine with a release that can serve, which every server has had. */
    MachineSpec serving() {
        return new MachineSpec(offsetNanos, driftPpm, electionPriority, capabilities | SERVING);
    }
}
