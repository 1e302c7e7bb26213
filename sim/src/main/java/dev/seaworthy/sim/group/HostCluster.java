package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.group.HostProbe;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.sim.application.CodeRequirement;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.event.GroupEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.group.served.AttemptMonitor;
import dev.seaworthy.sim.group.served.ClientNetwork;
import dev.seaworthy.sim.group.served.ClientPort;
import dev.seaworthy.sim.group.served.ServedHosts;
import dev.seaworthy.sim.group.served.SimGroupClient;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.world.HostSettings;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A cluster of hosts with many groups, and the ghost state of its oracles. Not thread safe. */
public final class HostCluster implements ServedHosts {
    /** The group of a line or a violation that concerns a whole host. */
    public static final long NO_GROUP = -1;

    public final HostSettings spec;
    public final Subject subject;
    public final List<SimHost> hosts = new ArrayList<>();
    public final TreeMap<Long, GroupGhost> groups = new TreeMap<>();

    public final GroupGhost catalogGroup;
    public final CatalogOracle catalog;
    public final PlanOracle plans;
    final TimingOracle timing;
    public final ClientNetwork clients;

    /** The instance of the client library that callers of all groups share. */
    public final SimGroupClient sharedClient;

    public final World world;

    /** Null unless the groups form one service. */
    public final GroupWorkload workload;

    /** Whether the final disaster has begun. No further fault of the scenario follows. */
    public boolean isInDisaster;

    private final Scenario scenario;

    /** The group that the violation concerns. */
    public long violatedGroupId = NO_GROUP;

    /** How often a host has begun a transfer to balance the leaders. */
    long balancingTransfers;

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
        plans = new PlanOracle(this);
        timing = new TimingOracle(world, this);
        Configuration founders = world.initialConfiguration();
        catalogGroup = new GroupGhost(this, GroupCatalog.GROUP_ID, founders);
        groups.put(GroupCatalog.GROUP_ID, catalogGroup);
        clients = new ClientNetwork(world, this, catalogGroup.oracles::committedConfiguration);
        sharedClient = new SimGroupClient(clients, 0);
        workload = subject instanceof GroupWorkload.Source source ? source.workloadOf(this) : null;
        for (int node = 1; node <= scenario.nodes(); node++) {
            hosts.add(new SimHost(this, node, node <= scenario.voters() ? founders : Configuration.NONE));
        }
    }

    @Override
    public String excuse(long groupId, int node, long arrivedNanos) {
        return groups.containsKey(groupId)
                ? groups.get(groupId).service.excuse(node, arrivedNanos)
                : "the process is no member";
    }

    public GroupGhost groupOf(ReplicaId replica) {
        return groups.get(replica.groupId()).generationOf(replica);
    }

    /** The catalog, and the groups that are not deleted. */
    public Stream<GroupGhost> liveGroups() {
        return groups.values().stream().filter(group -> !group.isDeleted());
    }

    public SimHost host(long node) {
        return hosts.get((int) node - 1);
    }

    /** The host that a fault or a step means: this node, or else the leader of the group, or else any founder. */
    public SimHost target(long node, long groupId, DrawSequence draws) {
        GroupGhost group = groups.get(groupId);
        long chosen = node == HostStep.LEADER && group != null ? group.oracles.leader() : node;
        return host(chosen == 0 ? 1 + draws.below(scenario.voters()) : chosen);
    }

    /** The host has just crashed, been paused or been cut off from all others. */
    public void onHostLost(int node) {
        groups.values().forEach(group -> group.service.failover.onLost(node));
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
    public long answerBytesMax() {
        DrawSequence budget = world.draws(RandomStream.DATABASE, NO_GROUP, 1);
        return subject instanceof StoreSubject && budget.percent(10) ? budget.logUniform(10, 500) : Long.MAX_VALUE;
    }

    /** The same for events. */
    public long eventBytesMax() {
        DrawSequence budget = world.draws(RandomStream.DATABASE, NO_GROUP, 2);
        return hasStep(HostStep.Kind.SUBSCRIBE, groupId -> true) && budget.percent(50)
                ? budget.logUniform(100, 3_000)
                : Long.MAX_VALUE;
    }

    /** Whether the hosts begin with a previous version of the state machine. */
    public boolean upgrades() {
        return subject.application() != null && subject.application().upgrades();
    }

    public boolean hasStep(HostStep.Kind kind, LongPredicate ofGroup) {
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
                    && !required.outcomes()
                    && !required.isMetBy(replica.application)) {
                group.report(
                        "Capability",
                        "EARLY_UPGRADE",
                        "the application's version is raised while ",
                        MemberName.in(member),
                        " runs the previous one");
            }
        }
        boolean excludesPrevious = !required.outcomes()
                ? members.members().stream().noneMatch(it -> host(it.nodeId()).runsPreviousCode)
                : !subject.previousHasOutcomes();
        if (excludesPrevious) {
            hosts.stream().filter(it -> it.runsPreviousCode).forEach(it -> world.after(0, it::upgradeNow));
        }
    }

    public void emit(long groupId, Supplier<RunEvent> event) {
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
