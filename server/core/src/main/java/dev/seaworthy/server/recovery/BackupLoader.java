package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Loads the backup of a group into a state machine that no replica uses, and applies its commands. That also shows
 * whether the backup fits the application, before anything is replaced. The methods throw {@link IOException} if the
 * backup is invalid or does not fit, and pass on a state machine's unchecked exceptions.
 *
 * @param wallClockMicros the time since 1970. The restored log starts at this index, above every one that the group has
 *     used, also on lost replicas: indexes identify sessions, and applications use them as fencing tokens
 */
public record BackupLoader(ApplicationLimits limits, long wallClockMicros) {
    private static final int BATCH_BYTES = 1 << 20;

    /** Loads a backup into a new state machine in memory. */
    public ReplicaImage inMemory(InputStream backup, StateMachine machine) throws IOException {
        ApplicationStateMachine application = new ApplicationStateMachine(machine, limits);
        EntryId start = startAfter(load(backup, application), 0);
        LogEntry restart = restartOfEvents(start, application);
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
        try (DatabaseReader reader = new DatabaseReader(files, factory, limits)) {
            GroupBackup head = GroupBackup.read(backup, reader);
            reader.applyBatch();
            Database database = reader.database;
            EntryId start = startAfter(head, database.lastCommand());
            call(() -> database.applyAll(List.of(restartOfEvents(start, database.application())), CommandPrefix.NONE));
            call(database.machine()::sync);
            byte[] state = DurableApplication.encodeSnapshot(database.lastCommand());
            return new ReplicaImage(
                    start, database.application().sessions().timeNanos(), out -> out.write(state), installer);
        }
    }

    private static LogEntry restartOfEvents(EntryId start, ApplicationStateMachine application) {
        return new LogEntry(
                start.index(),
                start.term(),
                EntryKind.COMMAND,
                application.sessions().timeNanos(),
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

    private interface UserCall {
        void run() throws Exception;
    }

    private static void call(UserCall call) throws IOException {
        try {
            call.run();
        } catch (Exception e) {
            throw new IOException("the durable state machine has failed with " + e, e);
        }
    }

    private static final class DatabaseReader implements GroupBackup.Reader, AutoCloseable {
        private final StateFiles files;
        private final DurableStateMachine.Factory factory;
        private final ApplicationLimits limits;
        private final List<LogEntry> batch = new ArrayList<>();
        private long batchBytes;
        private long requiredIndex;
        private boolean hasFiles;
        private Database database;

        DatabaseReader(StateFiles files, DurableStateMachine.Factory factory, ApplicationLimits limits) {
            this.files = files;
            this.factory = factory;
            this.limits = limits;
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
            files.write(files.incoming().resolve(file), offset, content);
        }

        @Override
        public void beforeCommands() throws IOException {
            files.release(files.incoming());
            if (hasFiles) {
                files.install();
            }
            call(() -> database = Database.open(factory.open(files.current()), limits, DurableLimits.DEFAULT));
            if (database.lastCommand() < requiredIndex) {
                throw new IOException("its database ends at entry " + database.lastCommand() + " instead of "
                        + requiredIndex + ": it has lost files, or belongs to another state machine");
            }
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
            call(() -> database.applyMissing(batch, CommandPrefix.NONE));
            batch.clear();
            batchBytes = 0;
        }

        @Override
        public void close() throws IOException {
            files.release(files.incoming());
            if (database != null) {
                call(database.machine()::close);
            }
        }
    }
}
