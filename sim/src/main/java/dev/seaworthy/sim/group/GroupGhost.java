package dev.seaworthy.sim.group;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.application.ExecutionLog;
import dev.seaworthy.sim.application.MonitoredMachine;
import dev.seaworthy.sim.application.PublishingMachine;
import dev.seaworthy.sim.application.RecordedMachine;
import dev.seaworthy.sim.application.ReferenceMachine;
import dev.seaworthy.sim.application.RemainingTimers;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.durable.JournaledStore;
import dev.seaworthy.sim.durable.RecordContract;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.group.disk.StoredReplica;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.narration.EventEmitter;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.ghost.DurableView;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.oracle.ghost.NodeLogs;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.server.oracle.LeadershipOracle;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.SeenStates;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What an observer of all hosts knows about one group, and the oracles that judge it. For those, each host is a
 * machine, and a new replica on a host is like a new disk.
 */
public final class GroupGhost implements DurableView, ViolationSink {
    private static final String MOVE = "Move";
    private static final int SMALL_TABLE_PERCENT = 30;

    public final long id;

    /** The same group before its last restore, whose replicas may still run; null if there was none. */
    public final GroupGhost previous;

    /** The lowest id of its replicas. */
    private final long firstReplicaId;

    /** Informs the oracles of the restored log, when its first replica starts; null at other times. */
    private IntConsumer inheritance;

    /** By node, the most that its replica has applied in any process. */
    public final long[] appliedIndexes;

    public final Oracles oracles;
    final SeenStates states;
    public final boolean hasSessions;

    /** The limits of its application, if that is in memory and has sessions. */
    public final ApplicationLimits limits;

    /** Null for the catalog. */
    public final GroupHistory history;

    /** Null unless its state is on disk. */
    public final DurableGroup durable;

    final LeadershipOracle leadership;
    public final GroupServiceOracle service;

    /** How many turns its replicas have had. */
    long turns;

    /** For how long each command blocks the thread of a host. */
    public long commandNanos;

    /** How many clients flood it. */
    public int flooders;

    /** The size of the largest snapshot that each member has been sent a chunk of. */
    public final TreeMap<Member, Long> snapshotBytes = new TreeMap<>();

    /** By node, how often the operator has asked its host for a snapshot. */
    public final int[] snapshotRequests;

    /** When it last had work: a request, an entry, a snapshot or a change. */
    long activeNanos;

    /** When its leader, members or load last changed. */
    long changedNanos;

    /** Null unless its state is in memory and has timers and events. */
    private final ReferenceMachine reference;

    private final ExecutionLog executions;

    /** What the replicas of a user's state machine in memory have done. */
    final ExecutionLog ofReplicas = new ExecutionLog(execution -> {});

    private final World world;
    private final HostCluster cluster;

    /** By node, the replica that was opened last; null if none was. */
    private final StoredReplica[] replicas;

    private final List<List<Member>> targets = new ArrayList<>();
    private final TreeSet<Member> retired = new TreeSet<>();

    /** Null for the catalog, and after the group was deleted. */
    private GroupPlacement placement;

    private Runnable trigger = () -> {};

    /** By node, when a leader's frame last reached it after a later bundle. */
    private final TreeMap<Integer, Long> overtakenNanos = new TreeMap<>();

    GroupGhost(HostCluster cluster, long id, Configuration founders) {
        previous = cluster.groups.get(id);
        firstReplicaId = previous == null ? 0 : founders.voters().get(0).diskId();
        this.cluster = cluster;
        world = cluster.world;
        states = new SeenStates(world.isTraced());
        this.id = id;
        replicas = new StoredReplica[world.scenario().nodes() + 1];
        appliedIndexes = new long[replicas.length];
        snapshotRequests = new int[replicas.length];
        targets.add(founders.voters());
        oracles = new Oracles(this, founders, world.timeoutNanos(), this);
        ApplicationCode code = isCatalog() ? null : code();
        DrawSequence draws = world.draws(RandomStream.DATABASE, id, 0);
        hasSessions = code != null
                || draws.percent(30)
                || cluster.isInDisaster
                || cluster.hasStep(HostStep.Kind.LOSE_HOSTS, groupId -> groupId == id);
        limits = code == null && draws.percent(SMALL_TABLE_PERCENT)
                ? smallSessionTable(draws)
                : ApplicationLimits.DEFAULT;
        history = isCatalog() ? null : new GroupHistory(cluster, this);
        durable = code instanceof ApplicationCode.Durable onDisk
                ? new DurableGroup(this, onDisk, draws, id == 1 ? RecordContract.recordBytesOf(world.scenario()) : 0)
                : null;
        executions = code instanceof ApplicationCode.InMemory ? new ExecutionLog(history::onExecuted) : null;
        reference = code instanceof ApplicationCode.InMemory
                ? new ReferenceMachine(this::newStateMachine, limits, executions, this)
                : null;
        leadership = new LeadershipOracle(
                this, node -> cluster.host(node).process.replicas.get(id).appliedIndex());
        service = new GroupServiceOracle(cluster, this);
    }

    private static ApplicationLimits smallSessionTable(DrawSequence draws) {
        ApplicationLimits usual = ApplicationLimits.DEFAULT;
        SessionLimits sessions = new SessionLimits(
                (int) draws.logUniform(1, 16),
                usual.sessions().outstandingMax(),
                draws.logUniform(100, 10_000),
                usual.sessions().sessionTtlNanos());
        return new ApplicationLimits(
                sessions, usual.eventsMax(), usual.eventBytesMax(), usual.timersPerEntryMax(), usual.idleNanosMax());
    }

    private ApplicationCode code() {
        boolean onDisk = cluster.subject instanceof StoreSubject
                && Boolean.TRUE.equals(world.scenario().durable())
                && id == 1;
        if (onDisk) {
            return JournaledStore.code(false);
        }
        return isPublishingStore() ? new ApplicationCode.InMemory(null) : cluster.subject.application();
    }

    private boolean isPublishingStore() {
        return cluster.subject instanceof StoreSubject
                && cluster.hasStep(HostStep.Kind.SUBSCRIBE, groupId -> groupId == id);
    }

    /** A new instance in memory, with the newest code. */
    public StateMachine newStateMachine() {
        if (!(cluster.subject instanceof StoreSubject)) {
            return cluster.subject.stateMachine(world.probes());
        }
        return isPublishingStore()
                ? new PublishingMachine(cluster.subject.stateMachine())
                : cluster.subject.stateMachine();
    }

    /** A replica whose state is in memory is the first to execute a command. */
    void onExecuted(LogEntry entry, byte[] result) {
        if (reference == null) {
            history.onExecuted(entry, result);
        } else {
            reference.apply(entry);
            if (cluster.workload != null
                    && id <= cluster.workload.groups()
                    && cluster.groups.get(id).equals(this)) {
                cluster.workload.onExecuted(this, reference.machine());
            }
        }
    }

    /** This and the earlier ones. */
    public Stream<GroupGhost> generations() {
        return Stream.iterate(this, Objects::nonNull, it -> it.previous);
    }

    GroupGhost generationOf(ReplicaId replica) {
        return replica.member().diskId() >= firstReplicaId ? this : previous.generationOf(replica);
    }

    /** Whether hosts can save it, and the oracles can follow its restore. */
    public boolean isRestorable() {
        return hasSessions && reference == null;
    }

    /** The group is restored, and its state must be that of this log. */
    public void inherit(List<LogEntry> log) {
        history.inheritProposals();
        StateMachine own = newStateMachine();
        ApplicationStateMachine machine = new ApplicationStateMachine(
                reference == null
                        ? own
                        : new RecordedMachine(own, new MonitoredMachine(own, "the backup", this), cluster.upgrades()),
                limits);
        for (LogEntry entry : log) {
            if (durable != null) {
                durable.apply(entry);
            } else if (entry.kind() == EntryKind.COMMAND) {
                onExecuted(entry, machine.apply(entry.index(), entry.timeNanos(), entry.payload()));
            }
        }
        inheritance =
                node -> oracles.onInherited(node, log, durable == null ? machine.digest() : ReplicaMonitor.NO_DIGEST);
    }

    /** See {@link RemainingTimers}. */
    public void fireRemainingTimers() {
        if (durable != null) {
            durable.fireRemainingTimers();
        } else if (reference != null) {
            RemainingTimers.fire(executions, oracles.committedIndex(), reference, history.specification::repeatQueries);
        }
    }

    /** If so, each process of a replica may take one snapshot to drop those commands. */
    boolean hasSwitchedAfterCommands() {
        return history != null
                && history.view.hasOutcomes()
                && history.view.outcomes().lastCommandIndex() > 0;
    }

    public boolean isCatalog() {
        return id == GroupCatalog.GROUP_ID;
    }

    public boolean isDeleted() {
        return placement == null && !isCatalog();
    }

    public GroupPlacement placement() {
        return placement;
    }

    public void onActivity() {
        activeNanos = world.now();
    }

    /** The group itself has changed its leader, or the state of a replica. */
    void onOwnChange() {
        onActivity();
        changedNanos = world.now();
    }

    /** The operator, a flood or a fault holds up the group. */
    public void onChange() {
        onChange(Disturbances.ALL);
    }

    /** The same for what concerns one replica. It does not keep a majority without that replica from serving. */
    public void onChange(int node) {
        onOwnChange();
        service.model.disturb(node);
    }

    /** A frame of a leader reaches a host after a later bundle. */
    void onOvertaken(int node) {
        overtakenNanos.put(node, world.now());
    }

    /** A follower does not rely on the host of a leader whose last frame was overtaken, so its timeout may pass. */
    boolean wasHeartbeatOvertaken(int node) {
        return overtakenNanos.getOrDefault(node, Long.MIN_VALUE) >= world.now() - world.timeoutNanos();
    }

    /** The catalog has committed this placement; null for a deletion. */
    void onPlaced(GroupPlacement next) {
        if (next != null && placement != null) {
            placement.replicas().stream()
                    .filter(old -> next.replicaOn(old.host()) == null)
                    .forEach(old -> retired.add(old.member()));
        }
        placement = next;
        onChange();
        if (next != null) {
            targets.add(next.target());
            checkConfiguration();
        }
    }

    /** Runs an action once, when the group next commits the target of a move. */
    public void onNextTargetCommitted(Runnable action) {
        trigger = action;
    }

    void onConfigurationCommitted() {
        checkConfiguration();
        if (placement != null
                && placement.moving()
                && isAtTarget()
                && world.now() < world.scenario().healNanos()) {
            trigger.run();
            trigger = () -> {};
        }
    }

    public boolean isAtTarget() {
        return oracles.committedConfiguration().equals(Configuration.ofVoters(placement.target()));
    }

    /** A retired replica is about to be removed, so data on it would be lost. */
    private void checkConfiguration() {
        if (placement == null) {
            return;
        }
        Configuration committed = oracles.committedConfiguration();
        for (Member member : committed.members()) {
            if (retired.contains(member)) {
                report(
                        MOVE,
                        "RETIRED_MEMBER",
                        MemberName.in(member),
                        " is retired, but in the committed configuration");
            }
        }
        if (!targets.contains(committed.voters())) {
            report(MOVE, "UNREQUESTED_VOTERS", "the catalog never asked for ", EventEmitter.names(committed.voters()));
        }
    }

    /** The replica is about to start. */
    void onOpening(int node, StoredReplica replica, Restored restored) {
        if (replicas[node] != null && !replicas[node].id.equals(replica.id)) {
            oracles.onWiped(node, replica.id.member());
            appliedIndexes[node] = 0;
        }
        replicas[node] = replica;
        if (inheritance != null && restored.start() != null) {
            inheritance.accept(node);
            inheritance = null;
        }
        oracles.onStarted(node, replica.log.withAllPayloads(restored));
    }

    /** A fault is about to damage the replica, whose host is down. */
    void onDamage(StoredReplica replica) {
        int node = (int) replica.id.member().nodeId();
        if (replicas[node] == replica) {
            oracles.onDamaged(node);
        }
    }

    /** Whether the node has ever run a replica. */
    public boolean hasOpened(int node) {
        return replicas[node] != null;
    }

    /** Null unless this member is running. */
    public ReplicaMonitor running(Member member) {
        HostProcess process = cluster.host(member.nodeId()).process;
        ReplicaMonitor replica = process == null ? null : process.running(id);
        return replica != null && replica.id.member().equals(member) ? replica : null;
    }

    public boolean isSound(Member member) {
        return running(member) != null && !oracles.isRecovering((int) member.nodeId());
    }

    public void trace(int node, Supplier<String> what) {
        cluster.trace(node, id, what);
    }

    @Override
    public void onThrown(Throwable failure) {
        world.onThrown(failure);
    }

    @Override
    public String difference() {
        return states.difference();
    }

    @Override
    public void found(Violated violated) {
        Sentence story = Sentence.of(isCatalog() ? "in the catalog" : "in group " + id, ", ", violated.story());
        cluster.found(id, new Violated(violated.property(), violated.code(), story, violated.thrown()));
    }

    @Override
    public int nodes() {
        return replicas.length - 1;
    }

    @Override
    public Member member(int node) {
        return replicas[node].id.member();
    }

    @Override
    public HardState hardState(int node) {
        return replicas[node] == null ? HardState.INITIAL : replicas[node].log.hardState();
    }

    /** A removed replica counts like one that is down. {@link LifeCycleOracle} checks that it could be removed. */
    @Override
    public long termAt(int node, long index) {
        StoredReplica replica = replicas[node];
        long term = replica == null ? 0 : replica.log.termAt(index);
        if (term != 0 || replica == null || replica.exists()) {
            return term;
        }
        NodeLogs logs = oracles.ghost().logs();
        return index <= logs.base(node)
                ? oracles.committedEntry(index).term()
                : oracles.ghost().tree().term(logs.at(node, index));
    }

    @Override
    public LogStart start(int node) {
        return replicas[node] == null ? null : replicas[node].log.start();
    }
}
