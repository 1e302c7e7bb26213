package dev.seaworthy.sim.group;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostProbe;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.sim.application.CodeRequirement;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.event.GroupEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.RunNote;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.group.served.AttemptMonitor;
import dev.seaworthy.sim.group.served.ClientNetwork;
import dev.seaworthy.sim.group.served.ClientPort;
import dev.seaworthy.sim.group.served.ServedHosts;
import dev.seaworthy.sim.group.served.SimGroupClient;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.narration.ReplicaWaits;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.GroupScenarioGenerator;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.scenario.PartitionShape;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.service.ProbeMonitor;
import dev.seaworthy.sim.world.Cluster;
import dev.seaworthy.sim.world.EventKind;
import dev.seaworthy.sim.world.Node;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A cluster of hosts with many groups, and the ghost state of its oracles. Not thread safe. */
public final class HostCluster implements Cluster, ServedHosts {
    /** The group of a line or a violation that concerns a whole host. */
    static final long NO_GROUP = -1;

    final HostSettings spec;
    final Subject subject;
    final List<SimHost> hosts = new ArrayList<>();
    final TreeMap<Long, GroupGhost> groups = new TreeMap<>();

    final GroupGhost catalogGroup;
    final CatalogOracle catalog;
    final TimingOracle timing;
    final ClientNetwork clients;

    /** The instance of the client library that callers of all groups share. */
    final SimGroupClient sharedClient;

    final World world;
    /** Whether the final disaster has begun. No further fault of the scenario follows. */
    boolean isInDisaster;

    private final Scenario scenario;
    private final StepRunner steps;
    private final HealedPhase healed;

    /** The faults and steps, by the names that scripts read in the results of {@code sim --groups}. */
    private final TreeMap<String, Long> counts = new TreeMap<>();

    private long violatedGroupId = NO_GROUP;

    /** Formats the disks. Every group runs the subject's state machine. */
    public HostCluster(World world, Subject subject) {
        this.world = world;
        this.subject = subject;
        scenario = world.scenario();
        spec = HostSettings.of(scenario);
        world.probes().declare(HostProbe.class);
        if (!subject.probes().equals(ReplicaProbe.class) && !(subject instanceof StoreSubject)) {
            world.probes().declare(subject.probes());
        }

        catalog = new CatalogOracle(this);
        timing = new TimingOracle(world, this);
        Configuration founders = world.initialConfiguration();
        catalogGroup = new GroupGhost(this, GroupCatalog.GROUP_ID, founders);
        groups.put(GroupCatalog.GROUP_ID, catalogGroup);
        clients = new ClientNetwork(world, this, catalogGroup.oracles::committedConfiguration);
        sharedClient = new SimGroupClient(clients, 0);
        for (int node = 1; node <= scenario.nodes(); node++) {
            hosts.add(new SimHost(this, node, node <= scenario.voters() ? founders : Configuration.NONE));
        }
        GroupOperator operator = new GroupOperator(this);
        steps = new StepRunner(this, operator);
        healed = new HealedPhase(this, operator, steps);
    }

    @Override
    public void start() {
        hosts.subList(0, scenario.voters()).forEach(SimHost::commission);
        world.faults().start(this);
        for (HostStep step : scenario.hosts().steps()) {
            if (step.atNanos() < scenario.healNanos()) {
                world.schedule(step.atNanos(), EventKind.ACTION, step.host(), step.groupId(), () -> {
                    counts.merge(step.kind().word(), 1L, Long::sum);
                    steps.run(step);
                });
            }
        }
        healed.inspect();
        checkPeriodically(new ProbeMonitor(
                world, new HostProcesses(world, this), spec.hosts().stalledNanos()));
    }

    private void checkPeriodically(ProbeMonitor probes) {

        liveGroups().forEach(group -> group.service.check());
        probes.check();
        world.checkAfter(world.timeoutNanos() / 2 + 1, () -> checkPeriodically(probes));
    }

    @Override
    public String excuse(long groupId, int node, long arrivedNanos) {
        return groups.containsKey(groupId)
                ? groups.get(groupId).service.excuse(node, arrivedNanos)
                : "the process is no member";
    }

    @Override
    public Node node(int id) {
        return host(id);
    }

    GroupGhost groupOf(ReplicaId replica) {
        return groups.get(replica.groupId()).generationOf(replica);
    }

    /** The catalog, and the groups that are not deleted. */
    Stream<GroupGhost> liveGroups() {
        return groups.values().stream().filter(group -> !group.isDeleted());
    }

    SimHost host(long node) {
        return hosts.get((int) node - 1);
    }

    /** The host that a fault or a step means: this node, or else the leader of the group, or else any founder. */
    SimHost target(long node, long groupId, DrawSequence draws) {
        GroupGhost group = groups.get(groupId);
        long chosen = node == HostStep.LEADER && group != null ? group.oracles.leader() : node;
        return host(chosen == 0 ? 1 + draws.below(scenario.voters()) : chosen);
    }

    @Override
    public int target(Fault fault, int node) {
        if (fault.kind() == FaultKind.DIVERGE && scenario.hosts().fragileHost() != 0) {
            // A replica that halts is as good as lost, and placements survive the loss of only this host.
            return scenario.hosts().fragileHost();
        }
        return fault.group() == null
                ? node
                : target(node, fault.group(), world.draws(RandomStream.DAMAGE, fault.id(), 0)).id;
    }

    /** The operator places every group so that it survives the loss of this one host. */
    @Override
    public boolean toleratesLoss(FaultKind kind, int node) {
        return node == scenario.hosts().fragileHost()
                && (kind != FaultKind.ROLLBACK || host(node).toleratesRollback());
    }

    @Override
    public void onFaultBegun(Fault fault, int node) {
        counts.merge(counterOf(fault), 1L, Long::sum);
        if (fault.kind() == FaultKind.DIVERGE) {
            groups.values().forEach(group -> group.service.model.divergences().inject(node, fault));
        }
        PartitionShape shape = fault.shape();
        if (shape == PartitionShape.ISOLATE
                || shape == PartitionShape.ISOLATE_FROM_PEERS
                || shape == PartitionShape.MUTE) {
            onHostLost(node);
        }
    }

    /** The host has just crashed, been paused or been cut off from all others. */
    void onHostLost(int node) {
        groups.values().forEach(group -> group.service.failover.onLost(node));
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
        hosts.forEach(SimHost::upgradeNow);
        healed.onHealed();
    }

    @Override
    public boolean isFinished() {
        return healed.isFinished();
    }

    @Override
    public void close() {

        hosts.forEach(host -> host.applications.close());
        groups.values().stream()
                .flatMap(GroupGhost::generations)
                .map(group -> group.durable)
                .filter(Objects::nonNull)
                .forEach(DurableGroup::close);
    }

    @Override
    public void describeReplicas() {
        for (SimHost host : hosts) {
            for (long groupId : host.isUp() && host.process.host() != null ? groups.keySet() : List.<Long>of()) {
                GroupStatus status = host.process.host().status(groupId);
                emit(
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
        groups.values().forEach(GroupGhost::fireRemainingTimers);
    }

    @Override
    public Counts finish(BiConsumer<History, int[]> judged) {
        List<Operation> operations = new ArrayList<>();
        for (GroupGhost group : groups.tailMap(GroupCatalog.GROUP_ID, false).values()) {
            if (world.violation() == null) {
                group.generations().forEach(it -> it.history.checkLinearizability());
            }
            operations.addAll(group.history.history().operations());
        }
        if (world.violation() == null) {
            hosts.stream().filter(SimHost::isUp).forEach(host -> host.lifeCycle.verifyFiles());
        }
        return new Counts(
                groups.values().stream()
                        .mapToLong(group -> group.oracles.elections())
                        .sum(),
                groups.values().stream()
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
        GroupGhost group = groups.get(violatedGroupId);
        return group == null || group.isCatalog() ? History.builder().build() : group.history.history();
    }

    @Override
    public ClientPort port(int node) {
        return host(node).process == null ? null : host(node).process.port;
    }

    @Override
    public void onActivity(long groupId) {
        GroupGhost group = groups.get(groupId);
        if (group != null) {
            group.onActivity();
        }
    }

    @Override
    public AttemptMonitor monitorSession(int node, long groupId) {
        return new CallMonitor(this, node, groups.get(groupId), null, 0);
    }

    /** @param node 0 for the operator, the network and the oracles */
    @Override
    public void trace(int node, long groupId, Supplier<String> what) {
        if (world.isTraced()) {
            emit(
                    groupId,
                    () -> node == 0
                            ? new OperatorEvent.HostsStep(what.get())
                            : new MachineEvent.ApplicationStep(node, what.get()));
        }
    }

    /** The hosts' budget for the answers in sessions. In some runs of the store, it is small enough to be reached. */
    long answerBytesMax() {
        DrawSequence budget = world.draws(RandomStream.DATABASE, NO_GROUP, 1);
        return subject instanceof StoreSubject && budget.percent(10) ? budget.logUniform(10, 500) : Long.MAX_VALUE;
    }

    /** The same for events. */
    long eventBytesMax() {
        DrawSequence budget = world.draws(RandomStream.DATABASE, NO_GROUP, 2);
        return hasStep(HostStep.Kind.SUBSCRIBE, groupId -> true) && budget.percent(50)
                ? budget.logUniform(100, 3_000)
                : Long.MAX_VALUE;
    }

    /** Whether the hosts begin with a previous version of the state machine. */
    boolean upgrades() {
        return subject.application() != null && subject.application().upgrades();
    }

    boolean hasStep(HostStep.Kind kind, LongPredicate ofGroup) {
        return scenario.hosts().steps().stream().anyMatch(it -> it.kind() == kind && ofGroup.test(it.groupId()));
    }

    /**
     * A leader raises the version of its group. The remaining hosts are upgraded now, because a replica that is moved
     * to one of them would halt.
     */
    void onUpgradeAppended(GroupGhost group, Configuration members, CodeRequirement required) {
        for (Member member : members.members()) {
            ReplicaMonitor replica = group.running(member);
            if (replica != null
                    && replica.application != null
                    && required.needsAllMembers()
                    && !required.isMetBy(replica.application)) {
                group.report(
                        "Capability",
                        "EARLY_UPGRADE",
                        "the application's version is raised while ",
                        MemberName.in(member),
                        " runs the previous one");
            }
        }
        boolean excludesPrevious = required.needsAllMembers()
                ? members.members().stream().noneMatch(it -> host(it.nodeId()).runsPreviousCode)
                : !subject.previousHasOutcomes();
        if (excludesPrevious) {
            hosts.stream().filter(it -> it.runsPreviousCode).forEach(it -> world.after(0, it::upgradeNow));
        }
    }

    void emit(long groupId, Supplier<RunEvent> event) {
        if (world.isTraced()) {
            Optional.ofNullable(event.get())
                    .ifPresent(it -> world.emit(groupId == NO_GROUP ? it : new GroupEvent(groupId, it)));
        }
    }

    void found(long groupId, Violated violated) {
        if (world.found(violated, it -> new GroupEvent(groupId, it))) {
            violatedGroupId = groupId;
        }
    }
}
