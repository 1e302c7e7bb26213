package dev.seaworthy.sim.scenario;

import org.jetbrains.annotations.ApiStatus;

/**
 * What takes a server to decisions that the usual workloads do not reach.
 *
 * @param operationPercent the share of operations that are bursts of equal calls, or calls that must be rejected
 * @param stepNanos how long each step of a large command takes before the heal
 */
@ApiStatus.Internal
public record StressSpec(int operationPercent, long stepNanos) {
    public StressSpec {
        if (operationPercent < 0 || operationPercent > 100 || stepNanos < 0) {
            throw new IllegalArgumentException("need operationPercent from 0 to 100 and stepNanos >= 0, got "
                    + operationPercent + " and " + stepNanos);
        }
    }
}
