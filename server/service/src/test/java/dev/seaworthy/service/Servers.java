package dev.seaworthy.service;

import dev.seaworthy.client.LoginInterceptor;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthenticateRequest;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.http.HttpGateway;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.ops.OpsOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A cluster of servers in this JVM, with loopback sockets, and channels to them. */
final class Servers implements AutoCloseable {
    static final long CLUSTER = 77;
    static final Duration DEFAULT_TIMEOUT = new ServerSettings().attemptTimeout;
    private static final int PORTS = 1_000;
    private static final int FIRST_PORT = 15_000 + Integer.getInteger("seaworthy.fork", 0) % 15 * PORTS;
    private static final AtomicInteger PORTS_TRIED =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(PORTS));

    private final Path home;
    private final Duration requestTimeout;
    private final Optional<TlsFiles> tls;
    private final boolean clientsWithoutCertificate;
    private final Supplier<StateMachine> application;
    private final TreeMap<Long, HostPort> peers = new TreeMap<>();
    private final TreeMap<Long, HostPort> clients = new TreeMap<>();
    private final TreeMap<Long, KvServer> running = new TreeMap<>();
    private final TreeMap<Long, ManagedChannel> channels = new TreeMap<>();

    Servers(Path home, int nodes, Duration requestTimeout) throws IOException {
        this(home, nodes, requestTimeout, Optional.empty());
    }

    /** @param tls the certificates of all members and of the clients created here */
    Servers(Path home, int nodes, Duration requestTimeout, Optional<TlsFiles> tls) throws IOException {
        this(home, nodes, requestTimeout, tls, false);
    }

    /**
     * @param tls the certificates of all members and of the clients created here
     * @param clientsWithoutCertificate whether other clients need none
     */
    Servers(Path home, int nodes, Duration requestTimeout, Optional<TlsFiles> tls, boolean clientsWithoutCertificate)
            throws IOException {
        this(home, nodes, requestTimeout, tls, clientsWithoutCertificate, null);
    }

    /** @param application the state machine beside the store; null for none */
    Servers(
            Path home,
            int nodes,
            Duration requestTimeout,
            Optional<TlsFiles> tls,
            boolean clientsWithoutCertificate,
            Supplier<StateMachine> application)
            throws IOException {
        this(home, nodes, requestTimeout, tls, clientsWithoutCertificate, application, nodes);
    }

    /** @param started how many of the nodes are started, from the first on */
    Servers(
            Path home,
            int nodes,
            Duration requestTimeout,
            Optional<TlsFiles> tls,
            boolean clientsWithoutCertificate,
            Supplier<StateMachine> application,
            int started)
            throws IOException {
        this.application = application;
        this.clientsWithoutCertificate = clientsWithoutCertificate;
        this.tls = tls;
        this.home = home;
        this.requestTimeout = requestTimeout;
        List<Member> members = new ArrayList<>();
        List<ServerSocket> held = new ArrayList<>();
        for (long node = 1; node <= nodes; node++) {
            members.add(new Member(node, 10 * node + 1));
            peers.put(node, free(held));
            clients.put(node, free(held));
        }
        for (Member member : members) {
            RaftNode.format(data(member.nodeId()), CLUSTER, member, Configuration.ofVoters(members));
        }
        for (ServerSocket socket : held) {
            socket.close();
        }
        for (Member member : members.subList(0, started)) {
            start(member.nodeId());
        }
    }

    /**
     * Finds a free port below the range for outgoing connections, one of which could take it while its node is stopped.
     * For the same reason, JVMs that run tests side by side have ranges of their own.
     */
    private static HostPort free(List<ServerSocket> held) {
        while (true) {
            int port = FIRST_PORT + PORTS_TRIED.getAndIncrement() % PORTS;
            try {
                held.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
                return new HostPort("127.0.0.1", port);
            } catch (IOException taken) {
                // Try another one.
            }
        }
    }

    Path data(long node) {
        return home.resolve("node-" + node);
    }

    void start(long node) throws IOException {
        start(node, application);
    }

    void start(long node, Supplier<StateMachine> machine) throws IOException {
        start(node, _ -> {}, machine);
    }

    void start(long node, Consumer<ServerSettings> tuning, Supplier<StateMachine> machine) throws IOException {
        ServerSettings settings = options(node, tls, clients.get(node), false);
        if (machine != null) {
            settings.machine = new UserMachine.InMemory(machine.get());
        }
        tuning.accept(settings);
        running.put(node, KvServer.start(settings));
    }

    /** For the only member of a cluster, on free ports. */
    static ServerSettings alone(Path data) {
        ServerSettings settings = new ServerSettings();
        settings.directory = data;
        settings.attemptTimeout = Duration.ofSeconds(20);
        settings.version = "test";
        return settings;
    }

    /** The sum of the series of a gauge, or of a counter without its suffix. */
    static double metric(KvServer server, String name) {
        return server.metrics().collect().stream()
                .filter(it -> it.getMetadata().getName().equals(name))
                .flatMap(it -> it.getDataPoints().stream())
                .mapToDouble(it -> it instanceof GaugeDataPointSnapshot gauge
                        ? gauge.getValue()
                        : ((CounterDataPointSnapshot) it).getValue())
                .sum();
    }

    KvServer server(long node) {
        return running.get(node);
    }

    /** Reserves a free address on which a node will listen for the other members. */
    HostPort freePeer(long node) throws IOException {
        return reserve(peers, node);
    }

    private static HostPort reserve(TreeMap<Long, HostPort> addresses, long node) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        addresses.put(node, free(held));
        held.get(0).close();
        return addresses.get(node);
    }

    /** Gives a stopped node other addresses, which the configuration files used from now on contain. */
    void move(long node) throws IOException {
        ManagedChannel old = channels.remove(node);
        if (old != null) {
            old.shutdownNow();
        }
        reserve(peers, node);
        reserve(clients, node);
    }

    /** Starts a node that was added to the cluster, with the disk id it was given. */
    void join(dev.seaworthy.etcd.Member added) throws IOException {
        reserve(clients, added.getID());
        Member member = new Member(added.getID(), added.getDiskID());
        RaftNode.format(data(added.getID()), CLUSTER, member, Configuration.NONE);
        start(added.getID());
    }

    /** Removes a node from the configuration files used from now on, as if they were older than the node. */
    void forget(long node) {
        peers.remove(node);
        clients.remove(node);
    }

    ServerSettings options(long node, Optional<TlsFiles> tls, HostPort listenClient, boolean plaintextAnywhere) {
        ServerSettings settings = alone(data(node));
        settings.listenPeer = peers.get(node);
        settings.peers = Map.copyOf(peers);
        settings.clients = Map.copyOf(clients);
        settings.tls = tls;
        settings.plaintextAnywhere = plaintextAnywhere;
        settings.attemptTimeout = requestTimeout;
        settings.ops = Optional.of(new OpsOptions(HostPort.anyLoopback(), false));
        settings.clientEndpoints = ClientEndpoints.of(
                listenClient,
                tls,
                clientsWithoutCertificate ? ClientCertificates.OPTIONAL : ClientCertificates.REQUIRED);
        return settings;
    }

    void stop(long node) {
        running.remove(node).close();
    }

    HostPort address(long node) {
        return clients.get(node);
    }

    /** The address on which a node listens for the other members. */
    HostPort peer(long node) {
        return peers.get(node);
    }

    List<HostPort> addresses() {
        return List.copyOf(clients.values());
    }

    /** For servers of gRPC alone. */
    static HttpGateway noHttp() {
        return new HttpGateway((wanted, accept) -> new CompletableFuture<>(), List.of(), List.of());
    }

    /** The metrics page of a running node. */
    String metrics(long node) throws IOException {
        try (InputStream in =
                URI.create("http://" + opsAddress(node) + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The address of a running node's probes and metrics. */
    HostPort opsAddress(long node) {
        return running.get(node).opsAddress().orElseThrow();
    }

    /** The number of response bytes that the clients of a running node have not read yet. */
    long answerBytes(long node) {
        return running.get(node).answerBytes();
    }

    KVGrpc.KVBlockingStub kv(long node) {
        return KVGrpc.newBlockingStub(channel(node)).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    MaintenanceGrpc.MaintenanceBlockingStub maintenance(long node) {
        return MaintenanceGrpc.newBlockingStub(channel(node)).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    ClusterGrpc.ClusterBlockingStub cluster(long node) {
        return ClusterGrpc.newBlockingStub(channel(node)).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    ManagedChannel channel(long node) {
        return channels.computeIfAbsent(node, id -> {
            try {
                return GrpcEndpoints.connect(clients.get(id), tls);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    /** A channel to a node for a user whose password is {@code pw}. */
    Channel as(String user, long node) {
        AuthenticateRequest login =
                AuthenticateRequest.newBuilder().setName(user).setPassword("pw").build();
        Metadata token = new Metadata();
        token.put(
                LoginInterceptor.TOKEN,
                AuthGrpc.newBlockingStub(channel(node))
                        .withWaitForReady()
                        .authenticate(login)
                        .getToken());
        return ClientInterceptors.intercept(channel(node), MetadataUtils.newAttachHeadersInterceptor(token));
    }

    /** Waits until all running nodes agree on a leader among them. */
    long awaitLeader() throws InterruptedException {
        while (true) {
            long leader = running.firstEntry().getValue().leaderId();
            if (running.containsKey(leader) && running.values().stream().allMatch(it -> it.leaderId() == leader)) {
                return leader;
            }
            pause();
        }
    }

    /** Waits until this node knows no leader. */
    void awaitNoLeader(long node) throws InterruptedException {
        while (running.get(node).leaderId() != 0) {
            pause();
        }
    }

    /** A running node that does not lead. */
    long awaitFollower() throws InterruptedException {
        long leader = awaitLeader();
        return running.keySet().stream().filter(it -> it != leader).findFirst().orElseThrow();
    }

    static void pause() throws InterruptedException {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        if (Thread.interrupted()) {
            throw new InterruptedException("it did not come about in time");
        }
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        running.values().forEach(KvServer::close);
    }
}
