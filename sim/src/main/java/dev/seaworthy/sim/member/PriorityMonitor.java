package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.service.ServiceModel;
import dev.seaworthy.sim.world.World;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that the leadership of servers returns to a voter with a better election priority, and does not flap. */
final class PriorityMonitor {
    private static final String PRIORITY = "Priority";

    /** For how many election timeouts a process leads before its first transfer. Each transfer doubles that. */
    private static final int WAIT_TIMEOUTS = 8;

    /** A process may forget its transfers after so many election timeouts, at the earliest. */
    private static final int MEMORY_TIMEOUTS = 128;

    /** The transfers of one process. */
    private record Transfers(NodeProcess process, int count, long firstNanos, long lastNanos) {}

    private final World world;
    private final MemberCluster cluster;
    private final TreeMap<Integer, Transfers> byNode = new TreeMap<>();

    /** The nodes that were replaced as leaders for being slow, and may decline for a long time. */
    private final TreeSet<Long> replacedNodeIds = new TreeSet<>();

    PriorityMonitor(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
    }

    void onSlowLeaderReplaced(long nodeId) {
        replacedNodeIds.add(nodeId);
    }

    /** A leader begins a transfer for the sake of priority. */
    void onTransfer(SimNode leader) {
        Transfers before = transfersOf(leader);
        long now = leader.localNow();
        if (betterVoters(leader).findAny().isEmpty()) {
            world.report(
                    PRIORITY,
                    "NO_BETTER_VOTER",
                    Sentence.node(leader.id()),
                    " hands over, although no voter has a better priority");
        } else if (before.count() > 0
                && now - before.firstNanos() < MEMORY_TIMEOUTS * world.timeoutNanos()
                && now - before.lastNanos() < waitNanos(before)) {
            world.report(
                    PRIORITY,
                    "FLAPPING",
                    Sentence.node(leader.id()),
                    " hands over again after ",
                    (now - before.lastNanos()) / 1_000_000,
                    " ms");
        }
        byNode.put(leader.id(), new Transfers(leader.process(), before.count() + 1, before.firstNanos(), now));
    }

    /** Called periodically. A lost or late offer begins the wait again, so only a quiet network is judged. */
    void check(SimNode leader) {
        ServiceModel service = cluster.service();
        if (cluster.served() == null
                || !leader.isUp()
                || priorityOf(leader.id()) == 0
                || service.callNanos() != world.timeoutNanos()) {
            return;
        }
        // Offers follow heartbeats, of which an election timeout has at least two.
        long sinceNanos = world.now() - 3 * waitNanos(transfersOf(leader)) / 2 - 3 * world.timeoutNanos();
        if (service.allServe(sinceNanos)
                && cluster.nodes().stream().allMatch(SimNode::isNewest)
                && betterVoters(leader).anyMatch(it -> !replacedNodeIds.contains(it.nodeId()))) {
            world.report(
                    PRIORITY,
                    "NOT_RETURNED",
                    Sentence.node(leader.id()),
                    " still leads, although a voter with a better priority has long served");
        }
    }

    private Transfers transfersOf(SimNode node) {
        Transfers known = byNode.get(node.id());
        return known != null && known.process().equals(node.process())
                ? known
                : new Transfers(node.process(), 0, node.localNow(), 0);
    }

    private long waitNanos(Transfers before) {
        return (WAIT_TIMEOUTS * world.timeoutNanos()) << before.count();
    }

    private Stream<Member> betterVoters(SimNode leader) {
        return leader.configuration().voters().stream()
                .filter(it -> it.nodeId() <= world.scenario().nodes()
                        && priorityOf((int) it.nodeId()) < priorityOf(leader.id()));
    }

    private int priorityOf(int node) {
        return world.scenario().machines().get(node - 1).electionPriority();
    }
}
