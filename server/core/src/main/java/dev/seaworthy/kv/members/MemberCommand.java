package dev.seaworthy.kv.members;

import java.util.List;

/**
 * A command that changes the member records and therefore goes through the log. The answer is the member's new record,
 * or none.
 */
public sealed interface MemberCommand {
    /**
     * Assigns a node id and creates the record of the node that will have it.
     *
     * @param above the id will be greater than this, the highest id in the configuration, whose members may have no
     *     records
     * @param diskId the disk of the new node
     */
    record Enroll(long above, long diskId, List<String> peerUrls, boolean toVote) implements MemberCommand {
        public Enroll {
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /**
     * Updates the record of a member. A name or a kind of URLs that the new record leaves empty stays as it was, and so
     * does {@code toVote} if the member already has a record. Concurrent updates of different fields therefore do not
     * undo each other.
     */
    record Describe(MemberRecord record) implements MemberCommand {}

    /**
     * Adds to the record of a member only what is missing there. Everything already recorded stays, including changes
     * made since this command was proposed.
     */
    record Introduce(MemberRecord record) implements MemberCommand {}

    /** Removes the record of a node that is not a member. */
    record Forget(long nodeId) implements MemberCommand {}
}
