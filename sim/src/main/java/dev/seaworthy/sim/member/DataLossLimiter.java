package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits data loss to what consensus can tolerate: members that have lost data must stay a minority of the voters, or
 * the cluster could not be expected to keep its data. This applies to both halves of a joint configuration, to
 * uncommitted configurations, and to requested ones that may still take effect; learners do not count.
 */
final class DataLossLimiter {
    private final MemberCluster cluster;

    DataLossLimiter(MemberCluster cluster) {
        this.cluster = cluster;
    }

    /** Whether the member may lose data now. */
    boolean allows(Member victim) {
        if (!areSafe(cluster.oracles().committedConfiguration(), victim)) {
            return false;
        }
        long committed = cluster.oracles().committedConfigurationIndex();
        List<SimNode> nodes = cluster.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            SimNode node = nodes.get(i);
            if (node.configurationIndex() >= committed && !areSafe(node.configuration(), victim)) {
                return false;
            }
        }
        List<MembershipChange> asked = new ArrayList<>(cluster.operatorDriver().asked());
        if (cluster.served() != null) {
            asked.addAll(cluster.served().asked());
        }
        for (int i = 0; i < asked.size(); i++) {
            MembershipChange change = asked.get(i);
            if (change.expectedIndex() >= committed && !areSafe(change.target(), victim)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a member's disk is gone, or has lost entries that it has not recovered yet. */
    boolean hasLost(Member member) {
        SimNode node = cluster.node((int) member.nodeId());
        return !node.member().equals(member)
                || node.isRecovering()
                || cluster.oracles().wasRolledBack(node.id());
    }

    private boolean areSafe(Configuration configuration, Member victim) {
        return isSafe(configuration.voters(), victim) && isSafe(configuration.outgoing(), victim);
    }

    private boolean isSafe(List<Member> voters, Member victim) {
        if (!voters.contains(victim)) {
            return true;
        }
        int lost = 1;
        for (int i = 0; i < voters.size(); i++) {
            lost += !voters.get(i).equals(victim) && hasLost(voters.get(i)) ? 1 : 0;
        }
        return 2 * lost < voters.size();
    }
}
