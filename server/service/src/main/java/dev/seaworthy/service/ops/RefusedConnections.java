package dev.seaworthy.service.ops;

import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.node.transport.Diagnosis;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.prometheus.metrics.core.metrics.Counter;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the connections of clients and operators' tools that fail in their handshake, mostly for lack of a valid
 * certificate: counts them by reason, and logs address and reason at a bounded rate. Connections that never send
 * anything are not reported: load balancers open them to see whether the port is open. Thread-safe.
 */
public final class RefusedConnections {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedConnections.class);

    private final Counter counter;
    private final Complaints complaints = new Complaints(System::nanoTime, LOG::warn);

    /** @param counter has the labels {@code port} and {@code reason} */
    RefusedConnections(Counter counter) {
        this.counter = counter;
    }

    /**
     * Watches an accepted connection. Must be called before anything that handles TLS is added to it.
     *
     * @param port the kind of peer that connects there: {@code clients}, {@code metrics}
     */
    public void watch(Channel made, String port) {
        made.pipeline().addLast(new FirstBytes(port));
    }

    /** Counts a connection that was closed at once, because too many are open. The caller logs that. */
    public void onLimitReached(String port) {
        counter.labelValues(port, "limit").inc();
    }

    /** Sees the first bytes of a connection, and leaves it. */
    private final class FirstBytes extends ChannelInboundHandlerAdapter {
        private final String port;

        FirstBytes(String port) {
            this.port = port;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object read) {
            SocketAddress from = context.channel().remoteAddress();
            SslHandler tls = context.pipeline().get(SslHandler.class);
            if (tls != null) {
                Future<Channel> _ = tls.handshakeFuture().addListener(done -> {
                    if (!done.isSuccess()) {
                        HandshakeFailure why = HandshakeFailure.of(done.cause());
                        onRefused(from, why, why.explain(done.cause()));
                    }
                });
            } else if (read instanceof ByteBuf bytes && bytes.readableBytes() >= 2 && Diagnosis.isTls(bytes)) {
                onRefused(from, HandshakeFailure.TLS, HandshakeFailure.TLS.description());
            }
            context.pipeline().remove(this);
            context.fireChannelRead(read);
        }

        private void onRefused(SocketAddress from, HandshakeFailure why, String words) {
            counter.labelValues(port, why.label()).inc();
            String host = from instanceof InetSocketAddress address ? address.getHostString() : String.valueOf(from);
            complaints.say(host + port + words, "refused " + from + " at the port for " + port + ": " + words);
        }
    }
}
