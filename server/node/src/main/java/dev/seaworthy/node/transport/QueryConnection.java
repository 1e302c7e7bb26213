package dev.seaworthy.node.transport;

import dev.seaworthy.node.transport.Handshake.Answer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An outgoing connection of {@link QueryClient}: sends one query and reads its answer. */
// Failed writes and closes are reported by events of the channel.
@SuppressWarnings("FutureReturnValueIgnored")
final class QueryConnection<R> extends ByteToMessageDecoder {
    private final PeerQuery<R> query;
    private final PeerTls tls;
    private final CompletableFuture<R> reply;

    /** @param tls null for plaintext */
    QueryConnection(PeerQuery<R> query, PeerTls tls, CompletableFuture<R> reply) {
        this.query = query;
        this.tls = tls;
        this.reply = reply;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) throws Exception {
        ctx.writeAndFlush(query.request());
        super.channelActive(ctx);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (reply.isDone()) {
            in.skipBytes(in.readableBytes());
        } else if (in.readableBytes() >= 2 && Diagnosis.isTls(in)) {
            finish(ctx, query.failure(Diagnosis.SPEAKS_TLS));
        } else if (in.readableBytes() >= Handshake.ANSWER_BYTES) {
            try {
                readAnswer(ctx, in.slice());
            } catch (IllegalArgumentException e) {
                finish(ctx, query.failure("what listens there is no node: " + e.getMessage()));
            }
        }
    }

    private void readAnswer(ChannelHandlerContext ctx, ByteBuf in) {
        Answer answer = Answer.decode(in);
        Identity peer = answer.from();
        // A running member may have replaced the node of the list, under another id.
        if (tls != null
                && !tls.mayBe(
                        peer.member().nodeId(),
                        ctx.pipeline().get(SslHandler.class).engine().getSession())) {
            finish(ctx, query.failure("its certificate does not name that node"));
        } else {
            query.reply(answer, in).ifPresent(outcome -> finish(ctx, outcome));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        super.channelInactive(ctx);
        finish(ctx, query.failure(hungUp()));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        finish(ctx, query.failure(tls == null ? hungUp() : Diagnosis.noTls(cause, hungUp())));
    }

    private String hungUp() {
        return tls == null ? Diagnosis.NO_ANSWER : "it hung up before it answered; its log says why";
    }

    private void finish(ChannelHandlerContext ctx, R outcome) {
        reply.complete(outcome);
        ctx.close();
    }
}
