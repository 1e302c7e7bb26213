package dev.seaworthy.cli.recovery;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.storage.Directories;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Where backups of groups come from: running hosts, or the files of a stopped one. */
interface BackupSource {
    /** Writes the backup of a group. Returns false, having written nothing, if there is no replica. */
    boolean save(long groupId, OutputStream out) throws IOException;

    /** The same into a file that only its owner can read. It is synced, and exists only if there is a replica. */
    default boolean save(long groupId, Path file, ByteProgress progress) throws IOException {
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

    /** Reads the catalog into memory. */
    default GroupCatalog catalog() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        if (!save(GroupCatalog.GROUP_ID, bytes)) {
            throw new BadInputException("there is no usable copy of the catalog: name another host");
        }
        return BackupLoader.catalog(new ByteArrayInputStream(bytes.toByteArray()));
    }
}
