package dev.seaworthy.service;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.JoinHandler;
import dev.seaworthy.node.transport.JoinReply;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.service.call.CoreCalls;
import java.util.List;
import java.util.function.Consumer;

/** Converts the requests to join that arrive on the peer port into calls of the core. Thread-safe. */
record PeerJoins(CoreCalls calls, long clusterId, boolean encrypted) implements JoinHandler {
    /** The connections of clients are numbered from 1. */
    private static final long CONNECTION = 0;

    @Override
    public void onJoin(HostPort address, long diskId, List<Long> certifiedNodeIds, Consumer<JoinReply> reply) {
        MemberRequest.Join join = new MemberRequest.Join(MemberUrls.of(address, encrypted), diskId, certifiedNodeIds);
        // The call reserves no response budget, so it need not be closed.
        calls.submit(
                Call.of(join, Credentials.NONE, CONNECTION), (outcome, reserved) -> reply.accept(convert(outcome)));
    }

    @Override
    public void onConnected(Member peer) {
        calls.onPeerConnected(peer);
    }

    private JoinReply convert(Outcome<MemberList> outcome) {
        if (outcome instanceof Outcome.Done<MemberList> done) {
            return new JoinReply.Admitted(
                    clusterId, done.value().members().get(0).member().nodeId());
        }
        return switch (outcome.cause()) {
            case MEMBER_NOT_FOUND -> JoinReply.Refused.NOT_ADDED;
            case MEMBER_HAS_RUN -> JoinReply.Refused.HAS_RUN;
            case PERMISSION_DENIED -> JoinReply.Refused.NOT_CERTIFIED;
            default -> new JoinReply.Failed(outcome.cause().name());
        };
    }
}
