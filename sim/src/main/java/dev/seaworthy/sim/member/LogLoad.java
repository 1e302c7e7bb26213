package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.sim.availability.ServiceMonitor;
import dev.seaworthy.sim.world.World;

/** Knows when backpressure from a log was justified, by what its process has submitted and what is done. */
final class LogLoad {
    private final World world;
    private final MemberCluster cluster;
    private final ServiceMonitor seen;
    private long fullNanos = -1;

    LogLoad(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
        seen = cluster.service.monitor();
    }

    /** When a log last had so many pending writes that it may have refused more; negative if none ever had. */
    long fullNanos() {
        cluster.nodes.forEach(this::check);
        return fullNanos;
    }

    /** Called before and after each turn of a process. */
    void check(SimNode node) {
        if (node.isUp()
                && seen.leaderOf(node.id) == node.id
                && (isQueueFull(node) || isWindowFull(node) || isBacklogFull(node))) {
            fullNanos = world.now();
        }
    }

    /** A busy disk takes entries again when half of its queue is free. */
    private boolean isQueueFull(SimNode node) {
        Integer batchesMax = world.scenario().disk().queueBatchesMax();
        return batchesMax != null && node.storage.log().pendingWrites() > batchesMax / 2;
    }

    /** The next command may exceed a limit of this size all by itself. */
    private boolean isWindowFull(SimNode node) {
        return world.scenario().limits().uncommittedBytesMax() < Limits.DEFAULT.uncommittedBytesMax()
                && seen.lastIndex(node.id) > seen.appliedIndex(node.id);
    }

    private boolean isBacklogFull(SimNode node) {
        return node.hasDatabase()
                && seen.lastIndex(node.id) - seen.appliedIndex(node.id)
                        >= cluster.application.durableLimits.backlogEntriesMax();
    }
}
