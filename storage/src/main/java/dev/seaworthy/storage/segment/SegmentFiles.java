package dev.seaworthy.storage.segment;

import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import java.nio.file.Path;
import java.util.List;

/**
 * The numbered files of a {@link SegmentStore}, one of which is open for writing, with the guarantees of a POSIX
 * directory:
 *
 * <ul>
 *   <li>A process kill undoes nothing.
 *   <li>After a power failure, each sector that no {@link #sync} has covered has its old or its new content; one that
 *       did not exist before may be zeros or beyond the end. Each change of a name that no {@link #syncNames} has
 *       covered may be undone.
 *   <li>A read may return wrong bytes.
 * </ul>
 *
 * <p>Every method throws a {@link StoreException} if the disk fails. Offsets and sizes are in bytes. Used by one thread
 * at a time.
 */
public interface SegmentFiles extends AutoCloseable {
    /** The unit that a disk is expected to write completely or not at all. */
    int SECTOR_BYTES = 512;

    /** The unit of writes. */
    int PAGE_BYTES = 4096;

    /** Where the files are, for messages. */
    Path directory();

    /** The numbers of all files, ascending. */
    List<Long> numbers();

    /** The size of a file. */
    int size(long number);

    /** Fills an array from a file and returns it; what lies beyond the end of the file reads as zeros. */
    byte[] read(long number, int offset, byte[] into);

    /**
     * Opens a file for writing instead of the one before, and creates it if there is none.
     *
     * @throws ShortageException if there is no file descriptor; the call may be repeated
     */
    void openForWriting(long number);

    /** Writes the first {@code bytes} of an array to the open file. Offset and size are whole pages. */
    void write(int offset, byte[] pages, int bytes);

    /** Returns once the content and size of the open file are durable. */
    void sync();

    /** Gives a file another number, which no file has, in one atomic step. */
    void rename(long from, long to);

    /** Deletes a file. */
    void delete(long number);

    /** Returns once every creation, renaming and deletion so far is durable. */
    void syncNames();

    /** Keeps a copy of a damaged file for people to examine. The store never reads it. */
    void keepCopy(long number);

    /** The free space on the disk. */
    long usableBytes();

    /** Closes all files without syncing them. Never fails. Idempotent. */
    @Override
    void close();
}
