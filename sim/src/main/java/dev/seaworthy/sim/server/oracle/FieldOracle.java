package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.kv.Lease;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;

/**
 * Compares the fields of replies that the store's specification does not cover with the log and the member. Stateless.
 */
record FieldOracle(ClusterFacts cluster, CommittedLog log) {
    private static final long SECOND_NANOS = 1_000_000_000;

    void ended(CallRecord<?> call) {
        String field = call.done() == null ? null : wrongField(call, call.done());
        if (field != null) {
            call.report(Specification.AS_SPECIFIED, "WRONG_FIELD", "was answered with a wrong ", field);
        }
    }

    private String wrongField(CallRecord<?> call, Outcome.Done<?> done) {
        State state = log.at(done.index());
        if (done.index() > cluster.committedIndex()) {
            return "index";
        } else if (done.index() != 0 && done.revision() < state.store().revision()
                || done.revision() > log.latest().store().revision()) {
            return "revision";
        } else if (done.value() instanceof LeaseRequest.Remaining remaining) {
            return isLeft(call, state, remaining.seconds()) ? null : "remaining time";
        } else if (done.value() instanceof MaintenanceRequest.MemberStatus status) {
            return isOf(call.node, status) ? null : "status";
        } else if (done.value() instanceof MaintenanceRequest.Captured backup) {
            return isCurrent(call, backup) ? null : "backup";
        } else if (call.request() instanceof MaintenanceRequest.TakeSnapshot && call.excuse() == null) {
            // A member that cannot take one, as on a full disk, names the one that it has.
            long index = (Long) done.value();
            return log.at(index).index() >= log.at(call.committedIndex).index() && index <= done.index()
                    ? null
                    : "index of the snapshot";
        } else if (done.value() instanceof MaintenanceRequest.Alarms alarms && call.excuse() == null) {
            return alarms.noSpace()
                            == (state.store().footprint()
                                    > cluster.spec().limits().storeBytesMax())
                    ? null
                    : "alarm";
        }
        return null;
    }

    /** A member adds the time since it has applied its last command. */
    private boolean isLeft(CallRecord<?> call, State state, long seconds) {
        Lease lease = state.store().lease(((LeaseRequest.TimeToLive) call.request()).id());
        long idleNanosMax = call.localNanosSince(state.appliedNanos());
        return lease != null
                && seconds <= lease.leftNanos(state.clusterNanos()) / SECOND_NANOS
                && seconds >= lease.leftNanos(state.clusterNanos() + idleNanosMax) / SECOND_NANOS;
    }

    private boolean isOf(int node, MaintenanceRequest.MemberStatus status) {
        return status.replica().self().equals(cluster.member(node))
                && status.replica().commitIndex() <= cluster.committedIndex()
                && status.appliedIndex() == cluster.appliedIndex(node)
                && (status.hasPosition() || cluster.leaderKnownTo(node) == 0)
                && (status.storeBytes() == log.at(status.appliedIndex()).store().footprint());
    }

    private boolean isCurrent(CallRecord<?> call, MaintenanceRequest.Captured backup) {
        State state = log.at(backup.last().index());
        boolean mayBeStale = ((MaintenanceRequest.Capture) call.request()).allowStale()
                && (call.excuse() != null || call.hasTimedOut());
        return (mayBeStale || !backup.stale())
                && state.index()
                        >= log.at(backup.stale() ? call.localIndex : call.committedIndex)
                                .index()
                && backup.store().revision() == state.store().revision()
                && backup.isNewCluster() == cluster.spec().hasNewClusterMarker()
                && backup.hasApplication()
                        == (cluster.spec().applicationPpm() > 0
                                || cluster.spec().application() != null);
    }
}
