package dev.seaworthy.service.ops;

import dev.seaworthy.kv.StoreView;
import dev.seaworthy.node.NodeStatus;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;

/** Writes all metrics of a member. Thread-safe; takes as long as it takes to scan the data directory. */
final class MetricsExporter implements AutoCloseable {
    private final MetricsWriter writer = new MetricsWriter();
    private final Meters meters;
    private final MonitoredMember subject;

    MetricsExporter(Meters meters, MonitoredMember subject) {
        this.meters = meters;
        this.subject = subject;
    }

    /**
     * Returns the page.
     *
     * @param accept the formats that the caller accepts
     * @param now the node's status, or null if the replica does not respond; its metrics are then omitted
     */
    OpsResponse page(String accept, NodeStatus now) {
        return writer.page(accept, own(now));
    }

    /** The metrics of the {@link #page} without those of the process and its JVM. */
    List<MetricSnapshot> own(NodeStatus now) {
        List<MetricSnapshot> all = new ArrayList<>();
        meters.registry().scrape().forEach(all::add);
        all.addAll(member(now));
        if (now != null) {
            all.addAll(NodeMetrics.of(now));
        }
        return all;
    }

    @Override
    public void close() {
        writer.close();
    }

    private List<MetricSnapshot> member(NodeStatus now) {
        StoreView store = subject.store().get();
        return new MetricBuilder()
                .gauge(
                        "etcd_server_id",
                        "This node's id, in hexadecimal, as the label.",
                        Labels.of("server_id", Long.toHexString(subject.nodeId())),
                        1)
                .gauge(
                        "etcd_server_version",
                        "The running version, as the label.",
                        Labels.of("server_version", subject.version()),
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
                        DiskUsage.bytes(subject.data()))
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
