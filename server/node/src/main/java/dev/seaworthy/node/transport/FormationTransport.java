package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.formation.Formation;
import dev.seaworthy.engine.formation.PeerReply;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peer port of a node without data. It carries the queries of {@link Formation} and requests to join, one per
 * connection, with the same TLS and plaintext rules as the transport of a running member. Internal to the node.
 * Thread-safe.
 */
// Failed writes and closes are reported by events of the channel.
@SuppressWarnings("FutureReturnValueIgnored")
@ApiStatus.Internal
public final class FormationTransport implements AutoCloseable {
    /** The node id of a node that joins, for which the cluster checks the certificate. */
    public static final long UNKNOWN_NODE = 0;

    private static final Logger LOG = LoggerFactory.getLogger(FormationTransport.class);

    /** How many host names may be looked up at a time. */
    private static final int LOOKUPS_MAX = 64;

    private static final long CLOSE_SECONDS = 5;

    private final long nodeId;
    private final PeerTls tls;
    private final QueryClient queries;
    private final EventLoopGroup loop;
    private final ExecutorService lookups;
    private final Complaints complaints = new Complaints(System::nanoTime, LOG::warn);
    /** The open incoming connections, oldest first. Used only by the loop. */
    private final Set<Channel> callers = new LinkedHashSet<>();

    private volatile PeerReply.Forming published;
    private volatile Consumer<Call> calls = _ -> {};

    /**
     * A running member has asked for another one at this port.
     *
     * @param address that of the caller; null if it has not named one
     */
    public record Call(long callerId, long clusterId, HostPort address, Member called) {}

    /**
     * Starts to listen.
     *
     * @param files the certificates, or null for plaintext
     * @throws IOException if it cannot listen there, or the certificates are unreadable or belong to another node
     * @throws IllegalArgumentException if plaintext would leave the loopback interface without permission
     */
    public FormationTransport(
            long nodeId, HostPort listen, TlsFiles files, boolean plaintextAnywhere, PeerPortOptions port)
            throws IOException {
        this.nodeId = nodeId;
        TransportSecurity security = new TransportSecurity(files, plaintextAnywhere, port);
        Map<InetSocketAddress, HostPort> where = security.listenAddresses(listen);
        if (nodeId != UNKNOWN_NODE) {
            security.requireCertificateOf(nodeId);
        }
        tls = files == null ? null : PeerTls.load(files, port, Runnable::run);
        lookups = LookupThreads.create(nodeId, LOOKUPS_MAX);
        loop = Sockets.eventLoops(1, DaemonThreads.factory("seaworthy-formation-" + nodeId));
        queries = new QueryClient(tls, plaintextAnywhere, loop, lookups);
        try {
            Sockets.bind(Sockets.bootstrap(loop, this::accept), where);
        } catch (IOException e) {
            close();
            throw e;
        }
        if (tls != null && nodeId != UNKNOWN_NODE) {
            long every = files.reload().toNanos();
            loop.scheduleWithFixedDelay(() -> tls.reloadIfChanged(nodeId), every, every, TimeUnit.NANOSECONDS);
        }
    }

    /** Answers all queries with this from now on. */
    public void publish(PeerReply.Forming reply) {
        published = reply;
    }

    /** Passes the calls of running members to a listener, which must not block. */
    public void onCall(Consumer<Call> listener) {
        calls = listener;
    }

    /** Queries a peer at all addresses of its host. The result is the first answer, or else the last failure. */
    public CompletableFuture<PeerReply> query(long peerId, HostPort address) {
        return queries.send(new FormationQuery(nodeId, peerId), address);
    }

    /** Asks the member at {@code peer} to admit a disk as the member at {@code self}. The future never fails. */
    public CompletableFuture<JoinReply> join(HostPort peer, HostPort self, long diskId) {
        return queries.send(new JoinQuery(self, diskId), peer);
    }

    /** Closes the port and all connections, and waits until that is done. */
    @Override
    public void close() {
        lookups.shutdownNow();
        loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private void accept(SocketChannel channel) {
        QueryClient.closeAfterRound(channel);
        callers.add(channel);
        channel.closeFuture().addListener(closed -> callers.remove(channel));
        if (callers.size() > TransportOptions.DEFAULT.strangersMax()) {
            callers.iterator().next().close();
        }
        if (tls != null) {
            channel.pipeline().addLast(tls.server(channel.alloc()));
        }
        channel.pipeline().addLast(new FormationResponder(() -> published, this::onHello, tls != null, complaints));
    }

    private void onHello(Handshake.Hello hello) {
        calls.accept(new Call(hello.from().member().nodeId(), hello.from().clusterId(), hello.address(), hello.to()));
    }
}
