package dev.seaworthy.sim.member;

import dev.seaworthy.sim.availability.LogCacheOracle;
import dev.seaworthy.sim.availability.ProbeMonitor;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.HealthOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.scenario.ReplicaSpec;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.IntSummaryStatistics;

/** Judges the probes and the use of memory of each running member, and the choice of the leader, throughout a run. */
final class StatusMonitor {
    private final World world;
    private final MemberCluster cluster;
    private final ProbeMonitor probes;

    StatusMonitor(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
        probes = new ProbeMonitor(world, cluster.processes(), StorageLimits.DEFAULT.stalledNanos());
    }

    /** Called twice per progress unit. */
    void check() {
        probes.check();
        checkPriorities();
        long cacheBytesMax = world.scenario().replica().logCacheBytesMax();
        for (SimNode node : cluster.nodes) {
            if (cacheBytesMax < ReplicaSpec.PLAIN.logCacheBytesMax()
                    && cluster.service.excuse(node.id, world.now()) == null) {
                LogCacheOracle.check(cluster.processes(), node.id, cacheBytesMax);
            }
        }
    }

    /** Checks the members that have lost data now, and twice per election timeout. */
    void checkRecovering() {
        for (SimNode node : cluster.nodes) {
            if (node.isUp()
                    && cluster.oracles.isRecovering(node.id)
                    && cluster.judgesCause(HealthOracle.FALSELY_READY)) {
                HealthOracle.requireUnready(
                        node.id, node.process().health(), "it has not recovered its lost entries", world);
            }
        }
        world.checkAfter(world.timeoutNanos() / 2, this::checkRecovering);
    }

    private void checkPriorities() {
        int leader = cluster.oracles.leader();
        if (cluster.served == null || leader == 0) {
            return;
        }
        ServiceModel service = cluster.service;
        IntSummaryStatistics priorities = cluster.oracles.committedConfiguration().voters().stream()
                .filter(service::runs)
                .mapToInt(it -> priorityOf(it.nodeId()))
                .summaryStatistics();
        // A lost or late offer begins the wait again.
        boolean isDue = service.callNanos() == world.timeoutNanos()
                && service.allServe(world.now())
                && !service.monitor().hasHandedOver();
        String excuse = isDue ? null : "a voter is unstable, or may be in backoff";
        if (priorities.getMin() < priorityOf(leader)) {
            String what = " leads in place of a voter with a better priority";
            service.pending(Obligation.PRIORITY, leader, excuse, 0, Sentence.node(leader), what);
        } else if (priorities.getMax() > priorityOf(leader)) {
            world.judges(Check.PRIORITY_IS_FOLLOWED, excuse);
        }
    }

    private int priorityOf(long node) {
        return world.scenario().machines().get((int) node - 1).electionPriority();
    }
}
