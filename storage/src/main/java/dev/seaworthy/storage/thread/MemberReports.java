package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.StorageResult;
import java.util.function.LongConsumer;

/** Counts the results of a member's storage, and passes them on: at most one failure, and nothing after it. */
final class MemberReports implements ReplicaLogQueue.Listener, ReplicaSnapshots.Listener {
    private final ReplicaInbox inbox;
    private final SyncObserver observer;
    private final SchedulerThreads threads;
    private final LongConsumer pendingBytes;
    private DiskCondition health = DiskCondition.OK;
    private long batchesWritten;
    private long syncs;
    private long bytesWritten;
    private int largestGroup;
    private long longestNanos;
    private long reads;
    private long saved;
    private long postponed;
    private long dropped;

    MemberReports(ReplicaInbox inbox, SyncObserver observer, SchedulerThreads threads, LongConsumer pendingBytes) {
        this.inbox = inbox;
        this.observer = observer;
        this.threads = threads;
        this.pendingBytes = pendingBytes;
    }

    @Override
    public void onResult(StorageResult result) {
        // Closing aborts a load, which the replica must not take for damage, and cancels a save.
        boolean endsByClosing =
                result instanceof StorageResult.SnapshotLoaded || result instanceof StorageResult.SnapshotCancelled;
        if (threads.isStopped() || threads.isClosing() && endsByClosing) {
            return;
        }
        reads += result instanceof StorageResult.EntriesRead ? 1 : 0;
        saved += result instanceof StorageResult.SnapshotSaved ? 1 : 0;
        if (result instanceof StorageResult.Failed) {
            threads.stop();
            inbox.add(new StorageResult.ConditionChanged(DiskCondition.FAILED));
        } else if (result instanceof StorageResult.StateMachineFailed) {
            threads.stop();
        }
        inbox.add(result);
    }

    void onHealth(DiskCondition now) {
        if (now != health) {
            health = now;
            observer.onCondition(now);
        }
    }

    @Override
    public void onWritten(int batches, long bytes, long waitedNanos) {
        batchesWritten += batches;
        syncs++;
        bytesWritten += bytes;
        largestGroup = Math.max(largestGroup, batches);
        longestNanos = Math.max(longestNanos, waitedNanos);
    }

    @Override
    public void onPendingBytes(long bytes) {
        pendingBytes.accept(bytes);
    }

    @Override
    public void onTooLarge(long bytes) {
        observer.onSnapshotTooLarge(bytes);
    }

    @Override
    public void onChunk(SnapshotMeta snapshot, boolean stored) {
        dropped += stored ? 0 : 1;
    }

    @Override
    public void onSavePostponed() {
        postponed++;
    }

    StorageStatistics statistics(MemberLog log) {
        return new StorageStatistics(
                health,
                batchesWritten,
                syncs,
                bytesWritten,
                largestGroup,
                longestNanos,
                reads,
                log.scheduler().refusals(),
                saved,
                postponed,
                dropped,
                log.queue().pendingBatches(),
                log.queue().pendingBytes(),
                log.scheduler().usableBytes());
    }
}
