package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.InitialMembersDigest;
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
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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

    private final TransportContext transportContext;
    private final InboundConnections inbounds;
    private final FrameSink sink;
    private final JoinHandler joins;
    private final ByteBuffer length = ByteBuffer.allocate(FrameCodec.LENGTH_BYTES);
    private ChannelHandlerContext context;
    private SocketAddress remote;
    private Member peer;

    private Hello accepted;
    private boolean ended;
    private boolean joining;
    private boolean paused;
    private boolean hasRival;
    private long rivalSinceNanos;
    private int takenOver;
    private long takenOverSinceNanos;
    private long lastReadNanos = System.nanoTime();
    private ScheduledFuture<?> timer;

    InboundConnection(
            TransportContext transportContext, InboundConnections inbounds, FrameSink sink, JoinHandler joins) {
        this.transportContext = transportContext;
        this.inbounds = inbounds;
        this.sink = sink;
        this.joins = joins;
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

    /** Notes that another process claims to be the peer. Returns whether the peer was heard since an earlier claim. */
    boolean onRival() {
        boolean isAlive = hasRival && lastReadNanos - rivalSinceNanos > 0;
        hasRival = true;
        rivalSinceNanos = System.nanoTime();
        return isAlive;
    }

    /**
     * The address on which the peer says it listens, or null. A peer that listens at all addresses of its machine is
     * reached at the one from which it has called.
     */
    HostPort address() {
        return addressIn(accepted);
    }

    private HostPort addressIn(Hello hello) {
        HostPort advertised = hello.address();
        InetAddress literal =
                advertised == null ? null : NetUtil.createInetAddressFromIpAddressString(advertised.host());
        return literal != null && literal.isAnyLocalAddress() && remote instanceof InetSocketAddress peerName
                ? new HostPort(peerName.getAddress().getHostAddress(), advertised.port())
                : advertised;
    }

    /** The IP address at which the peer says it listens, or else from which it has connected, or null. */
    InetAddress ip() {
        return accepted.listenIp() == null && remote instanceof InetSocketAddress source
                ? source.getAddress()
                : accepted.listenIp();
    }

    /** The digest of the founders of the peer's cluster, or {@link InitialMembersDigest#UNKNOWN}. */
    long founders() {
        return accepted.founders();
    }

    /** The capabilities that the peer has announced. */
    int capabilities() {
        return accepted.from().capabilities();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        super.handlerAdded(ctx);
        context = ctx;
        remote = ctx.channel().remoteAddress();
        timer = ctx.executor()
                .schedule(
                        this::tooSlow,
                        transportContext.options().handshakeTimeout().toNanos(),
                        TimeUnit.NANOSECONDS);
        inbounds.onConnected(this);
    }

    private void tooSlow() {
        transportContext.counters().timedOut.increment();
        disconnect("no hello within the handshake timeout");
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        lastReadNanos = System.nanoTime();
        if (ended || joining) {
            in.skipBytes(in.readableBytes());
        } else if (peer == null) {
            readHello(in);
        } else {
            splitFrame(in);
        }
    }

    private void readHello(ByteBuf in) {
        try {
            if (in.readableBytes() >= Handshake.MAGIC_BYTES) {
                if (Diagnosis.isTls(in)) {
                    rejectPeer(Diagnosis.SPEAKS_TLS);
                    return;
                }
                Handshake.requireMagic(in.getLong(in.readerIndex()));
            }
            if (in.readableBytes() >= Handshake.HEAD_BYTES && in.readableBytes() >= Hello.bytes(in)) {
                answerHello(Hello.decode(in));
            }
        } catch (IllegalArgumentException e) {
            rejectPeer(e.getMessage());
        }
    }

    /** While it waits, the connection counts as one without a handshake, so the same timeout and limit apply. */
    private void answerJoin(Hello hello) {
        joining = true;
        Consumer<JoinReply> answer = reply ->
                transportContext.onLoop(() -> context.writeAndFlush(JoinQuery.answer(transportContext.self(), reply))
                        .addListener(ChannelFutureListener.CLOSE));
        SslHandler tls = context.pipeline().get(SslHandler.class);
        Optional<List<Long>> certified = tls == null
                ? Optional.of(List.of())
                : transportContext.security().allowedNodes(tls.engine().getSession());
        if (certified.isEmpty()) {
            answer.accept(JoinReply.Refused.NOT_CERTIFIED);
        } else if (hello.address() == null) {
            answer.accept(JoinReply.Refused.NOT_ADDED);
        } else {
            joins.onJoin(hello.address(), hello.from().member().diskId(), certified.get(), answer);
        }
    }

    private void answerHello(Hello hello) {
        if (hello.version() == Handshake.JOIN_QUERY) {
            answerJoin(hello);
            return;
        }
        HelloReply reply = validateHello(hello);
        ByteBuf answer = new Answer(Handshake.VERSION, reply, transportContext.self()).encode();
        if (hello.version() == Handshake.FORMATION_QUERY) {
            // The answer has this node's cluster id, which is all that the caller needs.
            ended = true;
            context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        if (reply != HelloReply.WELCOME) {
            transportContext.counters().refused.increment();
            String peerName = TransportContext.name(hello.from().member()) + " of cluster "
                    + hello.from().clusterId();
            warn(
                    peerName + reply,
                    "refused " + peerName + " from " + remote + ", which calls for " + TransportContext.name(hello.to())
                            + ": " + reply.description());
            ended = true;
            context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
            if (reply == HelloReply.OTHER_FOUNDERS && hello.leads()) {
                transportContext
                        .founding()
                        .contradicted(peerName + ", which leads a cluster that counts this node among its members: "
                                + reply.description());
            }
            return;
        }
        peer = hello.from().member();
        accepted = hello;
        timer.cancel(false);
        long every = transportContext.options().idleTimeout().toNanos();
        timer = context.executor().scheduleAtFixedRate(this::closeIfSilent, every, every, TimeUnit.NANOSECONDS);
        context.writeAndFlush(answer, context.voidPromise());
        transportContext.counters().accepted.increment();
        LOG.info("{}: {} connected from {}", transportContext.name(), TransportContext.name(peer), remote);
        inbounds.onHandshakeDone(this);
    }

    private HelloReply validateHello(Hello hello) {
        Identity self = transportContext.self();
        Member from = hello.from().member();
        if (hello.version() != Handshake.VERSION) {
            return HelloReply.OTHER_VERSION;
        } else if (hello.from().clusterId() != self.clusterId()) {
            return HelloReply.OTHER_CLUSTER;
        } else if (hello.to().nodeId() != self.member().nodeId()) {
            return HelloReply.OTHER_NODE;
        } else if (!hello.to().equals(self.member())) {
            return HelloReply.OTHER_DISK;
        } else if (from.nodeId() == self.member().nodeId()) {
            return HelloReply.SELF;
        }
        SslHandler tls = context.pipeline().get(SslHandler.class);
        boolean named = tls == null
                || transportContext.security().mayBe(from.nodeId(), tls.engine().getSession());
        if (!named) {
            return HelloReply.NOT_ITS_CERTIFICATE;
        } else if (!transportContext.isCompatible(hello.from().capabilities())) {
            return HelloReply.OLDER_RELEASE;
        }
        if (InitialMembersDigest.differ(
                hello.founders(), transportContext.founding().digest())) {
            return HelloReply.OTHER_FOUNDERS;
        }
        return inbounds.isRival(from, remote, addressIn(hello)) ? HelloReply.RUNS_TWICE : HelloReply.WELCOME;
    }

    private void splitFrame(ByteBuf in) {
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
            if (bytes > transportContext.options().frameBytesMax()) {
                rejectPeer("a frame of " + bytes + " bytes, where "
                        + transportContext.options().frameBytesMax() + " are the most");
            } else if (in.readableBytes() >= bytes) {
                byte[] frame = new byte[bytes];
                in.readBytes(frame);
                onFrame(ByteBuffer.wrap(frame));
            }
        } catch (FrameException e) {
            rejectPeer(e.getMessage());
        }
    }

    private void onFrame(ByteBuffer frame) throws FrameException {
        FrameHead head = FrameHead.decode(frame);
        if (!head.from().equals(peer)) {
            rejectPeer("a frame with another sender's identity");
        } else if (!head.to().equals(transportContext.self().member())) {
            rejectPeer("a frame for another recipient");
        } else if (!transportContext.isCompatible(capabilities())) {
            disconnect(HelloReply.OLDER_RELEASE.description());
        } else {
            transportContext.counters().framesReceived.increment();
            transportContext.counters().bytesReceived.add(frame.remaining());
            transportContext.counters().observer.onReceived(peer.nodeId(), frame.remaining());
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
        if (!paused && silence > transportContext.options().idleTimeout().toNanos()) {
            transportContext.counters().timedOut.increment();
            disconnect("nothing came for " + TimeUnit.NANOSECONDS.toMillis(silence) + " ms");
        }
    }

    private void rejectPeer(String what) {
        transportContext.counters().hostile.increment();
        warn(peerName() + what, "cut off " + peerName() + " at " + remote + ": " + what);
        disconnect(what);
    }

    /** Rate-limited, because a refused peer keeps trying. */
    private void warn(String about, String words) {
        String host = remote instanceof InetSocketAddress address ? address.getHostString() : String.valueOf(remote);
        transportContext.complaints().say(host + about, transportContext.name() + ": " + words);
    }

    private String peerName() {
        return peer == null ? "a stranger" : TransportContext.name(peer);
    }

    /** Closes the connection, unless it has ended. */
    void disconnect(String why) {
        if (!ended) {
            ended = true;
            LOG.debug("{}: closing the connection of {} at {}: {}", transportContext.name(), peerName(), remote, why);
            context.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        ended = true;
        timer.cancel(false);
        inbounds.onClosed(this);
        super.channelInactive(ctx);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (peer == null && transportContext.security() != null) {
            String why = Diagnosis.noTlsWithCaller(cause);
            warn("no TLS" + why, "no TLS with " + remote + ": " + why);
            transportContext.counters().refused.increment();
        }
        disconnect(Diagnosis.wordsOf(cause));
    }
}
