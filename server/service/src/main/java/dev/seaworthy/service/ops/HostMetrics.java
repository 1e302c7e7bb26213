package dev.seaworthy.service.ops;

import dev.seaworthy.engine.group.HostHealth;
import dev.seaworthy.engine.group.HostStatus;
import dev.seaworthy.engine.health.Health;
import dev.seaworthy.node.RaftHost;
import dev.seaworthy.server.group.GroupReply;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metrics of a host of many groups. Their number does not depend on that of the groups. Thread-safe. */
public final class HostMetrics {
    /** What {@link Meters} records beyond these concerns a single replica or the store. */
    private static final Pattern OF_HOSTS = Pattern.compile("grpc_server_.*|seaworthy_(host_.*|certificate_.*"
            + "|client_connections.*|refused_connections|service_.*|durable_(?!synced_index).*)");

    private static final long STATUS_MILLIS = 2_000;
    private static final String CONTENTS = "there are /livez, /readyz, /health and /metrics\n";

    private final Meters meters;
    private final Counter requests;
    private final Counter leaderChanges;

    /** Adds the counters of a host to these meters. */
    public HostMetrics(Meters meters) {
        this.meters = meters;
        requests = meters.counter("seaworthy_host_requests_total", "Calls of clients, by outcome.", "outcome");
        leaderChanges = meters.counter(
                "seaworthy_host_leader_changes_total", "New leaders that this host's replicas have learned of.");
        requests.initLabelValues("done");
        for (GroupReply.Failure failure : GroupReply.Failure.values()) {
            requests.initLabelValues(label(failure));
        }
    }

    /** Returns the pages of a running host, which a client port can serve. */
    public OpsPages<HostHealth> pages(RaftHost host) {
        OpsResponse lacking = OpsResponse.text(OpsResponse.NOT_FOUND, "hosts lack this check\n");
        Map<String, OpsResponse> lackingChecks = Stream.concat(
                        Stream.of(Health.LINEARIZABLE_READ), Health.OPTIONAL.stream())
                .filter(check -> !check.equals(Health.DATA_CORRUPTION))
                .distinct()
                .collect(Collectors.toMap(check -> "/readyz/" + check, check -> lacking));
        OpsPages<HostHealth> pages = new OpsPages<>(host.self().nodeId(), this::snapshot, lackingChecks, CONTENTS);
        pages.onStarted(new HealthProbes.Subject<>(
                () -> host.health().exceptionally(refused -> null), STATUS_MILLIS, Health::ofHost, Optional.empty()));
        return pages;
    }

    private static String label(GroupReply.Failure failure) {
        return failure.name().toLowerCase(Locale.ROOT);
    }

    /** Records the outcome of a call. */
    public void recordReply(GroupReply<?> reply) {
        requests.labelValues(reply instanceof GroupReply.Failed<?> failed ? label(failed.failure()) : "done")
                .inc();
    }

    /** Records that a replica has learned of a new leader. */
    public void recordLeaderChange() {
        leaderChanges.inc();
    }

    /** @param health null if the host does not answer; the metrics of its groups are then omitted */
    private List<MetricSnapshot> snapshot(HostHealth health) {
        HostStatus now = health == null ? null : health.status();
        MetricBuilder metrics = new MetricBuilder()
                .gauge(
                        "seaworthy_host_answers",
                        "Whether the host runs, and answers requests for its status.",
                        now != null);
        metrics.gauge("seaworthy_node_answers", "The same as seaworthy_host_answers.", now != null);
        if (now != null) {
            ConditionMetrics.add(metrics, health.stalled(), health.recentlyDamaged(), health.divergences());
            NodeMetrics.disk(metrics, health.disk(), health.usableBytes());
            metrics.gauge(
                    "seaworthy_raft_recovering",
                    "Whether a replica is still getting back entries that the disk has lost.",
                    health.recovering() > 0);
            metrics.gauge(
                    "seaworthy_raft_incarnation",
                    "Grows whenever the disk is found to have lost acknowledged data.",
                    health.incarnation());
            metrics.gauge("seaworthy_host_groups", "Replicas on this host, without the catalog's.", now.groups())
                    .gauge("seaworthy_host_groups_led", "Replicas that lead their group.", now.leaders())
                    .gauge("seaworthy_host_groups_leaderless", "Replicas that know no leader.", now.leaderless())
                    .gauge("seaworthy_host_groups_quiet", "Replicas that are idle and send nothing.", now.quiet())
                    .gauge("seaworthy_host_groups_halted", "Replicas that have failed.", now.halted())
                    .gauge(
                            "seaworthy_host_groups_degraded",
                            "Groups of the cluster with a replica on a host that was removed.",
                            now.degraded())
                    .gauge(
                            "seaworthy_host_catalog_has_leader",
                            "Whether this host knows the catalog's leader.",
                            now.catalogLeaderId() != 0)
                    .gauge(
                            "seaworthy_host_cluster_size",
                            "Hosts of the cluster.",
                            now.hosts().members().size())
                    .gauge(
                            "seaworthy_host_reachable_peers",
                            "Other hosts that this one hears from.",
                            now.reachable().size())
                    .counter("seaworthy_host_refused_frames", "Malformed frames of other hosts.", now.refusedFrames());
        }
        List<MetricSnapshot> all = metrics.all();
        meters.registry().scrape().stream()
                .filter(it -> OF_HOSTS.matcher(it.getMetadata().getName()).matches())
                .forEach(all::add);
        return all;
    }
}
