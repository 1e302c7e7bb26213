package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.storage.remedy.RefusalException;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Loads the backup of a group into a state machine that no replica uses, and applies its commands. That also shows
 * whether the backup fits the application, before anything is replaced. The methods throw {@link IOException} if the
 * backup is invalid or does not fit, and pass on a state machine's unchecked exceptions.
 *
 * @param wallClockMicros the time since 1970. The restored log starts at this index, above every one that the group has
 *     used, also on lost replicas: indexes identify sessions, and applications use them as fencing tokens
 * @param acceptsDamagedDatabase if not, one is refused with a {@link RefusalException}
 */
public record BackupLoader(ApplicationLimits limits, long wallClockMicros, boolean acceptsDamagedDatabase) {
    private static final int BATCH_BYTES = 1 << 20;

    /** Loads a backup into a new state machine in memory. */
    public ReplicaImage inMemory(InputStream backup, StateMachine machine) throws IOException {
        ApplicationStateMachine application = new ApplicationStateMachine(machine, limits);
        EntryId start = startAfter(load(backup, application), 0);
        LogEntry restart = restartOfEvents(start, application.sessions().timeNanos());
        byte[] unused = application.apply(restart.index(), restart.timeNanos(), restart.payload());
        return new ReplicaImage(
                start, application.sessions().timeNanos(), application.snapshot(), ReplicaImage.DatabaseInstaller.NONE);
    }

    /** Loads a backup of the catalog. */
    public static GroupCatalog catalog(InputStream backup) throws IOException {
        GroupCatalog catalog = new GroupCatalog(changed -> {});
        if (load(backup, catalog).groupId() != GroupCatalog.GROUP_ID) {
            throw new IOException("it is not a backup of the catalog");
        }
        return catalog;
    }

    private static GroupBackup load(InputStream backup, StateMachine machine) throws IOException {
        return GroupBackup.read(backup, new GroupBackup.Reader() {
            @Override
            public void onState(InputStream state) throws IOException {
                machine.restore(state);
            }

            @Override
            public void onDatabase(Manifest manifest) throws IOException {
                throw new IOException("it has a database, but the state machines here are in memory");
            }

            @Override
            public void onCommand(LogEntry command) {
                byte[] unused = machine.apply(command.index(), command.timeNanos(), command.payload());
            }
        });
    }

    /**
     * Loads a backup into the current database of these files, which must be empty, and closes it.
     *
     * @param installer later moves the files to their replica
     */
    public ReplicaImage onDisk(
            InputStream backup,
            StateFiles files,
            DurableStateMachine.Factory factory,
            ReplicaImage.DatabaseInstaller installer)
            throws IOException {
        files.recover();
        try (DatabaseReader reader = new DatabaseReader(files, factory)) {
            GroupBackup head = GroupBackup.read(backup, reader);
            reader.applyBatch();
            SurvivingDatabase database = reader.database;
            database.repair();
            EntryId start = startAfter(head, database.lastCommand());
            database.finish(List.of(restartOfEvents(start, database.timeNanos())));
            byte[] state = DurableApplication.encodeSnapshot(database.lastCommand());
            return new ReplicaImage(start, database.timeNanos(), out -> out.write(state), installer);
        }
    }

    /** The command that voids the positions of all earlier events. */
    public static LogEntry restartOfEvents(EntryId start, long timeNanos) {
        return new LogEntry(
                start.index(),
                start.term(),
                EntryKind.COMMAND,
                timeNanos,
                new ApplicationCommand.RestartEvents().encode());
    }

    /** A database is ahead of a log that has lost entries. */
    private EntryId startAfter(GroupBackup head, long databaseIndex) throws IOException {
        if (head.groupId() == GroupCatalog.GROUP_ID) {
            throw new IOException("it is a backup of the catalog");
        }
        return new EntryId(
                head.last().term() + 1,
                Math.max(wallClockMicros, Math.max(head.last().index(), databaseIndex) + 1));
    }

    private final class DatabaseReader implements GroupBackup.Reader, AutoCloseable {
        private final StateFiles files;
        private final DurableStateMachine.Factory factory;
        private final List<LogEntry> batch = new ArrayList<>();
        private long batchBytes;
        private long requiredIndex;
        private boolean hasFiles;
        private boolean isStale;
        private SurvivingDatabase database;

        DatabaseReader(StateFiles files, DurableStateMachine.Factory factory) {
            this.files = files;
            this.factory = factory;
        }

        @Override
        public void onHead(GroupBackup head) {
            isStale = head.stale();
        }

        @Override
        public void onState(InputStream state) throws IOException {
            if (state.read() != ApplicationStateMachine.DURABLE_FORMAT) {
                throw new IOException("its state is in memory, but the state machines here are durable");
            }
            requiredIndex = new DataInputStream(state).readLong();
        }

        @Override
        public void onDatabase(Manifest manifest) throws IOException {
            hasFiles = true;
            files.reserveIncoming(manifest.bytes());
            files.allocate(files.incoming(), manifest.items());
        }

        @Override
        public void onBlock(String file, long offset, byte[] content) throws IOException {
            Path path = files.incoming().resolve(file);
            files.write(path, offset, content);
            if (!Arrays.equals(content, files.read(path, offset, content.length))) {
                throw new IOException(path + " differs from what was written: look at the disk");
            }
        }

        @Override
        public void beforeCommands() throws IOException {
            files.release(files.incoming());
            if (hasFiles) {
                files.install();
            }
            database = new SurvivingDatabase(files, factory, limits, acceptsDamagedDatabase);
            if (isStale && hasFiles) {
                // The others are checkpoints, which their source has verified.
                database.verify();
            }
            if (requiredIndex > 0) {
                database.requireCommand(requiredIndex);
            } else {
                database.rebuildIfDamaged(/* isLogComplete= */ false);
            }
        }

        @Override
        public void onGap(long lastIndex) throws IOException {
            applyBatch();
            database.skipTo(lastIndex);
        }

        @Override
        public void onCommand(LogEntry command) throws IOException {
            batch.add(command);
            batchBytes += command.payload().length;
            if (batchBytes >= BATCH_BYTES) {
                applyBatch();
            }
        }

        void applyBatch() throws IOException {
            database.apply(batch, CommandPrefix.NONE);
            batch.clear();
            batchBytes = 0;
        }

        @Override
        public void close() throws IOException {
            files.release(files.incoming());
            if (database != null) {
                database.close();
            }
        }
    }
}
