package dev.seaworthy.service.ops;

import dev.seaworthy.node.transport.PeerObserver;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** etcd's metrics of the traffic between members, by hexadecimal node id. Used only by the transport's thread. */
final class PeerMeter implements PeerObserver {
    private static final double NANOS = 1e9;
    /** Further nodes share the id 0, so that callers cannot create any number of series. */
    private static final int PEERS_MAX = 256;

    private record Points(
            CounterDataPoint sent,
            CounterDataPoint received,
            CounterDataPoint failures,
            DistributionDataPoint roundTrips) {}

    private final Map<Long, Points> peers = new HashMap<>();
    private final Meters meters;
    private final Function<Long, Points> create;

    PeerMeter(Meters meters) {
        this.meters = meters;
        Counter sent = meters.counter("etcd_network_peer_sent_bytes_total", "Bytes sent to the peer.", "To");
        Counter received =
                meters.counter("etcd_network_peer_received_bytes_total", "Bytes received from the peer.", "From");
        Counter failures = meters.counter(
                "etcd_network_peer_sent_failures_total", "Connections to the member that were lost or failed.", "To");
        Histogram roundTrips = meters.latencies(
                "etcd_network_peer_round_trip_time_seconds", "Time until the peer answers a probe.", "To");
        create = nodeId -> {
            String id = Long.toHexString(nodeId);
            return new Points(
                    sent.labelValues(id),
                    received.labelValues(id),
                    failures.labelValues(id),
                    roundTrips.labelValues(id));
        };
    }

    private Points of(long nodeId) {
        return peers.computeIfAbsent(peers.size() < PEERS_MAX || peers.containsKey(nodeId) ? nodeId : 0, create);
    }

    @Override
    public void onEncrypted(Supplier<Instant> expiry) {
        meters.addCertificate(expiry);
    }

    @Override
    public void onSent(long nodeId, long bytes) {
        of(nodeId).sent().inc(bytes);
    }

    @Override
    public void onReceived(long nodeId, long bytes) {
        of(nodeId).received().inc(bytes);
    }

    @Override
    public void onSendFailed(long nodeId) {
        of(nodeId).failures().inc();
    }

    @Override
    public void onRoundTrip(long nodeId, long nanos) {
        of(nodeId).roundTrips().observe(nanos / NANOS);
    }
}
