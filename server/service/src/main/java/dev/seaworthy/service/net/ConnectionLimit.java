package dev.seaworthy.service.net;

import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.ops.RefusedConnections;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import java.net.SocketAddress;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the number of a server's open connections, also by the file descriptors of the process. At the limit, the
 * oldest connection that has not completed its handshake is closed in favour of a new one; if there is none, the new
 * one is closed. Thread-safe.
 */
public final class ConnectionLimit {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

    private static final int CONNECTIONS_EXPECTED = 4_096;
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The two ends of a connection, by which gRPC names it as well. */
    private record AddressPair(SocketAddress local, SocketAddress remote) {}

    private final int connectionsMax;
    private final FileDescriptors descriptors;
    private final RefusedConnections refused;
    /** The connections that have not completed their handshake, oldest first. */
    private final Map<AddressPair, Channel> newcomers = new LinkedHashMap<>();

    private int open;
    private long lastWarningNanos = System.nanoTime() - WARNING_NANOS;

    /** Returns a limit for this process, which reports to these metrics. May be called once for each. */
    public static ConnectionLimit of(int connectionsMax, Meters meters) {
        // Only a limit of files that is too low for any use deserves a warning, however large the heap is.
        FileDescriptors.OF_PROCESS.warnIfFewerThan(Math.min(connectionsMax, CONNECTIONS_EXPECTED));
        ConnectionLimit limit =
                new ConnectionLimit(connectionsMax, FileDescriptors.OF_PROCESS, meters.refusedConnections());
        meters.gauge("seaworthy_client_connections", "Open connections of clients.", limit::open);
        meters.gauge("seaworthy_client_connections_max", "The limit on connections of clients.", () -> connectionsMax);
        return limit;
    }

    /** @param refused is notified of all connections */
    public ConnectionLimit(int connectionsMax, FileDescriptors descriptors, RefusedConnections refused) {
        this.refused = refused;
        this.connectionsMax = connectionsMax;
        this.descriptors = descriptors;
    }

    /** Makes a listening channel keep to this limit, and returns it. */
    ServerChannel install(ServerChannel listening) {
        listening.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                Channel made = (Channel) accepted;
                if (tryAdmit(made)) {
                    refused.watch(made, "clients");
                    context.fireChannelRead(made);
                } else {
                    refused.onLimitReached("clients");
                    // It has no event loop yet.
                    made.unsafe().closeForcibly();
                }
            }
        });
        return listening;
    }

    /** Notices which connections have completed their handshake. */
    ServerTransportFilter handshakes() {
        return new ServerTransportFilter() {
            @Override
            public Attributes transportReady(Attributes connection) {
                onHandshakeDone(new AddressPair(
                        connection.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR),
                        connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
                return connection;
            }
        };
    }

    private synchronized int open() {
        return open;
    }

    private synchronized void onHandshakeDone(AddressPair connection) {
        newcomers.remove(connection);
    }

    private synchronized boolean tryAdmit(Channel made) {
        boolean hasRoom = open < connectionsMax && descriptors.hasSome();
        if (!hasRoom) {
            boolean replaces = closeOldestNewcomer();
            logLimitReached(made.localAddress(), replaces);
            if (!replaces) {
                return false;
            }
        }
        AddressPair ends = new AddressPair(made.localAddress(), made.remoteAddress());
        open++;
        descriptors.onOpened();
        newcomers.put(ends, made);
        ChannelFuture _ = made.closeFuture().addListener(closed -> onClosed(ends, made));
        return true;
    }

    private synchronized void onClosed(AddressPair ends, Channel made) {
        open--;
        descriptors.onClosed();
        newcomers.remove(ends, made);
    }

    private boolean closeOldestNewcomer() {
        Iterator<Channel> all = newcomers.values().iterator();
        if (!all.hasNext()) {
            return false;
        }
        Channel oldest = all.next();
        all.remove();
        // Not through its handlers, which would say goodbye and wait for an answer.
        oldest.eventLoop().execute(() -> oldest.unsafe().close(oldest.voidPromise()));
        return true;
    }

    private void logLimitReached(SocketAddress at, boolean replaces) {
        long now = System.nanoTime();
        if (now - lastWarningNanos < WARNING_NANOS) {
            return;
        }
        lastWarningNanos = now;
        LOG.warn(
                "{} clients are connected to {}{}: {}",
                open,
                at,
                open < connectionsMax
                        ? ", and the process may open only " + descriptors.most() + " files (ulimit -n)"
                        : ", which is the limit (max-connections)",
                replaces
                        ? "new ones take the places of those that have not completed their handshake"
                        : "no more are let in");
    }
}
