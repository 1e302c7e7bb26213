package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.records.BigEndian;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * Finds the newest readable version of each key of a damaged store, without LevelDB's library or its MANIFEST. Unlike
 * LevelDB's own repair, it takes only blocks with a sound checksum, and says where it has skipped one. The versions are
 * sorted in a temporary store, so they need not fit the heap. For a single use.
 */
public final class LevelDbSalvage {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final byte[] AFTER_ALL = {-1};

    /**
     * Between these keys, pairs may be missing, or have an earlier value.
     *
     * @param after null from the first key
     * @param before null up to the last key
     */
    public record Gap(byte[] after, byte[] before) {
        /** Whether it may concern a key with {@code from <= key < to}. */
        public boolean overlaps(byte[] from, byte[] to) {
            return (after == null || Arrays.compareUnsigned(after, to) < 0)
                    && (before == null || Arrays.compareUnsigned(from, before) <= 0);
        }
    }

    public interface Visitor {
        /** @param sequence grows with each change of the store */
        void onPair(byte[] key, byte[] value, long sequence);
    }

    private final LevelDbStore versions;
    private final List<Gap> gaps = new ArrayList<>();

    /** Each value is the tag of its key, which is the sequence number and then 1 for a put, and the value itself. */
    private final TreeMap<byte[], byte[]> buffer = new TreeMap<>(Arrays::compareUnsigned);

    private long bufferBytes;
    private LevelDbBatches batches;

    /** The last key that was read from the present table; null before the first. */
    private byte[] lastKey;

    private boolean isInGap;

    private LevelDbSalvage(LevelDbStore versions) {
        this.versions = versions;
    }

    /**
     * Visits the pairs whose keys do not begin with the byte 255, in ascending order.
     *
     * @param scratch must not exist, and is deleted again
     */
    public static List<Gap> visit(Path store, Path scratch, LevelDbOptions options, Visitor visitor)
            throws IOException {
        try (LevelDbStore versions = LevelDbStore.create(scratch, options)) {
            LevelDbSalvage salvage = new LevelDbSalvage(versions);
            salvage.read(store);
            versions.scan(new byte[0], AFTER_ALL, (key, version) -> {
                long tag = BigEndian.getLong(version, 0);
                if ((tag & 1) == 1) {
                    visitor.onPair(key, Arrays.copyOfRange(version, Long.BYTES, version.length), tag >> Byte.SIZE);
                }
            });
            return salvage.gaps;
        } finally {
            Directories.delete(scratch);
        }
    }

    private void read(Path store) throws IOException {
        boolean isLogIntact = true;
        for (Path file : Folders.list(store)) {
            String name = file.getFileName().toString();
            if (name.matches("\\d+\\.sst")) {
                lastKey = null;
                LevelDbPairs.visitTable(file, (key, value, location) -> addFromTable(key, value), () -> isInGap = true);
                endGap(null);
            } else if (name.matches("\\d+\\.log") && isLogIntact) {
                // Batches after a damaged one would give a state that has never existed.
                batches = new LevelDbBatches((key, value, offset) -> add(
                        key,
                        batches.sequence() << Byte.SIZE | (value == null ? 0 : 1),
                        value == null ? ByteBuffer.allocate(0) : value));
                isLogIntact = LevelDbLogScan.of(file, batches).ending() != LevelDbCondition.Ending.DAMAGED;
            }
        }
        flush();
    }

    private void addFromTable(byte[] taggedKey, byte[] value) {
        byte[] key = Arrays.copyOf(taggedKey, taggedKey.length - Long.BYTES);
        endGap(key);
        lastKey = key;
        add(key, Long.reverseBytes(BigEndian.getLong(taggedKey, key.length)), ByteBuffer.wrap(value));
    }

    private void endGap(byte[] before) {
        if (isInGap) {
            gaps.add(new Gap(lastKey, before));
            isInGap = false;
        }
    }

    private void add(byte[] key, long tag, ByteBuffer value) {
        byte[] known = buffer.containsKey(key) ? buffer.get(key) : versions.get(key);
        if (known == null || BigEndian.getLong(known, 0) < tag) {
            byte[] version = new byte[Long.BYTES + value.remaining()];
            buffer.put(key, ByteBuffer.wrap(version).putLong(tag).put(value).array());
            bufferBytes += (long) key.length + version.length;
        }
        if (bufferBytes >= BUFFER_BYTES) {
            flush();
        }
    }

    private void flush() {
        WriteBatch batch = new WriteBatch();
        buffer.forEach(batch::put);
        versions.write(batch, false);
        buffer.clear();
        bufferBytes = 0;
    }
}
