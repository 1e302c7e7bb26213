package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.world.World;
import java.util.TreeMap;

/**
 * The bounds on time that hold for a settled group: one that is intact, in a cluster without a recent fault of a host
 * or a link. Floods, slow commands and halts of <em>other</em> groups are no excuse.
 */
final class TimingOracle {
    /** A group and the cluster are settled after so many longest election timeouts. */
    private static final int SETTLE_TIMEOUTS = 3;

    /** One election timeout to notice the loss, and one in case the first pre-vote comes too early for the others. */
    private static final int FAILOVER_TIMEOUTS = 2;

    private static final String ISOLATION = "Isolation";

    private final World world;
    private final HostCluster cluster;
    private final long settleNanos;

    /** The groups that have lost their leader and have had no candidate since, with the time of the loss. */
    private final TreeMap<Long, Long> leaderless = new TreeMap<>();

    TimingOracle(HostCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        settleNanos = SETTLE_TIMEOUTS * world.timeoutNanos();
    }

    boolean isSettled(GroupGhost group, long sinceNanos) {
        return world.disturbances().calmNanos() >= settleNanos + world.now() - sinceNanos
                && sinceNanos - group.changedNanos >= settleNanos
                && group.flooders == 0
                && group.isIntact();
    }

    void onSent(GroupGhost group, int node, Message message) {
        if (!group.oracles.isMember(node)) {
            // A retired replica campaigns until its host's copy of the catalog has caught up, and wakes the leader.
            group.onActivity();
            return;
        }
        boolean idle = world.now() - group.activeNanos >= settleNanos;
        if (message instanceof Message.PreVote && isSettled(group, world.now())) {
            group.report(
                    ISOLATION, "NEEDLESS_ELECTION", Sentence.node(node), " campaigns, although nothing has failed");
        } else if (idle && isSettled(group, world.now()) && !isReadByMoves(group)) {
            group.report(
                    "Quiescence",
                    "IDLE_GROUP_SENDS",
                    Sentence.node(node),
                    " sends ",
                    message.getClass().getSimpleName(),
                    ", although the group has been idle for ",
                    millisSince(group.activeNanos));
        }
    }

    private boolean isReadByMoves(GroupGhost group) {
        return group.isCatalog()
                && cluster.groups.values().stream()
                        .anyMatch(it -> it.placement() != null && it.placement().moving());
    }

    /**
     * A request has ended, or its client has given up.
     *
     * @param refusal null if it was not refused
     */
    void onRequestEnded(GroupGhost group, int node, long submittedNanos, Reason refusal) {
        if (refusal == Reason.OVERLOADED && isSettled(group, submittedNanos)) {
            group.report(
                    ISOLATION, "REFUSED", Sentence.node(node), " refuses a request of a modest load as overloaded");
        } else if (world.now() - submittedNanos > world.timeoutNanos() && isSettled(group, submittedNanos)) {
            group.report(
                    ISOLATION,
                    "STARVED",
                    Sentence.node(node),
                    " takes ",
                    millisSince(submittedNanos),
                    " for a request");
        }
    }

    /** The host has just crashed, been paused or been cut off from all others. */
    void onHostLost(int node) {
        cluster.groups.values().stream()
                .filter(group -> group.oracles.leader() == node)
                .forEach(group -> onLeaderLost(group, node));
    }

    void onLeaderLost(GroupGhost group, int node) {
        long lostNanos = world.now();
        if (world.disturbances().calmUntilNowNanos() < settleNanos
                || lostNanos - group.changedNanos < settleNanos
                || !canElectWithout(group, node)) {
            return;
        }
        leaderless.put(group.id, lostNanos);
        long disturbances = world.disturbances().count();
        long boundNanos = FAILOVER_TIMEOUTS * world.timeoutNanos()
                + 2 * cluster.spec.limits().heartbeatNanos();
        world.after(boundNanos, () -> {
            if (leaderless.remove(group.id, lostNanos)
                    && disturbances == world.disturbances().count()
                    && othersWereHealthy(node, lostNanos)
                    && canElectWithout(group, node)) {
                group.report(
                        "Failover",
                        "NO_CANDIDATE",
                        "no replica has won a pre-vote ",
                        millisSince(lostNanos),
                        " after the loss of the leader ",
                        Sentence.node(node));
            }
        });
    }

    /** Another fault may have begun at the very moment of the loss. */
    private boolean othersWereHealthy(int lost, long sinceNanos) {
        return cluster.hosts.stream()
                .filter(it -> it.id != lost && it.isInService())
                .allMatch(it -> world.disturbances().healthyNanos(it.id) >= world.now() - sinceNanos);
    }

    void onCandidate(GroupGhost group) {
        leaderless.remove(group.id);
    }

    static boolean canElectWithout(GroupGhost group, int node) {
        Configuration committed = group.oracles.committedConfiguration();
        long sound = committed.voters().stream()
                .filter(voter -> voter.nodeId() != node && group.isSound(voter))
                .count();
        boolean placed =
                group.isCatalog() || !group.isDeleted() && !group.placement().moving();
        return placed && !committed.isJoint() && 2 * sound > committed.voters().size();
    }

    private String millisSince(long nanos) {
        return (world.now() - nanos) / 1_000_000 + " ms";
    }
}
