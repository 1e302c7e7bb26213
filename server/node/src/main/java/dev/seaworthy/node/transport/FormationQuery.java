package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.formation.PeerReply;
import dev.seaworthy.engine.formation.Promise;
import dev.seaworthy.node.transport.Handshake.Answer;
import dev.seaworthy.node.transport.Handshake.Hello;
import io.netty.buffer.ByteBuf;
import java.util.Optional;

/** Asks a peer for its state in the formation of a cluster. */
record FormationQuery(long nodeId, long peerId) implements PeerQuery<PeerReply> {
    @Override
    public ByteBuf request() {
        Identity from = new Identity(Promise.NO_CLUSTER, new Member(nodeId, 0), Capabilities.NONE);
        return new Hello(Handshake.FORMATION_QUERY, from, new Member(peerId, 0), null)
                .encode()
                .writerIndex(Handshake.HEAD_BYTES);
    }

    @Override
    public Optional<PeerReply> reply(Answer answer, ByteBuf rest) {
        Identity peer = answer.from();
        if (answer.verdict() != HelloReply.FORMING) {
            return Optional.of(new PeerReply.Running(peer.clusterId()));
        }
        return rest.isReadable(Long.BYTES)
                ? Optional.of(new PeerReply.Forming(peer.member(), rest.readLong(), peer.clusterId()))
                : Optional.empty();
    }

    @Override
    public PeerReply failure(String reason) {
        return new PeerReply.Failed(reason);
    }

    @Override
    public boolean isFailure(PeerReply reply) {
        return reply instanceof PeerReply.Failed;
    }
}
