package dev.seaworthy.service.backup;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.storage.DataDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Reads a member's snapshot, and then the commands of its log in batches, because they may exceed the heap. */
final class LogReplay {
    private static final long BATCH_BYTES = 1 << 20;

    private final DataDirectory directory;
    private final Restored restored;
    private EntryId last;

    /** Restores the snapshot, if there is one, into a new state machine. */
    LogReplay(DataDirectory directory, CompositeStateMachine state) throws IOException {
        this.directory = directory;
        restored = directory.log().restored();
        last = restored.base();
        if (restored.start() != null) {
            SnapshotMeta snapshot = restored.start().snapshot();
            try (InputStream in = directory.snapshots().open(snapshot)) {
                state.restore(in);
            }
            last = snapshot.last();
        }
    }

    boolean hasNext() {
        return last.index() < restored.lastIndex();
    }

    /** Returns the commands among the next entries, which may be none. */
    List<LogEntry> nextCommands() {
        long end = restored.endOfBatch(last.index() + 1, BATCH_BYTES);
        List<LogEntry> entries = directory.log().read(last.index() + 1, end);
        LogEntry newest = entries.get(entries.size() - 1);
        last = new EntryId(newest.term(), newest.index());
        return entries.stream()
                .filter(entry -> entry.kind() == EntryKind.COMMAND)
                .toList();
    }

    /** The last entry that has been read. */
    EntryId last() {
        return last;
    }
}
