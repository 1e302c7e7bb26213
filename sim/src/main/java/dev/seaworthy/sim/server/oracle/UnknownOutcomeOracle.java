package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.Obligation;

/**
 * Checks that a call ends with an unknown outcome only when its time is over, it is cancelled, or it meets a limit.
 * Before that, a fault is an excuse only if it has taken away what the call was waiting for. Immutable.
 */
record UnknownOutcomeOracle(ClusterFacts cluster, CommittedLog log) {

    void ended(CallRecord<?> call) {
        if (call.outcome instanceof Outcome.Unknown
                && cluster.judges(Check.UNKNOWN_IS_EXPLAINED, call.excuse() == null ? null : loss(call))
                && !(call.cancelled || call.metLimit || call.hasTimedOut() || failsToLeaveQueue(call))) {
            call.report(
                    Obligation.AVAILABILITY,
                    "UNKNOWN_WITHOUT_FAULT",
                    "has an unknown outcome that no fault or timeout explains: ",
                    call.outcome.cause());
        }
    }

    /** What has happened to a call at a member that need not serve; null if nothing has. */
    private String loss(CallRecord<?> call) {
        if (cluster.isStopping(call.node) || !cluster.isMember(call.node)) {
            return "its member stops, or is removed";
        } else if (!hasKeptItsLeader(call)) {
            return "its member has lost the leader";
        }
        boolean hasSteps = call.request() instanceof LockRequest.Acquire
                || call.request() instanceof MemberRequest.Change
                || call.request() instanceof MaintenanceRequest.MoveLeader;
        return hasSteps ? "a later step of a lock, a transfer or a change of members may have failed" : null;
    }

    private boolean hasKeptItsLeader(CallRecord<?> call) {
        int leader = (int) cluster.leaderKnownTo(call.node);
        return cluster.replica(call.node).core().term() == call.term && leader != 0 && cluster.leads(leader, call.term);
    }

    /** The first attempt to delete its entry meets backpressure. The entry is then still there. */
    private boolean failsToLeaveQueue(CallRecord<?> call) {
        return call.request() instanceof LockRequest.Acquire
                && (cluster.logFullNanos() >= call.arrivedNanos
                        || log.after(call.appliedIndex).stream()
                                .anyMatch(it -> it.refusal() != null && LockOracle.isDeletion(it.command())));
    }
}
