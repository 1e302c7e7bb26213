package dev.seaworthy.node.transport;

import dev.seaworthy.storage.platform.OperatingSystem;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;

/**
 * Selects Netty's TCP implementation for this process: native epoll if its library can be loaded, otherwise the JDK's
 * selectors. An event loop and its channels must use the same one. Works with Netty 4.1 and 4.2.
 */
@ApiStatus.Internal
public final class Sockets {
    private static final boolean EPOLL = loadEpoll();

    private Sockets() {}

    private static boolean loadEpoll() {
        if (!Epoll.isAvailable() && OperatingSystem.CURRENT == OperatingSystem.LINUX) {
            LoggerFactory.getLogger(Sockets.class)
                    .info(
                            "using the JDK's selectors, because epoll is unavailable: {}",
                            String.valueOf(Epoll.unavailabilityCause()));
        }
        return Epoll.isAvailable();
    }

    /** Creates so many event loops. */
    public static EventLoopGroup eventLoops(int count, ThreadFactory threads) {
        // For a conditional expression, javac 25 makes the verifier load their superclass, which Netty 4.1 lacks.
        if (EPOLL) {
            return new EpollEventLoopGroup(count, threads);
        }
        return new NioEventLoopGroup(count, threads);
    }

    /** Creates one event loop whose tasks cannot keep it from reading. Netty 4.1 divides the time by itself. */
    static EventLoopGroup replicaLoop(ThreadFactory threads) {
        try {
            Class.forName("io.netty.channel.IoHandlerFactory");
        } catch (ClassNotFoundException netty41) {
            return eventLoops(1, threads);
        }
        return TimeSlicedLoop.create(threads);
    }

    /** The I/O handlers of an event loop. Needs Netty 4.2. */
    public static IoHandlerFactory handlers() {
        return EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    /** The type of a connecting channel. */
    public static Class<? extends SocketChannel> client() {
        return EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /**
     * A connecting channel, not registered yet.
     *
     * @throws io.netty.channel.ChannelException if there is no file descriptor for it
     */
    static SocketChannel connecting() {
        return EPOLL ? new EpollSocketChannel() : new NioSocketChannel();
    }

    /**
     * A listening channel, not bound yet. If it cannot accept connections, because there are no file descriptors left,
     * they wait until it can.
     */
    public static ServerChannel server() {
        ServerChannel made = EPOLL ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        made.pipeline().addFirst(new AcceptPause());
        return made;
    }

    /** Prepares a listening channel, which sets up each connection that it accepts. */
    public static ServerBootstrap bootstrap(EventLoopGroup threads, Consumer<SocketChannel> setUp) {
        return new ServerBootstrap()
                .group(threads)
                .channelFactory(Sockets::server)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childHandler(initializer(setUp));
    }

    /** The handler that sets up a connection once it is registered. */
    static ChannelInitializer<SocketChannel> initializer(Consumer<SocketChannel> setUp) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                setUp.accept(channel);
            }
        };
    }

    /** Of the addresses at which a node listens, the one at which other machines most likely reach it at this port. */
    static InetAddress ipToAnnounce(Collection<InetSocketAddress> listening, int port) {
        Comparator<InetSocketAddress> remoteFirst =
                Comparator.comparing(it -> it.getAddress().isLoopbackAddress());
        return Collections.min(listening, remoteFirst.thenComparing(it -> it.getPort() != port))
                .getAddress();
    }

    /** Listens for members at all these addresses, or at none. The values are their names for an error message. */
    static List<Channel> bind(ServerBootstrap server, Map<InetSocketAddress, HostPort> addresses) throws IOException {
        List<Channel> channels = new ArrayList<>();
        for (Map.Entry<InetSocketAddress, HostPort> address : addresses.entrySet()) {
            ChannelFuture bound = server.bind(address.getKey()).awaitUninterruptibly();
            if (!bound.isSuccess()) {
                channels.forEach(it -> it.close().awaitUninterruptibly());
                throw Diagnosis.cannotListen(address.getValue(), "members", bound.cause());
            }
            channels.add(bound.channel());
        }
        return channels;
    }
}
