package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.kv.members.CompositeStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Reads a member's snapshot, and then the commands of its log in batches, because they may exceed the heap. */
public final class LogReplay {
    private static final long BATCH_BYTES = 1 << 20;

    private final Restored restored;
    private final BiFunction<Long, Long, List<LogEntry>> log;
    private EntryId last;

    /**
     * Restores the snapshot, if there is one, into a new state machine.
     *
     * @param log reads the entries from one index to another, both inclusive
     */
    public LogReplay(
            Restored restored,
            Function<SnapshotMeta, InputStream> snapshots,
            BiFunction<Long, Long, List<LogEntry>> log,
            CompositeStateMachine state)
            throws IOException {
        this.restored = restored;
        this.log = log;
        last = restored.base();
        if (restored.start() != null) {
            SnapshotMeta snapshot = restored.start().snapshot();
            try (InputStream in = snapshots.apply(snapshot)) {
                state.restore(in);
            }
            last = snapshot.last();
        }
    }

    /** Applies the rest of the log, including entries that may never have been committed, and returns its end. */
    public EntryId applyTo(CompositeStateMachine state) {
        while (hasNext()) {
            nextCommands().forEach(entry -> state.apply(entry.index(), entry.timeNanos(), entry.payload()));
        }
        return last;
    }

    public boolean hasNext() {
        return last.index() < restored.lastIndex();
    }

    /** Returns the commands among the next entries, which may be none. */
    public List<LogEntry> nextCommands() {
        long end = restored.endOfBatch(last.index() + 1, BATCH_BYTES);
        List<LogEntry> entries = log.apply(last.index() + 1, end);
        LogEntry newest = entries.get(entries.size() - 1);
        last = new EntryId(newest.term(), newest.index());
        return entries.stream()
                .filter(entry -> entry.kind() == EntryKind.COMMAND)
                .toList();
    }

    /** The last entry that has been read. */
    public EntryId last() {
        return last;
    }
}
