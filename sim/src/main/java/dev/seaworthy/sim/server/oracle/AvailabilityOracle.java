package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.scenario.ServerSpec;
import java.util.EnumSet;
import java.util.Set;

/**
 * Checks that in a calm cluster no call times out or fails for a transient cause. A client's retry would hide that.
 * Stateless.
 */
final class AvailabilityOracle {
    static final String AVAILABILITY = "Availability";

    /** By how many entries a member may lag and still count as up to date. */
    static final int LAG_MAX = 8;

    /** How long the cluster must have been calm before a call, in progress units. */
    private static final int SETTLING_UNITS = 3;
    /** The shortest timeout that a call must meet, in progress units. */
    private static final int TIMEOUT_UNITS = 5;
    /** After how much of its timeout a call may have reached its deadline on a fast clock. */
    private static final int TIMED_OUT_PERCENT = 90;

    private static final Set<Cause> TRANSIENT = EnumSet.of(
            Cause.NO_LEADER,
            Cause.TIMED_OUT,
            Cause.OUTCOME_UNKNOWN,
            Cause.CANCELLED,
            Cause.STOPPED,
            Cause.MEMBER_RUNS_OLDER_RELEASE);

    private final ClusterFacts cluster;

    AvailabilityOracle(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    /** Whether the cluster has been calm since well before a call arrived at a member that was up to date. */
    static boolean wasCalm(ClusterFacts cluster, CallRecord<?> call) {
        long settlingNanos = SETTLING_UNITS * cluster.scenario().progressUnitNanos();
        return call.atCurrentMember && cluster.calmSinceNanos() <= call.arrivedNanos - settlingNanos;
    }

    void ended(CallRecord<?> call) {
        Cause cause = call.outcome.cause();
        if (cause != null && !call.cancelled && isAvoidable(call, cause) && wasCalm(cluster, call)) {
            call.report(
                    cluster,
                    AVAILABILITY,
                    cause.name(),
                    "failed after " + (cluster.now() - call.arrivedNanos) / 1_000_000 + " ms in a calm cluster: ",
                    CallFormatter.of(call.outcome));
        }
    }

    private boolean isAvoidable(CallRecord<?> call, Cause cause) {
        // The calm is checked periodically, so it may have ended since.
        if (cause == Cause.NO_LEADER && cluster.missesHeartbeats(call.node)) {
            return false;
        }
        ServerSpec spec = cluster.spec();
        boolean ample = spec.hasAmpleCapacity()
                && cluster.scenario().disk().queueBatchesMax() == null
                && cluster.scenario().limits().uncommittedBytesMax() >= Limits.DEFAULT.uncommittedBytesMax();
        long timeoutNanos =
                Math.min(call.call.timeoutNanos(), spec.limits().calls().timeoutNanos());
        // This is also the cause of a call that times out while it waits for a worker or for the window to the leader.
        boolean timedOut = cluster.now() - call.arrivedNanos >= timeoutNanos / 100 * TIMED_OUT_PERCENT;
        if (cause == Cause.TOO_MANY_REQUESTS && !timedOut) {
            return ample;
        }
        Request<?> request = call.request();
        boolean waitsForOthers = request instanceof LockRequest.Acquire
                || request instanceof LockRequest.AwaitLeader
                || request instanceof MemberRequest.Change
                || request instanceof MemberRequest.Join
                || request instanceof MaintenanceRequest.MoveLeader;
        return (TRANSIENT.contains(cause) || cause == Cause.TOO_MANY_REQUESTS)
                && ample
                && !waitsForOthers
                && timeoutNanos >= TIMEOUT_UNITS * cluster.scenario().progressUnitNanos();
    }
}
