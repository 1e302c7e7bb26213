package dev.seaworthy.service.ops;

import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.health.HealthReport;
import dev.seaworthy.engine.health.MemberHealth;
import dev.seaworthy.engine.health.MemberHealth.Promotion;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.node.NodeStatus;
import dev.seaworthy.node.RaftNode;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Judges and measures a member, for its {@link OpsPages}. Thread-safe.
 *
 * @param version the version it runs
 * @param data its data directory, which every collection of the metrics scans
 * @param latest returns its store's latest state
 */
public record MonitoredMember(long nodeId, String version, Path data, Supplier<StoreView> latest, Meters meters) {
    private static final long STATUS_MILLIS = 500;
    private static final String CONTENTS =
            "there are /livez, /readyz (both with ?verbose), /health, /metrics and /version\n";

    /** A query that the state machine answers quickly. */
    private static final byte[] QUESTION = KvCodec.encodeQuery(new HashAt(0));

    /**
     * Returns the pages, which report that the member is starting.
     *
     * @param etcdVersion the version of etcd that it stands in for
     */
    public OpsPages<NodeStatus> pages(String etcdVersion) {
        Map<String, OpsResponse> fixedPages = Map.of("/version", OpsResponse.version(etcdVersion, version));
        return new OpsPages<>(nodeId, this::metrics, fixedPages, CONTENTS);
    }

    /** Lets the pages ask the member, which has started. */
    public void onStarted(
            OpsPages<NodeStatus> pages,
            RaftNode node,
            BooleanSupplier isDatabaseDamaged,
            BooleanSupplier isProvisional,
            Supplier<MemberDirectory> records) {
        Function<NodeStatus, HealthReport> judge = now -> judge(
                now,
                latest.get().footprint() > StoreQuota.BYTES_MAX,
                isDatabaseDamaged.getAsBoolean(),
                isProvisional.getAsBoolean(),
                records.get().promotionOf(now.replica().self()));
        pages.onStarted(
                new HealthProbes.Subject<>(node::status, STATUS_MILLIS, judge, Optional.of(() -> node.read(QUESTION))));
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

    /** @param now the node's status, or null if the replica does not respond; its metrics are then omitted */
    private List<MetricSnapshot> metrics(NodeStatus now) {
        List<MetricSnapshot> all = new ArrayList<>();
        meters.registry().scrape().forEach(all::add);
        all.addAll(member(now));
        if (now != null) {
            all.addAll(NodeMetrics.of(now));
        }
        return all;
    }

    private List<MetricSnapshot> member(NodeStatus now) {
        StoreView store = latest.get();
        return new MetricBuilder()
                .gauge(
                        "etcd_server_id",
                        "This node's id, in hexadecimal, as the label.",
                        Labels.of("server_id", Long.toHexString(nodeId)),
                        1)
                .gauge(
                        "etcd_server_version",
                        "The running version, as the label.",
                        Labels.of("server_version", version),
                        1)
                .gauge(
                        "etcd_mvcc_db_total_size_in_bytes",
                        "Size of the store, as its quota counts it.",
                        store.footprint())
                .gauge(
                        "etcd_mvcc_db_total_size_in_use_in_bytes",
                        "Equals the size of the store, which is never fragmented.",
                        store.footprint())
                .gauge("etcd_server_quota_backend_bytes", "The quota of the store.", StoreQuota.BYTES_MAX)
                .gauge(
                        "seaworthy_storage_directory_bytes",
                        "Size of all files in the data directory.",
                        DiskUsage.bytes(data))
                .gauge(
                        "seaworthy_node_answers",
                        "Whether the replica runs, and answers requests for its status.",
                        now != null && now.running() && now.halt() == null)
                .gauge("seaworthy_kv_revision", "The store's current revision.", store.revision())
                .gauge("seaworthy_kv_compacted_revision", "Reads below this revision are refused.", store.compacted())
                .gauge("seaworthy_kv_keys", "Number of keys.", store.size())
                .gauge("etcd_debugging_mvcc_current_revision", "The store's current revision.", store.revision())
                .gauge("etcd_debugging_mvcc_compact_revision", "The last compacted revision.", store.compacted())
                .totalGauge("etcd_debugging_mvcc_keys", "Number of keys.", store.size())
                .totalGauge("etcd_debugging_mvcc_watcher", "Number of watches at this member.", meters.watches())
                .totalGauge(
                        "etcd_debugging_mvcc_watch_stream",
                        "Number of streams of watches at this member.",
                        meters.watchStreams())
                .gauge("seaworthy_kv_leases", "Number of leases.", store.leaseCount())
                .gauge("seaworthy_kv_memory_bytes", "About how much of the heap the store takes.", store.footprint())
                .gauge(
                        "seaworthy_kv_memory_max_bytes",
                        "If the store takes more of the heap, writes that add data are refused.",
                        StoreQuota.BYTES_MAX)
                .all();
    }
}
