package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.platform.OperatingSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * Keeps a small sync of LevelDB's log file from writing many pages.
 *
 * <p>LevelDB extends that file by up to a megabyte at a time, and fills it through a memory map. Linux takes this for
 * sequential access and caches the new part in large folios, each of which is written as a whole by every sync that has
 * changed a byte of it. A part that has first been read backwards is cached in single pages.
 *
 * <p>This class only reads, so neither its errors nor another kernel's behavior can affect the data. Used by one thread
 * at a time.
 */
public final class LevelDbPageCache {
    private static final int PAGE_BYTES = 4 << 10;

    /** For larger batches, the rest of a folio costs less than faulting in single pages. */
    private static final int SMALL_BATCH_BYTES = 32 << 10;

    /** The most that LevelDB adds to a file at a time. */
    private static final int EXTENSION_BYTES = 1 << 20;

    /** The kernel's read-ahead reaches a new part only after a multiple of this. */
    private static final int CHECK_INTERVAL_BYTES = 8 << 10;

    /** Files have numbers of at least six digits. */
    private static final Comparator<String> BY_NUMBER =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private final Path directory;
    private final ByteBuffer oneByte = ByteBuffer.allocate(1);

    /** The newest log file that has been seen; null before the first check. */
    private Path log;

    private long cachedBytes;
    private long bytesSinceCheck;
    private long bytesSinceExtension;

    public LevelDbPageCache(Path directory) {
        this.directory = directory;
    }

    public void afterWrite(long batchBytes) {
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
                readBackwards(Math.max(cachedBytes, size - EXTENSION_BYTES), size);
                cachedBytes = size;
                bytesSinceExtension = 0;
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

    private void readBackwards(long from, long to) throws IOException {
        try (FileChannel file = FileChannel.open(log)) {
            for (long page = to - PAGE_BYTES; page >= from; page -= PAGE_BYTES) {
                file.read(oneByte.clear(), page);
            }
        }
    }
}
