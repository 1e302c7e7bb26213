package dev.seaworthy.service.ops;

import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.kv.KvReply.LeaseReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.node.transport.PeerObserver;
import dev.seaworthy.storage.thread.SyncObserver;
import io.grpc.Metadata;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.ServiceDescriptor;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Metrics that are recorded as events happen. Each member has its own, because one process may run several.
 * Thread-safe, except the observers, which state their threads.
 */
public final class Meters {
    private static final double NANOS = 1e9;
    /** Buckets from 0.1 ms to 3.3 s by factors of 2: the usual latencies of a sync or a quorum, and excessive ones. */
    private static final double FIRST_SECONDS = 0.0001;

    private static final int BUCKETS = 16;
    /**
     * Buckets from 1 µs to 4.2 s by factors of 4: commands are applied in memory, which is fast unless a command is
     * huge.
     */
    private static final double FIRST_APPLY_SECONDS = 0.000_001;

    private static final int APPLY_BUCKETS = 12;

    /**
     * Refusals that pass when there is a new leader. The request is then sent to that leader, so it has not failed yet.
     */
    private static final Set<Reason> NO_LEADER =
            EnumSet.of(Reason.NOT_LEADER, Reason.NO_LEADER, Reason.TRANSFERRING, Reason.TERM_NOT_COMMITTED);

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Histogram syncs = latencies(
            "etcd_disk_wal_fsync_duration_seconds",
            "Time to write and sync a group of log entries. LevelDB does both in one call, so"
                    + " this includes the write.");
    private final Histogram commits = latencies(
            "seaworthy_raft_commit_duration_seconds",
            "Time from an entry's arrival in this leader's log to its commit.");
    private final Histogram applies = Histogram.builder()
            .name("seaworthy_raft_apply_duration_seconds")
            .help("Time the store takes to apply a command.")
            .classicExponentialUpperBounds(FIRST_APPLY_SECONDS, 4, APPLY_BUCKETS)
            .classicOnly()
            .withoutExemplars()
            .register(registry);
    private final Histogram proposals = latencies(
            "seaworthy_proposal_duration_seconds",
            "Time from a proposal at this member to its outcome, for committed proposals.");
    private final Counter proposalsFailed = counter(
            "etcd_server_proposals_failed_total",
            "Proposals refused for another reason than a missing leader, and proposals with unknown outcome.");
    private final Counter leaders =
            counter("etcd_server_leader_changes_seen_total", "Changes of leader that this member has seen.");

    private final Counter events =
            counter("etcd_debugging_mvcc_events_total", "Events that this member has sent to watchers.");
    private final Counter leasesGranted =
            counter("etcd_debugging_lease_granted_total", "Leases granted while this member led.");
    private final Counter leasesRevoked =
            counter("etcd_debugging_lease_revoked_total", "Leases revoked while this member led.");
    private final Counter leasesRenewed =
            counter("etcd_debugging_lease_renewed_total", "Renewals of leases while this member led.");
    private final Counter leasesExpired =
            counter("etcd_server_lease_expired_total", "Leases that expired while this member led.");

    private final RefusedConnections refused = new RefusedConnections(counter(
            "seaworthy_refused_connections_total",
            "Connections at the ports for clients and metrics that failed in their handshake, or exceeded the limit.",
            "port",
            "reason"));

    private final List<Supplier<Instant>> certificates = new CopyOnWriteArrayList<>();
    private volatile int watchStreams;
    private volatile int watches;

    /** Creates the metrics of one member or host. */
    public Meters() {
        gauge(
                "seaworthy_certificate_expiry_timestamp_seconds",
                "When the first of the certificates for clients and peers, or of their issuers, expires, in Unix time;"
                        + " 0 without TLS.",
                () -> certificates.stream()
                        .mapToLong(it -> it.get().getEpochSecond())
                        .min()
                        .orElse(0));
    }

    /** Adds a certificate, whose expiry any thread may ask for. */
    public void addCertificate(Supplier<Instant> expiry) {
        certificates.add(expiry);
    }

    Histogram latencies(String name, String help, String... labels) {
        return Histogram.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .classicExponentialUpperBounds(FIRST_SECONDS, 2, BUCKETS)
                .classicOnly()
                .withoutExemplars()
                .register(registry);
    }

    /** Adds a gauge whose value any thread may ask for. */
    public void gauge(String name, String help, LongSupplier value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(result -> result.call((double) value.getAsLong()))
                .register(registry);
    }

    /** Adds a counter with labels. */
    public Counter counter(String name, String help, String... labels) {
        return Counter.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .register(registry);
    }

    /** Adds a counter, and returns the action that increments it. */
    public Runnable events(String name, String help) {
        return counter(name, help)::inc;
    }

    /** Observes a replica; use for one replica only. */
    public ReplicaObserver replica() {
        return new CommitTimer(System::nanoTime, commits::observe, leaders::inc);
    }

    /** Adds the metrics of a user's state machine, and returns the action that updates them on the replica's thread. */
    public Runnable application(HostedApplication application) {
        AtomicReference<ApplicationView> view = new AtomicReference<>(application.view());
        int supported = application.supportedVersion();
        gauge(
                "seaworthy_application_supported_version",
                "Newest version that this member's code supports.",
                () -> supported);
        gauge(
                "seaworthy_application_cluster_version",
                "Version of the state machine that the cluster runs.",
                () -> view.get().version());
        AtomicReference<Evaluator> evaluator = new AtomicReference<>(application.evaluator());
        if (application.evaluator() != null) {
            ServiceMeters.addGauges(
                    this, () -> Stream.ofNullable(evaluator.get()).toList());
            gauge(
                    "seaworthy_application_has_outcomes",
                    "Whether the log of the typed service carries outcomes, so that only the leader runs its rules.",
                    () -> view.get().hasOutcomes() ? 1 : 0);
        }
        gauge(
                "seaworthy_application_timers",
                "Timers that are scheduled.",
                () -> view.get().timers().size());
        return () -> {
            view.setRelease(application.view());
            evaluator.setRelease(application.evaluator());
        };
    }

    /** Observes a log. */
    public SyncObserver log() {
        return (nanos, batches, bytes) -> syncs.observe(nanos / NANOS);
    }

    /** Observes the traffic with other members. May be called only once. */
    public PeerObserver peers() {
        return new PeerMeter(this);
    }

    /** Counts the bytes of clients' gRPC messages. May be called only once. */
    public ServerStreamTracer.Factory clientTraffic() {
        Counter sent = counter("etcd_network_client_grpc_sent_bytes_total", "Bytes sent to gRPC clients.");
        Counter received =
                counter("etcd_network_client_grpc_received_bytes_total", "Bytes received from gRPC clients.");
        ServerStreamTracer tracer = new ServerStreamTracer() {
            @Override
            public void outboundWireSize(long bytes) {
                sent.inc(bytes);
            }

            @Override
            public void inboundWireSize(long bytes) {
                received.inc(bytes);
            }
        };
        return new ServerStreamTracer.Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return tracer;
            }
        };
    }

    /** Takes the nanoseconds in which a store has applied a command. */
    public LongConsumer applies() {
        return nanos -> applies.observe(nanos / NANOS);
    }

    /** Records the outcome of a proposal. */
    public void recordProposal(ProposalOutcome outcome, long nanos) {
        if (outcome instanceof ProposalOutcome.Committed) {
            proposals.observe(nanos / NANOS);
        } else if (!(outcome instanceof ProposalOutcome.Refused refused) || !NO_LEADER.contains(refused.reason())) {
            proposalsFailed.inc();
        }
    }

    /** Records how many streams of watches there are, and how many watches on them. */
    public void recordWatches(int streams, int watchesOnThem) {
        watchStreams = streams;
        watches = watchesOnThem;
    }

    int watchStreams() {
        return watchStreams;
    }

    int watches() {
        return watches;
    }

    /** Records events sent to a watcher. */
    public void sentEvents(int count) {
        events.inc(count);
    }

    /** Records a command about leases that this member has committed as the leader. */
    public void recordLeaseCommand(LeaseCommand command, LeaseReply reply) {
        if (command instanceof LeaseCommand.Grant) {
            leasesGranted.inc();
        } else if (command instanceof LeaseCommand.Revoke) {
            leasesRevoked.inc();
        } else if (command instanceof LeaseCommand.Renew) {
            leasesRenewed.inc(reply.ttlSeconds().size());
        } else if (command instanceof LeaseCommand.Expire) {
            leasesExpired.inc(reply.ttlSeconds().size());
        }
    }

    /** Observes calls to these services. May be called only once. */
    public ServerInterceptor calls(List<ServiceDescriptor> services) {
        return new CallMeter(services, this);
    }

    /** Reports connections that fail in their handshake. */
    public RefusedConnections refusedConnections() {
        return refused;
    }

    PrometheusRegistry registry() {
        return registry;
    }
}
