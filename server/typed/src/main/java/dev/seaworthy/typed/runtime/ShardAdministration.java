package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Query;
import java.util.List;

/**
 * The methods through which clients agree on the number of groups. Group 1 stores it first, so that a client with
 * another number cannot claim the groups that are still empty.
 */
public interface ShardAdministration {
    /**
     * What one group knows about the number of groups.
     *
     * @param service the name of its interface
     * @param groups the stored number, or 0
     * @param tables those that have rows; none if group 1 has stored the number
     */
    record Evidence(String service, int groups, List<Sample> tables) {}

    /**
     * The first rows of a table in one group. A routed key's hash leaves the group's id less one when it is divided by
     * the number of groups, so that number divides {@code divisor}.
     *
     * @param keys how many different keys the rows have
     * @param divisor the greatest common one of the hashes less that remainder; 1 if such keys cannot be routed
     */
    record Sample(String table, long groupId, int keys, long divisor) {
        /** Whether a router for so many groups finds all these rows. */
        boolean fits(int groups) {
            return groupId <= groups && divisor % groups == 0;
        }
    }

    /** Throws a {@code RejectedException} if this group has stored a place with another id. */
    @Query
    Evidence $evidence(long groupId);

    /** The number of groups; 0 if this group does not know it. */
    @Query
    int $groups();

    /**
     * Gives this group its place; that of group 1 comes first. Throws a {@code RejectedException} if it has another.
     */
    void $assign(long groupId, int groups);
}
