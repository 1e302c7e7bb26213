package dev.seaworthy.service.net;

import dev.seaworthy.client.GrpcProviders;
import dev.seaworthy.client.LoginInterceptor;
import dev.seaworthy.client.MemberChannel;
import dev.seaworthy.node.transport.Diagnosis;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.Sockets;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.http.HttpGateway;
import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Creates the servers and gRPC channels for clients, with TLS on both sides or in plaintext. */
public final class GrpcEndpoints {

    private static final int GREETING_SECONDS = 5;
    private static final int PING_SECONDS = 20;

    private static final int IDLE_MINUTES = 10;

    private GrpcEndpoints() {}

    /**
     * A channel to a member's endpoint for clients, which connects when it is first used.
     *
     * @throws IOException if the certificates cannot be read
     */
    public static ManagedChannel connect(HostPort address, Optional<TlsFiles> tls) throws IOException {
        return connect(address, tls, Optional.empty());
    }

    /** The same for a user. */
    public static ManagedChannel connect(HostPort address, Optional<TlsFiles> tls, Optional<LoginInterceptor> login)
            throws IOException {
        return connector(tls, login, null).apply(address);
    }

    /** The same on the given threads, instead of those that gRPC shares. */
    public static ManagedChannel connect(
            HostPort address, Optional<TlsFiles> tls, Optional<LoginInterceptor> login, EventLoopGroup threads)
            throws IOException {
        return connector(tls, login, threads).apply(address);
    }

    /**
     * Reads the certificates now, for channels to any addresses later.
     *
     * @param threads null for those that gRPC shares
     */
    public static Function<HostPort, ManagedChannel> connector(
            Optional<TlsFiles> tls, Optional<LoginInterceptor> login, EventLoopGroup threads) throws IOException {
        SslContext context = tls.isPresent() ? ClientTls.client(tls.get()) : null;
        return address -> {
            NettyChannelBuilder builder = channelTo(address, context);
            login.ifPresent(builder::intercept);
            if (threads != null) {
                builder.eventLoopGroup(threads).channelType(Sockets.client());
            }
            return builder.build();
        };
    }

    /** The same with gRPC's own form of certificates. */
    public static ManagedChannel connect(
            HostPort address, ChannelCredentials security, Optional<LoginInterceptor> login, EventLoopGroup threads) {
        GrpcProviders.registerMissing();
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address.host(), address.port(), security);
        MemberChannel.configure(builder);
        login.ifPresent(builder::intercept);
        return builder.eventLoopGroup(threads).channelType(Sockets.client()).build();
    }

    /** A channel from member to member. Its callbacks run on the threads of this group and must not block. */
    public static ManagedChannel connect(HostPort address, Optional<ClientTls> tls, EventLoopGroup threads) {
        return channelTo(address, tls.map(ClientTls::client).orElse(null))
                .keepAliveWithoutCalls(true)
                .eventLoopGroup(threads)
                .channelType(Sockets.client())
                .directExecutor()
                .build();
    }

    /** @param tls null for plaintext */
    private static NettyChannelBuilder channelTo(HostPort address, SslContext tls) {
        GrpcProviders.registerMissing();
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address.host(), address.port());
        MemberChannel.configure(builder);
        return tls == null ? builder.usePlaintext() : builder.sslContext(tls);
    }

    /**
     * Builds a server that listens on this address once started. A connection has {@value #GREETING_SECONDS} s for its
     * handshake. It is closed if it does not answer pings, and gracefully closed after {@value #IDLE_MINUTES} min
     * without calls. The caller limits the calls per connection.
     *
     * @param limit may be shared by several servers
     * @param http serves the connections that do not speak gRPC
     * @throws IOException if plaintext would leave the loopback interface without permission
     */
    public static NettyServerBuilder listen(
            HostPort address,
            Optional<ClientTls> tls,
            boolean plaintextAnywhere,
            EventLoopGroup threads,
            ConnectionLimit limit,
            HttpGateway http)
            throws IOException {
        InetSocketAddress where = Diagnosis.toListen(address, "clients");
        if (tls.isEmpty() && !where.getAddress().isLoopbackAddress() && !plaintextAnywhere) {
            throw new IOException("clients would be served at " + address
                    + " in plaintext, which is only done on the loopback interface: give certificates,"
                    + " or say that plaintext is wanted");
        }
        return NettyServerBuilder.forAddress(
                        where, http.serverCredentials(tls.map(ClientTls::clients), limit.handshakes()))
                .channelFactory(() -> limit.install(Sockets.server()))
                .addTransportFilter(limit.handshakes())
                .bossEventLoopGroup(threads)
                .workerEventLoopGroup(threads)
                // Services only decode requests and pass them on, without blocking. A thread per call would cost more.
                .directExecutor()
                .maxInboundMessageSize(http.limits().bytesMax())
                .maxInboundMetadataSize(HttpGateway.HEADERS_BYTES_MAX)
                .handshakeTimeout(GREETING_SECONDS, TimeUnit.SECONDS)
                .maxConnectionIdle(IDLE_MINUTES, TimeUnit.MINUTES)
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PING_SECONDS, TimeUnit.SECONDS)
                // The highest rate at which etcd's own tools can be configured to ping.
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
    }
}
