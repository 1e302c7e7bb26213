package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.StoreException;
import org.jetbrains.annotations.ApiStatus;

/**
 * A {@link LogScheduler} with one replica, which is notified of each change of the disk's condition. It follows the
 * scheduler's rules for threads and flushes. Not part of the supported API.
 */
@ApiStatus.Internal
public final class MemberLog implements LogStore {
    private final LogScheduler scheduler;
    private final ReplicaLogQueue queue;
    private final ReplicaLogQueue.Listener listener;

    /** Judges the queue; the scheduler judges the space. */
    private final DiskWatch watch;

    private DiskCondition condition = DiskCondition.OK;

    /** A store of one log, whose writes are durable on their own. */
    private record OwnStore(DurableLogStore log) implements LogScheduler.Store {
        @Override
        public void commit() {}

        @Override
        public boolean hasUnsyncedMark() {
            return log.hasUnsyncedMark();
        }

        @Override
        public void syncMark() {
            log.syncMark();
        }

        @Override
        public void freeSpace() {
            log.freeSpace();
        }

        @Override
        public StoreException failure() {
            return log.failure();
        }
    }

    /**
     * What the log works on.
     *
     * @param log writes and reads the store, and may measure that
     */
    public record Disk(DurableLogStore store, ReplicaLogQueue.Log log, StorageWorkers workers, SpaceGauge space) {}

    /**
     * Creates the log, and measures the space.
     *
     * @param listener after it gets {@link StorageResult.Failed}, no more flushes may follow
     */
    public MemberLog(Disk disk, StorageLimits limits, ReplicaLogQueue.Listener listener) {
        this.listener = listener;
        scheduler = new LogScheduler(new OwnStore(disk.store()), disk.workers(), disk.space(), limits);
        queue = new ReplicaLogQueue(scheduler, disk.log(), listener);
        watch = new DiskWatch(limits);
    }

    /** Sets the time, before each request or completion. */
    public void advance(long nowNanos) {
        scheduler.advance(nowNanos);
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
        return scheduler.hasHeadroom(queue);
    }

    /** Starts what has been requested or is due, and reports a new condition. Returns when to flush at the latest. */
    public long flush() {
        scheduler.flush(scheduler.nowNanos());
        DiskCondition ofQueue = watch.look(new DiskWatch.Sight(
                queue.oldestWaitNanos(), queue.pendingBatches(), queue.pendingBytes(), Long.MAX_VALUE, false));
        DiskCondition now = scheduler.isFull() ? DiskCondition.FULL : ofQueue;
        if (scheduler.failure() != null) {
            listener.onResult(scheduler.failure());
        } else if (now != condition) {
            condition = now;
            listener.onResult(new StorageResult.ConditionChanged(now));
        }
        return scheduler.nextDeadlineNanos();
    }

    /**
     * The condition for health checks. A hung disk soon has a full queue, and the replica must then see {@code BUSY},
     * so that it takes no more entries.
     */
    public DiskCondition health() {
        return condition == DiskCondition.BUSY && scheduler.isStalled(scheduler.nowNanos())
                ? DiskCondition.STALLED
                : condition;
    }

    LogScheduler scheduler() {
        return scheduler;
    }

    ReplicaLogQueue queue() {
        return queue;
    }
}
