package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.StorageBatch;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Merges several batches into one that has the same effect as writing them one after the other. Batches that arrive
 * during a sync thus share the next one (group commit), and entries that a later batch truncates are never written.
 *
 * <p>A batch that moves the start of the log is never merged into an earlier one. If it followed entries that are not
 * stored yet and the log started at one of them, the merged batch could not be distinguished from one that replaces the
 * log by a snapshot.
 */
@ApiStatus.Internal
public final class BatchMerge {
    /** The approximate size of an entry on disk beyond its payload, in bytes. */
    private static final int ENTRY_OVERHEAD_BYTES = 64;

    private BatchMerge() {}

    /** Whether a batch may be merged into an earlier one. */
    public static boolean canFollow(StorageBatch batch) {
        return batch.start() == null;
    }

    /** The approximate size of a batch on disk, in bytes. */
    public static long bytesOf(StorageBatch batch) {
        long bytes = ENTRY_OVERHEAD_BYTES;
        List<LogEntry> entries = batch.entries();
        for (int i = 0; i < entries.size(); i++) {
            bytes += ENTRY_OVERHEAD_BYTES + entries.get(i).payload().length;
        }
        return bytes;
    }

    /**
     * Merges batches into one.
     *
     * @param batches the batches in order of submission; all but the first {@linkplain #canFollow can follow} another
     *     one
     */
    public static StorageBatch of(List<StorageBatch> batches) {
        if (batches.size() == 1) {
            return batches.get(0);
        }
        HardState hardState = null;
        long truncateFrom = 0;
        LogStart start = batches.get(0).start();
        List<LogEntry> entries = new ArrayList<>();
        for (int i = 0; i < batches.size(); i++) {
            StorageBatch batch = batches.get(i);
            if (i > 0 && !canFollow(batch)) {
                throw new IllegalArgumentException("a batch that moves the log's beginning cannot follow another one");
            }
            hardState = batch.hardState() == null ? hardState : batch.hardState();
            if (batch.truncateFrom() > 0) {
                truncateFrom = truncateFrom == 0 ? batch.truncateFrom() : Math.min(truncateFrom, batch.truncateFrom());
                removeFrom(batch.truncateFrom(), entries);
            }
            entries.addAll(batch.entries());
        }
        return new StorageBatch(batches.get(batches.size() - 1).ioSeq(), hardState, truncateFrom, start, entries);
    }

    private static void removeFrom(long index, List<LogEntry> entries) {
        int kept = entries.size();
        while (kept > 0 && entries.get(kept - 1).index() >= index) {
            kept--;
        }
        entries.subList(kept, entries.size()).clear();
    }
}
