package dev.seaworthy.service.ops;

import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.health.HealthReport;
import dev.seaworthy.engine.health.MemberHealth;
import dev.seaworthy.engine.health.MemberHealth.Promotion;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.node.NodeStatus;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.transport.Diagnosis;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslContext;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One member's probes and metrics as HTTP pages: {@code /livez}, {@code /readyz}, {@code /health}, {@code /metrics} and
 * {@code /version}. If configured, a server of their own provides them already while the member reads its log, so that
 * it counts as live during that time. Thread-safe.
 */
public final class OpsPages implements PageProvider, AutoCloseable {

    private static final long STATUS_MILLIS = 500;
    private static final String CONTENTS =
            "there are /livez, /readyz (both with ?verbose), /health, /metrics and /version\n";

    private final MonitoredMember subject;

    private final HealthProbes<NodeStatus> probes = new HealthProbes<>();
    private final MetricsExporter exposition;
    private final MultiCollector collector;
    private final ExecutorService scrapes;
    private final OpsResponse version;
    /** One for each configured endpoint. */
    private final List<OpsServer> servers = new CopyOnWriteArrayList<>();

    /**
     * Starts to listen, if an endpoint is configured.
     *
     * @param tls the TLS context with the member's certificates
     * @throws IOException if it cannot listen there, or plaintext would leave the loopback interface without permission
     */
    public static OpsPages open(
            Optional<OpsOptions> endpoint,
            Optional<SslContext> tls,
            boolean plaintextAnywhere,
            Meters meters,
            MonitoredMember subject)
            throws IOException {
        OpsPages pages = new OpsPages(meters, subject);
        try {
            for (OpsOptions options : endpoint.map(OpsOptions::all).orElse(List.of())) {
                SslContext context = tlsOf(options, tls, plaintextAnywhere);
                pages.servers.add(new OpsServer(options.listen(), context, pages, meters.refusedConnections()));
            }
        } catch (IOException | RuntimeException | Error e) {
            pages.close();
            throw e;
        }
        return pages;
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

    private OpsPages(Meters meters, MonitoredMember subject) {
        this.subject = subject;

        exposition = new MetricsExporter(meters, subject);
        collector = () -> new MetricSnapshots(exposition.own(probes.status().join()));
        version = OpsResponse.version(subject.etcdVersion(), subject.version());
        scrapes = Executors.newSingleThreadExecutor(DaemonThreads.factory("seaworthy-metrics-" + subject.nodeId()));
    }

    @Override
    public CompletionStage<OpsResponse> answer(QueryStringDecoder wanted, String accept) {
        return switch (wanted.path()) {
            case "/metrics" -> probes.status().thenApplyAsync(now -> exposition.page(accept, now), scrapes);
            case "/version" -> CompletableFuture.completedFuture(version);
            default -> new ProbeRoutes(probes).answer(wanted, CONTENTS);
        };
    }

    /** The metrics for another registry, which has those of the process already. */
    public MultiCollector collector() {
        return collector;
    }

    /** The address of the first server; empty if there is none. */
    public Optional<HostPort> listenAddress() {
        return servers.stream().findFirst().map(OpsServer::listenAddress);
    }

    /** Called when the member has started. */
    public void onStarted(
            RaftNode node,
            BooleanSupplier isDatabaseDamaged,
            BooleanSupplier isProvisional,
            Supplier<MemberDirectory> records) {
        probes.onStarted(new HealthProbes.Subject<>(
                node::status,
                STATUS_MILLIS,
                now -> judge(
                        now,
                        subject.store().get().footprint() > StoreQuota.BYTES_MAX,
                        isDatabaseDamaged.getAsBoolean(),
                        isProvisional.getAsBoolean(),
                        records.get().promotionOf(now.replica().self())),
                Optional.of(() -> node.read(subject.question()))));
    }

    static HealthReport judge(
            NodeStatus now, boolean storeFull, boolean databaseDamaged, boolean provisional, Promotion promotion) {
        return Health.ofMember(new MemberHealth(
                now.replica(),
                now.condition(),
                now.storage().condition(),
                now.running(),
                now.halt() == null ? null : now.halt().code(),
                storeFull,
                databaseDamaged,
                provisional,
                promotion));
    }

    /** Called when the member begins to stop: it is no longer ready. */
    public void onStopping() {
        probes.stopping();
    }

    @Override
    public void close() {
        servers.forEach(OpsServer::close);
        scrapes.shutdownNow();
        exposition.close();
    }
}
