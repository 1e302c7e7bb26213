package dev.seaworthy.storage.segment;

import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.log.MergedScan;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Appends batches to the newest segment file, begins the next one when it is full, and removes those that are no longer
 * needed.
 *
 * <ul>
 *   <li>A batch is synced before the next one is begun, and the name of a file before its first batch.
 *   <li>The first batch of a file repeats all records that are no log entries, so only entries keep older files.
 *   <li>A file is recycled or deleted only after a durable batch has recorded that it is not needed.
 * </ul>
 *
 * <p>Not thread safe.
 */
public final class SegmentWriter {
    /** With less free space than this, no spare files are kept. */
    private static final long PLENTY_BYTES = 1L << 30;

    private final SegmentFiles files;
    private final SegmentIndex index;
    private final SegmentOptions options;

    /** The files from {@code oldest} to {@code segment} exist; those before {@code firstNeeded} are spares. */
    private long oldest = 1;

    private long firstNeeded = 1;
    private long segment;

    /** The files up to this one may be damaged, and are not recycled. */
    private long lastDistrusted;

    /** Keeps the files of a host with many groups from consisting of their first batches. */
    private long sharedBytesMin;

    private int offset;
    private long sequence;
    private ByteBuffer encoded = ByteBuffer.allocate(0);

    /** Begins with what precedes {@link #offset} in its page, which is written again with the next batch. */
    private byte[] pages = {};

    public SegmentWriter(SegmentFiles files, SegmentIndex index, SegmentOptions options) {
        this.files = files;
        this.index = index;
        this.options = options;
    }

    /** Makes the last sound batch durable, erases whatever follows it, and continues from there. */
    public void resume(SegmentScan scan) {
        SegmentBatch last = scan.last();
        segment = last.segment();
        firstNeeded = last.firstSegment();
        oldest = firstNeeded;
        lastDistrusted = scan.hasHole() ? segment : 0;
        // Written again, not just synced: after a failed sync, the kernel may serve pages that it will never write.
        int from = Sectors.pageStart(last.offset());
        pages = Arrays.copyOf(scan.lastPages(), Sectors.pageEnd(scan.tailEnd()) - from);
        files.openForWriting(segment);
        store(last, pages.length);
        // Newest first and one at a time, so that a crash leaves no gap.
        List<Long> numbers = files.numbers();
        for (long number = numbers.get(numbers.size() - 1); number > segment; number--) {
            files.delete(number);
            files.syncNames();
        }
        // The scan has not verified the spares.
        numbers.stream().filter(number -> number < firstNeeded).forEach(files::delete);
        // Also covers the deletions of an opening that was killed.
        files.syncNames();
    }

    /**
     * Returns when the batch is durable and in the index.
     *
     * @throws DiskFullException if there is no space; the call may be repeated
     * @throws ShortageException if there is no file descriptor; the call may be repeated
     */
    public void write(WriteBatch batch) {
        int bytesMax = SegmentBatch.bytesMax(batch);
        boolean isFull = offset >= options.segmentBytes() && (!index.isShared() || offset >= sharedBytesMin);
        // The records of a member fit into the reserve.
        long recordBytes = isFull && index.isShared() ? Sectors.spaceFor(SegmentBatch.bytesMax(records())) : 0;
        ensureSpace(recordBytes + Sectors.spaceFor(bytesMax) + options.reserveBytes());
        if (isFull) {
            beginSegment();
        }
        append(batch, bytesMax);
    }

    public void beginSegment() {
        // The file exists if an earlier attempt lacked a file descriptor.
        if (oldest < firstNeeded && oldest > lastDistrusted && !files.numbers().contains(segment + 1)) {
            files.rename(oldest++, segment + 1);
        }
        files.openForWriting(segment + 1);
        files.syncNames();
        segment++;
        offset = 0;
        WriteBatch records = records();
        append(records, SegmentBatch.bytesMax(records));
        sharedBytesMin = (long) MergedScan.FILE_BYTES_PER_RECORD_BYTE * offset;
    }

    private WriteBatch records() {
        WriteBatch records = new WriteBatch();
        index.records().forEach(records::put);
        return records;
    }

    /** Whether the next batch will record that further files are not needed. */
    public boolean hasUnrecordedSpares() {
        return Math.min(segment, index.firstSegment()) > firstNeeded;
    }

    public void deleteSpares() {
        while (oldest < firstNeeded) {
            files.delete(oldest++);
        }
    }

    private void ensureSpace(long neededBytes) {
        long usable = files.usableBytes();
        while (oldest < firstNeeded && (usable < neededBytes + PLENTY_BYTES || oldest <= lastDistrusted)) {
            files.delete(oldest++);
            usable = files.usableBytes();
        }
        if (firstNeeded - oldest > options.sparesMax()) {
            // Only one, because the batch waits for it.
            files.delete(oldest++);
        }
        if (usable < neededBytes) {
            throw new DiskFullException(files.directory(), usable, neededBytes);
        }
    }

    private void append(WriteBatch changes, int bytesMax) {
        if (encoded.capacity() < bytesMax) {
            encoded = ByteBuffer.allocate(bytesMax);
        }
        long needed = Math.min(segment, index.firstSegment());
        SegmentBatch batch = new SegmentBatch(
                segment, offset, SegmentBatch.encode(changes, sequence + 1, needed, index.firstIndex(), encoded));
        int from = Sectors.pageStart(offset);
        int bytes = Sectors.pageEnd(batch.end()) - from;
        if (pages.length < bytes) {
            pages = Arrays.copyOf(pages, bytes);
        }
        new Sectors(segment, from, pages).put(offset, encoded);
        store(batch, bytes);
        firstNeeded = needed;
        index.apply(batch);
    }

    /** Writes and syncs this much of {@link #pages}, which begin with the first page of the batch. */
    private void store(SegmentBatch batch, int bytes) {
        int from = Sectors.pageStart(batch.offset());
        files.write(from, pages, bytes);
        files.sync();
        sequence = batch.sequence();
        offset = batch.end();
        System.arraycopy(pages, Sectors.pageStart(offset) - from, pages, 0, offset % SegmentFiles.PAGE_BYTES);
    }
}
