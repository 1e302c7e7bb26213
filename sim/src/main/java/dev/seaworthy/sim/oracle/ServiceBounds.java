package dev.seaworthy.sim.oracle;

import dev.seaworthy.sim.scenario.Scenario;

/**
 * The times, in nanoseconds, within which a healthy majority must serve, whatever happens to the other members.
 *
 * @param electionNanos until it has a working leader
 * @param settleNanos from when a member follows that leader closely until its calls must succeed
 * @param callNanos until a call has succeeded
 * @param noisyCallNanos the same while messages get lost or are slow
 */
public record ServiceBounds(long electionNanos, long settleNanos, long callNanos, long noisyCallNanos) {
    /** The property that calls succeed. */
    public static final String AVAILABILITY = "Availability";

    private static final int CALL_UNITS = 1;

    /**
     * Each lost message may cost a heartbeat, or the pause before a retry. A slow cluster first has to adapt its
     * timeouts.
     */
    private static final int NOISY_CALL_UNITS = 3;

    /** The bounds that follow from the settings of a scenario. */
    public static ServiceBounds of(Scenario scenario) {
        long unitNanos = scenario.progressUnitNanos();
        return new ServiceBounds(
                LivenessOracle.LEADER_WITHIN_TIMEOUTS * unitNanos,
                unitNanos,
                (scenario.network().hasNoNoise()
                                        && unitNanos == scenario.limits().electionTimeoutMaxNanos()
                                ? CALL_UNITS
                                : NOISY_CALL_UNITS)
                        * unitNanos,
                NOISY_CALL_UNITS * unitNanos);
    }
}
