package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.Founders;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.FrameHead;
import dev.seaworthy.node.transport.Handshake.Answer;
import dev.seaworthy.node.transport.Handshake.Hello;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An incoming connection: checks the hello, then splits the stream into frames. Before the hello is accepted, the peer
 * gets {@value Handshake#HELLO_BYTES} bytes and the handshake timeout, nothing more. A peer that sends anything invalid
 * is disconnected. Used only by the transport's thread.
 */
// Failed writes and closes are reported by events of the channel.
@SuppressWarnings("FutureReturnValueIgnored")
final class InboundConnection extends ByteToMessageDecoder {
    /** The size of a keep-alive probe, zeros in place of a frame's length, and of the reply, which is the same. */
    static final int SIGN_OF_LIFE_BYTES = FrameCodec.LENGTH_BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(InboundConnection.class);
    private static final long TAKEN_OVER_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Wiring wiring;
    private final Inbounds inbounds;
    private final FrameSink sink;
    private final ByteBuffer length = ByteBuffer.allocate(FrameCodec.LENGTH_BYTES);
    private ChannelHandlerContext context;
    private SocketAddress remote;
    private Member peer;

    private HostPort address;
    private long founders;
    private int capabilities;
    private boolean ended;
    private boolean paused;
    private int takenOver;
    private long takenOverSinceNanos;
    private long lastReadNanos = System.nanoTime();
    private ScheduledFuture<?> timer;

    InboundConnection(Wiring wiring, Inbounds inbounds, FrameSink sink) {
        this.wiring = wiring;
        this.inbounds = inbounds;
        this.sink = sink;
    }

    /** The member on the other side; null until its hello has been accepted. */
    Member peer() {
        return peer;
    }

    /** The address from which the peer connected. */
    SocketAddress remote() {
        return remote;
    }

    /**
     * Replaces an open connection of the same member.
     *
     * @return how many times this has happened to the member within a minute
     */
    int takeOver(InboundConnection before) {
        long now = System.nanoTime();
        boolean isFirst = before.takenOver == 0 || now - before.takenOverSinceNanos > TAKEN_OVER_NANOS;
        takenOver = isFirst ? 1 : before.takenOver + 1;
        takenOverSinceNanos = isFirst ? now : before.takenOverSinceNanos;
        return takenOver;
    }

    /** The address on which the peer says it listens, or null. */
    HostPort address() {
        return address;
    }

    /** The digest of the founders of the peer's cluster, or {@link Founders#UNKNOWN}. */
    long founders() {
        return founders;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        super.handlerAdded(ctx);
        context = ctx;
        remote = ctx.channel().remoteAddress();
        timer = ctx.executor()
                .schedule(this::tooSlow, wiring.options().handshakeTimeout().toNanos(), TimeUnit.NANOSECONDS);
        inbounds.arrived(this);
    }

    private void tooSlow() {
        wiring.counters().timedOut.increment();
        end("no hello within the handshake timeout");
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        lastReadNanos = System.nanoTime();
        if (ended) {
            in.skipBytes(in.readableBytes());
        } else if (peer == null) {
            greet(in);
        } else {
            cut(in);
        }
    }

    private void greet(ByteBuf in) {
        try {
            if (in.readableBytes() >= Handshake.MAGIC_BYTES) {
                if (Diagnosis.isTls(in)) {
                    hostile(Diagnosis.SPEAKS_TLS);
                    return;
                }
                Handshake.requireMagic(in.getLong(in.readerIndex()));
            }
            if (in.readableBytes() >= Handshake.HEAD_BYTES && in.readableBytes() >= Hello.bytes(in)) {
                judge(Hello.decode(in));
            }
        } catch (IllegalArgumentException e) {
            hostile(e.getMessage());
        }
    }

    private void judge(Hello hello) {
        HelloAnswer verdict = verdict(hello);
        ByteBuf answer = new Answer(Handshake.VERSION, verdict, wiring.self()).encode();
        if (verdict != HelloAnswer.WELCOME) {
            wiring.counters().refused.increment();
            String caller = Wiring.name(hello.from().member()) + " of cluster "
                    + hello.from().clusterId();
            complain(
                    caller + verdict,
                    "refused " + caller + " from " + remote + ", which calls for " + Wiring.name(hello.to()) + ": "
                            + verdict.sentence());
            ended = true;
            context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
            if (verdict == HelloAnswer.OTHER_FOUNDERS && hello.leads()) {
                wiring.founding()
                        .contradicted(caller + ", which leads a cluster that counts this node among its members: "
                                + verdict.sentence());
            }
            return;
        }
        peer = hello.from().member();
        address = reachable(hello.address());
        founders = hello.founders();
        capabilities = hello.from().capabilities();
        timer.cancel(false);
        long every = wiring.options().idleTimeout().toNanos();
        timer = context.executor().scheduleAtFixedRate(this::closeIfSilent, every, every, TimeUnit.NANOSECONDS);
        context.writeAndFlush(answer, context.voidPromise());
        wiring.counters().accepted.increment();
        LOG.info("{}: {} connected from {}", wiring.name(), Wiring.name(peer), remote);
        inbounds.welcomed(this);
    }

    /** A peer that listens at all addresses of its machine is reached at the one from which it has called. */
    private HostPort reachable(HostPort advertised) {
        InetAddress literal =
                advertised == null ? null : NetUtil.createInetAddressFromIpAddressString(advertised.host());
        return literal != null && literal.isAnyLocalAddress() && remote instanceof InetSocketAddress caller
                ? new HostPort(caller.getAddress().getHostAddress(), advertised.port())
                : advertised;
    }

    private HelloAnswer verdict(Hello hello) {
        Identity self = wiring.self();
        Member from = hello.from().member();
        if (hello.version() != Handshake.VERSION) {
            return HelloAnswer.OTHER_VERSION;
        } else if (hello.from().clusterId() != self.clusterId()) {
            return HelloAnswer.OTHER_CLUSTER;
        } else if (hello.to().nodeId() != self.member().nodeId()) {
            return HelloAnswer.OTHER_NODE;
        } else if (!hello.to().equals(self.member())) {
            return HelloAnswer.OTHER_DISK;
        } else if (from.nodeId() == self.member().nodeId()) {
            return HelloAnswer.SELF;
        }
        SslHandler tls = context.pipeline().get(SslHandler.class);
        boolean named = tls == null
                || wiring.security().mayBe(from.nodeId(), tls.engine().getSession());
        if (!named) {
            return HelloAnswer.NOT_ITS_CERTIFICATE;
        } else if (!wiring.admits(hello.from().capabilities())) {
            return HelloAnswer.OLDER_RELEASE;
        }
        return Founders.differ(hello.founders(), wiring.founding().digest())
                ? HelloAnswer.OTHER_FOUNDERS
                : HelloAnswer.WELCOME;
    }

    private void cut(ByteBuf in) {
        if (in.readableBytes() < FrameCodec.LENGTH_BYTES) {
            return;
        }
        if (in.getInt(in.readerIndex()) == 0) {
            in.skipBytes(SIGN_OF_LIFE_BYTES);
            answerSignOfLife();
            return;
        }
        try {
            in.getBytes(in.readerIndex(), length.clear());
            int bytes = FrameCodec.frameLength(length.flip());
            if (bytes > wiring.options().frameBytesMax()) {
                hostile("a frame of " + bytes + " bytes, where "
                        + wiring.options().frameBytesMax() + " are the most");
            } else if (in.readableBytes() >= bytes) {
                byte[] frame = new byte[bytes];
                in.readBytes(frame);
                take(ByteBuffer.wrap(frame));
            }
        } catch (FrameException e) {
            hostile(e.getMessage());
        }
    }

    private void take(ByteBuffer frame) throws FrameException {
        FrameHead head = FrameHead.decode(frame);
        if (!head.from().equals(peer)) {
            hostile("a frame in the name of somebody else");
        } else if (!head.to().equals(wiring.self().member())) {
            hostile("a frame for somebody else");
        } else if (!wiring.admits(capabilities)) {
            end(HelloAnswer.OLDER_RELEASE.sentence());
        } else {
            wiring.counters().framesReceived.increment();
            wiring.counters().bytesReceived.add(frame.remaining());
            if (!sink.accept(frame)) {
                pause();
            }
        }
    }

    /**
     * Does not reply to a peer that sends probes without reading the replies, so that replies do not accumulate in
     * memory.
     */
    private void answerSignOfLife() {
        if (context.channel().isWritable()) {
            context.writeAndFlush(Unpooled.wrappedBuffer(new byte[SIGN_OF_LIFE_BYTES]), context.voidPromise());
        }
    }

    private void pause() {
        paused = true;
        context.channel().config().setAutoRead(false);
    }

    /**
     * While paused, skips the superclass method, which would request another read if the last one produced no message.
     */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        if (paused) {
            discardSomeReadBytes();
            ctx.fireChannelReadComplete();
        } else {
            super.channelReadComplete(ctx);
        }
    }

    /** Continues reading after a pause. */
    void resume() {
        if (paused) {
            paused = false;
            lastReadNanos = System.nanoTime();
            context.channel().config().setAutoRead(true);
        }
    }

    private void closeIfSilent() {
        long silence = System.nanoTime() - lastReadNanos;
        if (!paused && silence > wiring.options().idleTimeout().toNanos()) {
            wiring.counters().timedOut.increment();
            end("nothing came for " + TimeUnit.NANOSECONDS.toMillis(silence) + " ms");
        }
    }

    private void hostile(String what) {
        wiring.counters().hostile.increment();
        complain(caller() + what, "cut off " + caller() + " at " + remote + ": " + what);
        end(what);
    }

    /** Rate-limited, because a refused peer keeps trying. */
    private void complain(String about, String words) {
        String host = remote instanceof InetSocketAddress address ? address.getHostString() : String.valueOf(remote);
        wiring.complaints().say(host + about, wiring.name() + ": " + words);
    }

    private String caller() {
        return peer == null ? "a stranger" : Wiring.name(peer);
    }

    /** Closes the connection, unless it has ended. */
    void end(String why) {
        if (!ended) {
            ended = true;
            LOG.debug("{}: closing the connection of {} at {}: {}", wiring.name(), caller(), remote, why);
            context.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        ended = true;
        timer.cancel(false);
        inbounds.left(this);
        super.channelInactive(ctx);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (peer == null && wiring.security() != null) {
            String why = Diagnosis.noTlsWithCaller(cause);
            complain("no TLS" + why, "no TLS with " + remote + ": " + why);
            wiring.counters().refused.increment();
        }
        end(Diagnosis.wordsOf(cause));
    }
}
