package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Saves all groups of a service amid its calls and the faults, and may restore them in place. It
 * {@linkplain World#runBlocking blocks}.
 */
final class ServiceBackup implements RecoveryOperator.Disaster {
    private static final int SAVE_ATTEMPTS = 4;

    private static final int SLOW_PERCENT_MAX = 50;

    /** After the heal. */
    private static final int RESTORE_ATTEMPTS = 60;

    private final HostCluster cluster;
    private final World world;
    private final DrawSequence draws;
    private final List<SimHost> hosts = new ArrayList<>();
    private final RecoveryOperator operator;
    private final DisasterOracle oracle;
    private final int slowPercent;

    ServiceBackup(HostCluster cluster, DrawSequence draws) {
        this.cluster = cluster;
        this.draws = draws;
        world = cluster.world;
        slowPercent = draws.below(SLOW_PERCENT_MAX);
        operator = new RecoveryOperator(cluster, hosts, this);
        oracle = new DisasterOracle(cluster);
    }

    void run(boolean restores) {
        try (operator) {
            for (int attempt = 0; attempt < SAVE_ATTEMPTS; attempt++) {
                findHosts();
                List<byte[]> backups = hosts.isEmpty() ? List.of() : operator.saveAll();
                pause();
                if (backups.size() == cluster.workload.groups()) {
                    cluster.workload.onSaved(backups, draws);
                    if (restores && isRestorePossible()) {
                        restore();
                    }
                    return;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The other repairs assume that no further data is lost. */
    private boolean isRestorePossible() {
        Scenario scenario = world.scenario();
        return scenario.hosts().fragileHost() == 0
                && scenario.faults().stream().noneMatch(it -> it.kind() == FaultKind.DIVERGE)
                && !cluster.hasStep(HostStep.Kind.REMOVE_HOST, _ -> true)
                && cluster.hosts.stream().noneMatch(it -> it.runsPreviousCode);
    }

    private void restore() {
        world.disturbances().begin(Disturbances.ALL);
        cluster.workload.setRestoring(true);
        for (int left = RESTORE_ATTEMPTS; !attemptRestore(); pause()) {
            if (world.now() >= world.scenario().healNanos() && --left == 0) {
                oracle.report("NOT_RESTORED", "the restore of all groups has failed ", RESTORE_ATTEMPTS, " times");
            }
        }
        cluster.workload.setRestoring(false);
        world.disturbances().end(Disturbances.ALL);
    }

    private boolean attemptRestore() {
        findHosts();
        List<Long> running = hosts.stream().map(it -> (long) it.id).toList();
        List<Long> down = cluster.hosts.stream()
                .filter(it -> !hosts.contains(it))
                .map(it -> (long) it.id)
                .toList();
        return !running.isEmpty() && operator.restoreAll(running, down);
    }

    private void findHosts() {
        hosts.clear();
        cluster.hosts.stream().filter(it -> it.isUp() && it.isInService()).forEach(hosts::add);
    }

    private void pause() {
        world.runFor(draws.between(1, 2 * world.timeoutNanos()));
    }

    @Override
    public ReplicaImage load(long groupId, byte[] backup) throws IOException {
        return oracle.load(cluster.groups.get(groupId), backup, List.of());
    }

    @Override
    public Optional<GroupReply<Void>> restore(SimHost host, BackupCalls.Target target, ReplicaImage image) {
        return operator.await(host, (calls, done) -> calls.restore(target, image, done));
    }

    /** A slow operator leaves time for messages between two groups. */
    @Override
    public void beforeCall() {
        if (draws.percent(slowPercent)) {
            pause();
        }
        cluster.groups.keySet().forEach(cluster::onActivity);
    }

    @Override
    public void onFencing() {}

    @Override
    public void onCatalogChanged(SimHost host, EntryId last) {}
}
