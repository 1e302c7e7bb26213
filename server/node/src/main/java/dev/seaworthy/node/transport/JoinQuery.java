package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.formation.Promise;
import dev.seaworthy.node.transport.Handshake.Answer;
import dev.seaworthy.node.transport.Handshake.Hello;
import io.netty.buffer.ByteBuf;
import java.util.Optional;

/** Asks a running member to bind a disk to the member that was added with an address. */
record JoinQuery(HostPort address, long diskId) implements PeerQuery<JoinReply> {
    /** A hello needs valid node ids, but the caller knows none yet. The other side ignores them. */
    private static final long ANY_NODE = 1;

    /** Encodes the answer of the member {@code self}. */
    static ByteBuf answer(Identity self, JoinReply reply) {
        if (reply instanceof JoinReply.Admitted admitted) {
            return new Answer(Handshake.VERSION, HelloReply.WELCOME, self)
                    .encode()
                    .writeLong(admitted.nodeId());
        }
        HelloReply verdict = reply instanceof JoinReply.Refused refused ? refused.verdict : HelloReply.UNDECIDED;
        return new Answer(Handshake.VERSION, verdict, self).encode();
    }

    @Override
    public ByteBuf request() {
        Identity from = new Identity(Promise.NO_CLUSTER, new Member(ANY_NODE, diskId), Capabilities.NONE);
        return new Hello(Handshake.JOIN_QUERY, from, new Member(ANY_NODE, 0), address).encode();
    }

    @Override
    public Optional<JoinReply> reply(Answer answer, ByteBuf rest) {
        HelloReply verdict = answer.verdict();
        if (verdict == HelloReply.WELCOME) {
            return rest.isReadable(Long.BYTES)
                    ? Optional.of(new JoinReply.Admitted(answer.from().clusterId(), rest.readLong()))
                    : Optional.empty();
        }
        for (JoinReply.Refused refused : JoinReply.Refused.values()) {
            if (refused.verdict == verdict) {
                return Optional.of(refused);
            }
        }
        return Optional.of(failure(
                verdict == HelloReply.OTHER_VERSION
                        ? "it runs an older release; upgrade it, or use 'seaworthy init --join'"
                        : verdict.description()));
    }

    @Override
    public JoinReply failure(String reason) {
        return new JoinReply.Failed(reason);
    }

    @Override
    public boolean isFailure(JoinReply reply) {
        return reply instanceof JoinReply.Failed;
    }
}
