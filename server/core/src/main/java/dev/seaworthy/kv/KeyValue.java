package dev.seaworthy.kv;

import java.util.Arrays;

/**
 * A key with its value and revisions, as left by one change.
 *
 * @param key never changed after construction
 * @param value never changed after construction; empty if only keys were requested
 * @param createRevision the revision that created the key
 * @param modRevision the revision of the last change
 * @param version number of changes since the key was created, including its creation
 * @param lease the lease that the key is attached to; 0 if none
 */
public record KeyValue(byte[] key, byte[] value, long createRevision, long modRevision, long version, long lease) {
    public static final byte[] NO_VALUE = {};
    /** The objects of a copied pair without their content, and its numbers. */
    private static final int OBJECTS_BYTES = 128;

    /** Creates a pair without a lease. */
    public KeyValue(byte[] key, byte[] value, long createRevision, long modRevision, long version) {
        this(key, value, createRevision, modRevision, version, 0);
    }

    /** Returns this pair without its value. */
    public KeyValue withoutValue() {
        return new KeyValue(key, NO_VALUE, createRevision, modRevision, version, lease);
    }

    /** About how many bytes of memory a copy of this pair takes. */
    public long footprint() {
        return footprint(key.length, value.length);
    }

    public static long footprint(int keyLength, int valueLength) {
        return OBJECTS_BYTES + (long) keyLength + valueLength;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyValue that
                && createRevision == that.createRevision
                && modRevision == that.modRevision
                && version == that.version
                && lease == that.lease
                && Arrays.equals(key, that.key)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Arrays.hashCode(key) + Arrays.hashCode(value)) + Long.hashCode(modRevision);
    }

    @Override
    public String toString() {
        return ByteText.of(key) + "=" + ByteText.of(value) + " (create " + createRevision + ", mod " + modRevision
                + ", version " + version + (lease == 0 ? ")" : ", lease " + lease + ")");
    }
}
