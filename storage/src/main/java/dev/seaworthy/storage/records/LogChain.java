package dev.seaworthy.storage.records;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.EntryId;

/**
 * The hash that chains the entries: each record holds the hash of the log up to the previous entry, so a missing entry,
 * or an older one that has reappeared, does not fit between its neighbors. The hash has 64 bits and is computed from
 * the checksums that records have anyway. All methods are pure functions.
 */
public final class LogChain {
    private LogChain() {}

    /** The hash of a log of which only the base is known: a new log, or one that starts from a snapshot. */
    public static long beginning(EntryId base) {
        return Digest.mix(base.index() ^ Digest.mix(base.term()));
    }

    /**
     * The hash of a log extended by one entry.
     *
     * @param before the hash of the log up to the previous entry
     * @param checksum the checksum of the entry's record
     */
    public static long next(long before, long term, int checksum) {
        return Digest.mix(before ^ Digest.mix(term)) + checksum;
    }
}
