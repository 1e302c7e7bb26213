package dev.seaworthy.retry;

import java.util.List;

/** A member's answer to a {@link StoreCall}. */
public sealed interface StoreReply extends MemberReply {
    /** The cluster that has answered; 0 if the answer does not say. */
    long clusterId();

    /** The response to a call, which the core passes on as it is. */
    record Response(long clusterId, Object value) implements StoreReply {}

    /** A lease after a grant, renewal or revocation. Its time to live is 0 if it has ended. */
    record LeaseState(long clusterId, long leaseId, long ttlSeconds) implements StoreReply {}

    /**
     * A message of a watch.
     *
     * @param revision the revision in the message's header
     * @param eventRevisions the revision of each event of the message, in order
     * @param message passed on as it is
     */
    record WatchUpdate(long clusterId, Kind kind, long revision, List<Long> eventRevisions, Object message)
            implements StoreReply {
        /** What a message says. */
        public enum Kind {
            /** The member has created the watch. */
            CREATED,
            /** All events up to the header's revision have been sent. */
            PROGRESS,
            /** Events, up to the end of a revision. */
            EVENTS,
            /** Events, whose last revision may continue in the next message. */
            FRAGMENT
        }
    }

    /** The member has cancelled a watch, because it has only the events from this revision on. */
    record Compacted(long clusterId, long compactRevision) implements StoreReply {}

    /** All events of a topic from the requested sequence number up to {@code next}, in the transport's form. */
    record EventPage(long clusterId, long next, Object events) implements StoreReply {}

    /** The member cannot continue at the requested sequence number. */
    record EventsUnavailable(long clusterId, String reason) implements StoreReply {}
}
