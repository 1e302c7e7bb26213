package dev.seaworthy.engine.core;

/**
 * What a leader knows about another member, for monitoring.
 *
 * @param member the member
 * @param replication how the leader brings it up to date
 * @param matchIndex the last index known to be durable in its log and to match the leader's
 * @param nextIndex the index of the next entry to send to it
 * @param inflightMessages how many messages with entries it has not acknowledged yet
 * @param inflightBytes the payload bytes of those messages
 * @param contactNanos when the leader last heard from it, on the leader's clock
 * @param caughtUp whether it keeps up well enough to become a voter (thesis §4.2.1)
 * @param incarnation how often its disk is known to have lost acknowledged entries
 * @param snapshotOffset how many bytes of a snapshot it has received; 0 if none is being sent to it
 * @param capabilities the {@link Capabilities} that it has announced; {@link Capabilities#NONE} if not heard of yet
 */
public record PeerStatus(
        Member member,
        Replication replication,
        long matchIndex,
        long nextIndex,
        int inflightMessages,
        long inflightBytes,
        long contactNanos,
        boolean caughtUp,
        long incarnation,
        long snapshotOffset,
        int capabilities) {

    /** How a leader brings a member up to date. */
    public enum Replication {
        /** One message at a time, to find where the logs agree. */
        PROBE,
        /** Many messages in flight at once. */
        REPLICATE,
        /** A snapshot, because the entries that it needs have been compacted. */
        SNAPSHOT
    }
}
