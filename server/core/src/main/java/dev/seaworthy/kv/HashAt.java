package dev.seaworthy.kv;

/**
 * Requests a digest of the history up to a revision. It is equal on all replicas that have compacted at the same
 * revision.
 *
 * @param revision the last revision to include; 0 for the newest
 */
public record HashAt(long revision) implements KvQuery {
    public HashAt {
        if (revision < 0) {
            throw new IllegalArgumentException("a negative revision: " + revision);
        }
    }
}
