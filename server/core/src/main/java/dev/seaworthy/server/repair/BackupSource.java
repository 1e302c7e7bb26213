package dev.seaworthy.server.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/** Where backups of groups come from: running hosts, or the files of a stopped one. */
public interface BackupSource {
    /** Writes the backup of a group. Returns false, having written nothing, if there is no replica. */
    boolean save(long groupId, OutputStream out) throws IOException;

    /** The groups of which it has a replica that its catalog knows nothing of, because that has lost entries. */
    default List<Long> unplacedGroupIds() throws IOException {
        return List.of();
    }

    /**
     * Writes the backup into a file that only its owner can read. It is synced, and exists only if there is a replica.
     */
    default boolean save(long groupId, Path file, BackupProgress progress) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            Directories.keepPrivate(file);
            if (save(
                    groupId,
                    progress.writing("saving " + BackupFiles.nameOf(groupId), Channels.newOutputStream(channel)))) {
                channel.force(true);
                return true;
            }
        }
        Files.delete(file);
        return false;
    }

    /** Saves and verifies a backup, and only then gives it its name. An earlier file of that name is set aside. */
    default Optional<BackupFiles.Item> saveVerified(long groupId, Path file, BackupProgress progress)
            throws IOException {
        Path part = BackupFiles.partOf(file);
        try {
            if (!save(groupId, part, progress)) {
                return Optional.empty();
            }
            BackupFiles.Item saved = BackupFiles.verifyFile(part, progress);
            BackupFiles.renameKeepingOld(part, file);
            return Optional.of(new BackupFiles.Item(file, saved.head(), saved.hosts(), saved.bytes(), saved.certain()));
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Reads the catalog into memory. */
    default GroupCatalog catalog() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        if (!save(GroupCatalog.GROUP_ID, bytes)) {
            throw new StoreException("there is no usable copy of the catalog: name another host");
        }
        return BackupLoader.catalog(new ByteArrayInputStream(bytes.toByteArray()));
    }
}
