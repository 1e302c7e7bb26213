package dev.seaworthy.storage.directory;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import java.util.List;

/**
 * The contents of a data directory, as found by an {@link Inspector}.
 *
 * @param identity the member that owns the data
 * @param verdict the condition of the data
 * @param hardState term and vote; null if they cannot be read
 * @param log the part of the log that can be kept; null if nothing is known about it
 * @param batches the headers of the last batches, oldest first
 * @param acknowledgedBatch the newest batch that has a mark; 0 if no mark can be read
 * @param snapshots all snapshots, oldest first
 */
public record Inspection(
        StoreIdentity identity,
        Verdict verdict,
        HardState hardState,
        Log log,
        List<Batch> batches,
        long acknowledgedBatch,
        List<Snapshot> snapshots) {
    /**
     * A summary of a log.
     *
     * @param base the entry right before the first one
     * @param last the last entry; the base if there are no entries
     * @param payloadBytes total size of all payloads, in bytes
     * @param snapshot the snapshot that the log starts from; null if the log was never compacted
     * @param initial the configuration that the store was initialized with
     * @param terms runs of entries with equal terms, in order
     * @param configurations the configuration entries, in order
     */
    public record Log(
            EntryId base,
            EntryId last,
            long payloadBytes,
            SnapshotMeta snapshot,
            Configuration initial,
            List<TermRun> terms,
            List<ConfigurationEntry> configurations) {
        /** The number of entries. */
        public long entries() {
            return last.index() - base.index();
        }
    }

    /** Consecutive entries of one term. Both indexes are inclusive. */
    public record TermRun(long term, long firstIndex, long lastIndex) {}

    /** An entry that holds a configuration. */
    public record ConfigurationEntry(long index, Configuration configuration) {}

    /**
     * A batch, as described by its header.
     *
     * @param sequence batch number
     * @param firstIndex first index that the batch wrote; 0 if it wrote no entry
     * @param last the last entry of the log after the batch
     */
    public record Batch(long sequence, long firstIndex, EntryId last) {}

    /**
     * A snapshot.
     *
     * @param name the name of its file
     * @param meta its metadata; null if that cannot be read
     * @param damage what is wrong with it; null if nothing was found
     */
    public record Snapshot(String name, SnapshotMeta meta, String damage) {}

    /** Whether anything that may have been acknowledged is missing or unreadable, snapshots included. */
    public boolean isDamaged() {
        return verdict instanceof Verdict.Damaged
                || verdict instanceof Verdict.Amnesia
                || snapshots.stream().anyMatch(snapshot -> snapshot.damage() != null);
    }
}
