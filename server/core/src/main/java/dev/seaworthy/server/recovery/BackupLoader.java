package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateConverter;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.storage.remedy.RefusalException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Loads the backup of a group into a state machine that no replica uses, and applies its commands. That also shows
 * whether the backup fits the application, before anything is replaced. The methods throw {@link IOException} if the
 * backup is invalid or does not fit, and pass on a state machine's unchecked exceptions.
 *
 * @param wallClockMicros the time since 1970. See {@link Renumbering}
 * @param acceptsDamagedDatabase if not, one is refused with a {@link RefusalException}
 */
public record BackupLoader(ApplicationLimits limits, long wallClockMicros, boolean acceptsDamagedDatabase) {
    private static final int BATCH_BYTES = 1 << 20;
    private static final String ONLY_TYPED = "; only a typed service can change between the two";

    /** Loads a backup into a new state machine in memory. */
    public ReplicaImage inMemory(InputStream backup, StateMachine machine) throws IOException {
        ApplicationStateMachine application = new ApplicationStateMachine(machine, limits);
        return imageOf(load(backup, application), application);
    }

    /**
     * The same, but a typed service also takes a backup of tables on disk.
     *
     * @param scratch empty; the caller deletes it
     */
    public ReplicaImage inMemory(InputStream backup, StateMachine machine, StateFiles scratch) throws IOException {
        BufferedInputStream in = new BufferedInputStream(backup);
        if (!(machine instanceof Convertible service) || !GroupBackup.isDurable(in)) {
            return inMemory(in, machine);
        }
        StateConverter converter = new StateConverter(service, limits);
        GroupBackup head = unpack(in, scratch, converter);
        Path snapshot = scratch.incoming().resolve("snapshot");
        scratch.allocate(scratch.incoming(), List.of());
        scratch.reserveIncoming(scratch.list(scratch.current()).stream()
                .mapToLong(it -> Math.max(0, it.bytes()))
                .sum());
        try {
            converter.exportSnapshot(scratch.current(), snapshot);
        } finally {
            scratch.release(scratch.incoming());
        }
        ApplicationStateMachine application = new ApplicationStateMachine(machine, limits);
        try (InputStream converted = Files.newInputStream(snapshot)) {
            application.restore(converted);
        }
        return imageOf(head, application);
    }

    private ReplicaImage imageOf(GroupBackup head, ApplicationStateMachine application) throws IOException {
        EntryId start = startAfter(head, application.lastApplied());
        LogEntry restart = restartOfEvents(start, application.sessions().timeNanos());
        var _ = application.apply(restart.index(), restart.timeNanos(), restart.payload());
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
                throw new IOException("it has a database, but the state machines here are in memory" + ONLY_TYPED);
            }

            @Override
            public void onCommand(LogEntry command) {
                var _ = machine.apply(command.index(), command.timeNanos(), command.payload());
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

    /** Loads a backup as {@link #onDisk} does, but leaves its state as it was saved. */
    public GroupBackup unpack(InputStream backup, StateFiles files, DurableStateMachine.Factory factory)
            throws IOException {
        files.recover();
        try (DatabaseReader reader = new DatabaseReader(files, factory)) {
            GroupBackup head = GroupBackup.read(backup, reader);
            reader.applyBatch();
            reader.database.repair();
            reader.database.finish(List.of());
            return head;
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
        EntryId last = new EntryId(head.last().term(), Math.max(head.last().index(), databaseIndex));
        return new Renumbering(wallClockMicros).after(last);
    }

    /** The size of a snapshot is unknown until it ends, so space for its database is reserved step by step. */
    private static final class ReservingStream extends FilterInputStream {
        private static final int STEP_BYTES = 4 << 20;

        /** A database also has its own log, and copies files while it compacts. */
        private static final int RESERVED_STEPS = 4;

        private final StateFiles files;
        private long unreservedBytes;

        ReservingStream(InputStream in, StateFiles files) {
            super(in);
            this.files = files;
        }

        @Override
        public int read(byte[] into, int from, int count) throws IOException {
            if (unreservedBytes >= 0) {
                files.reserveIncoming((long) RESERVED_STEPS * STEP_BYTES);
                unreservedBytes = -STEP_BYTES;
            }
            int read = in.read(into, from, count);
            unreservedBytes += Math.max(0, read);
            return read;
        }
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
        public void onState(InputStream stream) throws IOException {
            PushbackInputStream state = new PushbackInputStream(stream);
            int format = state.read();
            if (format == ApplicationStateMachine.DURABLE_FORMAT) {
                requiredIndex = new DataInputStream(state).readLong();
            } else if (factory instanceof Convertible service) {
                state.unread(format);
                requiredIndex = new StateConverter(service, limits)
                        .importSnapshot(new ReservingStream(state, files), files.current())
                        .lastCommand();
            } else {
                throw new IOException("its state is in memory, but the state machines here are durable" + ONLY_TYPED);
            }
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
