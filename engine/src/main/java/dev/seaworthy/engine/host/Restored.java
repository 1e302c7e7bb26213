package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.EntryBatch;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.List;

/**
 * The durable contents of a store when it was opened.
 *
 * @param configuration the configuration with which the disk was initialized, in force until the log or the snapshot
 *     holds another; {@link Configuration#NONE} for a node that has yet to join
 * @param hardState term, vote and incarnation. If the store found that acknowledged entries may be lost, this is the
 *     state {@linkplain HardState#afterLoss after that loss}
 * @param start where the log begins; null if it was never compacted
 * @param entries the log entries after {@code start.base()} and after the unloaded ones, ascending and without gaps;
 *     not empty if there are unloaded ones
 * @param unloaded the oldest entries, right after {@code start.base()}, whose payloads were left on the disk to save
 *     memory. The replica reads them through {@link LogStore#read} when it needs them
 */
public record Restored(
        Configuration configuration, HardState hardState, LogStart start, List<LogEntry> entries, Entries unloaded) {
    /** The contents of a store whose whole log is in memory. */
    public Restored(Configuration configuration, HardState hardState, LogStart start, List<LogEntry> entries) {
        this(configuration, hardState, start, entries, Entries.NONE);
    }

    /** All entries after the base, loaded or not, without their payloads. */
    public Entries log() {
        return new JoinedEntries(unloaded, new EntryBatch(entries));
    }

    /** The entry just before the first one of the log. */
    public EntryId base() {
        return start == null ? EntryId.ZERO : start.base();
    }

    /** Index of the last entry, or of the base if there are no entries. */
    public long lastIndex() {
        return base().index() + unloaded.count() + entries.size();
    }

    /**
     * The last of the entries from {@code firstIndex} on with which their payloads reach so many bytes, or the log
     * ends.
     */
    public long endOfBatch(long firstIndex, long bytesMin) {
        Entries all = log();
        long end = firstIndex - 1;
        for (long bytes = 0; end < lastIndex() && bytes < bytesMin; end++) {
            bytes += all.bytes((int) (end - base().index()));
        }
        return end;
    }
}
