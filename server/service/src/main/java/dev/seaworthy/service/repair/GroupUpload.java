package dev.seaworthy.service.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.server.repair.GroupRestore;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.BackupContent;
import dev.seaworthy.service.backup.ScratchFolder;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Prepares a backup for hosts. They take only the format of groups, and themselves convert between memory and disk.
 * Internal: not part of the supported API.
 *
 * @param acceptsStoreLoss whether the backup of a member may lose its keys, leases and users
 * @param suspender present if every service is to start with its timers and outboxes suspended
 */
@ApiStatus.Internal
public record GroupUpload(
        GroupRestore restore, boolean acceptsStoreLoss, Optional<Convertible> suspender, BackupProgress progress) {
    /**
     * Verifies a file or a folder, and returns the files to restore.
     *
     * @param scratch gets those that had to be converted
     * @throws StoreException if the backup does not fit the request
     */
    public BackupFiles prepare(Path backup, ScratchFolder scratch) throws IOException {
        if (!BackupFiles.isAt(backup)) {
            return new BackupFiles(backup, List.of(ofMember(backup, scratch)), List.of());
        }
        return prepare(BackupFiles.verify(backup, progress), scratch);
    }

    /** The same for verified backups of groups. */
    public BackupFiles prepare(BackupFiles files, ScratchFolder scratch) throws IOException {
        List<BackupFiles.Item> items = new ArrayList<>();
        for (BackupFiles.Item item : files.backups()) {
            items.add(
                    suspender.isEmpty() || item.head().groupId() == GroupCatalog.GROUP_ID
                            ? item
                            : suspended(item, scratch));
        }
        return new BackupFiles(files.path(), items, files.lost());
    }

    private BackupFiles.Item ofMember(Path file, ScratchFolder scratch) throws IOException {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        Backup head = Backup.read(file, state, /* skipChecksum= */ false, progress);
        if (!state.hasApplicationState()) {
            throw new StoreException(file + " has no state machine, and hosts have no key-value store: restore it to"
                    + " members, with --data-dir or --dir");
        } else if (restore.groupId() == null || restore.hostIds() == null) {
            throw new StoreException(file + " is a backup of members: to make a group of it, give --group and --hosts,"
                    + " or call restoreAs");
        }
        requireNoLoss(file, state.store().view());
        BackupContent content = BackupContent.ofMember(file, head, state, scratch, progress);
        if (suspender.isPresent()) {
            suspend(file, content);
        }
        return write(
                content,
                new GroupBackup(
                        head.clusterId(), 0, restore.groupId(), restore.hostIds(), head.last(), /* stale= */ false),
                restore.hostIds());
    }

    private void requireNoLoss(Path file, StoreView store) {
        int users = store.auth().users().size();
        int roles = store.auth().roles().size();
        if (!acceptsStoreLoss && store.size() + store.leaseCount() + users + roles > 0) {
            throw new StoreException("nothing was changed, because hosts have no key-value store and no users, and "
                    + file + " has those (keys: " + store.size() + ", leases: " + store.leaseCount() + ", users: "
                    + users
                    + ", roles: " + roles + "). To restore only its state machine, add --accept-store-loss, or call"
                    + " restoreWithoutStore");
        }
    }

    /** A group that has never had a command has nothing to suspend. */
    private BackupFiles.Item suspended(BackupFiles.Item item, ScratchFolder scratch) throws IOException {
        BackupContent content = BackupContent.ofGroup(item.file(), scratch, progress);
        suspend(item.file(), content);
        return content.state().hasApplicationState() ? write(content, item.head(), item.hosts()) : item;
    }

    private void suspend(Path origin, BackupContent content) {
        try {
            content.convert(suspender.orElseThrow(), content.isOnDisk(), /* suspends= */ true);
        } catch (IOException | IncompatibleStateException e) {
            throw new StoreException(origin + " cannot be suspended: " + e.getMessage(), e);
        }
    }

    private static BackupFiles.Item write(BackupContent content, GroupBackup head, List<Long> hosts)
            throws IOException {
        Path file = content.writeAsGroup(head);
        return new BackupFiles.Item(file, head, hosts, Files.size(file), head.last());
    }
}
