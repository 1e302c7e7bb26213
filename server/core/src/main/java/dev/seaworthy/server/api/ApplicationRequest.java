package dev.seaworthy.server.api;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;

/** Requests for the application: a user's state machine that runs beside the store. */
public sealed interface ApplicationRequest<R> extends Request<R> {
    /**
     * Executes a command of a session.
     *
     * @param clusterId the cluster in which the session was opened; ignored for {@link SessionCommand.Open}
     * @param version the version of the command's format, at least 1
     */
    record Submit(SessionCommand command, long clusterId, int version) implements ApplicationRequest<Submitted> {
        public Submit {
            if (version < 1) {
                throw new IllegalArgumentException("the version of a command is at least 1, not " + version);
            }
        }

        /** A command of version 1. */
        public Submit(SessionCommand command, long clusterId) {
            this(command, clusterId, 1);
        }

        /** The same command with another version. */
        public Submit withVersion(int stated) {
            return new Submit(command, clusterId, stated);
        }

        /** Opens a session. It needs no nonce, because the call itself carries the reply to its client. */
        public static Submit open() {
            return new Submit(new SessionCommand.Open(0), 0);
        }

        /**
         * Executes a command at most once.
         *
         * @throws IllegalArgumentException if {@link SessionCommand.Execute} does not accept these numbers
         */
        public static Submit execute(
                long clusterId, long session, long sequence, long firstUnanswered, byte[] command) {
            return new Submit(new SessionCommand.Execute(session, sequence, firstUnanswered, command), clusterId);
        }
    }

    /**
     * The reply to a {@link Submit}.
     *
     * @param reply null if the session is of another cluster, which counts as expired
     * @param leaderId the member that has executed the command; 0 if none has
     */
    record Submitted(SessionReply reply, long leaderId) {
        /**
         * The status returned to the client of {@link Submit#execute}.
         *
         * @throws IllegalStateException if this is the reply to another kind of command
         */
        public Status status() {
            if (reply == null) {
                return Status.EXPIRED;
            }
            return switch (reply.status()) {
                case APPLIED, REPEATED -> Status.EXECUTED;
                case EXPIRED -> Status.EXPIRED;
                case OVERRUN -> Status.OVERRUN;
                case STALE -> Status.STALE;
                case MALFORMED, OPENED, ALIVE, CLOSED ->
                    throw new IllegalStateException("no answer to a command: " + reply);
            };
        }

        /** The application's result; empty unless the command was executed. */
        public byte[] result() {
            return reply == null ? new byte[0] : reply.result();
        }
    }

    /** The outcomes of a command in the clients' protocol, by their names there. See {@link SessionReply.Status}. */
    enum Status {
        /** Applied now or earlier. */
        EXECUTED,
        EXPIRED,
        OVERRUN,
        STALE
    }

    /**
     * Queries this member's state machine; {@code serializable} if it may be stale.
     *
     * @param minIndex the entry that a member must have applied first; hosts take only 0
     */
    record Query(byte[] query, boolean serializable, long minIndex) implements ApplicationRequest<byte[]> {
        /** A query that waits for no particular entry. */
        public Query(byte[] query, boolean serializable) {
            this(query, serializable, 0);
        }
    }

    /**
     * Waits for the next events of a topic. A subscriber repeats this with {@link EventLog.Page#next}, at any member. A
     * page may be empty, and then only advances the sequence number.
     *
     * @param from the first sequence number that is wanted; {@link #FROM_NOW} for an empty page that says where the
     *     events after this call begin
     * @param waitNanos after this time without events, or after its own timeout, the member confirms that it is up to
     *     date and answers
     */
    record AwaitEvents(String topic, long from, long waitNanos) implements ApplicationRequest<EventLog.Page> {
        public static final long FROM_NOW = 0;

        /** Bounds the memory of waiting calls, which admission control does not count. */
        public static final int TOPIC_LENGTH_MAX = 1024;

        public AwaitEvents {
            if (topic.length() > TOPIC_LENGTH_MAX) {
                throw new IllegalArgumentException(
                        "a topic has at most " + TOPIC_LENGTH_MAX + " characters, not " + topic.length());
            }
            if (from < 0 || waitNanos < 0) {
                throw new IllegalArgumentException("neither the sequence number nor the wait may be negative");
            }
        }
    }
}
