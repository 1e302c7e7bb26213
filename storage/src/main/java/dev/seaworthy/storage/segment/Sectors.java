package dev.seaworthy.storage.segment;

import static dev.seaworthy.storage.segment.SegmentFiles.PAGE_BYTES;
import static dev.seaworthy.storage.segment.SegmentFiles.SECTOR_BYTES;

import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.records.BigEndian;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Consecutive sectors of a segment file, in memory. A batch takes whole sectors, and each sector can be judged on its
 * own. Big-endian:
 *
 * <pre>
 *   0..499    the next bytes of a {@link SegmentBatch}; zeros after its end
 *   500..503  the number of the segment, modulo 2^32
 *   504..507  the offset in the file at which the batch begins
 *   508..511  CRC32C over all of the above, plus the sector's own offset
 * </pre>
 *
 * <p>So a sector that a write has not reached, which is zeros or a sound sector of the file's former number, differs
 * from one that was written and has rotted. And no payload can be mistaken for the beginning of a batch.
 *
 * <p>All offsets are in bytes from the beginning of the file. Not thread safe.
 */
public final class Sectors {
    /** Instead of the offset of a batch: nothing was written to the sector since the file has this number. */
    static final int UNWRITTEN = -1;

    /** Instead of the offset of a batch: no write leaves such a sector. */
    static final int UNSOUND = -2;

    private static final int CONTENT_BYTES = 500;
    private static final int SEGMENT_AT = 500;
    private static final int BATCH_AT = 504;
    private static final int CHECKSUM_AT = 508;
    private static final byte[] ZEROS = new byte[SECTOR_BYTES];

    private final long segment;
    private final int from;
    private final byte[] bytes;
    private final CRC32C crc = new CRC32C();

    /** @param from the offset of the first of these bytes */
    public Sectors(long segment, int from, byte[] bytes) {
        this.segment = segment;
        this.from = from;
        this.bytes = bytes;
    }

    /** The size of the sectors that hold an encoded batch of this size. */
    static int spaceFor(int batchBytes) {
        return Math.multiplyExact((batchBytes - 1) / CONTENT_BYTES + 1, SECTOR_BYTES);
    }

    /**
     * Where the batch after this one begins. Small batches share a page, to save space. A large one leaves the rest of
     * its last page empty, so that the page is not written twice.
     */
    static int after(int offset, int batchBytes) {
        int space = spaceFor(batchBytes);
        return space > PAGE_BYTES ? pageEnd(offset + space) : offset + space;
    }

    /** The offset of a byte of the encoded batch at this offset. */
    public static int offsetOf(int batchOffset, int position) {
        return batchOffset + position / CONTENT_BYTES * SECTOR_BYTES + position % CONTENT_BYTES;
    }

    /** Reads a part of a file; see {@code SegmentFiles.read}. */
    public interface Reader<E extends Exception> {
        byte[] read(int offset, byte[] into) throws E;
    }

    /** Reads consecutive bytes of a batch without its other sectors; null unless their own sectors are sound. */
    public static <E extends Exception> byte[] readPart(long segment, int offset, int count, Reader<E> reader)
            throws E {
        int start = offset & -SECTOR_BYTES;
        int skipped = offset - start;
        Sectors sectors = new Sectors(segment, start, reader.read(start, new byte[spaceFor(skipped + count)]));
        int owner = sectors.ownerOf(start);
        ByteBuffer content = owner < 0 ? ByteBuffer.allocate(0) : sectors.contentOf(owner, start);
        return content.limit() < skipped + count ? null : Arrays.copyOfRange(content.array(), skipped, skipped + count);
    }

    /** Rounds down to whole pages. */
    static int pageStart(int offset) {
        return offset & -PAGE_BYTES;
    }

    /** Rounds up to whole pages. */
    public static int pageEnd(int offset) {
        return pageStart(offset + PAGE_BYTES - 1);
    }

    /** The offset after the last sector. */
    int end() {
        return from + bytes.length;
    }

    /** Puts an encoded batch into the sectors from this offset on, and zeros into the rest of its last page. */
    public void put(int offset, ByteBuffer batch) {
        int end = offset + spaceFor(batch.limit());
        Arrays.fill(bytes, end - SECTOR_BYTES - from, pageEnd(end) - from, (byte) 0);
        for (int at = offset - from, done = 0; done < batch.limit(); at += SECTOR_BYTES, done += CONTENT_BYTES) {
            batch.get(done, bytes, at, Math.min(CONTENT_BYTES, batch.limit() - done));
            BigEndian.putInt(bytes, at + SEGMENT_AT, (int) segment);
            BigEndian.putInt(bytes, at + BATCH_AT, offset);
            BigEndian.putInt(bytes, at + CHECKSUM_AT, checksum(at));
        }
    }

    /** The offset of the batch that a sector belongs to, or {@link #UNWRITTEN}, or {@link #UNSOUND}. */
    int ownerOf(int offset) {
        int at = offset - from;
        if (offset >= end() || Arrays.equals(bytes, at, at + SECTOR_BYTES, ZEROS, 0, SECTOR_BYTES)) {
            return UNWRITTEN;
        }
        int age = (int) segment - BigEndian.getInt(bytes, at + SEGMENT_AT);
        if (BigEndian.getInt(bytes, at + CHECKSUM_AT) != checksum(at) || age < 0) {
            return UNSOUND;
        }
        return age == 0 ? BigEndian.getInt(bytes, at + BATCH_AT) : UNWRITTEN;
    }

    /** The content of the consecutive sound sectors of the batch at this offset; empty if none begins there. */
    ByteBuffer contentAt(int offset) {
        return contentOf(offset, offset);
    }

    private ByteBuffer contentOf(int batchOffset, int offset) {
        int count = 0;
        while (ownerOf(offset + count * SECTOR_BYTES) == batchOffset) {
            count++;
        }
        ByteBuffer content = ByteBuffer.allocate(count * CONTENT_BYTES);
        for (int i = 0; i < count; i++) {
            content.put(bytes, offset - from + i * SECTOR_BYTES, CONTENT_BYTES);
        }
        return content.flip();
    }

    /**
     * The batch at this offset; null if there is no complete and sound one.
     *
     * @throws StoreException if a newer release wrote it
     */
    public SegmentBatch batchAt(int offset) {
        return SegmentBatch.decodeOrNull(segment, offset, contentAt(offset));
    }

    /** The first complete and sound batch from this offset on; null if there is none. */
    public SegmentBatch batchFrom(int offset) {
        SegmentBatch batch = null;
        for (int at = offset; batch == null && at < end(); at += SECTOR_BYTES) {
            batch = batchAt(at);
        }
        return batch;
    }

    private int checksum(int at) {
        crc.reset();
        crc.update(bytes, at, CHECKSUM_AT);
        return (int) crc.getValue() + from + at;
    }
}
