package dev.seaworthy.sim.disk;

import dev.seaworthy.sim.scenario.StoreSpec;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.log.FileLossVerdicts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The files behind the keys of a {@link SimDisk}, as far as they decide what one wrong bit costs.
 *
 * <ul>
 *   <li>Batches go to a log file, which becomes a table when it is full and at each opening.
 *   <li>Damage in the log file takes that batch and all later ones.
 *   <li>Damage in a table makes a block of neighboring keys unreadable. A key that is written again can be read alone,
 *       but no scan passes the block, even after its keys were deleted.
 *   <li>A scan reads on through deleted keys to the first live one after its end, so it also fails before the block.
 *   <li>Some tables later, or when space is reclaimed, a compaction meets the block. From then on every write fails.
 * </ul>
 *
 * <p>{@code LevelDbModelTest} compares this with real LevelDB. Not thread safe.
 */
public final class LevelDbModel {
    /** Part of the message of every failure that a damaged block causes. */
    public static final String BLOCK_DAMAGE = "block checksum mismatch";

    private final SimDisk disk;
    private final List<UnsyncedWrite> logFile = new ArrayList<>();

    /** The keys in the damaged block; empty if there is none. */
    private final TreeSet<byte[]> block = new TreeSet<>(new KeyOrder());

    private final TreeSet<byte[]> rewritten = new TreeSet<>(new KeyOrder());
    private StoreSpec spec = new StoreSpec(1, Integer.MAX_VALUE);
    private long logBytes;
    private boolean logFileDamaged;
    private long tablesUntilCompaction;

    LevelDbModel(SimDisk disk) {
        this.disk = disk;
    }

    /** Sets the sizes, unless they are null. */
    public void configure(StoreSpec sizes) {
        spec = sizes == null ? spec : sizes;
    }

    void onWritten(UnsyncedWrite write, WriteBatch batch) {
        if (logBytes >= spec.writeBufferBytes()) {
            writeTable();
        }
        logFile.add(write);
        for (WriteBatch.Change change : batch.changes()) {
            logBytes += change.key().length + (change.value() == null ? 0 : change.value().length);
            if (hasDamagedBlock()) {
                rewritten.add(change.key());
            }
        }
    }

    void onLost(UnsyncedWrite write) {
        logFile.remove(write);
    }

    /** Turns the log file into a table. */
    public void writeTable() {
        logFile.clear();
        logBytes = 0;
        tablesUntilCompaction--;
    }

    /** Returns production's verdict on a damaged log file, and otherwise the given one. */
    Verdict onOpened(Verdict otherwise) {
        Verdict verdict = logFileDamaged
                ? FileLossVerdicts.atTheEnd("LevelDB's log file has a wrong checksum", disk.slots())
                : otherwise;
        logFileDamaged = false;
        writeTable();
        return verdict;
    }

    public int batchesInLogFile() {
        return logFile.size();
    }

    /**
     * Loses the last batches of the log file. The power must be off.
     *
     * @param evident true if the first of them has a wrong bit; false if the device has dropped them without a trace
     */
    public void cutLogFile(int batches, boolean evident) {
        logFileDamaged |= evident;
        for (int left = batches; left > 0; left--) {
            disk.revert(logFile.remove(logFile.size() - 1));
        }
    }

    /**
     * Damages the block that begins with this key, unless one is damaged. A compaction meets it after so many tables.
     */
    public void damageBlock(byte[] firstKey, int tables) {
        if (hasDamagedBlock()) {
            return;
        }
        writeTable();
        tablesUntilCompaction = tables;
        long bytes = 0;
        for (Map.Entry<byte[], byte[]> pair : disk.pairs().tailMap(firstKey).entrySet()) {
            if (bytes < spec.blockBytes()) {
                block.add(pair.getKey());
            }
            bytes += pair.getKey().length + pair.getValue().length;
        }
    }

    /** An operator replaces the damaged table by a sound copy. */
    public void restoreTable() {
        block.clear();
        rewritten.clear();
    }

    public boolean hasDamagedBlock() {
        return !block.isEmpty();
    }

    /** Whether a scan from one key (inclusive) to another fails. */
    boolean failsScan(byte[] from, byte[] to) {
        if (!hasDamagedBlock() || Arrays.compareUnsigned(from, block.last()) > 0) {
            return false;
        }
        byte[] next = disk.pairs().ceilingKey(to);
        return next == null || Arrays.compareUnsigned(next, block.first()) >= 0;
    }

    /** Whether the damaged block lies among the keys from one (inclusive) to another. */
    public boolean isUnreadable(byte[] from, byte[] to) {
        return hasDamagedBlock()
                && Arrays.compareUnsigned(from, block.last()) <= 0
                && Arrays.compareUnsigned(to, block.first()) > 0;
    }

    void checkGet(byte[] key) {
        if (hasDamagedBlock() && block.floor(key) != null && block.ceiling(key) != null && !rewritten.contains(key)) {
            throw damage("could not be read");
        }
    }

    /** Where a scan that fails has ended. */
    byte[] firstUnreadableKey() {
        return block.first();
    }

    void compact() {
        tablesUntilCompaction = 0;
    }

    /** Null unless a compaction has met the damaged block. */
    StoreException failure() {
        return hasDamagedBlock() && tablesUntilCompaction <= 0 ? damage("could not be compacted") : null;
    }

    static StoreException damage(String what) {
        return new DamagedStoreException(
                Path.of("log"),
                DamagedStoreException.WHOLE_FILE,
                "holds a store that " + what + " (" + BLOCK_DAMAGE + ")",
                new InjectedErrorException(BLOCK_DAMAGE));
    }
}
