package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.sim.availability.DivergenceOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.util.Arrays;
import java.util.List;

/**
 * Checks the members' records: what calls change and list, and that while a majority serves each member records its
 * name, and each learner that is to vote is promoted. Not thread safe.
 */
record MemberRecordOracle(ClusterFacts cluster, CommittedLog log) {

    void ended(CallRecord<?> call) {
        if (call.done() == null || !(call.done().value() instanceof MemberList list)) {
            return;
        }
        List<State> states = log.since(call.committedIndex);
        if (call.request() instanceof MemberRequest.Update update) {
            if (states.stream().noneMatch(state -> shows(state.members().of(update.nodeId()), update))) {
                call.report(MemberOracle.MEMBER_REQUESTS, "NOT_UPDATED", "succeeded, but no record shows it");
            }
        } else if (call.request() instanceof MemberRequest.ListMembers request && !request.serializable()) {
            if (states.stream().noneMatch(state -> list.members().stream().allMatch(entry -> agrees(state, entry)))) {
                call.report(MemberOracle.MEMBER_REQUESTS, "STALE_LIST", "was answered with outdated records");
            }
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
        for (int node = 1; node <= cluster.scenario().nodes(); node++) {
            MemberRecord record = log.latest().members().of(node);
            boolean isNamed = record != null && record.name().equals("node-" + node);
            if (cluster.isMember(node)
                    && (!isNamed
                            || record.toVote()
                                    && cluster.configuration().learners().contains(record.member()))) {
                boolean mustStay = isNamed && cluster.service().divergences().hasLastingDifference();
                // An attempt from before the member served may have to time out first.
                cluster.service()
                        .pending(
                                isNamed ? Obligation.PROMOTION : Obligation.ANNOUNCEMENT,
                                Arrays.asList(node, record),
                                mustStay
                                        ? "the states differ"
                                        : cluster.service().excuse(node, cluster.now()),
                                cluster.spec().limits().calls().timeoutNanos()
                                        + (isNamed ? DivergenceOracle.promotionNanos(cluster.scenario()) : 0),
                                node(node),
                                isNamed ? " has caught up, but is a learner" : " does not record its name");
            } else if (cluster.isMember(node)) {
                cluster.judges(Check.MEMBER_IS_RECORDED, cluster.service().excuse(node, cluster.now()));
            }
        }
    }
}
