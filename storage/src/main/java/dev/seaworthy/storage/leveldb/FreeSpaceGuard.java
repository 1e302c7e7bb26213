package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.DiskSpace;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps LevelDB from writing to a full disk. LevelDB writes through memory maps, so a page for which there is no space
 * kills the process, and its background thread writes tables at any time. Before each write, there must therefore be
 * space for everything that LevelDB may write until the next check:
 *
 * <ul>
 *   <li>the batch, with the files it goes to rounded up to whole pages;
 *   <li>a table for each of its two write buffers;
 *   <li>the output of a compaction, which is written before the input is deleted. It is no larger than all existing
 *       tables, and no larger than the {@value #FRESH_TABLES} tables that LevelDB writes before it blocks writers, plus
 *       the tables they are merged with;
 *   <li>the configured reserve.
 * </ul>
 *
 * <p>It cannot prevent another program from filling the disk while LevelDB compacts.
 *
 * <p>Immutable and thread safe.
 */
public record FreeSpaceGuard(Path directory, LevelDbOptions options) {
    /** The maximum number of tables, each the size of a write buffer, that wait for a compaction. */
    private static final int FRESH_TABLES = 12;
    /** A compaction below the first level reads up to 25 tables of 2 MiB, and with the next level a little more. */
    private static final long DEEP_COMPACTION_BYTES = 64 << 20;
    /** The last page of each of log, table, MANIFEST and CURRENT, and the overhead of the file system. */
    private static final long ROUNDING_BYTES = 64 << 10;
    /** With more free space than this, a lower bound is good enough. */
    private static final long PLENTY_BYTES = 1L << 30;
    /** The size of a change in a batch beyond its key and value. */
    private static final int CHANGE_OVERHEAD_BYTES = 11;

    /**
     * Checks that there is enough space to write this many bytes, and everything that LevelDB may write besides.
     *
     * @throws DiskFullException if there is not
     * @throws ShortageException if that cannot be determined for lack of a file descriptor
     */
    public void require(long bytes) {
        // One statfs call, which takes a few microseconds. With ample free space, no other check is needed.
        long usable = DiskSpace.usableBytes(directory);
        if (usable >= bytes + always() + compactionMax()) {
            return;
        }
        long needed = bytes + always() + Math.min(compactionMax(), tableBytes(directory));
        if (usable < needed) {
            throw new DiskFullException(directory, usable, needed);
        }
    }

    /**
     * The number of bytes that can be written before {@link #require(long)} refuses; negative if it refuses everything.
     * Above {@value #PLENTY_BYTES} this is a lower bound. May be called by any thread.
     */
    public long leftBytes() {
        long usable = DiskSpace.usableBytes(directory);
        long atLeast = usable - always() - compactionMax();
        return atLeast > PLENTY_BYTES ? atLeast : usable - always() - Math.min(compactionMax(), tableBytes(directory));
    }

    /**
     * The space that a copy of a store needs, and LevelDB when it opens the copy: it writes the contents of the log to
     * tables, and may compact.
     *
     * @param bytes the size of the store's files
     */
    public static long forCopy(long bytes, LevelDbOptions options) {
        return 2 * bytes + always(options);
    }

    private long always() {
        return always(options);
    }

    private static long always(LevelDbOptions options) {
        return ROUNDING_BYTES + 2L * options.writeBufferBytes() + options.reserveBytes();
    }

    private long compactionMax() {
        return (long) FRESH_TABLES * options.writeBufferBytes() + DEEP_COMPACTION_BYTES;
    }

    /** What a batch adds to a log file, in bytes. */
    public static long sizeOf(WriteBatch batch) {
        long bytes = 0;
        List<WriteBatch.Change> changes = batch.changes();
        for (int i = 0; i < changes.size(); i++) {
            WriteBatch.Change change = changes.get(i);
            bytes += change.key().length + CHANGE_OVERHEAD_BYTES;
            bytes += change.value() == null ? 0 : change.value().length;
        }
        // Fragment headers: 7 bytes per 32 KiB.
        return bytes + bytes / 1024;
    }

    private static long tableBytes(Path directory) {
        long bytes = 0;
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                bytes += file.toString().endsWith(".sst") ? sizeOf(file) : 0;
                bytes += Layout.isDatabase(file) ? tableBytes(file) : 0;
            }
            return bytes;
        } catch (NoSuchFileException deleted) {
            return 0;
        } catch (IOException | UncheckedIOException e) {
            if (OsErrorAdvice.isShortage(e)) {
                throw new ShortageException("the size of the tables in " + directory + " is unknown", e.getMessage());
            }
            throw new StoreException("the size of the tables in " + directory + " could not be determined", e);
        }
    }

    private static long sizeOf(Path table) throws IOException {
        try {
            return Files.size(table);
        } catch (NoSuchFileException e) {
            // LevelDB may delete an obsolete table at any time.
            return 0;
        }
    }
}
