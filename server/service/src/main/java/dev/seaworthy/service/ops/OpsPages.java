package dev.seaworthy.service.ops;

import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.health.HealthCheckResult;
import dev.seaworthy.node.transport.Diagnosis;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslContext;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * The probes and metrics of a member or a host as HTTP pages: {@code /livez}, {@code /readyz}, {@code /health} and
 * {@code /metrics}. If configured, a server of their own provides them already while a member reads its log, so that it
 * counts as live during that time. Thread-safe.
 *
 * @param <S> the status that is judged and measured
 */
public final class OpsPages<S> implements PageProvider, AutoCloseable {
    private static final String READY_CHECK = "/readyz/";

    private final HealthProbes<S> probes = new HealthProbes<>();
    private final MetricsWriter writer = new MetricsWriter();
    private final Function<S, List<MetricSnapshot>> metrics;
    private final Map<String, OpsResponse> fixedPages;
    private final String contents;
    private final MultiCollector collector;
    private final ExecutorService scrapes;

    /** One for each configured endpoint. */
    private final List<OpsServer> servers = new CopyOnWriteArrayList<>();

    /**
     * @param metrics gives those beyond the process and its JVM; gets null if the loop does not respond
     * @param fixedPages by path; they take precedence
     * @param contents the text for a path without a page
     */
    OpsPages(
            long nodeId,
            Function<S, List<MetricSnapshot>> metrics,
            Map<String, OpsResponse> fixedPages,
            String contents) {
        this.metrics = metrics;
        this.fixedPages = fixedPages;
        this.contents = contents;
        collector = () -> new MetricSnapshots(metrics.apply(probes.status().join()));
        scrapes = Executors.newSingleThreadExecutor(DaemonThreads.factory("seaworthy-metrics-" + nodeId));
    }

    /**
     * Also serves the pages at ports of their own.
     *
     * @param tls the TLS context with the member's certificates
     * @throws IOException if it cannot listen there, or plaintext would leave the loopback interface without permission
     */
    public void listen(OpsOptions endpoints, Optional<SslContext> tls, boolean plaintextAnywhere, Meters meters)
            throws IOException {
        for (OpsOptions options : endpoints.all()) {
            SslContext context = tlsOf(options, tls, plaintextAnywhere);
            servers.add(new OpsServer(options.listen(), context, this, meters.refusedConnections()));
        }
    }

    /** Returns null for plaintext. */
    private static SslContext tlsOf(OpsOptions options, Optional<SslContext> tls, boolean plaintextAnywhere)
            throws IOException {
        boolean encrypted = tls.isPresent() && !options.plaintext();
        if (!encrypted
                && !options.plaintext()
                && !plaintextAnywhere
                && !Diagnosis.toListen(options.listen(), "metrics and probes")
                        .getAddress()
                        .isLoopbackAddress()) {
            throw new IOException("probes and metrics would be served at " + options.listen()
                    + " in plaintext, which is only done on the loopback interface: give certificates,"
                    + " or say that plaintext is wanted");
        }
        return encrypted ? tls.get() : null;
    }

    @Override
    public CompletionStage<OpsResponse> answer(QueryStringDecoder wanted, String accept) {
        String path = wanted.path();
        if (fixedPages.containsKey(path)) {
            return CompletableFuture.completedFuture(fixedPages.get(path));
        } else if (path.equals("/metrics")) {
            return probes.status().thenApplyAsync(now -> writer.page(accept, metrics.apply(now)), scrapes);
        }
        boolean verbose = wanted.parameters().containsKey("verbose");
        Set<String> excluded = new HashSet<>(wanted.parameters().getOrDefault("exclude", List.of()));
        List<String> serializable = wanted.parameters().getOrDefault("serializable", List.of());
        String check = path.startsWith(READY_CHECK) ? path.substring(READY_CHECK.length()) : "";
        if (Health.READINESS.contains(check) || Health.OPTIONAL.contains(check)) {
            return probes.ready(Set.of(check), verbose);
        }
        return switch (path) {
            case "/livez", "/livez/replica", "/livez/" + Health.SERIALIZABLE_READ -> probes.live(verbose);
            case "/readyz" -> probes.ready(readinessChecks(excluded), verbose);
            case "/health" -> probes.health(excluded, serializable.contains("true"));
            default -> CompletableFuture.completedFuture(OpsResponse.text(OpsResponse.NOT_FOUND, contents));
        };
    }

    private static Set<String> readinessChecks(Set<String> excluded) {
        Set<String> checks = new HashSet<>(Health.READINESS);
        checks.removeAll(excluded);
        if (excluded.contains(Health.LINEARIZABLE_READ)) {
            // In etcd, this is the only check that needs a leader.
            checks.removeAll(List.of("leader", Health.PROGRESS));
        }
        return checks;
    }

    /** The checks of {@code /livez}. */
    public CompletableFuture<List<HealthCheckResult>> liveness() {
        return probes.liveness();
    }

    /** The checks of {@code /readyz}. */
    public CompletableFuture<List<HealthCheckResult>> readiness() {
        return probes.checks(readinessChecks(Set.of()));
    }

    /** The metrics for another registry, which has those of the process already. */
    public MultiCollector collector() {
        return collector;
    }

    /** The address of the first server; empty if there is none. */
    public Optional<HostPort> listenAddress() {
        return servers.stream().findFirst().map(OpsServer::listenAddress);
    }

    /** Called when the member or host has started. */
    void onStarted(HealthProbes.Subject<S> running) {
        probes.onStarted(running);
    }

    /** Called when it begins to stop: it is no longer ready. */
    public void onStopping() {
        probes.stopping();
    }

    @Override
    public void close() {
        servers.forEach(OpsServer::close);
        scrapes.shutdownNow();
        writer.close();
    }
}
