package dev.seaworthy.engine.core;

/** Why the core changed its role, ignored a message or refused a request. Appears in traces and metrics. */
public enum Reason {
    // Why a role changed.
    STARTED("the replica started"),
    ELECTION_TIMEOUT("no message from a leader within the election timeout"),
    PRE_VOTE_WON("a quorum would vote for this node"),
    ELECTION_WON("a quorum voted for this node"),
    HIGHER_TERM("a message carried a higher term"),
    LEADER_FOUND("a message from the leader of this term arrived"),
    ELECTION_LOST("a quorum denied its vote"),
    QUORUM_LOST("no contact with a quorum within the election timeout"),
    DISK_STALLED("this node's disk has acknowledged nothing for too long"),
    REMOVED("a configuration in which this node is not a voter is committed"),
    TRANSFER("the leader asked this node to take over"),

    // How a leadership transfer ended, in addition to the reasons for which a leader steps down.
    TRANSFERRED("the target was told to campaign, and a newer term has begun"),
    TRANSFER_TIMED_OUT("the target did not take over within the election timeout"),

    // Why a message was ignored.
    STALE_TERM("the message is from an earlier term"),
    LEADER_ALIVE("a message from a leader arrived within the election timeout"),
    NOT_ADDRESSED("the message is for another node"),
    UNKNOWN_SENDER("the sender is not in the configuration"),
    UNEXPECTED_IN_ROLE("this node expects no such message in its current role"),
    STALE_REPLY("a newer reply has already been seen"),
    SECOND_LEADER("two nodes claim to lead this term"),
    IMPOSSIBLE_INDEX("the message refers to entries that cannot exist"),
    CONTRADICTS_COMMIT("the message would replace a committed entry"),
    EARLIER_INCARNATION("the sender's disk has lost entries since it sent this message"),
    NOT_A_VOTER("this node is not a voter in its configuration"),
    RECOVERING("this node has not yet recovered the entries that its disk lost"),
    LOG_DIFFERS("this node's last log entry is not the one that the leader named"),
    /** The replica has halted and serves no more requests. Use another member. */
    HALTED("the replica has halted"),

    // Why a request was refused.
    /**
     * Only the leader can serve this request, and this node is not the leader. Applies to proposals, membership changes
     * and transfers. If this node knows the leader, the outcome names it: send the request there. If the outcome names
     * none (0), an election is probably in progress: wait, then try any member again. For a read, this means that the
     * leader runs a release that cannot confirm reads of other members: send the read to the leader.
     */
    NOT_LEADER("this node is not the leader"),
    /**
     * Any member can serve a linearizable read, but this node knows of no leader to confirm it. The outcome never names
     * a leader. Wait, then try again on this or any other member, or accept a local read, which may be stale. In the
     * same situation, a proposal is refused as {@link #NOT_LEADER} with leader 0.
     */
    NO_LEADER("this node knows of no leader"),
    /**
     * The leader did not confirm the read, or did confirm it, but this node does not get the entries it needs, from the
     * leader or from its own disk.
     */
    READ_TIMED_OUT("the leader did not answer within the election timeout"),
    /** The state machine threw an exception or returned null for this query. */
    QUERY_FAILED("the state machine could not answer the query"),
    /** A leadership transfer is in progress. Retry once it has ended, at the new leader if there is one. */
    TRANSFERRING("a leadership transfer is in progress"),
    /** The leadership cannot be transferred, because no suitable voter can take over. */
    NO_TARGET("there is no suitable voter to take over"),
    /** The leader has not yet committed an entry of its own term. Wait and retry. */
    TERM_NOT_COMMITTED("the leader has not yet committed an entry of its own term"),
    /** An earlier membership change is not finished. Wait and retry. */
    CHANGE_PENDING("an earlier change of the configuration is not finished"),
    /** The change is based on an outdated configuration. Compute it again from the one in force. */
    CONFIGURATION_CHANGED("the change is based on a configuration that is not in force"),
    /** The requested configuration is in force, possibly from an earlier attempt with an unknown outcome. */
    NOTHING_TO_CHANGE("the requested configuration is already in force"),
    /** A new voter must first be a learner that keeps up with the log. Retry when it has caught up. */
    NOT_CAUGHT_UP("a new voter must first be a learner that keeps up with the log"),
    /** A majority of the new voters could not elect a leader now. */
    VOTERS_MISSING("too few voters of the new configuration could elect a leader now"),
    /** Backpressure: too many bytes are waiting for a quorum. Wait and retry. */
    TOO_MANY_UNCOMMITTED_BYTES("too many uncommitted bytes are waiting for a quorum"),
    /** The command is larger than {@link Limits#entryBytesMax}. A retry would be refused, too. */
    PAYLOAD_TOO_LARGE("the payload is larger than the maximum entry size"),

    // Why a request was refused, a message ignored, or a leadership handed over.
    /** This node's disk is full, or one that it needs for a quorum. It accepts no entries until there is free space. */
    DISK_FULL("this node's disk is full, or one that its quorum needs"),
    /** Backpressure: too much data is waiting to be written to this node's disk. Wait and retry. */
    DISK_BUSY("too much data is waiting to be written to this node's disk"),

    // Why the runtime around the replica did not pass a request on to it, or does not know its outcome.
    /** Backpressure: too many requests are waiting at this node. Wait and retry. */
    OVERLOADED("too many requests are already waiting"),
    /** The node has been stopped or is stopping, as requested; {@link #HALTED} means that it ended by itself. */
    STOPPED("the node has stopped"),
    /** This host knows no group with the id. It may not have learned of a new one yet: check the id, or retry. */
    UNKNOWN_GROUP("this host knows no such group"),
    /** The group was deleted. A retry would be refused, too. */
    GROUP_DELETED("the group was deleted"),

    /** A role changed, because the leader's links or state machine were slow. Wait for the next leader, and retry. */
    SLOW_LEADER("the leader was much slower than a quorum of its followers"),
    /** A transfer was abandoned, because its target reported a stalled disk or state machine. It may still campaign. */
    TARGET_UNFIT("the target reported that it cannot lead");

    private final String sentence;

    Reason(String sentence) {
        this.sentence = sentence;
    }

    /** The reason in words, without a final period. */
    public String sentence() {
        return sentence;
    }
}
