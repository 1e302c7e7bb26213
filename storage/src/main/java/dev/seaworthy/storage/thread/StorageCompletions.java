package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Replica;
import java.util.List;

/** What storage reports to a replica: the inputs of {@link Replica} that come from the disk. Never blocks. */
interface StorageCompletions {
    void persisted(long ioSeq);

    void entriesRead(List<LogEntry> entries);

    void chunkRead(byte[] content);

    void snapshotSaved(SnapshotMeta snapshot);

    void snapshotReceived(SnapshotMeta snapshot, boolean sound);

    void snapshotLoaded();

    void snapshotCancelled();

    void diskCondition(DiskCondition condition);

    void storageFailed(String evidence);

    void stateMachineFailed(String evidence);

    /** Puts every result into an inbox, for the replica's own thread to process. */
    static StorageCompletions postingTo(ReplicaInbox inbox) {
        return new StorageCompletions() {
            @Override
            public void persisted(long ioSeq) {
                inbox.add(replica -> replica.persisted(ioSeq));
            }

            @Override
            public void entriesRead(List<LogEntry> entries) {
                inbox.add(replica -> replica.entriesRead(entries));
            }

            @Override
            public void chunkRead(byte[] content) {
                inbox.add(replica -> replica.chunkRead(content));
            }

            @Override
            public void snapshotSaved(SnapshotMeta snapshot) {
                inbox.add(replica -> replica.snapshotSaved(snapshot));
            }

            @Override
            public void snapshotReceived(SnapshotMeta snapshot, boolean sound) {
                inbox.add(replica -> replica.snapshotReceived(snapshot, sound));
            }

            @Override
            public void snapshotLoaded() {
                inbox.add(Replica::snapshotLoaded);
            }

            @Override
            public void snapshotCancelled() {
                inbox.add(Replica::snapshotCancelled);
            }

            @Override
            public void diskCondition(DiskCondition condition) {
                inbox.add(replica -> replica.diskCondition(condition));
            }

            @Override
            public void storageFailed(String evidence) {
                inbox.add(replica -> replica.storageFailed(evidence));
            }

            @Override
            public void stateMachineFailed(String evidence) {
                inbox.add(replica -> replica.stateMachineFailed(evidence));
            }
        };
    }
}
