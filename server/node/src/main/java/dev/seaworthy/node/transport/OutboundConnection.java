package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.link.OutboundFrame;
import dev.seaworthy.node.transport.Handshake.Answer;
import dev.seaworthy.node.transport.Handshake.Hello;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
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

    /** Small, so that frames wait in the queue, where they can still be dropped selectively. */
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(128 << 10, 512 << 10);

    private final TransportContext transportContext;
    private final Member peer;
    private final PeerLink link;
    private final SharedSendQueue queue;
    private long answerBytes;
    private long probeBytes;
    /** The {@link #probeBytes} after the probe that is being timed; 0 if there is none. */
    private long timedBytes;

    private long timedSinceNanos;
    private ChannelHandlerContext context;
    private boolean encrypted;
    private boolean greeted;
    private boolean welcome;
    private boolean ended;
    private long lastSignNanos = System.nanoTime();
    private long unsentBytes;
    private ScheduledFuture<?> timer;

    OutboundConnection(TransportContext transportContext, Member peer, PeerLink link, SharedSendQueue queue) {
        this.queue = queue;
        this.transportContext = transportContext;
        this.peer = peer;
        this.link = link;
    }

    /**
     * Connects a new channel, with this as its handler.
     *
     * @param certified the address for which the peer's certificate must be valid; null for plaintext
     */
    ChannelFuture connect(SocketChannel channel, InetSocketAddress to, HostPort certified, int timeoutMillis) {
        encrypted = certified != null;
        return new Bootstrap()
                .group(transportContext.loop())
                .channelFactory(() -> channel)
                .disableResolver()
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
                .handler(Sockets.initializer(same -> {
                    if (encrypted) {
                        same.pipeline().addLast(transportContext.security().client(same.alloc(), certified));
                    }
                    same.pipeline().addLast(this);
                }))
                .connect(to);
    }

    boolean isEncrypted() {
        return encrypted;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        super.handlerAdded(ctx);
        context = ctx;
        timer = ctx.executor()
                .schedule(
                        this::tooSlow,
                        transportContext.options().handshakeTimeout().toNanos(),
                        TimeUnit.NANOSECONDS);
    }

    private void tooSlow() {
        String missing = context.channel().isActive() ? "no answer to its hello" : "no connection";
        disconnect(context, missing + " within the handshake timeout");
    }

    /** Writes a frame, without flushing. */
    void write(OutboundFrame frame) {
        ByteBuf out = context.alloc().ioBuffer(frame.bytes());
        for (ByteBuffer part : frame.parts()) {
            out.writeBytes(part.duplicate());
        }
        context.write(out, context.voidPromise());
        transportContext.counters().framesSent.increment();
        transportContext.counters().bytesSent.add(frame.bytes());
        transportContext.counters().observer.onSent(peer.nodeId(), frame.bytes());
        if (queue.needsProbe()) {
            probe();
        }
    }

    private void probe() {
        probeBytes += InboundConnection.SIGN_OF_LIFE_BYTES;
        if (timedBytes == 0) {
            timedBytes = probeBytes;
            timedSinceNanos = System.nanoTime();
        }
        if (link.uses(this)) {
            queue.onProbeSent();
        }
        context.write(Unpooled.wrappedBuffer(new byte[InboundConnection.SIGN_OF_LIFE_BYTES]));
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) throws Exception {
        if (!encrypted) {
            sendHello(ctx);
        }
        super.channelActive(ctx);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
        if (event instanceof SslHandshakeCompletionEvent done) {
            if (done.isSuccess()) {
                sendHello(ctx);
            } else {
                disconnect(ctx, Diagnosis.noTls(done.cause(), Diagnosis.HUNG_UP_ON_TLS));
            }
        }
        super.userEventTriggered(ctx, event);
    }

    private void sendHello(ChannelHandlerContext ctx) {
        greeted = true;
        ctx.writeAndFlush(
                new Hello(
                                Handshake.VERSION,
                                transportContext.self(),
                                peer,
                                transportContext.advertised().get(),
                                transportContext.founding().leads(),
                                transportContext.founding().digest(),
                                transportContext.listenIp())
                        .encode(),
                ctx.voidPromise());
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        lastSignNanos = System.nanoTime();
        if (welcome) {
            if (in.getByte(in.readerIndex()) != 0) {
                transportContext.counters().hostile.increment();
                disconnect(ctx, "it sends what is no sign of life");
            }
            answerBytes += in.readableBytes();
            if (timedBytes != 0 && answerBytes >= timedBytes) {
                timedBytes = 0;
                transportContext.counters().observer.onRoundTrip(peer.nodeId(), lastSignNanos - timedSinceNanos);
            }
            if (link.uses(this)) {
                queue.onProbesAnswered(answerBytes / InboundConnection.SIGN_OF_LIFE_BYTES);
            }
            in.skipBytes(in.readableBytes());
        } else if (in.readableBytes() >= 2 && Diagnosis.isTls(in)) {
            in.skipBytes(in.readableBytes());
            disconnect(ctx, Diagnosis.SPEAKS_TLS);
        } else if (in.readableBytes() >= Handshake.ANSWER_BYTES) {
            onHelloReply(ctx, in);
        }
    }

    private void onHelloReply(ChannelHandlerContext ctx, ByteBuf in) {
        Answer answer;
        try {
            answer = Answer.decode(in);
        } catch (IllegalArgumentException e) {
            transportContext.counters().hostile.increment();
            in.skipBytes(in.readableBytes());
            disconnect(ctx, "what listens there is no node: " + e.getMessage());
            return;
        }
        String refusal = refusal(answer, ctx.pipeline().get(SslHandler.class));
        if (refusal != null) {
            transportContext.counters().refused.increment();
            disconnect(ctx, refusal);
            return;
        }
        welcome = true;
        timer.cancel(false);
        long every = transportContext.options().keepAlive().toNanos();
        timer = ctx.executor().scheduleAtFixedRate(() -> keepAlive(ctx), every, every, TimeUnit.NANOSECONDS);
        link.onOpened(ctx.channel(), this, answer.from().capabilities());
    }

    /** Explains why this is not the expected peer, or returns null if it is. */
    private String refusal(Answer answer, SslHandler tls) {
        Identity other = answer.from();
        if (answer.verdict() == HelloReply.FORMING) {
            return HelloReply.FORMING.description();
        }
        if (other.clusterId() != transportContext.self().clusterId()) {
            return "what listens there belongs to cluster " + other.clusterId() + ", this node to "
                    + transportContext.self().clusterId();
        }
        if (!other.member().equals(peer)) {
            return "what listens there is " + TransportContext.name(other.member());
        }
        if (answer.version() != Handshake.VERSION) {
            return "it speaks version " + answer.version() + " of the protocol, this node " + Handshake.VERSION;
        }
        if (tls != null
                && !transportContext
                        .security()
                        .mayBe(peer.nodeId(), tls.engine().getSession())) {
            return "its certificate does not name that node";
        }
        if (!transportContext.isCompatible(other.capabilities())) {
            return HelloReply.OLDER_RELEASE.description();
        }
        return answer.verdict() == HelloReply.WELCOME
                ? null
                : "it refuses: " + answer.verdict().description();
    }

    private void keepAlive(ChannelHandlerContext ctx) {
        if (isSending(ctx.channel())) {
            lastSignNanos = System.nanoTime();
        }
        long silence = System.nanoTime() - lastSignNanos;
        if (silence > transportContext.options().idleTimeout().toNanos()) {
            transportContext.counters().timedOut.increment();
            disconnect(ctx, "no sign of life for " + TimeUnit.NANOSECONDS.toMillis(silence) + " ms");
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
        disconnect(ctx, hungUp());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LOG.debug("{}: connection to {}", transportContext.name(), TransportContext.name(peer), cause);
        if (welcome) {
            disconnect(ctx, Diagnosis.wordsOf(cause));
        } else {
            disconnect(ctx, encrypted ? Diagnosis.noTls(cause, hungUp()) : hungUp());
        }
    }

    private String hungUp() {
        if (welcome) {
            return "the other side closed it";
        }
        if (!encrypted) {
            return Diagnosis.NO_ANSWER;
        }
        return greeted ? "it hung up before it answered; its log says why" : Diagnosis.HUNG_UP_ON_TLS;
    }

    private void disconnect(ChannelHandlerContext ctx, String why) {
        if (!ended) {
            ended = true;
            timer.cancel(false);
            link.onClosed(ctx.channel(), why);
            ctx.close();
        }
    }
}
