package dev.seaworthy.typed.store;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.SortedTree;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import java.util.Arrays;

/**
 * An immutable sorted map of bytes, so a transaction is undone by dropping its version. Arrays are shared, and must not
 * be changed.
 *
 * @param changes in memory all rows, and on disk those that differ from the base, with an empty value if removed
 * @param base null in memory
 * @param digest the sum of the digests of all rows
 * @param bytes the {@linkplain #bytesOf size} of all rows; on disk, by how much it exceeds that of the base
 */
public record Rows(SortedTree<byte[], byte[]> changes, LevelDbSnapshot base, long digest, long bytes) {
    static final Rows EMPTY = new Rows(SortedTree.empty(Arrays::compareUnsigned), null, 0);

    /** About what a row takes in memory beyond its key and value. */
    public static final int OVERHEAD_BYTES = 64;

    /** The node of the tree, and the headers and the padding of two arrays. */
    private static final int HEAP_OVERHEAD_BYTES = 96;

    private static final byte[] REMOVED = {};

    /** Rows whose size counts from here. */
    public Rows(SortedTree<byte[], byte[]> changes, LevelDbSnapshot base, long digest) {
        this(changes, base, digest, 0);
    }

    /** Null if there is no such row. */
    public byte[] get(byte[] key) {
        byte[] value = changes.get(key);
        if (value == null) {
            return base == null ? null : base.get(key);
        }
        return value.length == 0 ? null : value;
    }

    /**
     * @param previous the result of {@link #get}
     * @param value not empty; null removes the row
     */
    public Rows with(byte[] key, byte[] previous, byte[] value) {
        return with(key, value, digest - digestOf(key, previous) + digestOf(key, value), bytesOf(key, previous));
    }

    /** The same if the digest is known, which saves reading the previous value. The size is then an upper bound. */
    public Rows with(byte[] key, byte[] value, long nextDigest) {
        return with(key, value, nextDigest, 0);
    }

    private Rows with(byte[] key, byte[] value, long nextDigest, long freedBytes) {
        return new Rows(
                value == null && base == null
                        ? changes.without(key)
                        : changes.with(key, value == null ? REMOVED : value),
                base,
                nextDigest,
                bytes - freedBytes + bytesOf(key, value));
    }

    /** What a pair takes of the heap; 0 if its value is null. */
    static long bytesOf(byte[] key, byte[] value) {
        return value == null ? 0 : (long) key.length + value.length + HEAP_OVERHEAD_BYTES;
    }

    /** 0 for all that is not a row. */
    static long digestOf(byte[] key, byte[] value) {
        return value == null || key[0] <= 0
                ? 0
                : new Digest().add(key).add(value).low();
    }

    /** The rows with {@code from <= key < to}. */
    public RowCursor scan(byte[] from, byte[] to, boolean descending) {
        return new RowCursor(this, from, to, descending);
    }

    /** The lowest key above this one. */
    public static byte[] successor(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /** The lowest key above all with this prefix. */
    public static byte[] endOf(byte[] prefix) {
        int length = prefix.length;
        while (prefix[length - 1] == -1) {
            length--;
        }
        byte[] end = Arrays.copyOf(prefix, length);
        end[length - 1]++;
        return end;
    }
}
