package dev.seaworthy.sim.client;

import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.SessionId;
import dev.seaworthy.server.api.ApplicationRequest.Submit;
import dev.seaworthy.server.api.ApplicationRequest.Submitted;

/**
 * Copies the fields of session calls between client and server, as protobuf messages do in production. What they mean
 * is decided on both sides by production code: {@link Submitted#status} and {@link MemberReply#ofCommand}.
 */
public final class SessionWire {
    private SessionWire() {}

    /** The server's request for a {@link MemberCall.Open} or {@link MemberCall.Execute}. */
    public static Submit request(MemberCall call) {
        return call instanceof MemberCall.Execute it
                ? Submit.execute(
                                it.session().clusterId(),
                                it.session().number(),
                                it.sequence(),
                                it.firstUnanswered(),
                                it.command())
                        .withVersion(it.version())
                : Submit.open();
    }

    /** The client's reply for the server's response to that request. */
    public static MemberReply reply(MemberCall call, long clusterId, Submitted response) {
        return call instanceof MemberCall.Execute
                ? MemberReply.ofCommand("the member", response.status().name(), response.result())
                : new MemberReply.Opened(
                        new SessionId(clusterId, response.reply().clientId()));
    }
}
