package dev.seaworthy.engine.session;

/**
 * A state machine in memory that maintains a 128-bit digest of its whole state. Replicas compare these digests, and by
 * default one that differs from the majority halts. So the digest must not depend on the process, as the hash code of
 * an enum does. Called on the replica's thread.
 */
public interface Digested {
    /**
     * Returns the digest in constant time. Digests are equal if and only if the snapshots would have equal bytes,
     * except for chance collisions.
     */
    StateDigest digest();

    /**
     * Identifies how the digest is computed; positive. Raise it when new code gives equal states another digest.
     * Replicas with different versions, as during a rolling upgrade, do not compare their states.
     */
    default int digestVersion() {
        return 1;
    }
}
