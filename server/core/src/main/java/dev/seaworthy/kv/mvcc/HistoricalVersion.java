package dev.seaworthy.kv.mvcc;

import java.util.Comparator;

/**
 * A past pair, and at the same time the change that ended it.
 *
 * @param before the pair, which was present from its modRevision on
 * @param revision the first revision at which it was no longer present
 * @param after the pair that replaced it; null if the key was removed
 */
public record HistoricalVersion(StoredPair before, long revision, StoredPair after) implements Change {
    /** By key, then by revision. */
    public static final Comparator<HistoricalVersion> BY_KEY = (a, b) -> a.compareTo(b.before, b.revision);

    /** This record and its references in a tree and in the queue of changes, beyond those that the pair had. */
    public static final int OVERHEAD_BYTES = 36;

    /** Compares this version, in the order {@link #BY_KEY}, with one of another pair's key. */
    int compareTo(StoredPair keyHolder, long end) {
        int side = before.compareKey(keyHolder);
        return side != 0 ? side : Long.compare(revision, end);
    }
}
