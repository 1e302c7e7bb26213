package dev.seaworthy.sim.client;

import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.SessionId;

/** Translates between the client library and a replica, as gRPC and the server do in production. */
final class MemberCalls {
    /** A run has only one. */
    private static final long CLUSTER = 1;

    private MemberCalls() {}

    /** The command or query for the replica. */
    static byte[] body(MemberCall call) {
        if (call instanceof MemberCall.Execute it) {
            return new SessionCommand.Execute(it.session().number(), it.sequence(), it.firstUnanswered(), it.command())
                    .encode();
        }
        return call instanceof MemberCall.Query it ? it.query() : new SessionCommand.Open(0).encode();
    }

    /** @throws IllegalArgumentException if no correct replica replies so to a client with one command at a time */
    static MemberReply reply(MemberCall call, ClientReply reply) {
        if (reply.kind() != ClientReply.Kind.ANSWERED) {
            return new MemberReply.Failed(
                    reply.kind() == ClientReply.Kind.REFUSED, reply.reason().sentence());
        }
        if (call instanceof MemberCall.Query) {
            return new MemberReply.Answered(reply.result());
        }
        SessionReply session = SessionReply.decode(reply.result());
        return switch (session.status()) {
            case OPENED -> new MemberReply.Opened(new SessionId(CLUSTER, session.clientId()));
            case APPLIED, REPEATED -> new MemberReply.Answered(session.result());
            case EXPIRED -> new MemberReply.Expired();
            case OVERRUN, STALE, MALFORMED, ALIVE, CLOSED ->
                throw new IllegalArgumentException("its session says " + session.status());
        };
    }
}
