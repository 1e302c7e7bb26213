package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Query;

/**
 * The methods through which clients agree on the number of groups. Group 1 decides, so that a client with another
 * number cannot claim the groups that are still empty.
 */
public interface ShardAdministration {
    /** Whether group 1 has this number of groups; false if it has none. Throws as {@link #$assign} would. */
    @Query
    boolean $hasGroups(int groups);

    /** The number of groups; 0 if this group does not know it. */
    @Query
    int $groups();

    /**
     * Gives this group its place; that of group 1 comes first. Throws a {@code RejectedException} if it has another.
     */
    void $assign(long groupId, int groups);
}
