package dev.seaworthy.service;

import dev.seaworthy.client.ClusterHeader;
import dev.seaworthy.client.GrpcProviders;
import dev.seaworthy.client.GrpcVersions;
import dev.seaworthy.client.RequiredLibrary;
import dev.seaworthy.engine.health.HealthCheckResult;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.transport.Diagnosis;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.application.EvaluationRuntime;
import dev.seaworthy.service.http.HttpGateway;
import dev.seaworthy.service.net.ClientTls;
import dev.seaworthy.service.net.ConnectionLimit;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.ops.OpsPages;
import dev.seaworthy.storage.StoreIdentity;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What surrounds the replicas of a member or a host: threads, certificates, metrics, probes and the ports for clients.
 * It also closes whatever its server has opened. Thread-safe once the server has started.
 */
final class ServerShell {
    private static final Logger LOG = LoggerFactory.getLogger(ServerShell.class);

    final ServerSettings settings;
    final StoreIdentity identity;
    final ServerThreads threads;
    final Meters meters = new Meters();
    final EvaluationRuntime evaluation;
    final Optional<ClientTls> tls;

    /** Completed by the server, on a thread that must not block. */
    final CompletableFuture<NodeHalt> halt = new CompletableFuture<>();

    private final boolean isHost;
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final List<Server> servers = new CopyOnWriteArrayList<>();
    private final List<HostPort> addresses = new CopyOnWriteArrayList<>();
    private OpsPages<?> pages;

    /** @throws IOException if the certificates cannot be read */
    ServerShell(ServerSettings wanted, StoreIdentity identity, boolean isHost) throws IOException {
        settings = wanted.copy();
        this.identity = identity;
        this.isHost = isHost;
        // A mixture may fail only later, on a thread of gRPC.
        GrpcVersions.mismatch(getClass().getClassLoader()).ifPresent(LOG::warn);
        threads = new ServerThreads(nodeId());
        onClose(threads::shutdown);
        try {
            evaluation = new EvaluationRuntime(nodeId(), meters);
            onClose(evaluation::close);
            tls = settings.clientEndpoints.loadTls(nodeId(), threads, meters);
        } catch (IOException | RuntimeException | Error e) {
            abort(e);
            throw e;
        }
    }

    long nodeId() {
        return identity.member().nodeId();
    }

    private String name() {
        return (isHost ? "host " : "node ") + nodeId();
    }

    /** Takes over the probes and metrics, and serves them at their own ports if there are any. */
    void servePages(OpsPages<?> own) throws IOException {
        pages = own;
        onClose(own::close);
        if (settings.ops.isPresent()) {
            own.listen(settings.ops.get(), tls.map(ClientTls::http), settings.plaintextAnywhere, meters);
        }
    }

    OpsPages<?> pages() {
        return pages;
    }

    /** Starts a server at each address for clients. */
    void listen(HttpGateway http, Consumer<NettyServerBuilder> services) throws IOException {
        ConnectionLimit limit = ConnectionLimit.of(settings.clientLimits.maxConnections(), meters);
        for (ClientEndpoints.Listener listener : settings.clientEndpoints.listeners()) {
            NettyServerBuilder builder = GrpcEndpoints.listen(
                            listener.address(),
                            listener.encrypted() ? tls : Optional.empty(),
                            settings.plaintextAnywhere,
                            threads.clients(),
                            limit,
                            http)
                    .maxConcurrentCallsPerConnection(settings.clientLimits.callsPerConnection());
            services.accept(builder);
            // The interceptor that is added last sees a call first.
            Server server =
                    builder.intercept(new ClusterHeader(identity.clusterId())).build();
            try {
                start(server);
            } catch (IOException e) {
                throw Diagnosis.cannotListen(listener.address(), "clients", e);
            }
            InetSocketAddress bound =
                    (InetSocketAddress) server.getListenSockets().getFirst();
            addresses.add(new HostPort(bound.getAddress().getHostAddress(), bound.getPort()));
        }
    }

    /** Starts a server for this process alone. The caller closes the channel to it. */
    ManagedChannel serveInProcess(Consumer<InProcessServerBuilder> services) throws IOException {
        String name = InProcessServerBuilder.generateName();
        InProcessServerBuilder builder = InProcessServerBuilder.forName(name).directExecutor();
        services.accept(builder);
        start(builder.build());
        GrpcProviders.registerMissing();
        return InProcessChannelBuilder.forName(name)
                .directExecutor()
                .disableRetry()
                .build();
    }

    private void start(Server server) throws IOException {
        servers.add(server.start());
        onClose(server::shutdownNow);
    }

    /** The addresses for clients in the order of the settings, with the actual ports. */
    List<HostPort> clientAddresses() {
        return List.copyOf(addresses);
    }

    /** Logs that the start is complete. */
    void onStarted() {
        addresses.forEach(address -> LOG.info("{} serves clients at {}", name(), address));
    }

    /** Runs an action on a thread of its own if the server halts. The JVM does not exit before that has ended. */
    void whenHalted(Consumer<NodeHalt> action) {
        CompletableFuture<Void> _ = halt.thenAccept(why -> Thread.ofPlatform()
                .name("seaworthy-halt-" + nodeId())
                .daemon(false)
                .start(() -> action.accept(why)));
    }

    NodeHalt awaitHalt() throws InterruptedException {
        try {
            return halt.get();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The reasons of the failed checks of {@code /readyz}, by their names. */
    Map<String, String> checkReadiness() {
        return failuresOf(pages::readiness);
    }

    /** The same for {@code /livez}. */
    Map<String, String> checkLiveness() {
        return failuresOf(pages::liveness);
    }

    private Map<String, String> failuresOf(Supplier<CompletableFuture<List<HealthCheckResult>>> probe) {
        NodeHalt why = halt.getNow(null);
        if (why != null) {
            return Map.of(isHost ? "host" : "replica", "it has halted with " + why.code() + ": " + why.evidence());
        }
        Map<String, String> failures = new LinkedHashMap<>();
        probe.get().join().stream()
                .filter(check -> !check.isPassed())
                .forEach(check -> failures.put(check.name(), check.trouble()));
        return Collections.unmodifiableMap(failures);
    }

    /** Accepts no new calls. */
    void refuseCalls() {
        servers.forEach(Server::shutdown);
    }

    /** Waits for the calls that were accepted before. */
    void awaitCalls(long nanos) throws InterruptedException {
        long deadline = System.nanoTime() + nanos;
        for (Server server : servers) {
            if (!server.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                LOG.info("{} stops with requests in flight", name());
                return;
            }
        }
    }

    /** Cancels the running calls, too. */
    void cancelCalls() {
        servers.forEach(Server::shutdownNow);
    }

    synchronized void onClose(Runnable closer) {
        closers.push(closer);
    }

    /**
     * Closes after a failed start.
     *
     * @throws IllegalStateException with the remedy, if the versions of libraries explain the failure
     */
    void abort(Throwable failure) {
        close();
        RequiredLibrary.diagnose(failure, RequiredLibrary.jackson("2.18.0"), RequiredLibrary.PROMETHEUS);
        GrpcVersions.diagnose(failure);
    }

    /** Closes the newest first. A failure stops that: the directory must stay locked while its disk may still write. */
    synchronized void close() {
        while (!closers.isEmpty()) {
            closers.pop().run();
        }
    }
}
