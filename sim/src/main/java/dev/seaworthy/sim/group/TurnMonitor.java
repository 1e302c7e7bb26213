package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.TurnObserver;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.sim.narration.StoredEntries;
import dev.seaworthy.sim.oracle.ForkOracle;
import dev.seaworthy.sim.oracle.conformance.LogReadOracle;
import dev.seaworthy.sim.oracle.conformance.ProtocolConformanceOracles;
import dev.seaworthy.sim.oracle.conformance.SnapshotScheduleOracle;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Shows the turns of one replica to the oracles that judge causes, and to the {@link ForkOracle}. */
final class TurnMonitor implements TurnObserver {
    private static final int TURNS_PER_FORK = 127;

    private record Write(long ioSeq, long submittedNanos) {}

    private final ReplicaMonitor owner;
    private final HostProcess process;
    private final GroupGhost group;
    private final int node;
    private final LogReadOracle reads;
    private final ArrayDeque<Write> writes = new ArrayDeque<>(2);

    // Null until the replica has been opened.
    private Replica replica;
    private ProtocolConformanceOracles conformance;
    private SnapshotScheduleOracle snapshotSchedule;

    /** The size of the snapshot that the replica was opened with. */
    private long restoredBytes;

    private long trailingEntries;

    /** The last index of the newest snapshot that is saved or being saved; 0 if it was cancelled. */
    private long capturedIndex;

    TurnMonitor(ReplicaMonitor owner) {
        this.owner = owner;
        process = owner.process;
        group = owner.group;
        node = process.machine.id;
        reads = new LogReadOracle(node, group.nodes(), group);
    }

    void onOpened(Replica opened, ReplicaOptions options) {
        process.machine.disk.blobs.lackDescriptorAfter(-1);
        replica = opened;
        conformance = new ProtocolConformanceOracles(group.oracles, options.core(), process.localNanos());
        snapshotSchedule = new SnapshotScheduleOracle(
                options, node, () -> group.snapshotRequests[node] + (group.hasSwitchedAfterCommands() ? 1 : 0), group);
        trailingEntries = options.core().limits().trailingEntries();
        snapshotSchedule.restored(restoredBytes);
    }

    @Override
    public LogStore observe(LogStore log) {
        return new ObservedLog(log, this::onSubmit, this::onRead);
    }

    private void onSubmit(StorageBatch batch) {
        writes.add(new Write(batch.ioSeq(), process.localNanos()));
        reads.written(replica.core().configuration().members());
        owner.emit(() -> StoredEntries.submitted(node, batch, command -> Optional.empty()));
    }

    private void onRead(long firstIndex) {
        group.trace(node, () -> "reads its log from entry " + firstIndex + " on");
        reads.requested(
                replica.core().term(),
                firstIndex,
                replica.core().configuration().members());
    }

    @Override
    public void onStorageResult(StorageResult result) {
        if (result instanceof StorageResult.Persisted persisted) {
            owner.emit(() -> StoredEntries.synced(node, persisted.ioSeq(), owner.stored.log.hardState()));
            while (!writes.isEmpty() && writes.peek().ioSeq() <= persisted.ioSeq()) {
                conformance.onSynced(writes.remove().submittedNanos());
            }
        } else if (result instanceof StorageResult.SnapshotSaved saved) {
            snapshotSchedule.saved(saved.snapshot().bytes());
        } else if (result instanceof StorageResult.SnapshotCancelled) {
            snapshotSchedule.cancelled();
            capturedIndex = 0;
        } else if (result instanceof StorageResult.EntriesRead) {
            reads.ended();
        }
    }

    @Override
    public void onChangeRequested(MembershipChange change) {
        conformance.onChangeRequested(change.target());
    }

    @Override
    public void onHostContact(ToLongFunction<Member> contactNanos) {
        conformance.onHostContact(contactNanos);
    }

    @Override
    public void onFrameSent(ByteBuffer[] frame) {
        if (group.durable != null) {
            process.snapshotRate.onFrameSent(frame, group);
        }
    }

    @Override
    public void onTurn() {
        if (replica != null) {
            conformance.onTurn(process.localNanos());
        } else if (!group.isCatalog()) {
            process.workers.mayLackDescriptor();
        }
    }

    @Override
    public void onTurnEnded() {
        if (replica == null) {
            group.onChange();
            return;
        }
        owner.protocol.onTurnEnded();
        if (++group.turns % TURNS_PER_FORK == 0) {
            ForkOracle.check(node, replica.core(), group);
        }
        group.leadership.ran(node, replica.core().leaderId());
        snapshotSchedule.ran();
        conformance.onTurnEnded(replica.nextDeadlineNanos());
    }

    @Override
    public void onEnded() {
        process.machine.disk.blobs.lackDescriptorAfter(-1);
        owner.end();
    }

    void onEffect(Effect effect) {
        if (effect instanceof Effect.InstallSnapshot install) {
            // No snapshot of the old state is due any more, although the new one may not be loaded yet.
            snapshotSchedule.restored(install.snapshot().bytes());
        }
        conformance.onEffect(effect);
    }

    void onReceived(Message message) {
        conformance.onReceived(message);
    }

    void onRestored(SnapshotMeta snapshot) {
        if (replica == null) {
            restoredBytes = snapshot.bytes();
        } else {
            snapshotSchedule.restored(snapshot.bytes());
        }
    }

    void onApplied(LogEntry entry) {
        snapshotSchedule.applied(entry, owner.recorded);
    }

    void onSnapshotCaptured(long index) {
        snapshotSchedule.captured();
        capturedIndex = index;
    }

    /** The last entry that the replica does not have to keep. The schedule's oracle checks that this advances. */
    long compactableIndex() {
        return capturedIndex - trailingEntries;
    }
}
