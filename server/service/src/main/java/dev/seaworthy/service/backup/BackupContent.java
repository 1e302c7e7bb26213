package dev.seaworthy.service.backup;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateConverter;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The state in the backup of a member or of a group, on its way to new members or into a group. It stays in its file
 * unless it is converted. Methods throw {@link IOException} if it is damaged or does not fit. Not thread safe.
 */
public final class BackupContent {
    private final Path file;
    private final CompositeStateMachine state;
    private final ScratchFolder scratch;
    private final BackupProgress progress;

    /** Null for the backup of a group. */
    private final Backup ofMember;

    private EntryId last;
    private boolean isOnDisk;

    /** The files of its database; null while they are only in the backup. */
    private Path database;

    private BackupContent(
            Path file, Backup ofMember, CompositeStateMachine state, ScratchFolder scratch, BackupProgress progress) {
        this.file = file;
        this.ofMember = ofMember;
        this.state = state;
        this.scratch = scratch;
        this.progress = progress;
    }

    /** @param state has got its content from {@link Backup#read} */
    public static BackupContent ofMember(
            Path file, Backup head, CompositeStateMachine state, ScratchFolder scratch, BackupProgress progress) {
        BackupContent content = new BackupContent(file, head, state, scratch, progress);
        content.last = head.last();
        content.isOnDisk = state.databaseIndex() > 0;
        return content;
    }

    /** The backup of a group has no state for members until it is {@linkplain #convert converted}. */
    public static BackupContent ofGroup(Path file, ScratchFolder scratch, BackupProgress progress) throws IOException {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        BackupContent content = new BackupContent(file, null, state, scratch, progress);
        content.last = FoundingState.initial(state);
        try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            content.isOnDisk = GroupBackup.isDurable(in);
        }
        return content;
    }

    /** Reads a file of either kind. */
    public static BackupContent read(Path file, ScratchFolder scratch, BackupProgress progress) throws IOException {
        if (BackupFiles.isAt(file)) {
            return ofGroup(file, scratch, progress);
        }
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        return ofMember(file, Backup.read(file, state, /* skipChecksum= */ false, progress), state, scratch, progress);
    }

    /** Whether the state machine is a durable one. */
    public boolean isOnDisk() {
        return isOnDisk;
    }

    /** Whether the backup is that of a group. */
    public boolean isOfGroup() {
        return ofMember == null;
    }

    /** Whether members need {@link #convert} before they can start with tables in this place. */
    public boolean needsConversion(boolean toDisk) {
        return ofMember == null || state.hasApplicationState() && toDisk != isOnDisk;
    }

    /** Puts the tables of a typed service into a closed database in the scratch folder, and returns its directory. */
    public Path unpack(Convertible service) throws IOException {
        StateConverter converter = new StateConverter(service, ApplicationLimits.DEFAULT);
        if (ofMember != null && !state.hasApplicationState()) {
            throw new IOException("it has no typed service, only the key-value store");
        }
        StateDirectory files = new StateDirectory(scratch.newPath());
        if (ofMember == null) {
            try (InputStream in = progress.reading("loading the backup", Files.newInputStream(file))) {
                GroupBackup head = new BackupLoader(converter.limits(), 0, /* acceptsDamagedDatabase= */ false)
                        .unpack(in, files, converter);
                last = Collections.max(List.of(last, head.last()));
            }
            return files.current();
        }
        files.recover();
        if (isOnDisk) {
            CheckpointArchive.extract(file, ofMember, files.incoming(), progress);
            return files.incoming();
        }
        try (InputStream in = progress.reading("loading the tables", Backup.openApplication(file))) {
            converter.importSnapshot(in, files.current());
        }
        return files.current();
    }

    /** Puts the tables of a typed service in memory or on disk, and may suspend its timers and outboxes. */
    public void convert(Convertible service, boolean toDisk, boolean suspends) throws IOException {
        StateConverter converter = new StateConverter(service, ApplicationLimits.DEFAULT);
        database = unpack(service);
        StateConverter.Progress reached = suspends ? converter.suspend(database) : converter.inspect(database);
        if (suspends && !reached.hasOutcomes() && reached.lastCommand() > 0) {
            throw new IOException("its cluster replicates commands, as in release 0.5.0, so it could never be resumed:"
                    + " omit --suspended, or save a backup after the switch to outcomes in docs/operators/upgrade.md");
        }
        isOnDisk = toDisk && reached.lastCommand() > 0;
        last = new EntryId(last.term(), Math.max(last.index(), reached.lastCommand()));
        state.continueAfterDatabase(reached.lastCommand(), reached.timeNanos());
        if (!toDisk && reached.lastCommand() > 0) {
            Path snapshot = scratch.newPath();
            converter.exportSnapshot(database, snapshot);
            Directories.delete(database);
            state.continueAfterSnapshot(out -> Files.copy(snapshot, out), reached.lastCommand(), reached.timeNanos());
        }
    }

    /** The state for new members. That of a group has an empty store. */
    public CompositeStateMachine state() {
        return state;
    }

    /** The last entry that the state includes. */
    public EntryId last() {
        return last;
    }

    /** Creates a directory with the database, if the state {@linkplain #isOnDisk has one}. */
    public void createDatabaseAt(Path directory) throws IOException {
        if (database == null) {
            CheckpointArchive.extract(file, ofMember, directory, progress);
        } else {
            Folders.replaceContent(database, directory);
        }
    }

    /** Writes the application as the backup of a group into the scratch folder, and returns that file. */
    public Path writeAsGroup(GroupBackup head) throws IOException {
        if (isOnDisk && database == null) {
            Path extracted = scratch.newPath();
            createDatabaseAt(extracted);
            database = extracted;
        }
        Path target = scratch.newPath();
        StateDirectory files = new StateDirectory(target.getParent());
        Optional<Checkpoint> checkpoint = isOnDisk
                ? Optional.of(new Checkpoint(
                        new Manifest(0, state.databaseIndex(), last.index(), files.list(database)), database))
                : Optional.empty();
        GroupBackup.Content content = new GroupBackup.Content(
                Optional.of(state.applicationSnapshot()), head.last().index(), checkpoint);
        try (OutputStream out = progress.writing("converting the backup", Files.newOutputStream(target))) {
            head.write(content, files, index -> List.of(), out);
        }
        if (isOnDisk) {
            Directories.delete(database);
        }
        return target;
    }
}
