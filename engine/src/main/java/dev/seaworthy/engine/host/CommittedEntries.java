package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Supplies committed entries for applying, in order. They come from the {@link LogCache} or, after a start or a slow
 * state machine has left payloads on the disk, from the log store. One batch is read ahead while the previous one is
 * applied, so replaying a log takes the memory of two batches, whatever its length. Not thread safe.
 */
final class CommittedEntries {
    /** A read waits behind a sync, so a batch must hold more than a sync takes in, or replay would never catch up. */
    private static final long BATCH_BYTES_MAX = 8L << 20;

    private final RaftCore core;
    private final LogCache cache;
    private final LogReads reads;
    private final long batchBytes;
    private final ArrayDeque<LogEntry> loaded = new ArrayDeque<>();

    /** The first index of the newest batch. The next one is requested when applying has come this far. */
    private long batchIndex;

    /** When the outstanding read was requested; {@link Long#MAX_VALUE} if there is none. */
    private long requestedNanos = Long.MAX_VALUE;

    CommittedEntries(RaftCore core, LogCache cache, LogReads reads, ReplicaOptions options) {
        this.core = core;
        this.cache = cache;
        this.reads = reads;
        batchBytes = Math.min(
                BATCH_BYTES_MAX,
                Math.max(options.logCacheBytesMax() / 2, options.core().limits().appendBytesMax()));
    }

    /** The committed entry at this index; null if it has yet to be read. Indexes must not decrease between calls. */
    LogEntry at(long index) {
        while (!loaded.isEmpty() && loaded.peek().index() < index) {
            loaded.remove();
        }
        return index >= cache.firstIndex() ? cache.at(index) : loaded.peek();
    }

    /** The entries from the one that {@link #at} has just returned up to {@code last}, as far as they are in memory. */
    Iterator<LogEntry> between(long first, long last) {
        return first >= cache.firstIndex()
                ? LongStream.rangeClosed(first, last).mapToObj(cache::at).iterator()
                : loaded.stream().takeWhile(entry -> entry.index() <= last).iterator();
    }

    /** Since when applying has waited for the disk; {@link Long#MAX_VALUE} if it does not wait. */
    long blockedSinceNanos(long appliedIndex) {
        boolean available = appliedIndex + 1 >= cache.firstIndex()
                || !loaded.isEmpty() && loaded.peekLast().index() > appliedIndex;
        return available ? Long.MAX_VALUE : requestedNanos;
    }

    /** Requests the next batch from the disk, if one is needed. */
    void prefetch(long appliedIndex, long nowNanos) {
        if (appliedIndex + 1 >= cache.firstIndex()) {
            loaded.clear();
            return;
        }
        long first =
                Math.max(appliedIndex, loaded.isEmpty() ? 0 : loaded.peekLast().index()) + 1;
        long end = Math.min(core.commitIndex(), cache.firstIndex() - 1);
        if (requestedNanos != Long.MAX_VALUE || first > end || appliedIndex + 1 < batchIndex) {
            return;
        }
        long last = first;
        long bytes = SnapshotSchedule.ENTRY_OVERHEAD_BYTES + core.bytesAt(first);
        while (last < end && bytes < batchBytes) {
            bytes += SnapshotSchedule.ENTRY_OVERHEAD_BYTES + core.bytesAt(++last);
        }
        batchIndex = first;
        requestedNanos = nowNanos;
        reads.read(first, last, this::onRead);
    }

    private void onRead(List<LogEntry> entries) {
        requestedNanos = Long.MAX_VALUE;
        // Entries are missing only if a snapshot has replaced them in the meantime.
        loaded.addAll(entries);
    }
}
