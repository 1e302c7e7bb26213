package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import java.util.List;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** One replica's part of a {@link LogScheduler}, under the same thread rule. Not part of the supported API. */
@ApiStatus.Internal
public final class ReplicaLogQueue {
    /** The replica's log. Called in the lane {@code LOG}; throws as {@link DurableLogStore} does. */
    public interface Log {
        /** Writes a batch into which so many were merged. It is durable after {@link LogScheduler.Store#commit}. */
        void write(StorageBatch merged, int batches);

        List<LogEntry> read(long firstIndex, long lastIndex);
    }

    /** Gets the results. */
    @FunctionalInterface
    public interface Listener {
        void onResult(StorageResult result);

        /** So many batches are durable, the oldest after this wait. */
        default void onWritten(int batches, long bytes, long waitedNanos) {}
    }

    private final LogScheduler scheduler;
    private final Log log;
    private final Listener listener;
    private final LogQueue requests = new LogQueue();
    private long pendingBytes;

    /** Whether it waits for its turn, or has it. */
    private boolean scheduled;

    private boolean closed;

    /** Creates an empty queue. */
    public ReplicaLogQueue(LogScheduler scheduler, Log log, Listener listener) {
        this.scheduler = scheduler;
        this.log = log;
        this.listener = listener;
    }

    /** Queues a write. */
    public void submit(StorageBatch batch) {
        if (!closed) {
            long before = requests.bytes();
            requests.submit(batch, scheduler.nowNanos());
            addPendingBytes(requests.bytes() - before);
            schedule();
        }
    }

    /** Queues a read, which reflects all writes that were submitted before it. */
    public void read(long firstIndex, long lastIndex) {
        if (!closed) {
            requests.read(firstIndex, lastIndex);
            schedule();
        }
    }

    private void schedule() {
        if (!scheduled && !requests.isEmpty()) {
            scheduled = true;
            scheduler.onWaiting(this);
        }
    }

    /** Counts other data that waits for the disk, such as received chunks; negative when it is stored. */
    public void addPendingBytes(long bytes) {
        pendingBytes += bytes;
        scheduler.addPendingBytes(bytes);
    }

    /** The size of all its data that waits for the disk. */
    public long pendingBytes() {
        return pendingBytes;
    }

    int pendingBatches() {
        return requests.batches();
    }

    long oldestWaitNanos() {
        return requests.oldestWaitNanos(scheduler.nowNanos());
    }

    /** Adds a read that is due to a job, or else the next writes up to about this size. Returns their size. */
    long addTo(LogJob job, long bytesMax) {
        LogQueue.Read read = requests.dueRead();
        if (read != null) {
            job.add(() -> attempt(job, () -> performRead(job, read)));
            return 0;
        }
        // After a refusal these must be the same batches again, or more: the term and vote of the last one may have
        // been saved, and writing only the first one would revert them.
        List<StorageBatch> group = requests.nextGroup(bytesMax);
        long bytes = 0;
        for (StorageBatch batch : group) {
            bytes += BatchMerge.bytesOf(batch);
        }
        if (!group.isEmpty()) {
            job.add(() -> attempt(job, () -> performWrite(group)));
        }
        return bytes;
    }

    private Runnable performRead(LogJob job, LogQueue.Read read) {
        if (job.readBytesLeft <= 0) {
            return () -> {};
        }
        List<LogEntry> entries = log.read(read.firstIndex(), read.lastIndex());
        job.readBytesLeft -= BatchMerge.bytesOf(new StorageBatch(0, null, 0, null, entries));
        return () -> {
            requests.answered();
            listener.onResult(new StorageResult.EntriesRead(entries));
        };
    }

    private Runnable performWrite(List<StorageBatch> group) {
        StorageBatch merged = BatchMerge.of(group);
        log.write(merged, group.size());
        return () -> {
            long before = requests.bytes();
            long waitedNanos = oldestWaitNanos();
            requests.written(group.size());
            addPendingBytes(requests.bytes() - before);
            listener.onWritten(group.size(), before - requests.bytes(), waitedNanos);
            listener.onResult(new StorageResult.Persisted(merged.ioSeq()));
        };
    }

    /** A refused request stays in the queue. Any other failure halts this replica, but no other. */
    private Runnable attempt(LogJob job, Supplier<Runnable> request) {
        try {
            return endTurn(request.get());
        } catch (DiskFullException | ShortageException e) {
            job.refused = true;
            return endTurn(() -> {});
        } catch (StoreException | IllegalStateException e) {
            return endTurn(() -> {
                close();
                listener.onResult(new StorageResult.Failed("the log could not be written or read", e));
            });
        }
    }

    private Runnable endTurn(Runnable completion) {
        return () -> {
            if (!closed) {
                completion.run();
                scheduled = false;
                schedule();
            }
        };
    }

    /** Drops the waiting requests and all later ones, and reports nothing more. */
    public void close() {
        closed = true;
        addPendingBytes(-requests.bytes());
        requests.clear();
    }
}
