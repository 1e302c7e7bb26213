package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.machine.ClusterListener;
import dev.seaworthy.sim.event.Sentence;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/** Checks that one process reports only true changes of the leader and the members, and the last of each. */
public final class ClusterListenerOracle implements ClusterListener {
    private final ClusterFacts cluster;
    private final int node;
    private final NavigableMap<Long, Configuration> committed;
    private long leaderId;
    private long term;
    private long configurationIndex = -1;

    /** @param committed the committed configurations, by index */
    ClusterListenerOracle(ClusterFacts cluster, int node, NavigableMap<Long, Configuration> committed) {
        this.cluster = cluster;
        this.node = node;
        this.committed = committed;
    }

    @Override
    public void onLeaderChanged(long newLeaderId, long newTerm) {
        if (newTerm < term || newLeaderId == leaderId && newTerm == term) {
            report("LEADER_REPEATED", " reports a leader of term " + newTerm + " again, or too late");
        }
        leaderId = newLeaderId;
        term = newTerm;
    }

    @Override
    public void onMembersChanged(List<Long> voters, List<Long> learners) {
        Map.Entry<Long, Configuration> applied = committed.floorEntry(cluster.appliedIndex(node));
        if (applied.getKey() <= configurationIndex
                || applied.getValue().isJoint()
                || !voters.equals(nodeIds(applied.getValue().voters()))
                || !learners.equals(nodeIds(applied.getValue().learners()))) {
            report(
                    "WRONG_MEMBERS",
                    " reports the voters " + voters + " and the learners " + learners
                            + " without having applied such a change");
        }
        configurationIndex = applied.getKey();
    }

    private static List<Long> nodeIds(List<Member> members) {
        return members.stream().map(Member::nodeId).sorted().toList();
    }

    /** The core has run. */
    public void ran() {
        if (cluster.isStopping(node)) {
            return;
        }
        if (leaderId != cluster.leaderKnownTo(node)
                || leaderId != 0 && term != cluster.replica(node).core().term()) {
            report("WRONG_LEADER", " has not reported the leader that it knows");
        }
        long last = committed.lastKey();
        if (configurationIndex < last
                && cluster.service().monitor().lastIndex(node) == cluster.appliedIndex(node)
                && last <= cluster.appliedIndex(node)
                && !committed.get(last).isJoint()
                && cluster.replica(node).core().configuration().equals(committed.get(last))) {
            report("MEMBERS_NOT_REPORTED", " has not reported the members of entry " + last);
        }
    }

    private void report(String code, String what) {
        cluster.report("Leadership", code, Sentence.node(node), what);
    }
}
