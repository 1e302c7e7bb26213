package dev.seaworthy.sim.narration;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.RunEvent;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Passes what a replica does to the listener of a run, in a member or in a host. Not thread safe. */
public final class ReplicaTracer implements ReplicaObserver {
    private final int node;
    private final Consumer<Supplier<RunEvent>> events;
    private final Supplier<Replica> replica;
    private final ToLongFunction<Message> frameNumbers;
    private final EventEmitter emitter;

    /**
     * @param events calls its argument only if the run is traced; that may yield null
     * @param replica yields null until it has been opened
     * @param frameNumbers connects the events of one message; null if the transport does that
     */
    public ReplicaTracer(
            int node,
            Consumer<Supplier<RunEvent>> events,
            Supplier<Replica> replica,
            ToLongFunction<Message> frameNumbers) {
        this.frameNumbers = frameNumbers;
        this.node = node;
        this.events = events;
        this.replica = replica;
        emitter = new EventEmitter(node);
    }

    @Override
    public void onEffect(Effect effect) {
        events.accept(() -> replica.get() == null
                ? null
                : emitter.decided(effect, replica.get().core()));
    }

    @Override
    public void onSent(Message message) {
        events.accept(() -> emitter.sent(message));
        if (frameNumbers != null) {
            events.accept(() ->
                    new MessageEvent.Queued(node, (int) message.to().nodeId(), frameNumbers.applyAsLong(message)));
        }
    }

    @Override
    public void onReceived(Message message) {
        if (frameNumbers != null) {
            events.accept(() -> new MessageEvent.Arrived(node, frameNumbers.applyAsLong(message)));
        }
        events.accept(() -> emitter.received(message, replica.get().core()));
    }

    @Override
    public void onProbe(Enum<?> probe) {
        events.accept(() -> MachineEvent.ApplicationStep.ofProbe(node, probe));
    }

    @Override
    public void onDivergence(Divergence found) {
        events.accept(() -> new MachineEvent.ApplicationStep(node, "reports that " + found.describe()));
    }

    @Override
    public void onSnapshotCaptured(EntryId last) {
        events.accept(() -> new ProtocolEvent.SnapshotTaken(node, last.index()));
    }

    @Override
    public void onRestored(SnapshotMeta snapshot) {
        events.accept(
                () -> new ProtocolEvent.SnapshotRestored(node, snapshot.last().index()));
    }

    @Override
    public void onApplied(LogEntry entry, byte[] result) {
        events.accept(() -> new ProtocolEvent.Applied(node, entry.index()));
    }

    @Override
    public void onStalled(boolean stalled) {
        events.accept(
                () -> new MachineEvent.ApplicationStep(node, stalled ? "counts as stalled" : "is no longer stalled"));
    }

    @Override
    public void onRollback(String evidence) {
        events.accept(
                () -> new MachineEvent.ApplicationStep(node, "learns that its disk was rolled back: " + evidence));
    }

    @Override
    public void onRefused(Reason reason) {
        events.accept(() -> new MachineEvent.ApplicationStep(node, "refuses a request: " + reason.sentence()));
    }
}
