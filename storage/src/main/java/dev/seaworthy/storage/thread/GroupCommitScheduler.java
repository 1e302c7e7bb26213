package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.host.StorageBatch;
import java.util.List;

/**
 * Decides what the log's writer does next, and which condition the disk is in. Uses no clock, thread or disk, so that
 * production and the simulator run the same code. Not thread safe.
 *
 * <p>The writer performs one {@link Task} at a time. Reads that are due come first; otherwise the waiting batches are
 * written as one (group commit). A write that is refused for lack of space stays at the head of the queue.
 */
public final class GroupCommitScheduler {
    private final StorageLimits limits;
    private final LogQueue queue = new LogQueue();
    private final DiskWatch watch;
    private DiskCondition condition = DiskCondition.OK;
    private long usableBytes;
    private long pieceBytes;
    private boolean refused;
    private boolean freesSpace;

    /** When the disk was last seen to have finished a write; {@link Long#MAX_VALUE} until the next check. */
    private long progressNanos = Long.MAX_VALUE;

    private boolean hung;

    /** Work for the writer. */
    public sealed interface Task {}

    /** A read of the entries from {@code firstIndex} to {@code lastIndex}, both inclusive. */
    public record Read(long firstIndex, long lastIndex) implements Task {}

    /**
     * A call of {@link dev.seaworthy.storage.DurableLogStore#freeSpace}. If that is refused, a later task repeats it.
     */
    public record FreeSpace() implements Task {}

    /** Batches to write with one sync. Ends with {@link #onWritten} or {@link #onRefused}. */
    public record Write(List<StorageBatch> batches) implements Task {
        /** Computes the batch to write. Needs no access to the scheduler. */
        public StorageBatch merge() {
            return BatchMerge.of(batches);
        }
    }

    /** @param usableBytes the free space, as reported by a {@link SpaceGauge} */
    public GroupCommitScheduler(StorageLimits limits, long usableBytes) {
        this.limits = limits;
        this.usableBytes = usableBytes;
        watch = new DiskWatch(limits);
    }

    /** Queues a write. */
    public void submit(StorageBatch batch, long nowNanos) {
        queue.submit(batch, nowNanos);
    }

    /** Queues a read, which reflects all writes submitted before it. */
    public void read(long firstIndex, long lastIndex) {
        queue.read(firstIndex, lastIndex);
    }

    /** Returns the next task, or null if nothing waits. The previous task must have ended. */
    public Task next() {
        LogQueue.Read read = queue.takeDueRead();
        if (read != null) {
            return new Read(read.firstIndex(), read.lastIndex());
        }
        // After a refusal this returns the same batches again, perhaps with more behind them. That matters because
        // the term and vote of the last one may have been saved, and writing only the first one would revert them.
        List<StorageBatch> group = queue.nextGroup(limits.mergeBytesMax());
        if (group.isEmpty() && freesSpace) {
            freesSpace = false;
            return new FreeSpace();
        }
        return group.isEmpty() ? null : new Write(group);
    }

    /** The write is durable. */
    public void onWritten(Write write) {
        queue.written(write.batches().size());
        refused = false;
        progressNanos = Long.MAX_VALUE;
    }

    /** The write was refused for lack of space. The writer waits for {@link StorageLimits#pollNanos}, and retries. */
    public void onRefused() {
        refused = true;
    }

    /** The free space has been measured. */
    public void onSpace(long bytes) {
        usableBytes = bytes;
        freesSpace = condition == DiskCondition.FULL && bytes > 0;
    }

    /**
     * Determines the disk's condition. To be called after each change, and every {@link StorageLimits#pollNanos} unless
     * the scheduler {@linkplain #isIdle is idle}.
     *
     * @return whether {@link #condition} has changed, which the replica has to learn
     */
    public boolean updateCondition(long nowNanos) {
        progressNanos = Math.min(progressNanos, nowNanos);
        hung = Math.min(nowNanos - progressNanos, oldestWaitNanos(nowNanos)) > limits.stalledNanos();
        DiskCondition before = condition;
        condition = watch.look(
                new DiskWatch.Sight(oldestWaitNanos(nowNanos), queue.batches(), queuedBytes(), usableBytes, refused));
        return condition != before;
    }

    /** The result of the last {@link #updateCondition}. */
    public DiskCondition condition() {
        return condition;
    }

    /** See {@link dev.seaworthy.engine.host.LogStore#hasHeadroom}. */
    public boolean hasHeadroom() {
        return !refused && usableBytes - queuedBytes() > limits.headroomFloorBytes();
    }

    /**
     * The condition for health checks. A hung disk soon has a full queue, and the replica must then see {@code BUSY},
     * so that it takes no more entries.
     */
    DiskCondition health() {
        return hung && condition == DiskCondition.BUSY ? DiskCondition.STALLED : condition;
    }

    /** Whether nothing waits and the disk is fine, so that the condition cannot change by the passing of time. */
    public boolean isIdle() {
        return queue.isEmpty() && pieceBytes == 0 && condition == DiskCondition.OK;
    }

    /** How long the oldest write has been waiting; 0 if there is none. */
    public long oldestWaitNanos(long nowNanos) {
        return queue.oldestWaitNanos(nowNanos);
    }

    /** Adds to the size of the received snapshot pieces that wait to be stored; negative when they are done. */
    void addPieceBytes(long bytes) {
        pieceBytes += bytes;
    }

    /** Drops all waiting reads and writes. */
    void clear() {
        queue.clear();
        freesSpace = false;
    }

    boolean hasWork() {
        return !queue.isEmpty() || freesSpace;
    }

    boolean waitsForSpace() {
        return refused;
    }

    int queuedBatches() {
        return queue.batches();
    }

    long queuedBytes() {
        return queue.bytes() + pieceBytes;
    }

    long usableBytes() {
        return usableBytes;
    }
}
