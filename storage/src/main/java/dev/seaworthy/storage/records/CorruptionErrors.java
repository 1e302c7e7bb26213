package dev.seaworthy.storage.records;

import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;

/**
 * Creates the exceptions for stored records that cannot be trusted.
 *
 * <p>They report a single record that was requested and could not be returned; {@link Verdict} says what damage means
 * for the replica.
 */
public final class CorruptionErrors {
    private static final String CURE =
            ". What this replica promised may be lost with it, so it must not go on as the same member: remove it"
                    + " from the cluster, keep a copy of its data directory for study, wipe the directory and"
                    + " let it join again as a new member";

    private CorruptionErrors() {}

    /** The record of this key is damaged. */
    public static StoreException of(byte[] key, String whatIsWrong) {
        return new StoreException(KeyLayout.describe(key) + " " + whatIsWrong + CURE);
    }

    /** Distinguished from other damage because it may have a harmless cause: data written by a newer release. */
    public static StoreException ofUnknownVersion(byte[] key, byte found, byte known) {
        return of(
                key,
                "has format version " + (found & 0xFF) + " while this release knows only " + known
                        + ": it was written by a newer release (run that one), or it is damaged");
    }

    /** The record of this key is damaged, as a decoder found out. */
    public static StoreException of(byte[] key, String whatIsWrong, RuntimeException cause) {
        return new StoreException(KeyLayout.describe(key) + " " + whatIsWrong + CURE, cause);
    }
}
