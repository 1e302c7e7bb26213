package dev.seaworthy.sim.member;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.InitialMembersDigest;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.narration.EventEmitter;
import dev.seaworthy.sim.network.MessageIdentity;
import dev.seaworthy.sim.oracle.ForkOracle;
import dev.seaworthy.sim.oracle.conformance.ProtocolConformanceOracles;
import dev.seaworthy.sim.oracle.conformance.SnapshotScheduleOracle;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.server.oracle.ServerOracles;
import dev.seaworthy.sim.server.oracle.SnapshotDemandOracle;
import dev.seaworthy.sim.service.StallOracle;
import dev.seaworthy.sim.world.ProtocolTriggers;
import dev.seaworthy.sim.world.World;
import java.nio.ByteBuffer;

/** Observes one node's replica: informs the oracles, fires the triggers of faults, and notifies the listener. */
final class NodeMonitor implements ReplicaObserver {
    private static final int TURNS_PER_FORK = 127;

    private final SimNode node;
    private final World world;
    private final MemberCluster cluster;
    private long restoredNanos = -1;
    private final MessageIdentity identity = new MessageIdentity();
    private final EventEmitter emitter;
    private final ProtocolTriggers triggers = new ProtocolTriggers(this::onEvent);
    private ArrivedFrames arrived;
    private StallOracle stalls;
    private boolean startedAsDiverged;

    /** Null if causes are not judged. */
    private ProtocolConformanceOracles conformance;

    /** Null without a server, or if the release takes no snapshots. */
    private SnapshotDemandOracle snapshotDemand;

    /** Null if the release takes no snapshots, or if causes are not judged. */
    private SnapshotScheduleOracle snapshotSchedule;

    private boolean rare;
    private boolean aboutRead;
    private long turns;
    private long chunks;
    private long fetchedNanos = Long.MIN_VALUE;
    private long heardNanos;

    /** When the oldest request for a read index arrived that this leader has not answered. */
    private long unconfirmedNanos;

    private int unconfirmedReads;

    private long electedNanos;
    private long electedLocalNanos;

    NodeMonitor(SimNode node, MemberCluster cluster) {
        this.node = node;
        this.cluster = cluster;
        world = cluster.world();
        emitter = new EventEmitter(node.id());
    }

    /** A process starts with what its disk holds. */
    void started(Restored restored, ReplicaOptions replica) {
        CoreOptions options = replica.core();
        conformance = cluster.judgesCauses()
                ? new ProtocolConformanceOracles(cluster.oracles(), options, node.localNow())
                : null;
        boolean takesSnapshots = Capabilities.have(options.capabilities(), Capabilities.SNAPSHOT);
        boolean serves = cluster.served() != null;
        snapshotDemand = takesSnapshots && serves ? new SnapshotDemandOracle(cluster.served(), node.id()) : null;
        snapshotSchedule = takesSnapshots && cluster.judgesCauses()
                ? new SnapshotScheduleOracle(replica, node.id(), this::snapshotRequestsMax, world)
                : null;
        if (InitialMembersDigest.differ(
                InitialMembersDigest.of(restored), InitialMembersDigest.of(cluster.founders()))) {
            // The transport would refuse all connections of this member.
            world.report(
                    "Identity", "OTHER_FOUNDERS", node.place(), " concludes that the cluster began with other members");
        }
        arrived = new ArrivedFrames(world, node.id());
        stalls = new StallOracle(node.id(), world.timeoutNanos(), world);
        startedAsDiverged = restored.hardState().diverged();
        emitter.started();
        triggers.onStarted(node.member(), restored.hardState());
    }

    private int snapshotRequestsMax() {
        if (cluster.served() != null) {
            return Integer.MAX_VALUE;
        }
        // One after the first command, and one after the first timer, event or version.
        return node.process().applicationServer() == null ? 0 : 2;
    }

    /** The {@linkplain MessageIdentity identity} of the last message sent. */
    long lastSentIdentity() {
        return identity.bits();
    }

    /** Whether the last message sent is anything but entries, a heartbeat or their acknowledgment. */
    boolean wasRare() {
        return rare;
    }

    /** Whether the last message sent asks for a read index, or reports one. */
    boolean wasAboutRead() {
        return aboutRead;
    }

    /** How many chunks of snapshots the machine has taken. */
    long chunks() {
        return chunks;
    }

    /** When the machine has last handled a message of the protocol. */
    long heardNanos() {
        return heardNanos;
    }

    /** A part of a checkpoint has arrived, which counts as a chunk. */
    void countChunk() {
        chunks++;
        fetchedNanos = world.now();
    }

    /** Whether that has happened since this time, or a checkpoint was installed, which may have needed no part. */
    boolean hasFetchedSince(long nanos) {
        return fetchedNanos >= nanos;
    }

    /** The replica begins a turn at this time of its clock. */
    void turnBegins(long localNanos) {
        arrived.onTurn();
        if (conformance != null) {
            conformance.onTurn(localNanos);
        }
    }

    /** A write is durable that the replica submitted at this time of its clock. */
    void synced(long submittedNanos) {
        if (conformance != null) {
            conformance.onSynced(submittedNanos);
        }
    }

    /** The operator or the server asks the replica to change the members. */
    void changeRequested(MembershipChange change) {
        cluster.oracles().membershipAsked(node.id(), change);
        if (conformance != null) {
            conformance.onChangeRequested(change.target());
        }
    }

    /** The server has sent a frame to another member's server. */
    void serviceFrameSent() {
        if (!triggers.isLeading()) {
            onEvent(TriggerEvent.WRITE_FORWARDED);
        }
    }

    /** A snapshot of the replica's own is durable. */
    void snapshotSaved(SnapshotMeta snapshot) {
        if (snapshotSchedule != null) {
            snapshotSchedule.saved(snapshot.bytes());
        }
        if (snapshotDemand != null) {
            snapshotDemand.saved();
        }
        onEvent(TriggerEvent.SNAPSHOT_SAVED);
    }

    /** A snapshot from the leader has made the replica's own obsolete. */
    void snapshotCancelled() {
        if (snapshotSchedule != null) {
            snapshotSchedule.cancelled();
        }
        if (snapshotDemand != null) {
            snapshotDemand.saved();
        }
    }

    void turnEnded() {
        stalls.onTurnEnded(node.replica(), node.localNow(), cluster.oracles().committedIndex());
        if (unconfirmedReads > 0) {
            world.outcomes()
                    .followersWaited(
                            node.id(),
                            Math.min(
                                    world.now() - unconfirmedNanos,
                                    world.timeoutNanos() << Math.min(unconfirmedReads, Byte.SIZE)));
        }
        if (++turns % TURNS_PER_FORK == 0) {
            ForkOracle.check(node.id(), node.core(), world);
        }
        if (snapshotSchedule != null && !node.core().isHalted()) {
            snapshotSchedule.ran();
        }
        if (snapshotDemand != null && !node.core().isHalted()) {
            snapshotDemand.ran();
        }
        if (conformance != null) {
            conformance.onTurnEnded(node.replica().nextDeadlineNanos());
        }
    }

    @Override
    public void onEffect(Effect effect) {
        if (effect instanceof Effect.Halt && node.hasDatabase() && world.violation() != null) {
            // The cause has been reported without the temporary paths that this evidence may hold.
            return;
        }
        cluster.oracles().onEffect(node.id(), effect);
        if (effect instanceof Effect.InstallSnapshot install) {
            installed(install.snapshot());
        } else if (effect instanceof Effect.ChangeRole change) {
            changed(change);
        } else if (effect instanceof Effect.ReceiveChunk) {
            chunks++;
        } else if (effect instanceof Effect.Halt halt && halt.code() == HaltCode.DIVERGED) {
            node.onDiverged();
        }
        triggers.onEffect(effect);
        if (world.isTraced()) {
            RunEvent event = emitter.decided(effect, node.core());
            if (event != null) {
                world.emit(event);
            }
        }
        if (conformance != null) {
            conformance.onEffect(effect);
        }
        if (node.application() != null) {
            node.application().onEffect(effect);
        }
    }

    /** No snapshot of the old state is due any more, although the new one may not be loaded yet. */
    private void installed(SnapshotMeta snapshot) {
        if (snapshotSchedule != null) {
            snapshotSchedule.restored(snapshot.bytes());
        }
        if (snapshotDemand != null) {
            snapshotDemand.installed();
        }
    }

    @Override
    public void onAppended(LogEntry entry) {
        cluster.proposals().appended(entry);
        cluster.oracles().onAppended(node.id(), entry);
        if (triggers.isLeading()) {
            cluster.oracles().onLed(node.id(), entry, node.localNow());
            if (cluster.application() != null) {
                cluster.application().onLeaderAppended(node, entry);
            }
        }
    }

    @Override
    public void onSent(Message message) {
        cluster.oracles().onSent(node.id(), message);
        message.deliverTo(identity);
        rare = message instanceof Message.AppendEntriesReply reply
                ? !reply.success()
                : !(message instanceof Message.AppendEntries);
        aboutRead = message instanceof Message.ReadIndex || message instanceof Message.ReadIndexReply;
        unconfirmedReads = message instanceof Message.ReadIndexReply ? 0 : unconfirmedReads;
        if (message instanceof Message.ReadIndex ask && cluster.served() != null) {
            world.outcomes().confirmationAsked(node.id(), ask.sequence(), world.now());
        }
        triggers.onSent(message);
        if (world.isTraced()) {
            world.emit(emitter.sent(message));
        }
    }

    @Override
    public void onReceived(Message message) {
        heardNanos = world.now();
        stalls.onReceived(message, node.core());
        if (message instanceof Message.ReadIndex && triggers.isLeading()) {
            unconfirmedNanos = unconfirmedReads == 0 ? world.now() : unconfirmedNanos;
            unconfirmedReads++;
        } else if (message instanceof Message.ReadIndexReply reply && cluster.served() != null) {
            world.outcomes().confirmationArrived(node.id(), reply.sequence(), world.now());
        }
        cluster.oracles().onReceived(node.id(), message);
        if (conformance != null) {
            conformance.onReceived(message);
        }
        if (world.isTraced()) {
            arrived.onReceived(message);
            world.emit(emitter.received(message, node.core()));
        }
    }

    /** An undamaged frame reaches the process, which handles frames in the order of their arrival. */
    void onFrame(long number, ByteBuffer frame) {
        arrived.add(number, frame);
    }

    @Override
    public void onDivergence(Divergence found) {
        cluster.service().divergences().onReported(found, node.core().configuration());
    }

    @Override
    public void onProbe(Enum<?> probe) {
        world.probes().hit(probe);
        if (probe == ReplicaProbe.TRANSFER_FOR_SLOW_DISK) {
            cluster.service().disturb(node.id());
        } else if (probe == ReplicaProbe.TRANSFER_FOR_PRIORITY) {
            cluster.progress().onTransferForPriority(node);
        } else if (probe == ReplicaProbe.SLOW_LEADER_REPLACED) {
            cluster.progress().onSlowLeaderReplaced(node.id());
        }
    }

    @Override
    public void onSnapshotCaptured(EntryId last) {
        world.emit(() -> new ProtocolEvent.SnapshotTaken(node.id(), last.index()));
        if (snapshotSchedule != null) {
            snapshotSchedule.captured();
        }
        if (snapshotDemand != null) {
            snapshotDemand.captured();
        }
        onEvent(TriggerEvent.SNAPSHOT_CAPTURED);
    }

    @Override
    public void onRestored(SnapshotMeta snapshot) {
        restoredNanos = world.now();
        cluster.service().divergences().onRestored();
        world.emit(() ->
                new ProtocolEvent.SnapshotRestored(node.id(), snapshot.last().index()));
        StateDigest state = node.process().stateDigest();
        world.states().state(snapshot.last().index(), node.process().machine()::describe);
        cluster.oracles().onRestored(node.id(), snapshot, state.high(), state.low());
        if (snapshotSchedule != null) {
            snapshotSchedule.restored(snapshot.bytes());
        }
        if (snapshotDemand != null) {
            snapshotDemand.restored(node.process().server().store());
        }
        reportSessions();
    }

    long restoredNanos() {
        return restoredNanos;
    }

    @Override
    public void onApplied(LogEntry entry, byte[] result) {
        cluster.service().divergences().onApplied(node.id(), entry, startedAsDiverged);
        StateDigest state = node.process().stateDigest();
        world.states().state(entry.index(), node.process().machine()::describe);
        byte[] known = node.application() == null || result == null
                ? result
                : node.application().onApplied(entry, result, state);
        if (result != null && cluster.served() != null && cluster.served().databases() != null) {
            known = cluster.served().databases().resultOf(entry.index(), result);
        }
        boolean first = cluster.oracles().onApplied(node.id(), entry, known, state.high(), state.low());
        world.emit(() -> new ProtocolEvent.Applied(node.id(), entry.index()));
        if (node.hasDatabase()) {
            world.outcomes()
                    .appliedOnDisk(node.id(), entry.index(), cluster.oracles().committedIndex(), world.now());
        }
        reportSessions();
        if (snapshotSchedule != null) {
            snapshotSchedule.applied(entry);
        }
        if (snapshotDemand != null) {
            snapshotDemand.applied(entry.index(), node.process().server().store());
        }
        if (cluster.application() != null) {
            // Its driver informs the history.
            return;
        }
        if (first && result != null && cluster.malformedCommands().onCommitted(entry.payload())) {
            // For the specification it does not exist, so any effect on the state shows in later answers.
            if (cluster.served() != null) {
                cluster.served().oracles().skipped(entry);
            }
            return;
        }
        if (first && cluster.served() != null) {
            firstServed(entry, known);
        } else if (first && result != null) {
            firstApplied(entry, result);
        }
    }

    private void firstServed(LogEntry entry, byte[] result) {
        ServerOracles oracles = cluster.served().oracles();
        if (result != null) {
            oracles.executed(entry, result, node.process().server().store());
        } else if (entry.kind() == EntryKind.CONFIGURATION) {
            oracles.configured(entry.index(), cluster.oracles().configurationAt(entry.index()));
        }
    }

    private void reportSessions() {
        if (node.process().stateMachine() == null) {
            return;
        }
        cluster.oracles()
                .onSessions(
                        node.id(),
                        node.process().stateMachine().sessions(),
                        node.process().stateMachine().resultBytes(),
                        world.scenario().sessions());
    }

    /** The first replica to apply an entry determines the entry's effect in the clients' history. */
    private void firstApplied(LogEntry entry, byte[] result) {
        if (world.scenario().sessions() == null) {
            ClientRequest request = cluster.proposals().of(entry);
            reportExecuted(request.client(), request.operation(), entry.index());
            cluster.recorder().timed(entry.index(), entry.timeNanos());
            cluster.recorder().executed(entry.index(), request, result);
        } else if (node.process().machine().lastExecuted() == entry.index()
                && SessionCommand.decode(entry.payload()) instanceof SessionCommand.Execute command) {
            onSessionCommand(entry, command, result);
        }
    }

    /** The command of a session has reached a state machine for the first time. */
    void onSessionCommand(LogEntry entry, SessionCommand.Execute command, byte[] result) {
        cluster.oracles().onExecuted(entry.index(), command.clientId(), command.sequence());
        int client = cluster.recorder().executed(entry.index(), command.clientId(), command.sequence());
        reportExecuted(client, cluster.recorder().operationOf(command.clientId(), command.sequence()), entry.index());
        cluster.recorder().timed(entry.index(), entry.timeNanos());
        cluster.recorder().carriedOut(entry.index(), command, result);
    }

    private void reportExecuted(int client, long operation, long index) {
        world.emit(() -> new ClientEvent.Executed(client, operation, node.id(), index));
    }

    private void onEvent(TriggerEvent event) {
        if (event == TriggerEvent.SNAPSHOT_INSTALLED && cluster.processes().hasDatabase(node.id())) {
            fetchedNanos = world.now();
        }
        cluster.onEvent(event, node.id());
    }

    /** When the node last became leader, by its own clock. */
    long electedLocalNanos() {
        return electedLocalNanos;
    }

    private void changed(Effect.ChangeRole change) {
        unconfirmedReads = 0;
        if (change.reason() == Reason.DISK_STALLED) {
            cluster.progress().steppedDownForItsDisk(node.id(), electedNanos);
        }
        if (change.role() == RoleName.LEADER) {
            electedNanos = world.now();

            electedLocalNanos = node.localNow();
        }
    }
}
