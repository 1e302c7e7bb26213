package dev.seaworthy.storage.records;

import java.util.Arrays;

/**
 * One of the logs of a host. Its keys are those of {@link KeyLayout} behind a prefix: {@link #KIND}, and both ids with
 * 8 bytes each. Logs are ordered as their keys are. Not part of the supported API.
 */
public record LogId(long groupId, long replicaId) implements Comparable<LogId> {
    public static final byte KIND = 'G';
    public static final int PREFIX_BYTES = 1 + 2 * Long.BYTES;

    private static final int ENTRY_KEY_BYTES = PREFIX_BYTES + 1 + Long.BYTES;

    /** Whether this is the key of an entry of some log. */
    public static boolean isEntryKey(byte[] key) {
        return key.length == ENTRY_KEY_BYTES
                && key[0] == KIND
                && key[PREFIX_BYTES] == KeyLayout.BEFORE_ENTRIES[0]
                && indexOf(key) >= 0
                && indexOf(key) < Long.MAX_VALUE;
    }

    public static long indexOf(byte[] entryKey) {
        return BigEndian.getLong(entryKey, PREFIX_BYTES + 1);
    }

    /** The log of a key that has at least {@link #PREFIX_BYTES} bytes. */
    public static LogId of(byte[] key) {
        return new LogId(BigEndian.getLong(key, 1), BigEndian.getLong(key, 1 + Long.BYTES));
    }

    public byte[] entryKey(long index) {
        byte[] key = new byte[ENTRY_KEY_BYTES];
        key[0] = KIND;
        BigEndian.putLong(key, 1, groupId);
        BigEndian.putLong(key, 1 + Long.BYTES, replicaId);
        key[PREFIX_BYTES] = KeyLayout.BEFORE_ENTRIES[0];
        BigEndian.putLong(key, PREFIX_BYTES + 1, index);
        return key;
    }

    /** The lowest index whose key in this log is not less than this one; {@link Long#MAX_VALUE} if there is none. */
    public long firstIndexFrom(byte[] key) {
        int order = Arrays.compareUnsigned(key, 0, Math.min(key.length, PREFIX_BYTES), entryKey(0), 0, PREFIX_BYTES);
        if (order != 0) {
            return order < 0 ? 0 : Long.MAX_VALUE;
        }
        return KeyLayout.firstIndexFrom(Arrays.copyOfRange(key, PREFIX_BYTES, key.length));
    }

    @Override
    public int compareTo(LogId other) {
        int order = Long.compareUnsigned(groupId, other.groupId);
        return order == 0 ? Long.compareUnsigned(replicaId, other.replicaId) : order;
    }
}
