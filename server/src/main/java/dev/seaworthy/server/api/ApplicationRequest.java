package dev.seaworthy.server.api;

import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;

/** Requests for the application: a user's state machine that runs beside the store. */
public sealed interface ApplicationRequest<R> extends Request<R> {
    /**
     * Executes a command of a session.
     *
     * @param clusterId the cluster in which the session was opened; ignored for {@link SessionCommand.Open}
     */
    record Submit(SessionCommand command, long clusterId) implements ApplicationRequest<Submitted> {}

    /**
     * The reply to a {@link Submit}.
     *
     * @param reply null if the session is of another cluster, which counts as expired
     * @param leaderId the member that has executed the command; 0 if none has
     */
    record Submitted(SessionReply reply, long leaderId) {}

    /** Queries this member's state machine; {@code serializable} if it may be stale. */
    record Query(byte[] query, boolean serializable) implements ApplicationRequest<byte[]> {}
}
