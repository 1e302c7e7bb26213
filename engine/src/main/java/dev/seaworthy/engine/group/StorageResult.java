package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Replica;
import java.util.List;
import java.util.function.Consumer;

/** The inputs from a replica's storage that a {@link TurnObserver} sees. Not part of the supported API. */
public sealed interface StorageResult extends Consumer<Replica> {
    /** See {@link Replica#persisted}. */
    record Persisted(long ioSeq) implements StorageResult {
        @Override
        public void accept(Replica replica) {
            replica.persisted(ioSeq);
        }
    }

    /** See {@link Replica#entriesRead}. */
    record EntriesRead(List<LogEntry> entries) implements StorageResult {
        @Override
        public void accept(Replica replica) {
            replica.entriesRead(entries);
        }
    }

    /** See {@link Replica#snapshotSaved}. */
    record SnapshotSaved(SnapshotMeta snapshot) implements StorageResult {
        @Override
        public void accept(Replica replica) {
            replica.snapshotSaved(snapshot);
        }
    }

    /** See {@link Replica#snapshotCancelled}. */
    record SnapshotCancelled() implements StorageResult {
        @Override
        public void accept(Replica replica) {
            replica.snapshotCancelled();
        }
    }
}
