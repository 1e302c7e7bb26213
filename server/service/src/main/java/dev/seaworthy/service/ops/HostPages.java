package dev.seaworthy.service.ops;

import dev.seaworthy.engine.group.HostHealth;
import dev.seaworthy.engine.health.Health;
import dev.seaworthy.node.RaftHost;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslContext;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The HTTP pages of a host of many groups: the probes of a member, and {@code /metrics}. Thread-safe. */
public final class HostPages implements PageProvider, AutoCloseable {
    private static final long STATUS_MILLIS = 2_000;

    private final HealthProbes<HostHealth> probes = new HealthProbes<>();
    private final HostMetrics metrics;
    private final MetricsWriter writer = new MetricsWriter();
    private final ExecutorService scrapes;
    private final MultiCollector collector;

    /** Null unless the pages have a port of their own. */
    private volatile OpsServer server;

    /** Creates the pages, which a client port can serve. */
    public HostPages(RaftHost host, HostMetrics metrics) {
        probes.onStarted(new HealthProbes.Subject<>(
                () -> host.health().exceptionally(refused -> null), STATUS_MILLIS, Health::ofHost, Optional.empty()));
        this.metrics = metrics;
        collector = () -> new MetricSnapshots(metrics.snapshot(probes.status().join()));
        scrapes = Executors.newSingleThreadExecutor(
                DaemonThreads.factory("seaworthy-metrics-" + host.self().nodeId()));
    }

    /**
     * Also serves the pages at a port of their own. May be called once.
     *
     * @throws IOException if it cannot listen there
     */
    public void listen(HostPort address, Optional<SslContext> tls, RefusedConnections refused) throws IOException {
        server = new OpsServer(address, tls.orElse(null), this, refused);
    }

    @Override
    public CompletionStage<OpsResponse> answer(QueryStringDecoder wanted, String accept) {
        String check = wanted.path().replaceFirst("^/readyz/", "");
        if (check.equals(Health.LINEARIZABLE_READ)
                || Health.OPTIONAL.contains(check) && !check.equals(Health.DATA_CORRUPTION)) {
            return CompletableFuture.completedFuture(
                    OpsResponse.text(OpsResponse.NOT_FOUND, "hosts lack this check\n"));
        }
        return wanted.path().equals("/metrics")
                ? probes.status().thenApplyAsync(now -> writer.page(accept, metrics.snapshot(now)), scrapes)
                : new ProbeRoutes(probes).answer(wanted, "there are /livez, /readyz, /health and /metrics\n");
    }

    /** Called when the host begins to stop: it is no longer ready. */
    public void onStopping() {
        probes.stopping();
    }

    /** The metrics for another registry, which has those of the process already. */
    public MultiCollector collector() {
        return collector;
    }

    /** The address of the pages' own port; empty if there is none. */
    public Optional<HostPort> listenAddress() {
        return Optional.ofNullable(server).map(OpsServer::listenAddress);
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
        scrapes.shutdownNow();
        writer.close();
    }
}
