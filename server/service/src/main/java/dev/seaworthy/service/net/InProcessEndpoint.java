package dev.seaworthy.service.net;

import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** A gRPC server without a socket, which only its own process can call. Not thread-safe. */
public final class InProcessEndpoint implements AutoCloseable {
    private final LocalAddress address = new LocalAddress(UUID.randomUUID().toString());
    private final EventLoopGroup thread;
    /** Null until the start. */
    private Server server;

    /** Creates an endpoint that has not started. */
    public InProcessEndpoint(long nodeId) {
        thread = new MultiThreadIoEventLoopGroup(
                1, DaemonThreads.factory("seaworthy-in-process-" + nodeId), LocalIoHandler.newFactory());
    }

    /**
     * Starts the server with the services that {@code configure} adds, and returns a channel that the caller closes.
     */
    public ManagedChannel start(Consumer<ServerBuilder<?>> configure) throws IOException {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address)
                .channelType(LocalServerChannel.class)
                .bossEventLoopGroup(thread)
                .workerEventLoopGroup(thread)
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .directExecutor();
        configure.accept(builder);
        server = builder.build().start();
        return NettyChannelBuilder.forAddress(address)
                .channelType(LocalChannel.class, LocalAddress.class)
                .eventLoopGroup(thread)
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .overrideAuthority("in-process")
                .usePlaintext()
                .directExecutor()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .disableRetry()
                .build();
    }

    @Override
    public void close() {
        if (server != null) {
            server.shutdownNow();
        }
        Future<?> unused = thread.shutdownGracefully();
    }
}
