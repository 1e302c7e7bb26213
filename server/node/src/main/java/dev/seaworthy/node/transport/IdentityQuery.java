package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.transport.Handshake.Answer;
import io.netty.buffer.ByteBuf;
import java.util.Optional;

/** Asks which member of this node's cluster listens at an address. The reply is empty if there is none. */
record IdentityQuery(Identity self, long peerId) implements PeerQuery<Optional<Member>> {
    @Override
    public ByteBuf request() {
        return new FormationQuery(self.member().nodeId(), peerId).request();
    }

    @Override
    public Optional<Optional<Member>> reply(Answer answer, ByteBuf rest) {
        Identity peer = answer.from();
        boolean isPeer = answer.verdict() != HelloReply.FORMING
                && peer.clusterId() == self.clusterId()
                && peer.member().nodeId() != self.member().nodeId();
        return Optional.of(isPeer ? Optional.of(peer.member()) : Optional.empty());
    }

    @Override
    public Optional<Member> failure(String reason) {
        return Optional.empty();
    }

    @Override
    public boolean isFailure(Optional<Member> reply) {
        return reply.isEmpty();
    }
}
