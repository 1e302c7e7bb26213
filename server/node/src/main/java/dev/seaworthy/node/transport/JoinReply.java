package dev.seaworthy.node.transport;

import org.jetbrains.annotations.ApiStatus;

/** The outcome of asking a member to admit a node without data. Internal to the node. Immutable. */
@ApiStatus.Internal
public sealed interface JoinReply {
    /** A committed configuration has the caller's disk, as a learner with this node id. */
    record Admitted(long clusterId, long nodeId) implements JoinReply {}

    /** Nothing was decided, or the decision is not known. The caller may ask any member again. */
    record Failed(String reason) implements JoinReply {}

    /** The cluster has refused the caller. */
    enum Refused implements JoinReply {
        /** No member has the caller's address. */
        NOT_ADDED(HelloReply.NOT_ADDED),
        /** The member with the caller's address is a voter, or has run. */
        HAS_RUN(HelloReply.HAS_RUN),
        /** The caller's certificate is not valid for the member with its address. */
        NOT_CERTIFIED(HelloReply.NOT_ITS_CERTIFICATE);

        final HelloReply verdict;

        Refused(HelloReply verdict) {
            this.verdict = verdict;
        }
    }
}
