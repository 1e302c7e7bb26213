package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.served.ServedHosts;
import dev.seaworthy.sim.world.World;
import java.util.List;

/** Judges the reply to one request for a leadership transfer, by the state in which it has arrived at the leader. */
final class TransferCallOracle {
    private final World world;
    private final GroupGhost group;
    private final int node;
    private final long arrivedNanos;
    private final boolean isValid;
    private final boolean leads;
    private final boolean allServe;

    /** @param target 0 for any voter */
    TransferCallOracle(HostCluster cluster, GroupGhost group, int node, long target) {
        world = cluster.world;
        this.group = group;
        this.node = node;
        arrivedNanos = world.now();
        List<Member> voters = group.oracles.committedConfiguration().voters();
        isValid = target == 0 ? voters.size() > 1 : voters.stream().anyMatch(it -> it.nodeId() == target);
        leads = group.oracles.leader() == node
                && group.service.excuse(node, arrivedNanos) == null
                && cluster.excuse(GroupCatalog.GROUP_ID, node, arrivedNanos) == null;
        allServe = group.service.model.allServe(arrivedNanos);
    }

    /** A transfer that has begun can fail for later faults, so only the immediate replies are judged. */
    void check(GroupReply<Long> reply) {
        boolean refused =
                reply instanceof GroupReply.Failed<Long> failed && failed.failure() == GroupReply.Failure.REFUSED;
        boolean wrong = isValid ? refused || allServe && reply instanceof GroupReply.Failed : !refused;
        // A transfer that was under way counts against the budget for outages.
        boolean wasBusy = reply instanceof GroupReply.Failed<Long> failed
                && failed.message().contains(Reason.TRANSFERRING.sentence());
        if (wrong && !wasBusy && leads && world.now() == arrivedNanos && !group.isDeleted()) {
            group.report(
                    ServedHosts.REPLY,
                    "WRONG_TRANSFER_REPLY",
                    Sentence.node(node),
                    isValid ? " answers a valid" : " answers an invalid",
                    " transfer with ",
                    reply);
        }
    }
}
