package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.files.RandomFile;
import dev.seaworthy.storage.leveldb.LevelDbCondition.Ending;
import dev.seaworthy.storage.records.DurabilityMark;
import dev.seaworthy.storage.records.RecordChecksum;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Reads a file in LevelDB's log format, which its log files and its MANIFEST use, and determines how it ends.
 *
 * <p>The file is a sequence of blocks of 32 KiB. A record is split into fragments so that none crosses the end of a
 * block. A fragment consists of a masked CRC32C over its type and data (4 bytes, little-endian), the size of its data
 * (2), its type (1) and its data. The types are 1 for a complete record, and 2, 3 and 4 for the first, middle and last
 * fragments of a record. Fewer than 7 bytes at the end of a block are filled with zeros. LevelDB extends a file before
 * it writes to it through a memory map, so everything not yet written is zero.
 *
 * <p>What follows the last complete record is classified by what an interrupted write can leave behind. If the process
 * is killed, the bytes of a fragment have been written in order up to some point. If the power fails, any of its
 * sectors may be missing. Missing bytes are zero or beyond the end of the file. Hence:
 *
 * <ul>
 *   <li>{@link Ending#CLEAN}: only zeros.
 *   <li>{@link Ending#TORN}: one record with missing bytes, and no beginning of another one. LevelDB begins a record
 *       only after the previous synced one is on disk, so a torn record was never acknowledged.
 *   <li>{@link Ending#DAMAGED}: everything else: a complete record with a wrong checksum, or an unsound one that
 *       another record follows.
 * </ul>
 *
 * <p>One case is ambiguous from the file alone: the very last fragment was completely written and then damaged, and its
 * data ends in {@value #ZEROS_MIN} zeros or fills a sector with zeros. It counts as torn unless a single wrong byte
 * explains the damage. The replica's own records end in a checksum, so this takes a whole sector of zeros within a
 * value, and two damaged bytes. Even then, a synced {@link DurabilityMark} of that batch reveals the loss.
 *
 * <p>Not thread safe; each instance scans once.
 */
public final class LevelDbLogScan {
    static final int BLOCK_BYTES = 32 << 10;
    static final int HEAD_BYTES = 7;
    /** The number of trailing zeros from which a fragment counts as not completely written. */
    static final int ZEROS_MIN = 8;

    private static final int TYPE_AT = 6;
    /** The size of the unit that a disk writes completely or not at all. */
    static final int SECTOR_BYTES = 512;

    private static final int FULL = 1;
    private static final int FIRST = 2;
    private static final int MIDDLE = 3;
    private static final int LAST = 4;
    private static final int CRC_ROTATION = 17;
    private static final int CRC_MASK = 0xa282ead8;

    /** Receives the records in order. */
    interface Visitor {
        /**
         * Called for each complete record.
         *
         * @param offset where the record begins, in bytes
         * @param data its contents
         * @return what is wrong with it, in a few words; null if it is sound
         */
        String record(long offset, byte[] data);

        /** Called by {@link #visitSoundRecords} for a record that is complete, but has a wrong checksum. */
        default void damagedRecord(long offset, byte[] data) {}
    }

    /**
     * The result of a scan.
     *
     * @param ending how the file ends
     * @param soundBytes end of the last complete record, in bytes: everything before it may be kept
     * @param writtenBytes end of the last nonzero byte, in bytes
     * @param offset where it is torn or damaged, in bytes; {@code soundBytes} if it is clean
     * @param reason what is wrong there; empty if it is clean
     * @param records number of complete records
     */
    record Result(Ending ending, long soundBytes, long writtenBytes, long offset, String reason, int records) {}

    private final int fileBytes;

    /** Reads the block that begins at an offset; only the last one of the file is short. */
    private final IntFunction<byte[]> blocks;

    /** The last block read. A log file is as large as LevelDB's write buffer, which may not fit into the heap. */
    private byte[] block;

    private int blockAt = -1;
    /** The end of the last nonzero byte. */
    private final int written;

    /** The record that is being assembled. */
    private byte[] data = new byte[BLOCK_BYTES];

    private int dataBytes;
    private boolean inRecord;
    private boolean isRecordDamaged;
    private int recordAt;
    private int sound;
    private int records;

    private LevelDbLogScan(int fileBytes, IntFunction<byte[]> blocks) {
        this.fileBytes = fileBytes;
        this.blocks = blocks;
        this.written = endOfNonZero(0, fileBytes);
    }

    /** Scans the content of a file. */
    public static Result of(byte[] file, Visitor visitor) {
        IntFunction<byte[]> blocks = at -> Arrays.copyOfRange(file, at, Math.min(at + BLOCK_BYTES, file.length));
        return new LevelDbLogScan(file.length, blocks).scan(visitor);
    }

    /** Scans a file, one block at a time. */
    public static Result of(Path path, Visitor visitor) throws IOException {
        return open(path, 0, scan -> scan.scan(visitor));
    }

    /**
     * Visits the sound records of a file, and skips the others.
     *
     * @param cutAt the offset at which the file was cut from another one; 0 for a whole file
     * @return false if the file has only zeros
     */
    static boolean visitSoundRecords(Path path, int cutAt, Visitor visitor) throws IOException {
        return open(path, cutAt, scan -> {
            scan.scanPastDamage(cutAt, visitor);
            return scan.written > 0;
        });
    }

    private static <T> T open(Path path, int cutAt, Function<LevelDbLogScan, T> reader) throws IOException {
        try (RandomFile in = RandomFile.forReading(path)) {
            // An end that was cut off lacks its trailing zeros.
            int size = Math.toIntExact(cutAt == 0 ? in.size() : cutAt + in.size() + BLOCK_BYTES);
            return reader.apply(new LevelDbLogScan(size, at -> read(in, at - cutAt, Math.min(BLOCK_BYTES, size - at))));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static byte[] read(RandomFile in, int at, int bytes) {
        try {
            byte[] content = new byte[bytes];
            int absent = Math.min(bytes, Math.max(0, -at));
            in.read(Math.max(0, at), content, absent, bytes - absent);
            return content;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The block that contains this offset of the file. */
    private byte[] blockOf(int at) {
        if (at - at % BLOCK_BYTES != blockAt) {
            blockAt = at - at % BLOCK_BYTES;
            block = blocks.apply(blockAt);
        }
        return block;
    }

    private int byteAt(int at) {
        return blockOf(at)[at % BLOCK_BYTES] & 0xFF;
    }

    private Result scan(Visitor visitor) {
        int at = 0;
        while (at < written) {
            int left = BLOCK_BYTES - at % BLOCK_BYTES;
            if (left < HEAD_BYTES) {
                if (endOfNonZero(at, Math.min(at + left, fileBytes)) > at) {
                    return damaged(at, "the filling at the end of a block is not zero");
                }
                at += left;
                continue;
            }
            int end = soundFragmentEnd(at);
            if (end < 0) {
                return classifyDamage(at);
            }
            String wrong = addFragment(at, end, visitor);
            if (wrong != null) {
                return damaged(at, wrong);
            }
            at = end;
        }
        return inRecord
                ? torn(recordAt, "its last record has no end")
                : new Result(Ending.CLEAN, sound, written, sound, "", records);
    }

    private void scanPastDamage(int from, Visitor visitor) {
        for (int at = from; at < written; ) {
            int soundEnd = soundFragmentEnd(at);
            int end = soundEnd < 0 ? endOfUnsound(at) : soundEnd;
            if (isRecordDamaged && isBeginning(at)) {
                // The damage may have been in the type of the last fragment.
                inRecord = false;
            }
            isRecordDamaged = soundEnd < 0 || inRecord && isRecordDamaged;
            if (end != fragmentEnd(at) || end > fileBytes || addFragment(at, end, visitor) != null) {
                inRecord = false;
            }
            at = end;
        }
    }

    /**
     * Where to resume after a damaged fragment, or after the filling of a block. A search byte by byte could find a
     * record within a user's value.
     */
    private int endOfUnsound(int at) {
        int end = fragmentEnd(at);
        return end >= 0 && soundFragmentEnd(end) >= 0 ? end : blockEnd(at);
    }

    /** Adds a sound fragment. Returns what is wrong with its position or the completed record; null if nothing is. */
    private String addFragment(int at, int end, Visitor visitor) {
        int type = byteAt(at + TYPE_AT);
        boolean begins = type == FULL || type == FIRST;
        if (begins == inRecord) {
            return begins ? "a record begins before the one before has ended" : "a record has no beginning";
        }
        if (begins) {
            recordAt = at;
            dataBytes = 0;
        }
        int size = end - at - HEAD_BYTES;
        if (dataBytes + size > data.length) {
            data = Arrays.copyOf(data, 2 * (dataBytes + size));
        }
        System.arraycopy(blockOf(at), at % BLOCK_BYTES + HEAD_BYTES, data, dataBytes, size);
        dataBytes += size;
        inRecord = type == FIRST || type == MIDDLE;
        if (inRecord) {
            return null;
        }
        if (isRecordDamaged) {
            visitor.damagedRecord(recordAt, Arrays.copyOf(data, dataBytes));
            return null;
        }
        String wrong = visitor.record(recordAt, Arrays.copyOf(data, dataBytes));
        if (wrong == null) {
            records++;
            sound = end;
        }
        return wrong;
    }

    /** The end of the fragment at this offset; negative if there is no sound one. */
    private int soundFragmentEnd(int at) {
        int end = fragmentEnd(at);
        if (end < 0 || end > fileBytes) {
            return -1;
        }
        int value = RecordChecksum.of(blockOf(at), at % BLOCK_BYTES + TYPE_AT, end - at - TYPE_AT);
        return storedAt(at) == masked(value) ? end : -1;
    }

    private int storedAt(int at) {
        return byteAt(at) | byteAt(at + 1) << 8 | byteAt(at + 2) << 16 | byteAt(at + 3) << 24;
    }

    /** The masked form in which a checksum is stored. */
    static int masked(int checksum) {
        return Integer.rotateLeft(checksum, CRC_ROTATION) + CRC_MASK;
    }

    /**
     * The end of a fragment according to its header: within its block, but possibly beyond the end of the file.
     * Negative if there is no valid header.
     */
    private int fragmentEnd(int at) {
        if (at + HEAD_BYTES > fileBytes) {
            return -1;
        }
        int size = byteAt(at + 4) | byteAt(at + 5) << 8;
        int type = byteAt(at + TYPE_AT);
        int end = at + HEAD_BYTES + size;
        return type >= FULL && type <= LAST && end <= blockEnd(at) ? end : -1;
    }

    /** Decides between torn and damaged. The fragment at this offset is not sound, and nonzero bytes follow. */
    private Result classifyDamage(int at) {
        int begin = inRecord ? recordAt : at;
        int next = nextBeginning(at);
        if (next >= 0) {
            return damaged(at, "no sound record, though one begins at byte " + next);
        }
        if (isUnfinished(at)) {
            return torn(begin, "its last record was not written to its end");
        }
        return damaged(at, "a record that is whole has a wrong checksum or head");
    }

    /** The offset of the next sound fragment after this one that begins a record; negative if there is none. */
    private int nextBeginning(int after) {
        for (int at = after + 1; at < written; at++) {
            if (isBeginning(at)) {
                return at;
            }
        }
        return -1;
    }

    private boolean isBeginning(int at) {
        return at + HEAD_BYTES <= fileBytes
                && (byteAt(at + TYPE_AT) == FULL || byteAt(at + TYPE_AT) == FIRST)
                && soundFragmentEnd(at) >= 0;
    }

    private boolean isUnfinished(int at) {
        if (at + HEAD_BYTES > fileBytes) {
            return true;
        }
        int end = fragmentEnd(at);
        if (lacksPartOfHead(at)) {
            return true;
        }
        if (end < 0) {
            // No valid header: it was written partly or not at all, although later bytes may have been written.
            return isZero(at, at + HEAD_BYTES) || written < at + HEAD_BYTES;
        }
        boolean lacks = end > fileBytes || end - endOfNonZero(at, end) >= ZEROS_MIN || lacksASector(at, end);
        int stored = Integer.rotateRight(storedAt(at) - CRC_MASK, CRC_ROTATION);
        int limit = Math.min(fileBytes, blockEnd(at));
        int start = at - at % BLOCK_BYTES;
        return lacks
                && !SingleByteErrorDetector.explains(
                        blockOf(at), at - start + TYPE_AT, end - start, limit - start, stored);
    }

    /**
     * Whether the header spans two sectors, one of which was not written. A single zero may be one wrong byte, so it
     * counts only if the data after it is zero too. No record of LevelDB begins with {@value #ZEROS_MIN} zeros.
     */
    private boolean lacksPartOfHead(int at) {
        int next = (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
        int end = at + HEAD_BYTES;
        if (next >= end) {
            return false;
        }
        return next - at > 1 && isZero(at, next)
                || isZero(next, end - next > 1 ? end : Math.min(end + ZEROS_MIN, fileBytes));
    }

    /** Whether the part of this range that lies in some sector is all zeros. */
    private boolean lacksASector(int from, int to) {
        for (int at = from; at < to; at = (at / SECTOR_BYTES + 1) * SECTOR_BYTES) {
            if (isZero(at, Math.min((at / SECTOR_BYTES + 1) * SECTOR_BYTES, to))) {
                return true;
            }
        }
        return false;
    }

    private boolean isZero(int from, int to) {
        return endOfNonZero(from, to) == from;
    }

    private int endOfNonZero(int from, int to) {
        int end = to;
        while (end > from && byteAt(end - 1) == 0) {
            end--;
        }
        return end;
    }

    static int blockEnd(int at) {
        return (at / BLOCK_BYTES + 1) * BLOCK_BYTES;
    }

    /**
     * The offset of the byte that comes so many bytes of a record's data later.
     *
     * @param at an offset in the data of a fragment, or its end if that is the end of a block
     */
    static int skipData(int at, int bytes) {
        int blockEnd = blockEnd(at - 1);
        int beyond = bytes - (blockEnd - at);
        int perBlock = BLOCK_BYTES - HEAD_BYTES;
        return beyond < 0 ? at + bytes : blockEnd + beyond / perBlock * BLOCK_BYTES + HEAD_BYTES + beyond % perBlock;
    }

    /** Reads data of a record from an offset on, without the heads of the fragments that interrupt it. */
    static byte[] readData(RandomFile file, int cutAt, int offset, int bytes) throws IOException {
        byte[] content = new byte[bytes];
        for (int at = offset, done = 0; done < bytes; ) {
            int part = Math.min(bytes - done, blockEnd(at) - at);
            file.read(at - cutAt, content, done, part);
            done += part;
            at += part + HEAD_BYTES;
        }
        return content;
    }

    private Result torn(int at, String reason) {
        return new Result(Ending.TORN, sound, written, at, reason, records);
    }

    private Result damaged(int at, String reason) {
        return new Result(Ending.DAMAGED, sound, written, at, reason, records);
    }
}
