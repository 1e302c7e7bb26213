package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.List;

/**
 * The writes of one flush, which become durable atomically. They take effect in the order of the fields: first entries
 * are removed from the end of the log, then its start changes, then entries are appended.
 *
 * @param ioSeq the newest write in the batch; all earlier ones are in this batch or in earlier ones
 * @param hardState term, vote and incarnation; null if unchanged
 * @param truncateFrom index from which (inclusive) all stored entries are removed; 0 removes none
 * @param start the new start of the log; null if unchanged. Entries up to its base (inclusive) are removed
 * @param entries the entries to append, ascending and without gaps; may be empty
 */
public record StorageBatch(long ioSeq, HardState hardState, long truncateFrom, LogStart start, List<LogEntry> entries) {
    /** The first batch of an empty log that is to start from a durable snapshot. */
    public static StorageBatch startingFrom(SnapshotMeta snapshot) {
        return startingFrom(snapshot, List.of());
    }

    /** The same with entries that follow the snapshot, in its term. */
    public static StorageBatch startingFrom(SnapshotMeta snapshot, List<LogEntry> entries) {
        return new StorageBatch(
                1,
                new HardState(snapshot.last().term(), null, 0, false),
                1,
                new LogStart(snapshot, snapshot.last()),
                entries);
    }
}
