package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.group.HostHealth;
import dev.seaworthy.engine.health.ProcessHealth;
import dev.seaworthy.sim.availability.Processes;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.HostProcess;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.World;
import java.util.List;

/** The hosts as the oracles of service see them. */
record HostProcesses(World world, HostCluster cluster) implements Processes {
    @Override
    public ProcessHealth health(int node) {
        HostProcess process = cluster.host(node).process;
        return process == null || world.faults().suffers(node, FaultKind::stopsProcess) ? null : process.health();
    }

    /** A host stays ready with a few failed replicas, which its status and the list of groups show. */
    @Override
    public void confirmReadiness(int node, Runnable passed) {
        HostHealth health = cluster.host(node).process.host().health();
        if (health.status().halted() + health.status().degraded() + health.recovering() == 0
                && cluster.host(node).process.host().placementsAfter(GroupCatalog.GROUP_ID, Integer.MAX_VALUE).stream()
                        .noneMatch(GroupPlacement::moving)) {
            passed.run();
        }
    }

    @Override
    public void restart(int node, long downNanos) {
        if (cluster.host(node).isUp()) {
            new HostShutdown(cluster, cluster.host(node).process, downNanos).begin();
        }
    }

    @Override
    public List<ServiceModel> groups() {
        return cluster.liveGroups().map(group -> group.service.model).toList();
    }

    @Override
    public long heardNanos(int node) {
        HostProcess process = cluster.host(node).process;
        boolean needsNoOther = process.replicas.values().stream()
                .anyMatch(it -> it.isRunning()
                        && it.service().monitor().configuration(node).isQuorum(it.id.member()::equals));
        return needsNoOther ? world.now() : process.heardNanos;
    }

    @Override
    public boolean isWriting(int node) {
        return cluster.host(node).process.workers.isWriting();
    }

    @Override
    public boolean mustServe(int node, boolean wasReady) {
        SimHost host = cluster.host(node);
        // A halted replica counts until its own host learns of the removal.
        List<Long> known = host.process.host().placementsAfter(GroupCatalog.GROUP_ID, Integer.MAX_VALUE).stream()
                .filter(it -> it.replicaOn(host.member()) != null)
                .map(GroupPlacement::groupId)
                .toList();
        List<GroupGhost> own = cluster.groups.values().stream()
                .filter(group -> !group.isCatalog())
                .filter(group -> host.process.running(group.id) != null
                        || known.contains(group.id)
                        || group.placement() != null && group.placement().replicaOn(host.member()) != null)
                .toList();
        long serving = own.stream()
                .filter(group -> group.service.excuse(node, world.now()) == null)
                .count();
        GroupGhost catalog = cluster.catalogGroup;
        // Once it has started, neither the catalog nor a minority of its groups may take it out of service.
        return serving == own.size() && catalog.service.excuse(node, world.now()) == null
                || wasReady
                        && 2 * serving > own.size()
                        && catalog.service.model.monitor().configuration(node).contains(host.member());
    }

    @Override
    public boolean judgesCause(FailureSignature cause) {
        return true;
    }
}
