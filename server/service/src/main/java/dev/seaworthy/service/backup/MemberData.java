package dev.seaworthy.service.backup;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.server.repair.LogReplay;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.OwnerMarkers;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.repair.Salvage;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The data with which a member of a new cluster starts. All members of the cluster must be given the same state and the
 * same {@code start}.
 *
 * @param identity the future member; its cluster id and disk id must never have been used
 * @param configuration the initial members of the cluster
 */
public record MemberData(
        StoreIdentity identity, Configuration configuration, FoundingState.Start start, CompositeStateMachine state) {
    private static final String DRAFT = ".draft";

    /** Provides the database of a durable state machine. */
    public interface DatabaseSource {
        /** For a state that needs no database. */
        DatabaseSource NONE = directory -> {
            throw new IOException("the database of the durable state machine is missing");
        };

        /** Creates this directory with the database's files, which need no sync. */
        void createAt(Path directory) throws IOException;
    }

    /**
     * Creates the member's data directory. It appears complete or not at all, even after a crash.
     *
     * @throws StoreException if the directory exists or cannot be written
     */
    public void writeTo(Path data, LogStoreKind logStore) {
        writeTo(data, logStore, DatabaseSource.NONE, BackupProgress.NONE);
    }

    /** The same for a state that may {@linkplain CompositeStateMachine#databaseIndex need a database}. */
    public void writeTo(Path data, LogStoreKind logStore, DatabaseSource database, BackupProgress progress) {
        if (Files.exists(data)) {
            throw new StoreException("no data directory is made at " + data + ", because something is there already");
        }
        Path draft = data.resolveSibling(data.getFileName() + DRAFT);
        try {
            Directories.delete(draft);
            DataDirectory.init(draft, identity, configuration, logStore);
            try (DataDirectory directory = DataDirectory.open(draft, identity)) {
                String step = "writing the data of node " + identity.member().nodeId();
                FoundingState.SnapshotWriter counted = (entry, nanos, index, members, view) -> directory
                        .snapshots()
                        .save(entry, nanos, index, members, out -> view.writeTo(progress.writing(step, out)));
                directory.log().write(FoundingState.save(state, start, configuration, counted));
            }
            verify(draft);
            if (state.databaseIndex() > 0) {
                StateDirectory files = new StateDirectory(draft.resolve(StateDirectory.NAME));
                files.recover();
                database.createAt(files.incoming());
                files.install();
            }
            OwnerMarkers.mark(draft);
            Directories.rename(draft, data);
        } catch (IOException e) {
            throw new StoreException("no data directory could be made at " + data, e);
        }
    }

    private void verify(Path draft) throws IOException {
        try (DataDirectory written = DataDirectory.open(draft, identity)) {
            if (!(written.verdict() instanceof Verdict.Clean)
                    || written.snapshots().verifyNewest() == null) {
                throw new IOException("it differs from what was written: look at the disk");
            }
        }
    }

    /**
     * Brings a state machine to the end of a data directory's log, including entries that may never have been
     * committed. Does not change the directory.
     *
     * @param state a new state machine
     * @return the last entry of the log
     * @throws StoreException if the directory is in use or unreadable, or contains another kind of state
     */
    public static EntryId replay(Path data, CompositeStateMachine state) {
        try (Salvage salvage = Salvage.ofStopped(data)) {
            return new LogReplay(salvage.ofMember(), state, new Operator() {}).inMemory();
        } catch (IOException | IllegalArgumentException e) {
            throw new StoreException("the state in " + data + " cannot be read: " + e.getMessage(), e);
        }
    }
}
