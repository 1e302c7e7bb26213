package dev.seaworthy.kv;

/** What the conditions of a request read of a stored pair, without copying it. */
public interface PairView {
    /** A copy of its key. */
    byte[] key();

    /** Compares its key with this one, as unsigned bytes. */
    int compareKey(byte[] key);

    /** Compares its value with the bytes from an offset on. */
    int compareValue(byte[] value, int from);

    long createRevision();

    long modRevision();

    long version();

    long lease();
}
