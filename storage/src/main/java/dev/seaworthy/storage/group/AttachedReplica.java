package dev.seaworthy.storage.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.group.HostStorage;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.thread.LogScheduler;
import dev.seaworthy.storage.thread.ReplicaLogQueue;
import dev.seaworthy.storage.thread.ReplicaSnapshots;
import dev.seaworthy.storage.thread.SnapshotJobs;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.util.function.Consumer;

/** One replica's view of the storage of its host. Used on the host's thread. */
final class AttachedReplica implements HostStorage.ReplicaStores, LogStore, ReplicaSnapshots.Listener {
    /** What all replicas share. */
    record Shared(
            SharedLog log, LogScheduler scheduler, SnapshotJobs jobs, StorageWorkers workers, SpaceBudget space) {}

    private final Shared shared;
    private final ReplicaId id;
    private final PrefixedBlobs blobs;
    private final Consumer<Consumer<Replica>> inbox;
    private final ReplicaLogQueue queue;
    private final ReplicaSnapshots snapshots;

    AttachedReplica(Shared shared, ReplicaId id, PrefixedBlobs blobs, Consumer<Consumer<Replica>> inbox) {
        this.shared = shared;
        this.id = id;
        this.blobs = blobs;
        this.inbox = inbox;
        queue = new ReplicaLogQueue(shared.scheduler(), shared.log().logOf(id), inbox::accept);
        long floorBytes = isCatalog()
                ? shared.space().snapshotFloorBytes()
                : shared.space().transferFloorBytes();
        snapshots = new ReplicaSnapshots(shared.jobs(), new SnapshotArchive(blobs), floorBytes, this);
    }

    /**
     * The catalog goes on with a full disk: its entries are small, and only they can delete a group or move it away.
     */
    private boolean isCatalog() {
        return id.groupId() == GroupCatalog.GROUP_ID;
    }

    @Override
    public DiskCondition condition() {
        LogScheduler scheduler = shared.scheduler();
        if (isCatalog() ? scheduler.isExhausted() : scheduler.isFull()) {
            return DiskCondition.FULL;
        }
        return scheduler.admits(queue) ? DiskCondition.OK : DiskCondition.BUSY;
    }

    @Override
    public LogStore log() {
        return this;
    }

    @Override
    public SnapshotStore snapshots() {
        return snapshots;
    }

    @Override
    public void discardIncoming() {
        snapshots.discardIncoming();
    }

    @Override
    public boolean lackedDescriptor() {
        return snapshots.lackedDescriptor();
    }

    @Override
    public void submit(StorageBatch batch) {
        queue.submit(batch);
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        queue.read(firstIndex, lastIndex);
    }

    @Override
    public boolean hasHeadroom() {
        return shared.scheduler().hasHeadroom(queue) && shared.scheduler().admits(queue);
    }

    @Override
    public void onResult(StorageResult result) {
        inbox.accept(result);
    }

    @Override
    public void onPendingBytes(long bytes) {
        queue.addPendingBytes(bytes);
    }

    @Override
    public void onTooLarge(long bytes) {
        shared.workers().onSnapshotTooLarge(id, bytes);
    }

    void closeLog() {
        queue.close();
    }

    void removeSnapshots() {
        snapshots.remove(() -> blobs.names().forEach(blobs::delete));
    }
}
