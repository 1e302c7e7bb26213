package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** What its storage reports to a replica. Not part of the supported API. */
@ApiStatus.Internal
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

    /** See {@link Replica#chunkRead}. */
    record ChunkRead(byte[] content) implements StorageResult {
        @Override
        public void accept(Replica replica) {
            replica.chunkRead(content);
        }
    }

    /** See {@link Replica#snapshotReceived}. */
    record SnapshotReceived(SnapshotMeta snapshot, boolean sound) implements StorageResult {
        @Override
        public void accept(Replica replica) {
            replica.snapshotReceived(snapshot, sound);
        }
    }

    /** See {@link Replica#snapshotLoaded}. */
    record SnapshotLoaded() implements StorageResult {
        @Override
        public void accept(Replica replica) {
            replica.snapshotLoaded();
        }
    }

    /** Answers {@link SnapshotStore#scrub}. */
    record Scrubbed(Consumer<Boolean> listener, boolean sound) implements StorageResult {
        @Override
        public void accept(Replica replica) {
            replica.execute(() -> listener.accept(sound));
        }
    }

    /** See {@link Replica#diskCondition}. */
    record ConditionChanged(DiskCondition condition) implements StorageResult {
        @Override
        public void accept(Replica replica) {
            replica.diskCondition(condition);
        }
    }

    /** See {@link Replica#storageFailed}. */
    record Failed(String what, Throwable cause) implements StorageResult {
        public String evidence() {
            return what + ": " + cause;
        }

        @Override
        public void accept(Replica replica) {
            replica.storageFailed(evidence());
        }
    }

    /** See {@link Replica#stateMachineFailed}. */
    record StateMachineFailed(String what, Throwable cause) implements StorageResult {
        @Override
        public void accept(Replica replica) {
            replica.stateMachineFailed(what + ": " + cause);
        }
    }
}
