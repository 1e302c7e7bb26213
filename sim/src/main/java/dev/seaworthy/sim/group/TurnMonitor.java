package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.group.TurnObserver;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.sim.group.disk.ObservedLog;
import dev.seaworthy.sim.narration.StoredEntries;
import dev.seaworthy.sim.oracle.conformance.LogReadOracle;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Shows the turns and the storage of one replica of a host to its {@code ProtocolMonitor}. */
final class TurnMonitor implements TurnObserver {

    private record Write(long ioSeq, long submittedNanos) {}

    private final ReplicaMonitor owner;
    private final HostProcess process;
    private final GroupGhost group;
    private final int node;
    private final LogReadOracle reads;
    private final ArrayDeque<Write> writes = new ArrayDeque<>(2);

    /** Null until it has been opened. */
    private Replica replica;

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
        owner.protocol.judgeCauses(
                options,
                () -> group.snapshotRequests[node] + (group.hasSwitchedAfterCommands() ? 1 : 0),
                /* judgesSnapshots= */ true);
        trailingEntries = options.core().limits().trailingEntries();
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
                owner.protocol.conformance().onSynced(writes.remove().submittedNanos());
            }
        } else if (result instanceof StorageResult.SnapshotSaved saved) {
            owner.protocol.snapshotSchedule().saved(saved.snapshot().bytes());
        } else if (result instanceof StorageResult.SnapshotCancelled) {
            owner.protocol.snapshotSchedule().cancelled();
            capturedIndex = 0;
        } else if (result instanceof StorageResult.EntriesRead) {
            reads.ended();
        }
    }

    @Override
    public void onChangeRequested(MembershipChange change) {
        owner.protocol.conformance().onChangeRequested(change.target());
    }

    @Override
    public void onHostContact(ToLongFunction<Member> contactNanos) {
        owner.protocol.conformance().onHostContact(contactNanos);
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
            owner.protocol.conformance().onTurn(process.localNanos());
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
        owner.protocol.onTurnEnded(++group.turns);
        group.leadership.ran(node, replica.core().leaderId());
    }

    @Override
    public void onEnded() {
        process.machine.disk.blobs.lackDescriptorAfter(-1);
        owner.end();
    }

    void onSnapshotCaptured(long index) {

        capturedIndex = index;
    }

    /** The last entry that the replica does not have to keep. The schedule's oracle checks that this advances. */
    long compactableIndex() {
        return capturedIndex - trailingEntries;
    }
}
