package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.host.StorageBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The writes and reads that wait for the disk. Writes are processed in order of submission. Reads are answered in order
 * of request, each as soon as all writes submitted before it are done. Uses no clock and no threads. Not thread safe.
 */
final class LogQueue {
    /**
     * A request for old entries.
     *
     * @param afterWrites number of writes that were submitted before it
     */
    record Read(long firstIndex, long lastIndex, long afterWrites) {}

    private record Write(StorageBatch batch, long bytes, long sinceNanos) {}

    private final ArrayDeque<Write> writes = new ArrayDeque<>(1);
    private final ArrayDeque<Read> reads = new ArrayDeque<>(1);
    private long submitted;
    private long written;
    private long bytes;

    void submit(StorageBatch batch, long nowNanos) {
        long size = BatchMerge.bytesOf(batch);
        writes.add(new Write(batch, size, nowNanos));
        bytes += size;
        submitted++;
    }

    void read(long firstIndex, long lastIndex) {
        reads.add(new Read(firstIndex, lastIndex, submitted));
    }

    boolean isEmpty() {
        return writes.isEmpty() && reads.isEmpty();
    }

    /** The number of batches that are waiting or being written. */
    int batches() {
        return writes.size();
    }

    /** The approximate size of these batches. */
    long bytes() {
        return bytes;
    }

    /** How long the oldest write has been waiting; 0 if there is none. */
    long oldestWaitNanos(long nowNanos) {
        return writes.isEmpty() ? 0 : nowNanos - writes.peek().sinceNanos();
    }

    /** The next read if every write before it is done; null if none is due. It stays until {@link #answered}. */
    Read dueRead() {
        return !reads.isEmpty() && reads.peek().afterWrites() <= written ? reads.peek() : null;
    }

    void answered() {
        reads.remove();
    }

    /**
     * The writes to process next, as one batch: as many as can be merged into {@code bytesMax}, but at least one. They
     * stay in the queue until {@link #written} is called.
     */
    List<StorageBatch> nextGroup(long bytesMax) {
        List<StorageBatch> group = new ArrayList<>();
        long size = 0;
        for (Write write : writes) {
            size += write.bytes();
            if (!group.isEmpty() && (size > bytesMax || !BatchMerge.canFollow(write.batch()))) {
                break;
            }
            group.add(write.batch());
        }
        return group;
    }

    /** Removes the first {@code count} writes, which are now durable. */
    void written(int count) {
        for (int i = 0; i < count; i++) {
            bytes -= writes.remove().bytes();
        }
        written += count;
    }

    /** Drops everything that is waiting. */
    void clear() {
        writes.clear();
        reads.clear();
        bytes = 0;
    }
}
