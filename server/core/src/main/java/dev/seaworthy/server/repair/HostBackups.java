package dev.seaworthy.server.repair;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.GroupRecovery;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.repair.IntactCopy;
import dev.seaworthy.storage.repair.Salvage;
import dev.seaworthy.storage.state.StateDirectory;
import dev.seaworthy.storage.thread.SpaceBudget;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/** The part of a host's backups and restores that uses its files. Blocks, so it runs beside the host's thread. */
public final class HostBackups {
    private final Path data;
    private final StateDirectory files;
    private final SpaceBudget space;

    /** Kept, because one damaged log can need a backup of thousands of groups. Null before the first. */
    private Salvage salvage;

    private long haltsAtScan;

    /** Verifies a backup and prepares its state, without changing a replica. */
    public interface Loader {
        ReplicaImage load(InputStream backup) throws IOException;
    }

    public HostBackups(Path data, SpaceBudget space) {
        this.data = data;
        this.space = space;
        files = new StateDirectory(data.resolve(StateDirectory.NAME));
    }

    /**
     * Writes the most that this host has of a group, or nothing if it has no data. Thread-safe.
     *
     * @param log see {@link BackupCalls#readLog}
     */
    public void write(BackupCalls.Captured captured, LongFunction<List<LogEntry>> log, OutputStream out)
            throws IOException {
        GroupBackup head = captured.head();
        GroupRecovery.Source source = head.stale() ? captured.origin().source() : GroupRecovery.Source.REPLICA;
        if (source == GroupRecovery.Source.UPLOAD && Files.exists(uploadOf(head.groupId()))) {
            Files.copy(uploadOf(head.groupId()), out);
        } else if (source == GroupRecovery.Source.REPLICA
                || source == GroupRecovery.Source.FILES && !writeSalvaged(captured, out) && hasData(captured)) {
            head.write(captured.content(), files, log, out);
        }
    }

    private static boolean hasData(BackupCalls.Captured captured) {
        return captured.head().last().index() > 0
                || captured.content()
                        .database()
                        .filter(it -> it.manifest().lastCommand() > 0)
                        .isPresent();
    }

    /** Returns false if the files have no more than the replica. */
    private boolean writeSalvaged(BackupCalls.Captured captured, OutputStream out) throws IOException {
        GroupBackup own = captured.head();
        IntactCopy[] copy = {find(captured, /* again= */ false)};
        boolean hasState = captured.content().state().isPresent();
        if (!hasState && copy[0].last().compareTo(own.last()) < 0) {
            // Its replica runs, so the log has grown since the scan.
            copy[0] = find(captured, /* again= */ true);
        }
        Optional<Checkpoint> open = captured.content()
                .database()
                .filter(it -> copy[0].database()
                        .map(Path::getParent)
                        .filter(SetAside::is)
                        .isEmpty());
        Optional<Checkpoint> database = open.isPresent() ? open : SalvageSource.filesOf(copy[0]);
        if (!hasState && copy[0].last().compareTo(own.last()) < 0) {
            throw new IOException("the database of group " + own.groupId() + " is damaged, and its files are changing");
        } else if (hasState
                ? copy[0].last().compareTo(own.last()) <= 0 && (database.equals(open) || hasData(captured))
                : copy[0].last().index() == 0 && database.isEmpty()) {
            return false;
        }
        LongFunction<List<LogEntry>> entries = index -> {
            try {
                return copy[0].entriesFrom(index);
            } catch (StoreException compacted) {
                EntryId last = copy[0].last();
                copy[0] = find(captured, /* again= */ true);
                return copy[0].last().equals(last) ? copy[0].entriesFrom(index) : List.of();
            }
        };
        new GroupBackup(own.clusterId(), own.nodeId(), own.groupId(), own.hosts(), copy[0].last(), /* stale= */ true)
                .write(SalvageSource.contentOf(copy[0], database), files, entries, out);
        return true;
    }

    private synchronized IntactCopy find(BackupCalls.Captured captured, boolean again) {
        Salvage current =
                again || salvage == null || haltsAtScan != captured.origin().halts()
                        ? Salvage.ofRunningHost(data)
                        : salvage;
        // A failure shows that its files have changed.
        salvage = null;
        IntactCopy copy = current.ofReplica(
                captured.head().groupId(), captured.position().member().diskId());
        salvage = current;
        haltsAtScan = captured.origin().halts();
        return copy;
    }

    /**
     * Restores one backup at a time. The catalog retires the old replicas before the new one is durable, so the backup
     * stays in this directory until then, and a repeated recovery finds it.
     *
     * @param core calls {@link BackupCalls#restore}
     * @throws IOException if the backup cannot be loaded; nothing was changed
     */
    public GroupReply<Void> restore(
            BackupCalls.Target target, InputStream backup, Loader loader, Function<ReplicaImage, GroupReply<Void>> core)
            throws IOException {
        Path kept = uploadOf(target.groupId());
        boolean wasInterrupted = Files.exists(kept);
        Optional<Path> earlier;
        ReplicaImage image;
        try (UploadCopy upload = new UploadCopy(backup, partialUpload(), space)) {
            image = loader.load(target.replacedVersion() == 0 ? backup : upload);
            earlier = upload.keepAs(kept);
        } catch (RefusalException e) {
            return new GroupReply.Failed<>(GroupReply.Failure.REFUSED, e.getMessage());
        }
        GroupReply<Void> reply = core.apply(image);
        boolean isRefused = reply instanceof GroupReply.Failed<Void> failed && failed.notExecuted();
        try {
            if (isRefused && earlier.isPresent()) {
                Directories.rename(earlier.get(), kept);
            } else if (reply instanceof GroupReply.Done || isRefused && !wasInterrupted) {
                Files.deleteIfExists(kept);
            }
        } catch (IOException left) {
            // The next start reports it.
        }
        return reply;
    }

    /** Frees the space of an upload that an earlier process did not complete. */
    public void deletePartialUpload() throws IOException {
        Files.deleteIfExists(partialUpload());
        Directories.delete(conversionFolder());
    }

    /** Loads a backup into a state machine in memory. One with tables on disk passes through a scratch database. */
    public ReplicaImage loadInMemory(BackupLoader loader, InputStream backup, StateMachine machine) throws IOException {
        StateDirectory scratch = new StateDirectory(conversionFolder());
        scratch.useBudget(space);
        Directories.delete(conversionFolder());
        try {
            return loader.inMemory(backup, machine, scratch);
        } finally {
            Directories.delete(conversionFolder());
        }
    }

    private Path conversionFolder() {
        return data.resolve("upload.state");
    }

    private Path partialUpload() {
        return data.resolve("upload.part");
    }

    private Path uploadOf(long groupId) {
        return data.resolve("backup-of-group-" + groupId + SetAside.SUFFIX);
    }
}
