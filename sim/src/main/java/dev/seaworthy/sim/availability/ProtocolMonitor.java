package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.application.CallRecorder;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.narration.ReplicaTracer;
import dev.seaworthy.sim.oracle.ForkOracle;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.conformance.ProtocolConformanceOracles;
import dev.seaworthy.sim.oracle.conformance.SnapshotScheduleOracle;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.world.MachineClock;
import dev.seaworthy.sim.world.ProtocolTriggers;
import dev.seaworthy.sim.world.World;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * What members and hosts have in common in observing a replica in one process: informs the oracles of its group, fires
 * the triggers of faults, and traces. Not thread safe.
 */
public final class ProtocolMonitor implements ReplicaObserver {
    private static final int TURNS_PER_FORK = 127;

    /** The process and the group around the replica. Its own checks follow those of this class. */
    public interface Owner extends ReplicaObserver {
        ServiceModel service();

        ProtocolTriggers triggers();

        /** Null until it has been opened. */
        Replica replica();

        /** Notes the state at this index, for the report of a difference, and returns its digest. */
        StateDigest stateAt(long index);

        /** See {@link World#emit(Supplier)}. */
        void emit(Supplier<RunEvent> event);

        /** The calls of a user's state machine in memory; null if there is none. */
        CallRecorder recorded();

        /** See {@link ReplicaTracer}. */
        default ToLongFunction<Message> frameNumbers() {
            return null;
        }

        /** Returns false if the effect is not to be observed. */
        boolean beforeEffect(Effect effect);

        /** The same for a message. */
        boolean beforeReceived(Message message);

        /** The result of an entry, which a replica lacks if its database had the command already. */
        byte[] resultOf(LogEntry entry, byte[] result, StateDigest state);

        /** No other replica has applied this entry before. */
        void onFirstApplied(LogEntry entry, byte[] result);
    }

    private final int node;
    private final Owner owner;
    private final Oracles oracles;
    private final ServiceMonitor progress;
    private final MachineClock clock;
    private final StallOracle stalls;
    private final ReplicaObserver tracer;
    private final boolean startedAsDiverged;
    private final ViolationSink sink;

    // Null until causes are judged.
    private ProtocolConformanceOracles conformance;
    private SnapshotScheduleOracle snapshotSchedule;

    /** The size of the snapshot that was restored before. */
    private long restoredBytes;

    public ProtocolMonitor(World world, Member member, HardState found, Owner owner, ViolationSink sink) {
        this.owner = owner;
        this.sink = sink;
        node = (int) member.nodeId();
        oracles = owner.service().replicas.oracles();
        progress = owner.service().monitor();
        progress.onApplied(node, 0);
        clock = world.machine(node).clock();
        stalls = new StallOracle(node, world.timeoutNanos(), clock.now(), owner.service().slowCommits, sink);
        tracer = world.isTraced()
                ? new ReplicaTracer(node, owner::emit, owner::replica, owner.frameNumbers())
                : ReplicaObserver.NONE;
        startedAsDiverged = found.diverged();
        owner.triggers().onStarted(member, found);
    }

    /** Begins to judge the causes of what the replica does. Called before its first turn. */
    public void judgeCauses(ReplicaOptions options, IntSupplier snapshotRequestsMax, boolean judgesSnapshots) {
        conformance = new ProtocolConformanceOracles(oracles, options.core(), clock.now());
        snapshotSchedule =
                new SnapshotScheduleOracle(options, node, snapshotRequestsMax, judgesSnapshots ? sink : ignored -> {});
        snapshotSchedule.restored(restoredBytes);
    }

    public ProtocolConformanceOracles conformance() {
        return conformance;
    }

    public SnapshotScheduleOracle snapshotSchedule() {
        return snapshotSchedule;
    }

    /** @param turn counts turns across processes, so that short ones are forked, too */
    public void onTurnEnded(long turn) {
        Replica replica = owner.replica();
        stalls.onTurnEnded(
                replica,
                clock.now(),
                oracles.committedIndex(),
                owner.service().damage().hasMet(node));
        if (turn % TURNS_PER_FORK == 0) {
            ForkOracle.check(node, replica.core(), sink);
        }
        if (!replica.core().isHalted() && !owner.service().damage().hasMet(node)) {
            snapshotSchedule.ran();
        }
        conformance.onTurnEnded(replica.nextDeadlineNanos());
    }

    @Override
    public void onEffect(Effect effect) {
        if (owner.beforeEffect(effect)) {
            progress.onEffect(node, effect);
            oracles.onEffect(node, effect);
            if (effect instanceof Effect.InstallSnapshot install) {
                // No snapshot of the old state is due any more, although the new one may not be loaded yet.
                snapshotSchedule.restored(install.snapshot().bytes());
            }
            conformance.onEffect(effect);
            owner.onEffect(effect);
            owner.triggers().onEffect(effect);
            tracer.onEffect(effect);
        }
    }

    @Override
    public void onAppended(LogEntry entry) {
        oracles.onAppended(node, entry);
        if (owner.triggers().isLeading()) {
            oracles.onLed(node, entry, clock.now());
            for (Member differing : owner.service().divergences().onLed(node, entry)) {
                snapshotSchedule.repairs();
                conformance.onCorrection(differing, entry.index());
                if (oracles.committedConfiguration().learners().contains(differing)
                        && owner.service().runs(differing)) {
                    // It gets no entries from here on, although the leader has yet to save the snapshot.
                    owner.service().onSnapshotNeeded((int) differing.nodeId());
                }
            }
        }
        owner.onAppended(entry);
    }

    @Override
    public void onSent(Message message) {
        oracles.onSent(node, message);
        if (message instanceof Message.TimeoutNow) {
            progress.onTransfer(node);
        } else if (message instanceof Message.InstallSnapshot
                && node == oracles.leader()
                && owner.service().runs(message.to())) {
            owner.service().onSnapshotNeeded((int) message.to().nodeId());
        }
        owner.triggers().onSent(message);
        tracer.onSent(message);
        owner.onSent(message);
    }

    @Override
    public void onReceived(Message message) {
        if (owner.beforeReceived(message)) {
            stalls.onReceived(message, owner.replica().core());
            oracles.onReceived(node, message);
            conformance.onReceived(message);
            owner.onReceived(message);
            tracer.onReceived(message);
        }
    }

    @Override
    public void onDivergence(Divergence found) {
        tracer.onDivergence(found);
        owner.service().divergences().onReported(found, owner.replica().core().configuration());
        owner.onDivergence(found);
    }

    @Override
    public void onDiskCondition(DiskCondition condition) {
        owner.onDiskCondition(condition);
    }

    @Override
    public void onProbe(Enum<?> probe) {
        tracer.onProbe(probe);
        progress.onProbe(node, probe);
        owner.onProbe(probe);
    }

    @Override
    public void onSnapshotCaptured(EntryId last) {
        tracer.onSnapshotCaptured(last);
        snapshotSchedule.captured();
        owner.onSnapshotCaptured(last);
    }

    @Override
    public void onRestored(SnapshotMeta snapshot) {
        tracer.onRestored(snapshot);
        progress.onApplied(node, snapshot.last().index());
        owner.service().divergences().onRestored(node);
        StateDigest state = owner.stateAt(snapshot.last().index());
        oracles.onRestored(node, snapshot, state.high(), state.low());
        restoredBytes = snapshot.bytes();
        if (snapshotSchedule != null) {
            snapshotSchedule.restored(restoredBytes);
        }
        owner.onRestored(snapshot);
    }

    @Override
    public void onApplied(LogEntry entry, byte[] result) {
        tracer.onApplied(entry, result);
        progress.onApplied(node, entry.index());
        owner.service().divergences().onApplied(node, entry, startedAsDiverged);
        StateDigest state = owner.stateAt(entry.index());
        byte[] known = result == null ? null : owner.resultOf(entry, result, state);
        boolean isFirst = oracles.onApplied(node, entry, known, state.high(), state.low());
        snapshotSchedule.applied(entry, owner.recorded());
        owner.onApplied(entry, known);
        if (isFirst) {
            owner.onFirstApplied(entry, known);
        }
    }

    @Override
    public void onSnapshotDamaged(SnapshotMeta snapshot) {
        snapshotSchedule.repairs();
    }

    @Override
    public void onStalled(boolean stalled) {
        tracer.onStalled(stalled);
        owner.onStalled(stalled);
    }

    @Override
    public void onRollback(String evidence) {
        tracer.onRollback(evidence);
        owner.onRollback(evidence);
    }

    @Override
    public void onRefused(Reason reason) {
        tracer.onRefused(reason);
        if (reason == Reason.TRANSFERRING) {
            progress.onTransfer(node);
        }
        owner.onRefused(reason);
    }

    @Override
    public void onStamped(byte[] proposed, byte[] stamped) {
        owner.onStamped(proposed, stamped);
    }
}
