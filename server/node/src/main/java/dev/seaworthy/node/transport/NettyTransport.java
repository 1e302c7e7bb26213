package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.BundleTransport;
import dev.seaworthy.engine.host.InitialMembersDigest;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.link.SendQueue;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends frames over TCP. Two nodes are linked by one connection in each direction, made by the sending side. All
 * connections are served by one thread. The package description covers guarantees and security.
 *
 * <p>All methods may be called from any thread.
 */
// Failed writes and closes are reported by events of the channel.
@SuppressWarnings("FutureReturnValueIgnored")
@ApiStatus.Internal
public final class NettyTransport implements PeerNetwork, Transport, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NettyTransport.class);

    private static final long UNUSED_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long CLOSE_SECONDS = 5;
    private static final long TEND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long DISCOVER_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** How many host names may be looked up at a time; each lookup can take as long as the operating system lets it. */
    private static final int LOOKUPS_MAX = 32;

    private final EventLoopGroup group;
    private final ExecutorService lookups;
    private final ScheduledExecutorService reloads;
    private final ExecutorService handshakes;
    private final PeerAddressBook addressBook = new PeerAddressBook();
    private final Map<Member, PeerLink> links = new ConcurrentHashMap<>();
    private final TransportContext transportContext;
    private final InboundConnections inbounds;
    private final List<Channel> servers;
    private final HostPort listening;
    /** Whether to {@link #discoverMembers}. Used only by the transport's thread. */
    private boolean discovers;

    private volatile boolean closed;
    private volatile JoinHandler joins = JoinHandler.NONE;

    /**
     * Starts to listen, and advertises the address it listens on.
     *
     * @see #NettyTransport(Identity, HostPort, HostPort, TransportSecurity, TransportOptions, FrameSink)
     */
    public NettyTransport(
            Identity self, HostPort listen, TransportSecurity security, TransportOptions options, FrameSink sink)
            throws IOException {
        this(self, listen, null, security, options, sink);
    }

    /**
     * Starts to listen.
     *
     * @param self this node's identity
     * @param listen the address to listen on; port 0 selects a free one
     * @param advertised the address at which other members reach this node; null for the one it listens on
     * @param security TLS or plaintext
     * @param sink receives the frames
     * @throws IOException if it cannot listen there or the certificates cannot be read
     * @throws IllegalArgumentException if plaintext would leave the loopback interface without permission
     */
    public NettyTransport(
            Identity self,
            HostPort listen,
            HostPort advertised,
            TransportSecurity security,
            TransportOptions options,
            FrameSink sink)
            throws IOException {
        this(self, listen, advertised, security, options, sink, Founding.UNKNOWN);
    }

    /**
     * Starts to listen, and refuses nodes whose cluster began with other members.
     *
     * @param founding what this node knows of these members
     * @see #NettyTransport(Identity, HostPort, HostPort, TransportSecurity, TransportOptions, FrameSink)
     */
    public NettyTransport(
            Identity self,
            HostPort listen,
            HostPort advertised,
            TransportSecurity security,
            TransportOptions options,
            FrameSink sink,
            Founding founding)
            throws IOException {
        Map<InetSocketAddress, HostPort> where = security.listenAddresses(listen);
        long nodeId = self.member().nodeId();
        handshakes = Executors.newSingleThreadExecutor(DaemonThreads.factory("seaworthy-tls-" + nodeId));
        PeerTls tls = security.isEncrypted() ? PeerTls.load(security.files(), security.port(), handshakes) : null;
        lookups = LookupThreads.create(nodeId, LOOKUPS_MAX);
        reloads = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("seaworthy-reload-" + nodeId));
        // Not a daemon thread: the process lives as long as one of its nodes.
        ThreadFactory threads = work -> new Thread(work, "seaworthy-node-" + nodeId);
        group = Sockets.replicaLoop(threads);
        EventLoop loop = group.next();
        AtomicReference<HostPort> callBack = new AtomicReference<>(advertised);
        transportContext = new TransportContext(
                self,
                founding,
                new AtomicReference<>(() -> Capabilities.NONE),
                options,
                tls,
                security.plaintextAnywhere(),
                loop,
                lookups,
                callBack,
                Sockets.ipToAnnounce(where.keySet(), advertised == null ? listen.port() : advertised.port()),
                addressBook,
                new TransportCounters(),
                new Complaints(System::nanoTime, LOG::warn));
        inbounds = new InboundConnections(transportContext, this::onAddressAdvertised);
        ServerBootstrap server = Sockets.bootstrap(loop, made -> accept(made, sink));
        try {
            servers = Sockets.bind(server.childOption(ChannelOption.TCP_NODELAY, true), where);
        } catch (IOException e) {
            end();
            throw e;
        }
        listening = HostPort.of((InetSocketAddress) servers.get(0).localAddress());
        // The name, if there is one: a certificate may have no addresses.
        callBack.compareAndSet(null, new HostPort(listen.host(), listening.port()));
        loop.scheduleAtFixedRate(this::maintainLinks, TEND_NANOS, TEND_NANOS, TimeUnit.NANOSECONDS);
        loop.scheduleWithFixedDelay(() -> inbounds.reportTo(joins), TEND_NANOS, TEND_NANOS, TimeUnit.NANOSECONDS);
        loop.scheduleWithFixedDelay(this::queryAddresses, DISCOVER_NANOS, DISCOVER_NANOS, TimeUnit.NANOSECONDS);
        if (tls != null) {
            long every = security.files().reload().toNanos();
            reloads.scheduleWithFixedDelay(() -> tls.reloadIfChanged(nodeId), every, every, TimeUnit.NANOSECONDS);
        }
        LOG.info(
                "{}: listening at {}, {}",
                transportContext.name(),
                listening,
                tls == null ? "plaintext" : tls.isOptional() ? "TLS or plaintext" : "TLS");
    }

    private void accept(SocketChannel made, FrameSink sink) {
        if (transportContext.security() != null) {
            made.pipeline().addLast(transportContext.security().server(made.alloc()));
        }
        made.pipeline().addLast(new InboundConnection(transportContext, inbounds, sink, joins));
    }

    /** Passes the requests to join to this handler, on connections that are accepted from now on. */
    @Override
    public void serveJoins(JoinHandler handler) {
        joins = handler;
    }

    /** Reports the traffic to this observer from now on. */
    public void observe(PeerObserver observer) {
        transportContext.counters().observer = observer;
        if (transportContext.security() != null) {
            observer.onEncrypted(transportContext.security()::expiry);
        }
    }

    /** The address on which this node listens. */
    @Override
    public HostPort listening() {
        return listening;
    }

    /**
     * Replaces the addresses on which the nodes of the cluster listen, and closes connections to outdated ones. A node
     * without an address here is reached at the address it advertises, while it is connected: a member that was away
     * does not know which nodes have joined in the meantime, and one of them may be the leader.
     */
    public void addresses(Map<Long, HostPort> now) {
        addresses(now, Map.of());
    }

    /**
     * Replaces the addresses of the nodes, which may be outdated for some.
     *
     * @param now the address on which each node should listen
     * @param otherwise where to look for a node that does not answer there. If it is not there either, this node uses
     *     the address that the other one advertises, while it is connected
     */
    @Override
    public void addresses(Map<Long, HostPort> now, Map<Long, HostPort> otherwise) {
        addressBook.replace(now, otherwise);
        transportContext.onLoop(() -> links.values().forEach(PeerLink::onAddressesChanged));
    }

    /**
     * From now on, exchanges no frame with a peer that lacks some of the {@link Capabilities} that the supplier gives
     * at that moment. The supplier is called on the transport's thread, for every frame, and must not block.
     */
    public void require(IntSupplier capabilities) {
        transportContext.required().set(Objects.requireNonNull(capabilities, "capabilities"));
    }

    /**
     * Stays connected to these peers, even if there is nothing to send. Followers would otherwise connect to each other
     * only when their leader has failed, which delays the election, and would notice only then that they cannot.
     */
    @Override
    public void stayConnected(Collection<Member> members) {
        List<Member> wanted = List.copyOf(members);
        transportContext.onLoop(() -> {
            discovers = false;
            if (!closed) {
                wanted.forEach(it -> links.computeIfAbsent(it, peer -> new PeerLink(transportContext, peer)));
                links.forEach((peer, link) -> link.setKeepConnected(wanted.contains(peer)));
            }
        });
    }

    @Override
    public void onMemberWith(Collection<Member> others) {
        if (transportContext.security() != null) {
            transportContext
                    .security()
                    .members()
                    .onPeers(others.stream().map(Member::nodeId).toList());
        }
    }

    /**
     * Connects to the members at all known addresses, until {@link #stayConnected} is called. For a node without a
     * configuration, which lacks the disk ids that a handshake requires.
     */
    @Override
    public void discoverMembers() {
        transportContext.onLoop(() -> discovers = true);
    }

    private void queryAddresses() {
        if (!discovers) {
            return;
        }
        QueryClient queries = new QueryClient(
                transportContext.security(), transportContext.plaintextAnywhere(), transportContext.loop(), lookups);
        addressBook
                .known()
                .forEach((node, address) -> queries.send(new IdentityQuery(transportContext.self(), node), address)
                        .thenAccept(found -> found.ifPresent(member -> onDiscovered(member, address))));
    }

    /** Runs on the transport's thread. The settings of a joining node may have the address under another node id. */
    private void onDiscovered(Member member, HostPort address) {
        if (discovers && !closed) {
            addressBook.advertised(member.nodeId(), address);
            links.computeIfAbsent(member, peer -> new PeerLink(transportContext, peer))
                    .setKeepConnected(true);
        }
    }

    /**
     * This node follows a leader. If it does not know which members the cluster began with, it learns that from the
     * leader. Must be called on the transport's {@link #thread}.
     */
    @Override
    public void follows(long leaderId) {
        if (transportContext.founding().digest() == InitialMembersDigest.UNKNOWN) {
            long announced = inbounds.foundersOf(leaderId);
            if (announced != InitialMembersDigest.UNKNOWN) {
                reloads.execute(() -> transportContext.founding().learn(announced));
            }
        }
    }

    /** A member has advertised its address: frames waiting for it need not wait for the end of a pause. */
    private void onAddressAdvertised(Member member) {
        PeerLink link = links.get(member);
        if (link != null) {
            link.onAddressesChanged();
        }
    }

    @Override
    public void send(Member to, ByteBuffer[] frame) {
        enqueue(to, queue -> queue.add(() -> frame));
    }

    /** The transport for a host of many groups that runs on {@link #thread}. Not part of the supported API. */
    public BundleTransport bundles() {
        return (to, items, bundler) -> enqueue(to, queue -> queue.add(items, bundler));
    }

    private void enqueue(Member to, Consumer<SendQueue> addition) {
        if (!closed) {
            links.computeIfAbsent(to, peer -> new PeerLink(transportContext, peer))
                    .send(addition);
        }
    }

    /** The thread that serves all connections. Work done there handles frames without a thread switch. */
    @Override
    public EventExecutor thread() {
        return transportContext.loop();
    }

    /** Continues reading after {@link FrameSink#accept} has returned false. */
    @Override
    public void resume() {
        transportContext.onLoop(inbounds::resume);
    }

    /** The state of the transport now. */
    @Override
    public TransportStatus status() {
        return transportContext
                .counters()
                .toStatus(
                        inbounds.members(),
                        links.values().stream().map(PeerLink::status).toList());
    }

    /** Closes all connections and waits until that is done. Further calls have no effect. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        servers.forEach(it -> it.close().awaitUninterruptibly());
        transportContext
                .loop()
                .submit(() -> {
                    links.values().forEach(PeerLink::close);
                    inbounds.closeAll();
                })
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        end();
    }

    private void end() {
        group.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        lookups.shutdownNow();
        reloads.shutdownNow();
        handshakes.shutdownNow();
    }

    /**
     * Maintains all links, and closes those that are no longer used, such as those to removed members. A frame sent to
     * one of these at the same moment is lost.
     */
    private void maintainLinks() {
        long since = System.nanoTime() - UNUSED_NANOS;
        links.forEach((member, link) -> {
            try {
                if (link.isUnusedSince(since) && links.remove(member, link)) {
                    link.close();
                } else {
                    link.maintain();
                }
            } catch (RuntimeException | Error e) {
                // There is no memory, or the log is out of order. This task must go on: it comes again in a moment.
            }
        });
    }
}
