package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.util.List;
import java.util.Objects;

/**
 * Checks the members' records: what calls change and list, and that while a majority serves each member records its
 * name, and each learner that is to vote is promoted. Not thread safe.
 */
final class MemberRecordOracle {
    /** How long a serving majority may take for a change, in progress units and in pauses, after an earlier timeout. */
    private static final int CHANGE_UNITS = 4;

    private static final int CHANGE_PAUSES = 8;

    private final ClusterFacts cluster;
    private final CommittedLog log;
    /** By node, the record at the last check, and since when it has been the same. */
    private final MemberRecord[] records;

    private final long[] sinceNanos;

    MemberRecordOracle(ClusterFacts cluster, CommittedLog log) {
        this.cluster = cluster;
        this.log = log;
        records = new MemberRecord[cluster.scenario().nodes() + 1];
        sinceNanos = new long[records.length];
    }

    void ended(CallRecord<?> call) {
        if (call.done() == null || !(call.done().value() instanceof MemberList list)) {
            return;
        }
        List<State> states = log.since(call.committedIndex);
        if (call.request() instanceof MemberRequest.Update update) {
            if (states.stream().noneMatch(state -> shows(state.members().of(update.nodeId()), update))) {
                call.report(cluster, MemberOracle.MEMBER_REQUESTS, "NOT_UPDATED", "succeeded, but no record shows it");
            }
        } else if (call.request() instanceof MemberRequest.ListMembers request && !request.serializable()) {
            if (states.stream().noneMatch(state -> list.members().stream().allMatch(entry -> agrees(state, entry)))) {
                call.report(cluster, MemberOracle.MEMBER_REQUESTS, "STALE_LIST", "was answered with outdated records");
            }
        }
    }

    /** A member that relays its name competes with clients for the leader's queue. It must keep trying. */
    void relayMetLimit(CallRecord<?> call) {
        if (call.rejection() == Cause.TOO_MANY_REQUESTS
                && call.request() instanceof MemberRequest.Update update
                && update.name().equals("node-" + update.nodeId())
                && update.nodeId() < sinceNanos.length) {
            sinceNanos[(int) update.nodeId()] = cluster.now();
        }
    }

    private static boolean shows(MemberRecord record, MemberRequest.Update update) {
        return record != null
                && (update.name().isEmpty() || update.name().equals(record.name()))
                && (update.peerUrls().isEmpty() || update.peerUrls().equals(record.peerUrls()))
                && (update.clientUrls().isEmpty() || update.clientUrls().equals(record.clientUrls()));
    }

    /** What a record lacks, a member takes from its configuration file. */
    private static boolean agrees(State state, MemberList.Entry entry) {
        MemberRecord record = state.members().of(entry.member().nodeId());
        return record == null
                || !record.member().equals(entry.member())
                || (record.name().isEmpty() || record.name().equals(entry.name()))
                        && (record.peerUrls().isEmpty() || record.peerUrls().equals(entry.peerUrls()));
    }

    /** Called periodically. */
    void checkProgress() {
        ServerLimits.Calls limits = cluster.spec().limits().calls();
        long dueNanos = limits.timeoutNanos()
                + CHANGE_PAUSES * limits.pauseNanos()
                + CHANGE_UNITS * cluster.scenario().progressUnitNanos();
        for (int node = 1; node < records.length; node++) {
            MemberRecord record = log.latest().members().of(node);
            if (!Objects.equals(record, records[node])) {
                records[node] = record;
                sinceNanos[node] = cluster.now();
            }
            if (cluster.isMember(node)
                    && cluster.now() - dueNanos > Math.max(sinceNanos[node], cluster.servingSinceNanos(node))) {
                checkSettled(node, record);
            }
        }
    }

    private void checkSettled(int node, MemberRecord record) {
        if (record == null || !record.name().equals("node-" + node)) {
            cluster.report(MemberOracle.MEMBER_REQUESTS, "NOT_ANNOUNCED", node(node), " does not record its name");
        } else if (record.toVote() && cluster.configuration().learners().contains(record.member())) {
            cluster.report(
                    MemberOracle.MEMBER_REQUESTS, "NOT_PROMOTED", node(node), " has caught up, but is a learner");
        }
    }
}
