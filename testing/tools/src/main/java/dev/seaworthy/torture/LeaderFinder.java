package dev.seaworthy.torture;

import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.etcd.groups.GroupRequest;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Asks nodes whether they lead; hosts, whether they lead group 1. One thread at a time. */
final class LeaderFinder implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMillis(250);

    private final TreeMap<Long, HostPort> addresses;
    private final Map<Long, KvClient> clients = new TreeMap<>();
    private final boolean hosts;
    private long last;

    LeaderFinder(Endpoints cluster) throws IOException {
        addresses = cluster.nodes();
        hosts = cluster.groups() > 0;
        for (Map.Entry<Long, HostPort> entry : addresses.entrySet()) {
            clients.put(entry.getKey(), cluster.connect(List.of(entry.getValue()), TIMEOUT));
        }
    }

    /** The node that claims leadership in the latest term; 0 if there is none. */
    long currentLeader() {
        long leader = 0;
        long term = 0;
        // The last leader is asked first: it most likely still leads, and a later term would override it.
        for (long node : lastFirst()) {
            long led = termLedBy(node);
            if (led > term) {
                leader = node;
                term = led;
            }
        }
        last = leader;
        return leader;
    }

    private List<Long> lastFirst() {
        List<Long> order = new ArrayList<>(addresses.keySet());
        if (order.remove(Long.valueOf(last))) {
            order.add(0, last);
        }
        return order;
    }

    /** 0 if the node does not lead, or does not answer. */
    private long termLedBy(long node) {
        KvClient client = clients.get(node);
        try {
            if (hosts) {
                GroupRequest first = GroupRequest.newBuilder().setGroup(1).build();
                return client.askAt(addresses.get(node), GroupsGrpc.getLeaderStatusMethod(), first)
                        .getTerm();
            }
            StatusResponse status = client.askAt(
                    addresses.get(node), MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
            return status.getLeader() == node ? status.getRaftTerm() : 0;
        } catch (KvClientException silent) {
            return 0;
        }
    }

    @Override
    public void close() {
        clients.values().forEach(KvClient::close);
    }
}
