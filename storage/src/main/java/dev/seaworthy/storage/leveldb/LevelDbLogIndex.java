package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.leveldb.LevelDbCondition.Ending;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.RecordChecksum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where the current value of each entry key lies in the only log file of a LevelDB database. Takes 20 bytes per key.
 * Immutable.
 *
 * <p>Damaged batches are left out, because they may hold only entries that the log no longer needs. Otherwise the log
 * detects the loss: an entry is missing, or an older one has the wrong term and hash.
 */
final class LevelDbLogIndex {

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
        TreeMap<Long, Value> values = new TreeMap<>();
        LevelDbBatches batches = new LevelDbBatches((key, value, offset) -> {
            if (KeyLayout.isEntryKey(key)) {
                values.compute(
                        KeyLayout.indexOf(key), (index, old) -> value == null ? null : locate(index, offset, value));
            }
        });
        boolean isWritten = LevelDbLogScan.visitSoundRecords(log, 0, batches);
        return new LevelDbLogIndex(values, isWritten && !batches.continuesAnotherFile());
    }

    private static Value locate(long index, int offset, ByteBuffer value) {
        int checksum = RecordChecksum.of(value.array(), value.position(), value.remaining());
        return new Value(index, offset, value.remaining(), checksum);
    }

    /** @throws DamagedStoreException if an index of the file would lack a batch */
    static void verify(Path log) throws IOException {
        LevelDbLogScan.Result result = LevelDbLogScan.of(log, new LevelDbBatches((key, value, offset) -> {}));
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
}
