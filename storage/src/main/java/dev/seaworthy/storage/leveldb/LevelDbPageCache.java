package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.platform.OperatingSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;

/**
 * Keeps a small sync of LevelDB's log file from writing many pages, and from allocating blocks.
 *
 * <p>LevelDB extends that file by up to a megabyte at a time, and fills it through a memory map. Linux takes this for
 * sequential access and caches the new part in large folios, each of which is written as a whole by every sync that has
 * changed a byte of it. A part that has first been read backwards is cached in single pages.
 *
 * <p>The new part is also a hole, so every sync that reaches a new page has to write the file's metadata as well. If
 * batches are tiny, it is faster to preallocate the part, by writing back one byte of each page and syncing once.
 *
 * <p>No byte of the file changes. Used only by the thread that writes to the database.
 */
public final class LevelDbPageCache {
    private static final int PAGE_BYTES = 4 << 10;

    /** For larger batches, the rest of a folio costs less than faulting in single pages. */
    private static final int SMALL_BATCH_BYTES = 32 << 10;

    /** For larger batches, on average, writing every page twice costs more than the metadata. */
    private static final int TINY_BATCH_BYTES = 8 << 10;

    /** The most that LevelDB adds to a file at a time. */
    private static final int EXTENSION_BYTES = 1 << 20;

    /** The kernel's read-ahead reaches a new part only after a multiple of this. */
    private static final int CHECK_INTERVAL_BYTES = 8 << 10;

    /** Files have numbers of at least six digits. */
    private static final Comparator<String> BY_NUMBER =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private final Path directory;
    private final ByteBuffer oneByte = ByteBuffer.allocateDirect(1);

    /** The newest log file that has been seen; null before the first check. */
    private Path log;

    private long cachedBytes;
    private long bytesSinceCheck;
    private long bytesSinceExtension;
    private long batchesSinceExtension;

    public LevelDbPageCache(Path directory) {
        this.directory = directory;
    }

    /**
     * Prepares the newest part of the file, if LevelDB has added one.
     *
     * @param exclusive whether no other thread can change the file meanwhile; if one can, it is only read
     * @throws StoreException if a sync has failed. Other errors only cost speed
     */
    public void afterWrite(long batchBytes, boolean exclusive) {
        batchesSinceExtension++;
        bytesSinceCheck += batchBytes;
        bytesSinceExtension += batchBytes;
        if (OperatingSystem.CURRENT != OperatingSystem.LINUX
                || batchBytes > SMALL_BATCH_BYTES
                || bytesSinceCheck < CHECK_INTERVAL_BYTES) {
            return;
        }
        bytesSinceCheck = 0;
        try {
            if (log == null || bytesSinceExtension > EXTENSION_BYTES) {
                findNewestLog();
            }
            long size = log == null ? 0 : Files.size(log);
            if (size > cachedBytes) {
                boolean preallocates = exclusive && bytesSinceExtension <= batchesSinceExtension * TINY_BATCH_BYTES;
                prepare(Math.max(cachedBytes, size - EXTENSION_BYTES), size, preallocates);
                cachedBytes = size;
                bytesSinceExtension = 0;
                batchesSinceExtension = 0;
            }
        } catch (IOException | DirectoryIteratorException e) {
            // LevelDB has deleted the file, or there is no file descriptor.
            log = null;
        }
    }

    private void findNewestLog() throws IOException {
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, "*.log")) {
            for (Path found : logs) {
                if (log == null || BY_NUMBER.compare(found.toString(), log.toString()) > 0) {
                    log = found;
                    cachedBytes = 0;
                }
            }
        }
    }

    private void prepare(long from, long to, boolean preallocates) throws IOException {
        try (FileChannel file = FileChannel.open(log, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            for (long page = to - PAGE_BYTES; page >= from; page -= PAGE_BYTES) {
                file.read(oneByte.clear(), page);
                if (preallocates) {
                    file.write(oneByte.flip(), page);
                }
            }
            if (preallocates) {
                sync(file);
            }
        }
    }

    private void sync(FileChannel file) throws ClosedChannelException {
        try {
            file.force(false);
        } catch (ClosedChannelException interrupted) {
            throw interrupted;
        } catch (IOException e) {
            throw new StoreException("a sync of " + log + " failed: look at the disk, and open the store again", e);
        }
    }
}
