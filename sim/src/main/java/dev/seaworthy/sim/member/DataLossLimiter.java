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
record DataLossLimiter(MemberCluster cluster) {

    /** Whether the member may lose data now. */
    boolean allows(Member victim) {
        long committed = cluster.oracles.committedConfigurationIndex();
        List<MembershipChange> asked = new ArrayList<>(cluster.operatorDriver.operator.asked());
        if (cluster.served != null) {
            asked.addAll(cluster.served.asked());
        }
        return areSafe(cluster.oracles.committedConfiguration(), victim)
                && cluster.nodes.stream()
                        .allMatch(it -> it.configurationIndex() < committed || areSafe(it.configuration(), victim))
                && asked.stream().allMatch(it -> it.expectedIndex() < committed || areSafe(it.target(), victim));
    }

    /** Whether a member's disk is gone, has lost entries that it has not recovered yet, or has a damaged database. */
    boolean hasLost(Member member) {
        SimNode node = cluster.node((int) member.nodeId());
        return !node.member().equals(member)
                || node.isRecovering()
                || cluster.oracles.wasRolledBack(node.id)
                || cluster.service.damage().isDamaged(node.id);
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
