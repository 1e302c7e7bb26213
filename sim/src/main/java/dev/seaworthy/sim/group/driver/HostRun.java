package dev.seaworthy.sim.group.driver;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.sim.availability.ProbeMonitor;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.event.RunNote;
import dev.seaworthy.sim.group.DurableGroup;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.narration.ReplicaWaits;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.GroupScenarioGenerator;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.scenario.PartitionShape;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.world.Cluster;
import dev.seaworthy.sim.world.EventKind;
import dev.seaworthy.sim.world.Node;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A run of a {@link HostCluster}: its steps, the targets of its faults, and its final checks. Not thread safe. */
public final class HostRun implements Cluster {
    private final World world;
    private final Scenario scenario;
    private final HostCluster cluster;
    private final StepRunner steps;
    private final HealedPhase healed;

    /** The faults and steps, by the names that scripts read in the results of {@code sim --groups}. */
    private final TreeMap<String, Long> counts = new TreeMap<>();

    /** Formats the disks. Every group runs the subject's state machine. */
    public HostRun(World world, Subject subject) {
        this.world = world;
        scenario = world.scenario();
        cluster = new HostCluster(world, subject);
        GroupOperator operator = new GroupOperator(cluster);
        steps = new StepRunner(cluster, operator);
        healed = new HealedPhase(cluster, operator, steps);
    }

    public HostCluster hosts() {
        return cluster;
    }

    @Override
    public void start() {
        cluster.hosts.subList(0, scenario.voters()).forEach(SimHost::commission);
        world.faults().start(this);
        for (HostStep step : scenario.hosts().steps()) {
            if (step.atNanos() < scenario.healNanos()) {
                world.schedule(step.atNanos(), EventKind.ACTION, step.host(), step.groupId(), () -> {
                    counts.merge(step.kind().word(), 1L, Long::sum);
                    steps.run(step);
                });
            }
        }
        steps.plans.start();
        new ClusterChoiceOracle(cluster).run();
        healed.inspect();
        checkPeriodically(new ProbeMonitor(
                world, new HostProcesses(world, cluster), cluster.spec.hosts().stalledNanos()));
    }

    private void checkPeriodically(ProbeMonitor probes) {

        cluster.liveGroups().forEach(group -> group.service.check());
        probes.check();
        world.checkAfter(world.timeoutNanos() / 2 + 1, () -> checkPeriodically(probes));
    }

    @Override
    public Node node(int id) {
        return cluster.host(id);
    }

    @Override
    public int target(Fault fault, int node) {
        if ((fault.kind() == FaultKind.DIVERGE || fault.kind() == FaultKind.DAMAGED_BLOCK)
                && scenario.hosts().fragileHost() != 0) {
            // A replica that halts is as good as lost, and placements survive the loss of only this host.
            return scenario.hosts().fragileHost();
        }
        return fault.group() == null
                ? node
                : cluster.target(node, fault.group(), world.draws(RandomStream.DAMAGE, fault.id(), 0)).id;
    }

    /** The operator places every group so that it survives the loss of this one host. */
    @Override
    public boolean toleratesLoss(FaultKind kind, int node) {
        return node == scenario.hosts().fragileHost()
                && (kind != FaultKind.ROLLBACK || cluster.host(node).toleratesRollback());
    }

    @Override
    public void onFaultBegun(Fault fault, int node) {
        counts.merge(counterOf(fault), 1L, Long::sum);
        if (fault.kind() == FaultKind.DIVERGE) {
            cluster.groups
                    .values()
                    .forEach(group -> group.service.model.divergences().inject(node, fault));
        } else if (fault.kind() == FaultKind.SPLIT_BRAIN && node != 0 && toleratesLoss(fault.kind(), node)) {
            cluster.host(node).evidence.armSplitBrain();
        }
        if (fault.kind() == FaultKind.DAMAGED_BLOCK) {
            cluster.groups
                    .values()
                    .forEach(group -> group.service.model.damage().inject(node, fault));
        }
        PartitionShape shape = fault.shape();
        if (shape == PartitionShape.ISOLATE
                || shape == PartitionShape.ISOLATE_FROM_PEERS
                || shape == PartitionShape.MUTE) {
            cluster.onHostLost(node);
        }
    }

    private static String counterOf(Fault fault) {
        return switch (fault.kind()) {
            case CRASH -> "power_failure";
            case STALL_DISK -> "stalled_disk";
            case BIT_ROT -> "bit_flip";
            case BIT_FLIP -> "damaged_bundles";
            case LOSE_SUFFIX -> "lost_commits";
            case WIPE -> "lost_disk";
            default ->
                fault.shape() == PartitionShape.MUTE || fault.shape() == PartitionShape.DEAF
                        ? "one_way_partition"
                        : fault.kind().name().toLowerCase(Locale.ROOT);
        };
    }

    @Override
    public void onHealed() {
        cluster.hosts.forEach(SimHost::upgradeNow);
        healed.onHealed();
    }

    @Override
    public boolean isFinished() {
        return healed.isFinished();
    }

    @Override
    public void close() {
        if (cluster.workload != null) {
            cluster.workload.close();
        }
        cluster.hosts.forEach(host -> host.applications.close());
        cluster.groups.values().stream()
                .flatMap(GroupGhost::generations)
                .map(group -> group.durable)
                .filter(Objects::nonNull)
                .forEach(DurableGroup::close);
    }

    @Override
    public void describeReplicas() {
        for (SimHost host : cluster.hosts) {
            for (long groupId :
                    host.isUp() && host.process.host() != null ? cluster.groups.keySet() : List.<Long>of()) {
                GroupStatus status = host.process.host().status(groupId);
                cluster.emit(
                        groupId,
                        () -> status.replica() != null
                                ? ReplicaWaits.of(status.replica(), status.appliedIndex())
                                : new RunNote(
                                        RunNote.Kind.REPLICA,
                                        ("n" + host.id + " has no running replica: " + status.state() + " "
                                                        + status.detail())
                                                .strip()));
            }
        }
    }

    @Override
    public void fireRemainingTimers() {
        cluster.groups.values().forEach(GroupGhost::fireRemainingTimers);
    }

    @Override
    public Counts finish(BiConsumer<History, int[]> judged) {
        List<Operation> operations = new ArrayList<>();
        for (GroupGhost group :
                cluster.groups.tailMap(GroupCatalog.GROUP_ID, false).values()) {
            if (world.violation() == null) {
                group.generations().forEach(it -> it.history.checkLinearizability());
            }
            operations.addAll(group.history.history().operations());
        }
        if (world.violation() == null) {
            cluster.hosts.stream().filter(SimHost::isUp).forEach(host -> {
                host.evidence.checkDisk();
                host.lifeCycle.verifyFiles();
            });
        }
        return new Counts(
                cluster.groups.values().stream()
                        .mapToLong(group -> group.oracles.elections())
                        .sum(),
                cluster.groups.values().stream()
                        .mapToLong(group -> group.oracles.committedIndex())
                        .sum(),
                operations.size(),
                operations.stream().filter(Operation::isInfo).count(),
                scenario.profile().equals(GroupScenarioGenerator.IN_MIXTURE)
                        ? world.faults().counts()
                        : counts);
    }

    @Override
    public History history() {
        GroupGhost group = cluster.groups.get(cluster.violatedGroupId);
        return group == null || group.isCatalog() ? History.builder().build() : group.history.history();
    }
}
