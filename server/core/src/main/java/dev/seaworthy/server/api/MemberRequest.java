package dev.seaworthy.server.api;

import java.util.List;

/** Requests about the members, which clients know by their node ids. The value lists them after the request. */
public sealed interface MemberRequest extends Request<MemberList> {
    /** Lists the members; {@code serializable} if this member's possibly stale state is sufficient. */
    record ListMembers(boolean serializable) implements MemberRequest {}

    /**
     * A node without data asks to become the member that was added with its peer URL. This needs no user, because it
     * arrives on the peer port. The value lists only that member, with the new disk.
     *
     * @param certifiedNodeIds the only node ids that the caller's certificate allows; empty if it allows all
     */
    record Join(String peerUrl, long diskId, List<Long> certifiedNodeIds) implements MemberRequest {}

    /** A request that the leader executes. */
    sealed interface Change extends MemberRequest {}

    /** Adds a learner. Unless {@code staysLearner}, the leader promotes it when it has caught up. */
    record Add(List<String> peerUrls, boolean staysLearner) implements Change {}

    /** Removes a member. */
    record Remove(long nodeId) implements Change {}

    /** Makes a learner a voter, in the place of the voter {@code replaces} unless that is 0. */
    record Promote(long nodeId, long replaces) implements Change {}

    /** Changes a member's record. An empty name or list stays as it is. */
    record Update(long nodeId, String name, List<String> peerUrls, List<String> clientUrls) implements Change {}

    /** Gives a learner that has never run the disk id of its new data directory. */
    record Rebind(long nodeId, long diskId) implements Change {}
}
