package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.formation.PeerReply;
import dev.seaworthy.node.transport.Handshake.Answer;
import dev.seaworthy.node.transport.Handshake.Hello;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An incoming connection of {@link FormationTransport}: answers one hello with the published state, and closes. Nothing
 * that a caller sends changes that state.
 */
// Failed writes and closes are reported by events of the channel.
@SuppressWarnings("FutureReturnValueIgnored")
final class FormationResponder extends ByteToMessageDecoder {
    private final Supplier<PeerReply.Forming> published;
    private final Consumer<Hello> calls;
    private final boolean encrypted;
    private final Complaints complaints;
    private boolean ended;

    /**
     * @param published gives null until there is a durable state
     * @param calls gets the hellos of running members
     */
    FormationResponder(
            Supplier<PeerReply.Forming> published, Consumer<Hello> calls, boolean encrypted, Complaints complaints) {
        this.published = published;
        this.calls = calls;
        this.encrypted = encrypted;
        this.complaints = complaints;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (ended) {
            in.skipBytes(in.readableBytes());
        } else if (in.readableBytes() >= 2 && Diagnosis.isTls(in)) {
            reject(ctx, Diagnosis.SPEAKS_TLS);
        } else if (in.readableBytes() >= Handshake.HEAD_BYTES && in.readableBytes() >= Hello.bytes(in)) {
            try {
                answer(ctx, Hello.decode(in));
            } catch (IllegalArgumentException e) {
                reject(ctx, e.getMessage());
            }
        }
    }

    private void answer(ChannelHandlerContext ctx, Hello hello) {
        ended = true;
        PeerReply.Forming state = published.get();
        if (state == null) {
            ctx.close();
            return;
        }
        Identity self = new Identity(state.promisedClusterId(), state.member(), Capabilities.NONE);
        ByteBuf answer = new Answer(Handshake.VERSION, HelloReply.FORMING, self).encode();
        if (hello.version() == Handshake.FORMATION_QUERY) {
            answer.writeLong(state.listDigest());
        } else if (hello.version() == Handshake.VERSION) {
            calls.accept(hello);
        }
        ctx.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        reject(ctx, encrypted ? Diagnosis.noTlsWithCaller(cause) : Diagnosis.wordsOf(cause));
    }

    private void reject(ChannelHandlerContext ctx, String reason) {
        if (!ended && ctx.channel().remoteAddress() instanceof InetSocketAddress caller) {
            complaints.say(caller.getHostString() + reason, "closed the connection from " + caller + ": " + reason);
        }
        ended = true;
        ctx.close();
    }
}
