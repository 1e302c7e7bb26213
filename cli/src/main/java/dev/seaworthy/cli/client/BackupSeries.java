package dev.seaworthy.cli.client;

import dev.seaworthy.server.repair.AtomicFile;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.storage.files.Directories;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The backups in a directory that are named {@code NAME-TIME}, under a lock that excludes other rotations.
 *
 * <p>Only a complete and verified backup has such a name. While a backup is written or deleted, its name ends with
 * {@code .part}. Files with other names are never touched.
 */
final class BackupSeries implements Closeable {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String TIME_PATTERN = "\\d{8}T\\d{6}\\.\\d{3}Z";

    private final Path directory;
    private final String prefix;
    private final FileChannel lock;

    private BackupSeries(Path directory, String name, FileChannel lock) {
        this.directory = directory;
        this.prefix = name + "-";
        this.lock = lock;
    }

    /** Creates the directory if necessary, and locks it. */
    static BackupSeries lock(Path directory, String name) throws IOException {
        if (Files.notExists(directory)) {
            Directories.create(directory);
            Directories.keepPrivate(directory);
        }
        // The file is never deleted, because two commands could then lock different files of this name.
        FileChannel lock = FileChannel.open(
                directory.resolve(".rotate.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!AtomicFile.tryLock(lock)) {
            lock.close();
            throw new IOException("another 'snapshot rotate' is running there");
        }
        return new BackupSeries(directory, name, lock);
    }

    Path pathAt(Instant time) {
        return directory.resolve(prefix + TIME.format(time));
    }

    /** Deletes what an interrupted rotation has left. */
    void deleteLeftovers(Consumer<Path> onDeleted) throws IOException {
        for (Path leftover : newestFirst("\\.part(\\.lock)?")) {
            Directories.delete(leftover);
            onDeleted.accept(leftover);
        }
    }

    /**
     * Keeps the backup that was just saved, even if the clock was set back, and the newest of the others. Those that
     * lack groups are counted apart, and are kept only while they are newer than a complete one that is kept.
     *
     * @return the backups of other clusters or accounts, which are neither counted nor deleted. A cluster that has lost
     *     its disks starts empty, under another id
     */
    List<Path> prune(Path saved, int keep, Consumer<Path> onDeleted) throws IOException {
        List<Path> foreign = new ArrayList<>();
        long clusterId = clusterIdOf(saved).orElse(0);
        int incomplete = BackupFiles.isIncomplete(saved) ? 1 : 0;
        int complete = 1 - incomplete;
        for (Path backup : newestFirst("")) {
            if (!Files.isReadable(backup) || clusterIdOf(backup).orElse(clusterId) != clusterId) {
                foreign.add(backup);
                continue;
            } else if (backup.equals(saved)
                    || complete < keep && (BackupFiles.isIncomplete(backup) ? ++incomplete : ++complete) <= keep) {
                continue;
            }
            // A folder that is only half deleted must not count as a backup.
            Directories.rename(backup, BackupFiles.partOf(backup));
            Directories.delete(BackupFiles.partOf(backup));
            onDeleted.accept(backup);
        }
        return foreign;
    }

    /** The backups of members and of groups both have it after their magic. Empty if the file ends before it. */
    private static OptionalLong clusterIdOf(Path backup) throws IOException {
        try (var in = new DataInputStream(
                Files.newInputStream(Files.isDirectory(backup) ? backup.resolve("catalog") : backup))) {
            in.skipNBytes(Long.BYTES);
            return OptionalLong.of(in.readLong());
        } catch (EOFException | NoSuchFileException incomplete) {
            return OptionalLong.empty();
        }
    }

    private List<Path> newestFirst(String suffixPattern) throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(prefix) + TIME_PATTERN + suffixPattern);
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(
                            file -> name.matcher(file.getFileName().toString()).matches())
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
