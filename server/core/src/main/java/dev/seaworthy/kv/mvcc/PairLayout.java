package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.KeyValue;
import java.util.Arrays;

/**
 * The layout of a pair in one array: the length of the key, the key, modRevision, the revisions since the key's
 * creation, version, lease, and the value. Numbers are unsigned LEB128 varints. It is used only in memory.
 */
final class PairLayout {
    // The numbers after the key, in order.
    static final int MOD_REVISION = 0;
    static final int AGE = 1;
    static final int VERSION = 2;
    static final int LEASE = 3;
    private static final int NUMBERS = 4;

    private PairLayout() {}

    static byte[] pack(KeyValue pair) {
        byte[] key = pair.key();
        byte[] value = pair.value();
        long age = pair.modRevision() - pair.createRevision();
        int numbers = size(pair.modRevision()) + size(age) + size(pair.version()) + size(pair.lease());
        byte[] packed = new byte[size(key.length) + key.length + numbers + value.length];
        int offset = write(packed, 0, key.length);
        System.arraycopy(key, 0, packed, offset, key.length);
        offset = write(packed, offset + key.length, pair.modRevision());
        offset = write(packed, offset, age);
        offset = write(packed, offset, pair.version());
        offset = write(packed, offset, pair.lease());
        System.arraycopy(value, 0, packed, offset, value.length);
        return packed;
    }

    /** Returns a pair with the numbers of the array, and this key and value. */
    static KeyValue unpack(byte[] packed, byte[] key, byte[] value) {
        int offset = keyEnd(packed);
        long modRevision = read(packed, offset);
        offset = skip(packed, offset);
        long age = read(packed, offset);
        offset = skip(packed, offset);
        long version = read(packed, offset);
        return new KeyValue(key, value, modRevision - age, modRevision, version, read(packed, skip(packed, offset)));
    }

    static int keyLength(byte[] packed) {
        return packed[0] >= 0 ? packed[0] : (int) read(packed, 0);
    }

    static int keyStart(byte[] packed) {
        return packed[0] >= 0 ? 1 : skip(packed, 0);
    }

    static int keyEnd(byte[] packed) {
        return keyStart(packed) + keyLength(packed);
    }

    static int compareKey(byte[] packed, byte[] other, int from, int to) {
        int length = packed[0];
        return length >= 0
                ? Arrays.compareUnsigned(packed, 1, 1 + length, other, from, to)
                : Arrays.compareUnsigned(packed, keyStart(packed), keyEnd(packed), other, from, to);
    }

    static int compareKeys(byte[] packed, byte[] other) {
        int length = other[0];
        return length >= 0
                ? compareKey(packed, other, 1, 1 + length)
                : compareKey(packed, other, keyStart(other), keyEnd(other));
    }

    static long number(byte[] packed, int field) {
        return read(packed, offset(packed, field));
    }

    /** The offset after the last number. */
    static int end(byte[] packed) {
        return offset(packed, NUMBERS);
    }

    private static int offset(byte[] packed, int field) {
        int offset = keyEnd(packed);
        for (int i = 0; i < field; i++) {
            offset = skip(packed, offset);
        }
        return offset;
    }

    private static int size(long number) {
        return (Long.SIZE - Long.numberOfLeadingZeros(number | 1) + 6) / 7;
    }

    private static int write(byte[] packed, int start, long number) {
        int offset = start;
        long rest = number;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            packed[offset++] = (byte) (rest | 0x80);
        }
        packed[offset] = (byte) rest;
        return offset + 1;
    }

    private static long read(byte[] packed, int start) {
        long number = 0;
        for (int offset = start, shift = 0; ; offset++, shift += 7) {
            number |= (packed[offset] & 0x7FL) << shift;
            if (packed[offset] >= 0) {
                return number;
            }
        }
    }

    private static int skip(byte[] packed, int start) {
        int offset = start;
        while (packed[offset] < 0) {
            offset++;
        }
        return offset + 1;
    }
}
