package dev.seaworthy.kv;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A range of keys, in the form that etcd's clients use. Keys are ordered as unsigned bytes.
 *
 * @param first the first key; at least one byte; never changed after construction
 * @param end if empty, the range is {@code first} alone; if a single byte 0, it is all keys from {@code first} on;
 *     otherwise this is the exclusive end. Never changed after construction
 */
public record KeyRange(byte[] first, byte[] end) {
    private static final byte[] NOTHING = {};
    private static final byte[] ZERO = {0};

    public KeyRange {
        checkKey(first);
    }

    /** Returns a range of one key. */
    public static KeyRange single(byte[] key) {
        return new KeyRange(key, NOTHING);
    }

    /** Returns the range of all keys. */
    public static KeyRange all() {
        return new KeyRange(ZERO, ZERO);
    }

    /** Returns the range of all keys from {@code first} on. */
    public static KeyRange from(byte[] first) {
        return new KeyRange(first, ZERO);
    }

    /** Returns the range of all keys with this prefix. */
    public static KeyRange prefix(byte[] prefix) {
        for (int i = prefix.length - 1; i >= 0; i--) {
            if (prefix[i] != (byte) 0xFF) {
                byte[] end = Arrays.copyOf(prefix, i + 1);
                end[i]++;
                return new KeyRange(prefix, end);
            }
        }
        return prefix.length == 0 ? all() : from(prefix);
    }

    /** Whether the range is a single key, present or not. */
    public boolean isSingle() {
        return end.length == 0;
    }

    /** Whether the range contains the key. */
    public boolean contains(byte[] key) {
        return isSingle() ? Arrays.equals(first, key) : Arrays.compareUnsigned(first, key) <= 0 && endsAfter(key);
    }

    /** Whether the range contains the key, which must not be less than {@code first}. */
    public boolean endsAfter(byte[] key) {
        return isSingle() ? Arrays.equals(first, key) : isOpen() || Arrays.compareUnsigned(key, end) < 0;
    }

    public boolean contains(PairView pair) {
        return pair.compareKey(first) >= 0 && endsAfter(pair);
    }

    /** Whether the pair's key is in the range or before it. */
    public boolean endsAfter(PairView pair) {
        return isSingle() ? pair.compareKey(first) <= 0 : isOpen() || pair.compareKey(end) < 0;
    }

    /** Whether the range ends before the other one does. */
    public boolean endsBefore(KeyRange other) {
        return !isOpen() && (other.isOpen() || Arrays.compareUnsigned(next(), other.next()) < 0);
    }

    /**
     * Whether ranges together contain every key that could be in {@code wanted}. If that is empty, whether one of them
     * begins at or before it. The answer decides on commands in the log, so it must stay the same in every release.
     */
    static boolean cover(List<KeyRange> ranges, KeyRange wanted) {
        List<KeyRange> inOrder = new ArrayList<>(ranges);
        inOrder.sort((a, b) -> Arrays.compareUnsigned(a.first, b.first));
        byte[] missing = wanted.first; // the first key that is not contained yet
        for (KeyRange range : inOrder) {
            if (Arrays.compareUnsigned(range.first, missing) > 0) {
                return false;
            }
            if (range.isOpen()) {
                return true;
            }
            byte[] next = range.next();
            missing = Arrays.compareUnsigned(next, missing) > 0 ? next : missing;
            if (!wanted.isOpen() && Arrays.compareUnsigned(missing, wanted.next()) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** The first possible key after the range, which must not be open. */
    private byte[] next() {
        return isSingle() ? Arrays.copyOf(first, first.length + 1) : end;
    }

    private boolean isOpen() {
        return end.length == 1 && end[0] == 0;
    }

    public static void checkKey(byte[] key) {
        if (key.length == 0) {
            throw new IllegalArgumentException("a key has at least one byte");
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyRange that && Arrays.equals(first, that.first) && Arrays.equals(end, that.end);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(first) + Arrays.hashCode(end);
    }

    @Override
    public String toString() {
        if (isSingle()) {
            return ByteText.of(first);
        }
        return "[" + ByteText.of(first) + ", " + (isOpen() ? "..." : ByteText.of(end)) + ")";
    }
}
