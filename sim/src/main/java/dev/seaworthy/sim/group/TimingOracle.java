package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.world.World;

/**
 * What {@linkplain GroupServiceOracle#isSettled settled} replicas must not do. Floods, slow commands and halts of
 * <em>other</em> groups are no excuse.
 */
record TimingOracle(World world, HostCluster cluster) {
    private static final String ISOLATION = "Isolation";

    void onSent(GroupGhost group, int node, Message message) {
        if (!group.oracles.isMember(node)) {
            // A retired replica campaigns until its host's copy of the catalog has caught up, and wakes the leader.
            group.onActivity();
            return;
        }
        if (message instanceof Message.PreVote && group.wasHeartbeatOvertaken(node)) {
            group.onChange(node);
        } else if (message instanceof Message.PreVote && group.flooders == 0 && !mayCampaign(group, node)) {
            group.report(
                    ISOLATION,
                    "NEEDLESS_ELECTION",
                    Sentence.node(node),
                    " campaigns, although a healthy majority has a leader, or has had the time to elect one");
        } else if (mustBeQuiet(group)) {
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

    /** Without a leader no replica serves, but healthy members must not go on losing pre-votes. */
    private boolean mayCampaign(GroupGhost group, int node) {
        long dueNanos = TimeBound.RETRIES.nanos(world.scenario());
        boolean isOverdue = world.now() - group.changedNanos >= dueNanos
                && (group.isCatalog()
                        || !group.isDeleted() && !group.placement().moving())
                && group.oracles.committedConfiguration().members().stream()
                        .allMatch(it ->
                                group.isSound(it) && world.disturbances().healthyNanos((int) it.nodeId()) >= dueNanos);
        return !isOverdue && !group.service.isSettled(node, world.now());
    }

    /** The failure or return of any host, even of a former member, may wake a leader. */
    private boolean mustBeQuiet(GroupGhost group) {
        long idleNanos =
                Math.min(world.now() - group.activeNanos, world.disturbances().calmNanos());
        return idleNanos >= TimeBound.RETRIES.nanos(world.scenario())
                && group.service.isWhollySettled(world.now())
                && !isBusyWithMoves(group);
    }

    /** Moves read the catalog, and the catalog's leader watches its learners. */
    private boolean isBusyWithMoves(GroupGhost group) {
        if (!group.isCatalog()) {
            return group.placement().moving();
        }
        return !group.oracles.committedConfiguration().learners().isEmpty()
                || cluster.groups.values().stream()
                        .anyMatch(it -> it.placement() != null && it.placement().moving());
    }

    /**
     * A request has ended, or its client has given up. With a broken member, {@link GroupServiceOracle} has the bound.
     * A host without a replica only has to redirect it.
     */
    void onRequestEnded(GroupGhost group, int node, long arrivedNanos) {
        if (world.now() - arrivedNanos > world.timeoutNanos()
                && group.service.isWhollySettled(arrivedNanos)
                && (group.service.isSettled(node, arrivedNanos)
                        || cluster.catalogGroup.service.isSettled(node, arrivedNanos))) {
            group.report(
                    ISOLATION, "STARVED", Sentence.node(node), " takes ", millisSince(arrivedNanos), " for a request");
        }
    }

    private String millisSince(long nanos) {
        return (world.now() - nanos) / 1_000_000 + " ms";
    }
}
