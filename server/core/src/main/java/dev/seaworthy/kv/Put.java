package dev.seaworthy.kv;

import java.util.Arrays;

/**
 * Sets a key, whether or not it is present.
 *
 * @param key at least one byte; never changed after construction
 * @param value never changed after construction; null keeps the current value, and the command is refused if the key is
 *     absent
 * @param previous whether to return the previous pair
 * @param lease the lease to attach the key to, which must exist; 0 for none
 * @param keepsLease whether the key keeps its lease, which must then not be given; refused if the key is absent
 */
public record Put(byte[] key, byte[] value, boolean previous, long lease, boolean keepsLease)
        implements KvCommand, KvOperation {
    public Put {
        KeyRange.checkKey(key);
        if (keepsLease && lease != 0) {
            throw new IllegalArgumentException("a key cannot keep its lease and get lease " + lease);
        }
    }

    /** Sets a key that is attached to no lease. */
    public Put(byte[] key, byte[] value, boolean previous) {
        this(key, value, previous, 0, false);
    }

    /** Whether the command is refused if the key is absent. */
    public boolean needsKey() {
        return value == null || keepsLease;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Put that
                && previous == that.previous
                && lease == that.lease
                && keepsLease == that.keepsLease
                && Arrays.equals(key, that.key)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(key) + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return "Put[" + ByteText.of(key) + ", " + (value == null ? "its value" : ByteText.of(value))
                + (lease == 0 ? "" : ", lease " + lease) + (keepsLease ? ", its lease" : "")
                + (previous ? ", previous]" : "]");
    }
}
