package dev.seaworthy.sim.group;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.catalog.CatalogBatch;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.ConfigurationChange;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.SessionedStateMachine;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.application.CallRecorder;
import dev.seaworthy.sim.application.CodeRequirement;
import dev.seaworthy.sim.application.Execution;
import dev.seaworthy.sim.application.RecordedMachine;
import dev.seaworthy.sim.application.StateDescription;
import dev.seaworthy.sim.availability.ProtocolMonitor;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.durable.DurableNode;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.group.disk.StoredReplica;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.world.ProtocolTriggers;
import dev.seaworthy.sim.world.World;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Adds the checks of a host to those of the {@link ProtocolMonitor} of one replica in one process. */
public final class ReplicaMonitor implements ProtocolMonitor.Owner, LeadershipListener {
    /** The state of a database is compared with its reference instead. */
    static final StateDigest NO_DIGEST = new StateDigest(0, 0);

    public final ReplicaId id;
    final HostProcess process;
    final GroupGhost group;
    final TurnMonitor turns;

    public Digested state = () -> NO_DIGEST;

    /** Null unless its state is on disk. */
    DurableNode database;

    /** Null unless it has sessions. */
    public HostedApplication application;

    /** Null unless it runs a user's state machine in memory, with timers and events. */
    RecordedMachine recorded;

    /** Null unless it runs a user's state machine in memory. */
    Supplier<StateDescription> description;

    public boolean mustThrow;
    boolean hasThrown;

    private final World world;
    private final HostCluster cluster;
    private final int node;
    private final Oracles oracles;
    final StoredReplica stored;

    private final ProtocolTriggers triggers;

    ProtocolMonitor protocol;
    private Replica replica;
    private boolean running;
    private boolean halted;

    private boolean diskFull;
    private long appliedIndex;

    /** Whether it has changed its hard state or removed entries, and its disk may not show that yet. */
    private boolean awaitsDisk;

    ReplicaMonitor(HostCluster cluster, HostProcess process, ReplicaId id) {
        this.cluster = cluster;
        world = cluster.world;
        this.process = process;
        this.id = id;
        node = process.machine.id;
        group = cluster.groupOf(id);
        oracles = group.oracles;
        stored = process.machine.disk.replica(id);

        turns = new TurnMonitor(this);
        triggers = new ProtocolTriggers(event -> world.faults().onEvent(event, node));
        if (group.isCatalog()) {
            state = () -> digestOf(placements());
        }
    }

    public static StateDigest digestOf(List<GroupPlacement> catalog) {
        return new StateDigest(0, catalog.hashCode());
    }

    private List<GroupPlacement> placements() {
        return process.host().placementsAfter(GroupCatalog.GROUP_ID, Integer.MAX_VALUE);
    }

    public boolean isRunning() {
        return running;
    }

    boolean hasHalted() {
        return halted;
    }

    public long appliedIndex() {
        return appliedIndex;
    }

    /** The first entry on its disk. */
    long firstIndex() {
        return stored.log.base() + 1;
    }

    /** Returns the observer of the replica. */
    ReplicaObserver onOpening(Restored restored) {
        running = true;
        protocol = new ProtocolMonitor(world, id.member(), restored.hardState(), this, group);
        group.onChange(node);

        group.onOpening(node, stored, restored);
        return protocol;
    }

    /** Null until the replica has been opened. */
    RaftCore core() {
        return replica == null ? null : replica.core();
    }

    @Override
    public Replica replica() {
        return replica;
    }

    void onOpened(Replica opened, ReplicaOptions options) {
        replica = opened;
        if (protocol != null) {
            turns.onOpened(opened, options);
        }
    }

    void onHalted() {
        halted = true;
        end();
    }

    void end() {
        if (running) {
            running = false;
            if (triggers.isLeading()) {
                group.service.failover.onLost(node);
            }
            group.onChange(node);
            group.leadership.processEnded(node);
            oracles.onCrashed(node);
            if (group.history != null) {
                group.history.onProcessEnded(node);
            }
        }
    }

    void onDiskChanged() {
        if (awaitsDisk && running) {
            oracles.onDurable(node);
            GhostState ghost = oracles.ghost();
            long last = ghost.logs().last(node);
            awaitsDisk = !stored.log.hardState().equals(ghost.hardState(node))
                    || !ghost.holds(node, last, ghost.lastEntry(node).term());
        }
    }

    @Override
    public boolean beforeEffect(Effect effect) {
        if (effect instanceof Effect.Halt) {
            // The host halts each replica that it stops. HostProcess judges the other halts.
            process.machine.lifeCycle.onChange(id.groupId(), () -> "stops " + MemberName.of(id.member()));
            end();
        }
        if (running) {
            noteEffect(effect);
        }
        return running;
    }

    @Override
    public void onEffect(Effect effect) {

        if (effect instanceof Effect.AdvanceCommit && group.durable != null) {
            group.durable.onCommitted();
        }
    }

    private void noteEffect(Effect effect) {
        if (effect instanceof Effect.SaveHardState || effect instanceof Effect.TruncateLog) {
            awaitsDisk = true;
            group.onOwnChange();
            if (effect instanceof Effect.SaveHardState save && process.machine.evidence.hadProof()) {
                oracles.onSavedAfterRollback(node, save.state());
            }
        } else if (effect instanceof Effect.CompactLog compaction) {
            onSnapshotUsed(compaction.snapshot());
        } else if (effect instanceof Effect.InstallSnapshot install) {
            awaitsDisk = true;
            group.onOwnChange();
            onSnapshotUsed(install.snapshot());
        } else if (effect instanceof Effect.AppendOwn append && append.configuration() != null) {
            onConfigurationAppended(append.configuration());
        } else if (effect instanceof Effect.ChangeRole change) {
            onRoleChanged(change);
        } else if (effect instanceof Effect.EndTransfer) {
            group.onOwnChange();
        }
    }

    private void onSnapshotUsed(SnapshotMeta snapshot) {
        oracles.onSnapshotReceived(node, snapshot, stored.holds(snapshot));
        if (database != null) {
            database.requireSynced(snapshot.last().index(), "COMPACTED_UNSYNCED", " gives up its log up to ");
        }
    }

    /** A host requests the changes of its groups itself. {@link GroupGhost} compares them with the catalog. */
    private void onConfigurationAppended(Configuration next) {
        group.onOwnChange();
        if (!group.isCatalog()) {
            Configuration target = next.isJoint() ? ConfigurationChange.left(next) : next;
            oracles.membershipAsked(
                    node, new MembershipChange(oracles.ghost().electorate(node).index(), target));
        }
    }

    private void onRoleChanged(Effect.ChangeRole change) {
        if (triggers.isLeading() && change.role() != RoleName.LEADER) {
            group.service.failover.onLost(node);
        }
        if (triggers.isLeading() || change.role() == RoleName.LEADER || change.role() == RoleName.CANDIDATE) {
            group.onOwnChange();
        }
    }

    @Override
    public void onAppended(LogEntry entry) {
        group.onActivity();

        if (triggers.isLeading()) {

            if (diskFull && entry.kind() == EntryKind.COMMAND) {
                group.report(
                        "Progress",
                        "COMMAND_ON_FULL_DISK",
                        Sentence.node(node),
                        " appends a command in the space that moving its groups needs");
            }
            if (!group.isCatalog()) {
                group.history.onAppended(entry);
            }
            if (application != null && entry.kind() == EntryKind.COMMAND) {
                Optional.ofNullable(CodeRequirement.of(entry.payload()))
                        .ifPresent(it -> cluster.onUpgradeAppended(group, core().configuration(), it));
            }
        }
    }

    @Override
    public void onStamped(byte[] proposed, byte[] stamped) {
        group.history.onStamped(proposed, stamped);
    }

    @Override
    public void onLeadershipGained(long term) {
        group.leadership.gained(node, term);
    }

    @Override
    public void onLeadershipLost(long term) {
        if (running) {
            group.leadership.lost(node, term);
        }
    }

    @Override
    public void onDiskCondition(DiskCondition condition) {
        diskFull = condition == DiskCondition.FULL;
    }

    @Override
    public void onReceived(Message message) {
        process.machine.evidence.onReceived(id, replica);
    }

    @Override
    public void onRollback(String evidence) {
        process.machine.evidence.onProof(id);
    }

    @Override
    public void onSent(Message message) {
        process.machine.evidence.onRunning(id);
        if (message instanceof Message.InstallSnapshot chunk) {
            group.onOwnChange();
            group.snapshotBytes.merge(chunk.to(), chunk.snapshot().bytes(), Math::max);
            process.snapshotRate.onSent(chunk.chunk().bytes());
        } else if (message instanceof Message.TimeoutNow) {
            group.onOwnChange();
        }
        cluster.timing.onSent(group, node, message);
    }

    @Override
    public ServiceModel service() {
        return group.service.model;
    }

    @Override
    public boolean beforeReceived(Message message) {
        return running;
    }

    @Override
    public CallRecorder recorded() {
        return recorded;
    }

    @Override
    public ProtocolTriggers triggers() {
        return triggers;
    }

    @Override
    public StateDigest stateAt(long index) {
        if (description != null) {
            group.states.state(index, description);
        }
        return state.digest();
    }

    @Override
    public void onRestored(SnapshotMeta snapshot) {
        appliedIndex = snapshot.last().index();

        reportSessions();
    }

    @Override
    public void onSnapshotCaptured(EntryId last) {
        turns.onSnapshotCaptured(last.index());
    }

    private void reportSessions() {
        if (state instanceof ApplicationStateMachine application) {
            SessionedStateMachine table = application.sessions();
            oracles.onSessions(node, table.sessions(), table.resultBytes(), group.limits.sessions());
        }
    }

    /** The replica has answered a read of a client, from the state of this index. */
    void onReadServed(int client, long operation, long answeredIndex) {
        oracles.readServed(node, client, operation, answeredIndex, answersOnWorkers());
    }

    /** If so, the replica may have applied more by the time of the answer. */
    private boolean answersOnWorkers() {
        return group.durable != null || application != null && application.evaluator() != null;
    }

    /** The same for a local read. */
    void onLocalReadServed(long minIndex, long answeredIndex) {
        if (!answersOnWorkers()) {
            StateDigest digest = state.digest();
            oracles.localReadServed(node, minIndex, answeredIndex, digest.high(), digest.low());
        } else {
            oracles.localReadServedByDatabase(node, minIndex, answeredIndex);
        }
    }

    @Override
    public void onApplied(LogEntry entry, byte[] result) {
        process.machine.evidence.onRunning(id);
        appliedIndex = entry.index();
        group.appliedIndexes[node] = Math.max(group.appliedIndexes[node], appliedIndex);

        group.onActivity();

        reportSessions();
    }

    @Override
    public byte[] resultOf(LogEntry entry, byte[] result, StateDigest digest) {
        if (recorded != null) {
            Execution execution = new Execution(
                    entry,
                    result,
                    recorded.takeCalls(entry.index()),
                    application.view(),
                    digest,
                    process.machine.runsPreviousCode);
            group.ofReplicas.addOrCompare(node, execution, group);
        }
        return group.durable == null ? result : group.durable.resultOf(entry, result);
    }

    @Override
    public void onFirstApplied(LogEntry entry, byte[] result) {
        world.hash().add(id.groupId()).add(entry.term()).add(entry.payload());
        if (result != null) {
            group.leadership.executed(entry);
        }
        if (entry.kind() == EntryKind.CONFIGURATION) {
            group.onConfigurationCommitted();
        } else if (result != null && group.isCatalog()) {
            cluster.catalog.onExecuted(CatalogBatch.decode(entry.payload()), placements());
        } else if (result != null && group.durable == null) {
            group.onExecuted(entry, result);
        }
    }

    @Override
    public void emit(Supplier<RunEvent> event) {
        cluster.emit(group.id, event);
    }

    @Override
    public ToLongFunction<Message> frameNumbers() {
        return HostNetwork::numberOf;
    }

    void onInjectedFailure() {
        hasThrown = true;
        group.service.model.onReplicaFault();
    }
}
