package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.InitialMembersDigest;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.application.CallRecorder;
import dev.seaworthy.sim.availability.ProtocolMonitor;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.network.MessageIdentity;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.server.oracle.SnapshotDemandOracle;
import dev.seaworthy.sim.world.ProtocolTriggers;
import dev.seaworthy.sim.world.World;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/** Adds the checks of a member to those of its {@link ProtocolMonitor}. */
final class NodeMonitor implements ProtocolMonitor.Owner {

    private final SimNode node;
    private final World world;
    private final MemberCluster cluster;
    private long restoredNanos = -1;
    private final MessageIdentity identity = new MessageIdentity();

    private final ProtocolTriggers triggers = new ProtocolTriggers(this::onEvent);
    private ArrivedFrames arrived;
    ProtocolMonitor protocol;

    /** Reports nothing without a server. */
    private SnapshotDemandOracle snapshotDemand;

    private boolean rare;
    private boolean timeoutNow;
    private boolean aboutRead;
    private long turns;
    private long heardNanos;

    NodeMonitor(SimNode node, MemberCluster cluster) {
        this.node = node;
        this.cluster = cluster;
        world = cluster.world;
    }

    /** A process starts with what its disk holds. Returns the observer of its replica. */
    ReplicaObserver started(Restored restored, ReplicaOptions replica) {
        snapshotDemand = new SnapshotDemandOracle(node.id, world);
        if (InitialMembersDigest.differ(InitialMembersDigest.of(restored), InitialMembersDigest.of(cluster.founders))) {
            // The transport would refuse all connections of this member.
            world.report(
                    "Identity", "OTHER_FOUNDERS", node.place(), " concludes that the cluster began with other members");
        }
        arrived = new ArrivedFrames(world, node.id);
        protocol = new ProtocolMonitor(world, node.member(), restored.hardState(), this, world);
        protocol.judgeCauses(replica, this::snapshotRequestsMax, cluster.judgesCauses());
        if (!cluster.judgesCauses()) {
            protocol.conformance().disable();
        }
        return protocol;
    }

    @Override
    public ServiceModel service() {
        return cluster.service;
    }

    @Override
    public ProtocolTriggers triggers() {
        return triggers;
    }

    @Override
    public Replica replica() {
        return node.replica();
    }

    @Override
    public void emit(Supplier<RunEvent> event) {
        world.emit(event);
    }

    @Override
    public StateDigest stateAt(long index) {
        world.states().state(index, node.process().machine::describe);
        return node.process().stateDigest();
    }

    @Override
    public boolean beforeEffect(Effect effect) {
        // The cause of such a halt has been reported, without the temporary paths that its evidence may hold.
        return !(effect instanceof Effect.Halt && node.hasDatabase() && world.violation() != null);
    }

    @Override
    public boolean beforeReceived(Message message) {
        if (world.isTraced()) {
            arrived.onReceived(message);
        }
        return true;
    }

    @Override
    public byte[] resultOf(LogEntry entry, byte[] result, StateDigest state) {
        if (cluster.served != null && cluster.served.databases() != null) {
            return cluster.served.databases().resultOf(entry.index(), result);
        }
        return node.application() == null ? result : node.application().onApplied(entry, result, state);
    }

    private int snapshotRequestsMax() {
        if (cluster.served != null) {
            return Integer.MAX_VALUE;
        }
        // One after the first command, and one after the first timer, event or version.
        int ofServer = node.process().applicationServer == null ? 0 : 2;
        return ofServer + (cluster.application != null && cluster.application.lastCommandBeforeSwitch() > 0 ? 1 : 0);
    }

    /** The {@linkplain MessageIdentity identity} of the last message sent. */
    long lastSentIdentity() {
        return identity.bits();
    }

    /** Whether the last message sent is anything but entries, a heartbeat or their acknowledgment. */
    boolean wasRare() {
        return rare;
    }

    boolean wasTimeoutNow() {
        return timeoutNow;
    }

    /** Whether the last message sent asks for a read index, or reports one. */
    boolean wasAboutRead() {
        return aboutRead;
    }

    /** When the machine has last handled a message of the protocol. */
    long heardNanos() {
        return heardNanos;
    }

    /** The replica begins a turn at this time of its clock. */
    void turnBegins(long localNanos) {
        arrived.onTurn();
        protocol.conformance().onTurn(localNanos);
    }

    /** The operator or the server asks the replica to change the members. */
    void changeRequested(MembershipChange change) {
        cluster.oracles.membershipAsked(node.id, change);
        protocol.conformance().onChangeRequested(change.target());
    }

    /** The server has sent a frame to another member's server. */
    void serviceFrameSent() {
        if (!triggers.isLeading()) {
            onEvent(TriggerEvent.WRITE_FORWARDED);
        }
    }

    /** A snapshot of the replica's own is durable. */
    void snapshotSaved(SnapshotMeta snapshot) {
        protocol.snapshotSchedule().saved(snapshot.bytes());
        snapshotDemand.saved();
        onEvent(TriggerEvent.SNAPSHOT_SAVED);
    }

    /** A snapshot from the leader has made the replica's own obsolete. */
    void snapshotCancelled() {
        protocol.snapshotSchedule().cancelled();
        snapshotDemand.saved();
    }

    void turnEnded() {
        protocol.onTurnEnded(++turns);
        if (!node.core().isHalted()) {
            snapshotDemand.ran();
        }
    }

    @Override
    public CallRecorder recorded() {
        return node.application() == null ? null : node.application().recorded();
    }

    @Override
    public void onEffect(Effect effect) {
        if (effect instanceof Effect.InstallSnapshot) {
            snapshotDemand.installed();
        } else if (effect instanceof Effect.Halt halt && halt.code() == HaltCode.DIVERGED) {
            node.onDiverged();
        }
        if (node.application() != null) {
            node.application().onEffect(effect);
        }
    }

    @Override
    public void onAppended(LogEntry entry) {
        cluster.proposals.appended(entry);
        if (triggers.isLeading() && cluster.application != null) {
            cluster.application.onLeaderAppended(node, entry);
        }
    }

    @Override
    public void onSent(Message message) {

        identity.handle(message);
        rare = message instanceof Message.AppendEntriesReply reply
                ? !reply.success()
                : !(message instanceof Message.AppendEntries);
        timeoutNow = message instanceof Message.TimeoutNow;
        aboutRead = message instanceof Message.ReadIndex || message instanceof Message.ReadIndexReply;
    }

    @Override
    public void onReceived(Message message) {
        heardNanos = world.now();
    }

    /** An undamaged frame reaches the process, which handles frames in the order of their arrival. */
    void onFrame(long number, ByteBuffer frame) {
        arrived.add(number, frame);
    }

    @Override
    public void onProbe(Enum<?> probe) {
        world.probes().hit(probe);
        if (probe == ReplicaProbe.TRANSFER_FOR_PRIORITY) {
            onEvent(TriggerEvent.TRANSFER_STARTED);
        }
    }

    @Override
    public void onSnapshotCaptured(EntryId last) {

        snapshotDemand.captured();
        onEvent(TriggerEvent.SNAPSHOT_CAPTURED);
    }

    @Override
    public void onRestored(SnapshotMeta snapshot) {
        restoredNanos = world.now();

        if (node.process().server != null) {
            snapshotDemand.restored(node.process().server.store());
        }
        reportSessions();
    }

    long restoredNanos() {
        return restoredNanos;
    }

    @Override
    public void onApplied(LogEntry entry, byte[] result) {
        if (node.hasDatabase()) {
            world.outcomes().appliedOnDisk(node.id, entry.index(), cluster.oracles.committedIndex(), world.now());
        }
        reportSessions();

        if (node.process().server != null) {
            snapshotDemand.applied(entry.index(), node.process().server.store());
        }
    }

    @Override
    public void onFirstApplied(LogEntry entry, byte[] result) {
        new FirstExecutions(cluster, node).onApplied(entry, result);
    }

    private void reportSessions() {
        if (node.process().stateMachine == null) {
            return;
        }
        cluster.oracles.onSessions(
                node.id,
                node.process().stateMachine.sessions(),
                node.process().stateMachine.resultBytes(),
                world.scenario().sessions());
    }

    private void onEvent(TriggerEvent event) {
        cluster.onEvent(event, node.id);
    }
}
