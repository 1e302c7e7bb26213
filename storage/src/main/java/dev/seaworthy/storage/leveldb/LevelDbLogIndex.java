package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.KeyLayout;
import dev.seaworthy.storage.LevelDbCondition.Ending;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * Where the current value of each entry key lies in the only log file of a LevelDB database. Takes 20 bytes per key.
 * Immutable.
 *
 * <p>Damaged batches are left out, because they may hold only entries that the log no longer needs. Otherwise the log
 * detects the loss: an entry is missing, or an older one has the wrong term and hash.
 *
 * <p>A record of the file is a batch: the number of its first change (8 bytes, little-endian), the number of its
 * changes (4), and the changes. A change is a tag, a key and, for a put, a value; the last two follow their size, which
 * is a varint.
 */
final class LevelDbLogIndex {
    private static final int DELETE = 0;
    private static final int PUT = 1;
    private static final int VARINT_BITS = 7;
    private static final int VARINT_MASK = 0x7F;

    /**
     * A value in the file.
     *
     * @param offset where it begins; the heads of fragments may interrupt it
     * @param checksum its CRC32C, taken while the checksums of its fragments were verified
     */
    record Value(long index, int offset, int bytes, int checksum) {}

    private final long[] indexes;
    private final int[] offsets;
    private final int[] sizes;
    private final int[] checksums;
    private final boolean isFirstLog;

    private LevelDbLogIndex(Map<Long, Value> values, boolean isFirstLog) {
        this.isFirstLog = isFirstLog;
        indexes = values.values().stream().mapToLong(Value::index).toArray();
        offsets = values.values().stream().mapToInt(Value::offset).toArray();
        sizes = values.values().stream().mapToInt(Value::bytes).toArray();
        checksums = values.values().stream().mapToInt(Value::checksum).toArray();
    }

    static LevelDbLogIndex of(Path log) throws IOException {
        Replay replay = new Replay();
        boolean isWritten = LevelDbLogScan.visitSoundRecords(log, replay);
        return new LevelDbLogIndex(replay.values, isWritten && !replay.continuesAnotherFile);
    }

    /** @throws DamagedStoreException if an index of the file would lack a batch */
    static void verify(Path log) throws IOException {
        LevelDbLogScan.Result result = LevelDbLogScan.of(log, new Replay());
        if (result.ending() != Ending.CLEAN) {
            throw new DamagedStoreException(log, result.offset(), result.reason(), null);
        }
    }

    /** False if the file is empty, or visibly begins after the first change of its database. */
    boolean isFirstLog() {
        return isFirstLog;
    }

    /** The number of values with a lower index. */
    int positionOf(long index) {
        int found = Arrays.binarySearch(indexes, index);
        return found < 0 ? -found - 1 : found;
    }

    Value get(int position) {
        return new Value(indexes[position], offsets[position], sizes[position], checksums[position]);
    }

    static int checksum(byte[] data, int from, int bytes) {
        CRC32C crc = new CRC32C();
        crc.update(data, from, bytes);
        return (int) crc.getValue();
    }

    private static final class Replay implements LevelDbLogScan.Visitor {
        private final TreeMap<Long, Value> values = new TreeMap<>();
        private boolean continuesAnotherFile;
        private long nextChange;

        @Override
        public String record(long offset, byte[] data) {
            ByteBuffer batch = ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN);
            try {
                long firstChange = batch.getLong();
                continuesAnotherFile |= offset == 0 && firstChange != 1;
                boolean followsGap = offset > 0 && firstChange != nextChange;
                nextChange = firstChange;
                for (int left = batch.getInt(); left > 0; left--, nextChange++) {
                    apply(batch, Math.toIntExact(offset));
                }
                if (followsGap) {
                    return "batches are missing before this one";
                }
                return batch.hasRemaining() ? "a batch has more changes than it says" : null;
            } catch (BufferUnderflowException | IllegalArgumentException e) {
                return "a batch is malformed";
            }
        }

        private void apply(ByteBuffer batch, int recordOffset) {
            int tag = batch.get();
            if (tag != PUT && tag != DELETE) {
                throw new IllegalArgumentException("tag " + tag);
            }
            byte[] key = new byte[size(batch)];
            batch.get(key);
            int bytes = tag == PUT ? size(batch) : 0;
            int from = batch.position();
            batch.position(from + bytes);
            if (KeyLayout.isEntryKey(key)) {
                long index = KeyLayout.indexOf(key);
                if (tag == PUT) {
                    int offset = LevelDbLogScan.skipData(recordOffset + LevelDbLogScan.HEAD_BYTES, from);
                    values.put(index, new Value(index, offset, bytes, checksum(batch.array(), from, bytes)));
                } else {
                    values.remove(index);
                }
            }
        }

        private static int size(ByteBuffer batch) {
            long size = 0;
            byte next = -1;
            for (int shift = 0; next < 0 && shift < Integer.SIZE; shift += VARINT_BITS) {
                next = batch.get();
                size |= (long) (next & VARINT_MASK) << shift;
            }
            if (next < 0 || size > batch.remaining()) {
                throw new IllegalArgumentException("size " + size);
            }
            return (int) size;
        }
    }
}
