package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Query;

/**
 * The methods through which clients agree on the number of groups. Group 1 decides, so that a client with another
 * number cannot claim the groups that are still empty.
 */
public interface ShardAdministration {
    /** What a group says to a number of groups that it does not refuse. */
    enum Verdict {
        /** The group has stored this number. */
        STORED,
        /** The group has stored no number, and its rows allow this one. */
        POSSIBLE,
        /** The group has rows of other groups' keys, and needs {@code lastUsed} to decide. */
        UNDECIDED
    }

    /** Asks group 1 as {@link #$assign} would, but stores nothing. */
    @Query
    Verdict $hasGroups(int groups, int lastUsed);

    /** Whether this group has a row in a table of the service. */
    @Query
    boolean $isUsed();

    /** The number of groups; 0 if this group does not know it. */
    @Query
    int $groups();

    /**
     * Gives this group its place; that of group 1 comes first. Throws a {@code RejectedException} if it has another.
     *
     * @param lastUsed the highest of the groups that {@linkplain #$isUsed is used}, or 0 if the caller has not asked
     *     them
     */
    Verdict $assign(long groupId, int groups, int lastUsed);
}
