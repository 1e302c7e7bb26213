package dev.seaworthy.service.ops;

import dev.seaworthy.node.transport.Diagnosis;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.Sockets;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP/1.1 server for operators' tools. It takes one request per connection, without a body. Its cost is bounded
 * for any callers: {@link OpsConnections} limits the number of connections and their duration.
 */
final class OpsServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OpsServer.class);
    private static final int LINE_BYTES_MAX = 4_096;
    private static final int HEADERS_BYTES_MAX = 8_192;
    private static final int CHUNK_BYTES_MAX = 8_192;
    private static final int BACKLOG = 64;
    private static final long CLOSE_SECONDS = 2;

    private final EventLoopGroup group;
    private final Channel server;

    /**
     * Starts to listen.
     *
     * @param tls the TLS context, or null for plaintext
     * @throws IOException if it cannot listen there
     */
    OpsServer(HostPort listen, SslContext tls, PageProvider pages, RefusedConnections refused) throws IOException {
        // First, because it may fail, and nothing is open yet.
        InetSocketAddress where = Diagnosis.toListen(listen, "metrics and probes");
        group = Sockets.eventLoops(1, DaemonThreads.factory("seaworthy-ops"));
        OpsConnections connections = new OpsConnections();
        Consumer<SocketChannel> setUp = channel -> {
            connections.onOpened(channel);
            refused.watch(channel, "metrics");
            if (tls != null) {
                channel.pipeline().addLast(tls.newHandler(channel.alloc()));
            }
            HttpServerCodec codec = new HttpServerCodec(HttpConventions.decoderConfig(LINE_BYTES_MAX, HEADERS_BYTES_MAX)
                    .setMaxChunkSize(CHUNK_BYTES_MAX));
            channel.pipeline().addLast(codec, new HttpObjectAggregator(0), new OpsRequest(connections, pages));
        };
        ChannelFuture bound = Sockets.bootstrap(group, setUp)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .bind(where)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            shutDown();
            throw Diagnosis.cannotListen(listen, "metrics and probes", bound.cause());
        }
        server = bound.channel();
        LOG.info("probes and metrics at {}, {}", listenAddress(), tls == null ? "plaintext" : "TLS");
    }

    /** The address on which it listens. */
    HostPort listenAddress() {
        InetSocketAddress address = (InetSocketAddress) server.localAddress();
        return new HostPort(address.getAddress().getHostAddress(), address.getPort());
    }

    @Override
    public void close() {
        server.close().awaitUninterruptibly();
        shutDown();
    }

    private void shutDown() {
        group.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
