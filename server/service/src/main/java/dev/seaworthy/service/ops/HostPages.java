package dev.seaworthy.service.ops;

import dev.seaworthy.engine.group.HostStatus;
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
import java.util.concurrent.TimeUnit;

/** The HTTP pages of a host of many groups: {@code /livez}, {@code /readyz} and {@code /metrics}. Thread-safe. */
public final class HostPages implements PageProvider, AutoCloseable {
    private static final long STATUS_MILLIS = 2_000;

    private final RaftHost host;
    private final HostMetrics metrics;
    private final MetricsWriter writer = new MetricsWriter();
    private final ExecutorService scrapes;
    private final MultiCollector collector;

    /** Null unless the pages have a port of their own. */
    private volatile OpsServer server;

    /** Creates the pages, which a client port can serve. */
    public HostPages(RaftHost host, HostMetrics metrics) {
        this.host = host;
        this.metrics = metrics;
        collector = () -> new MetricSnapshots(metrics.snapshot(status().join()));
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

    /** Yields null if the host does not answer in time. */
    private CompletableFuture<HostStatus> status() {
        return host.status()
                .exceptionally(failure -> null)
                .completeOnTimeout(null, STATUS_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletionStage<OpsResponse> answer(QueryStringDecoder wanted, String accept) {
        return switch (wanted.path()) {
            case "/livez" -> status().thenApply(now -> probe(now, false));
            case "/readyz" -> status().thenApply(now -> probe(now, true));
            case "/metrics" -> status().thenApplyAsync(now -> writer.page(accept, metrics.snapshot(now)), scrapes);
            default ->
                CompletableFuture.completedFuture(
                        OpsResponse.text(OpsResponse.NOT_FOUND, "there are /livez, /readyz and /metrics\n"));
        };
    }

    /** Readiness does not depend on the groups: one of them must not take the others out of service. */
    private static OpsResponse probe(HostStatus now, boolean needsCatalog) {
        if (now == null) {
            return OpsResponse.text(OpsResponse.UNAVAILABLE, "the host does not answer\n");
        }
        return needsCatalog && now.catalogLeaderId() == 0
                ? OpsResponse.text(OpsResponse.UNAVAILABLE, "the host knows no leader of the catalog\n")
                : OpsResponse.text(OpsResponse.FINE, "ok\n");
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
    }
}
