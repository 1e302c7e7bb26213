package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.transport.Handshake.Answer;
import dev.seaworthy.node.transport.Handshake.Hello;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.ScheduledFuture;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An outgoing connection: sends the hello, then writes only frames and probes, which the peer answers. Used only by the
 * transport's thread.
 */
// Failed writes and closes are reported by events of the channel.
@SuppressWarnings("FutureReturnValueIgnored")
final class OutboundConnection extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(OutboundConnection.class);

    private final Wiring wiring;
    private final Member peer;
    private final PeerLink link;
    private final ChunkInFlight inFlight = new ChunkInFlight();
    private ChannelHandlerContext context;
    private boolean greeted;
    private boolean welcome;
    private boolean ended;
    private long lastSignNanos = System.nanoTime();
    private long unsentBytes;
    private ScheduledFuture<?> timer;

    OutboundConnection(Wiring wiring, Member peer, PeerLink link) {
        this.wiring = wiring;
        this.peer = peer;
        this.link = link;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        super.handlerAdded(ctx);
        context = ctx;
        timer = ctx.executor()
                .schedule(this::tooSlow, wiring.options().handshakeTimeout().toNanos(), TimeUnit.NANOSECONDS);
    }

    private void tooSlow() {
        String missing = context.channel().isActive() ? "no answer to its hello" : "no connection";
        end(context, missing + " within the handshake timeout");
    }

    /** Writes a frame, without flushing, or drops it if it repeats a snapshot chunk that is still on its way. */
    void write(SendQueue.Frame frame) {
        if (inFlight.contains(frame)) {
            wiring.counters().framesDropped.increment();
            return;
        }
        ByteBuf out = context.alloc().ioBuffer(frame.bytes());
        for (ByteBuffer part : frame.parts()) {
            out.writeBytes(part.duplicate());
        }
        context.write(out, context.voidPromise());
        wiring.counters().framesSent.increment();
        wiring.counters().bytesSent.add(frame.bytes());
        if (inFlight.wrote(frame)) {
            probe();
        }
    }

    private void probe() {
        inFlight.probed();
        context.write(Unpooled.wrappedBuffer(new byte[InboundConnection.SIGN_OF_LIFE_BYTES]));
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) throws Exception {
        if (wiring.security() == null) {
            hello(ctx);
        }
        super.channelActive(ctx);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
        if (event instanceof SslHandshakeCompletionEvent done) {
            if (done.isSuccess()) {
                hello(ctx);
            } else {
                end(ctx, Diagnosis.noTls(done.cause(), Diagnosis.HUNG_UP_ON_TLS));
            }
        }
        super.userEventTriggered(ctx, event);
    }

    private void hello(ChannelHandlerContext ctx) {
        greeted = true;
        ctx.writeAndFlush(
                new Hello(
                                Handshake.VERSION,
                                wiring.self(),
                                peer,
                                wiring.advertised().get(),
                                wiring.founding().leads(),
                                wiring.founding().digest())
                        .encode(),
                ctx.voidPromise());
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        lastSignNanos = System.nanoTime();
        if (welcome) {
            if (in.getByte(in.readerIndex()) != 0) {
                wiring.counters().hostile.increment();
                end(ctx, "it sends what is no sign of life");
            }
            inFlight.answered(in.readableBytes());
            in.skipBytes(in.readableBytes());
        } else if (in.readableBytes() >= 2 && Diagnosis.isTls(in)) {
            in.skipBytes(in.readableBytes());
            end(ctx, Diagnosis.SPEAKS_TLS);
        } else if (in.readableBytes() >= Handshake.ANSWER_BYTES) {
            answered(ctx, in);
        }
    }

    private void answered(ChannelHandlerContext ctx, ByteBuf in) {
        Answer answer;
        try {
            answer = Answer.decode(in);
        } catch (IllegalArgumentException e) {
            wiring.counters().hostile.increment();
            in.skipBytes(in.readableBytes());
            end(ctx, "what listens there is no node: " + e.getMessage());
            return;
        }
        String refusal = refusal(answer, ctx.pipeline().get(SslHandler.class));
        if (refusal != null) {
            wiring.counters().refused.increment();
            end(ctx, refusal);
            return;
        }
        welcome = true;
        timer.cancel(false);
        long every = wiring.options().keepAlive().toNanos();
        timer = ctx.executor().scheduleAtFixedRate(() -> keepAlive(ctx), every, every, TimeUnit.NANOSECONDS);
        link.opened(ctx.channel(), this, answer.from().capabilities());
    }

    /** Explains why this is not the expected peer, or returns null if it is. */
    private String refusal(Answer answer, SslHandler tls) {
        Identity other = answer.from();
        if (other.clusterId() != wiring.self().clusterId()) {
            return "what listens there belongs to cluster " + other.clusterId() + ", this node to "
                    + wiring.self().clusterId();
        }
        if (!other.member().equals(peer)) {
            return "what listens there is " + Wiring.name(other.member());
        }
        if (answer.version() != Handshake.VERSION) {
            return "it speaks version " + answer.version() + " of the protocol, this node " + Handshake.VERSION;
        }
        if (tls != null && !wiring.security().mayBe(peer.nodeId(), tls.engine().getSession())) {
            return "its certificate does not name that node";
        }
        if (!wiring.admits(other.capabilities())) {
            return HelloAnswer.OLDER_RELEASE.sentence();
        }
        return answer.verdict() == HelloAnswer.WELCOME
                ? null
                : "it refuses: " + answer.verdict().sentence();
    }

    private void keepAlive(ChannelHandlerContext ctx) {
        if (isSending(ctx.channel())) {
            lastSignNanos = System.nanoTime();
        }
        long silence = System.nanoTime() - lastSignNanos;
        if (silence > wiring.options().idleTimeout().toNanos()) {
            wiring.counters().timedOut.increment();
            end(ctx, "no sign of life for " + TimeUnit.NANOSECONDS.toMillis(silence) + " ms");
        } else {
            probe();
            ctx.flush();
        }
    }

    /** On a slow network a probe waits behind a large frame; progress of that frame counts as a sign of life. */
    private boolean isSending(Channel channel) {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        long before = unsentBytes;
        unsentBytes = unsent == null ? 0 : unsent.totalPendingWriteBytes() - unsent.currentProgress();
        return unsentBytes < before;
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) throws Exception {
        if (welcome && ctx.channel().isWritable()) {
            link.advance();
        }
        super.channelWritabilityChanged(ctx);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        // Handle the last bytes and the end of TLS first: they explain more than a closed connection.
        super.channelInactive(ctx);
        end(ctx, hungUp());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LOG.debug("{}: connection to {}", wiring.name(), Wiring.name(peer), cause);
        if (welcome) {
            end(ctx, Diagnosis.wordsOf(cause));
        } else {
            end(ctx, wiring.security() == null ? hungUp() : Diagnosis.noTls(cause, hungUp()));
        }
    }

    private String hungUp() {
        if (welcome) {
            return "the other side closed it";
        }
        if (wiring.security() == null) {
            return Diagnosis.NO_ANSWER;
        }
        return greeted ? "it hung up before it answered; its log says why" : Diagnosis.HUNG_UP_ON_TLS;
    }

    private void end(ChannelHandlerContext ctx, String why) {
        if (!ended) {
            ended = true;
            timer.cancel(false);
            link.ended(ctx.channel(), why);
            ctx.close();
        }
    }
}
