package dev.seaworthy.torture;

import dev.seaworthy.etcd.HashKVRequest;
import dev.seaworthy.etcd.HashKVResponse;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Whether a cluster that nothing is wrong with any more serves through every node, and all have the same history. Each
 * host must have a replica of every group.
 */
public final class ConvergenceCheck {
    private static final Duration ATTEMPT = Duration.ofSeconds(2);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final String KEY = "after/";

    private final Endpoints cluster;
    private final TreeMap<Long, HostPort> clients;
    private final long deadline;

    /** @param patience the total timeout, from now on */
    public ConvergenceCheck(Endpoints cluster, Duration patience) {
        this.cluster = cluster;
        clients = cluster.nodes();
        deadline = System.nanoTime() + patience.toNanos();
    }

    /** What is wrong, in a sentence; nothing where all is well. */
    public Optional<String> problem() throws IOException {
        Optional<Long> failing = firstNotServing(Duration.ZERO);
        if (failing.isPresent()) {
            return failing.map(node -> "node " + node + " does not serve, although no fault is active");
        }
        return cluster.groups() == 0 ? differing() : differingGroup();
    }

    /** The first node that has not served for so long without a failure before the patience ends. */
    Optional<Long> firstNotServing(Duration lasting) throws IOException {
        for (Map.Entry<Long, HostPort> entry : clients.entrySet()) {
            try (StoreClient client = cluster.store(List.of(entry.getValue()), ATTEMPT)) {
                while (!keepsServing(client, entry.getKey(), lasting)) {
                    if (System.nanoTime() > deadline) {
                        return Optional.of(entry.getKey());
                    }
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        }
        return Optional.empty();
    }

    private boolean keepsServing(StoreClient client, long node, Duration lasting) {
        long start = System.nanoTime();
        while (serves(client, node)) {
            if (System.nanoTime() - start >= lasting.toNanos()) {
                return true;
            }
        }
        return false;
    }

    private boolean serves(StoreClient client, long node) {
        try {
            for (String prefix : cluster.keyPrefixes()) {
                client.put(prefix + KEY + node, "served");
                if (client.get(prefix + KEY + node) == null) {
                    return false;
                }
            }
            return true;
        } catch (StoreClient.CallFailedException notYet) {
            return false;
        }
    }

    /** Repeats the comparison, because a command with an unknown outcome may be executed between two reads. */
    private Optional<String> differingGroup() throws IOException {
        Optional<String> problem = compareGroups();
        while (problem.isPresent() && System.nanoTime() < deadline) {
            LockSupport.parkNanos(PAUSE_NANOS);
            problem = compareGroups();
        }
        return problem;
    }

    private Optional<String> compareGroups() throws IOException {
        Map<Integer, String> first = new TreeMap<>();
        for (Map.Entry<Long, HostPort> host : clients.entrySet()) {
            try (StoreClient client = cluster.store(List.of(host.getValue()), ATTEMPT)) {
                for (int group = 1; group <= cluster.groups(); group++) {
                    String digest = client.get(HostStoreClient.prefixOf(group) + "digest");
                    if (!first.computeIfAbsent(group, any -> digest).equals(digest)) {
                        return Optional.of("the history of group " + group + " on node " + host.getKey()
                                + " differs from that on node " + clients.firstKey());
                    }
                }
            } catch (StoreClient.CallFailedException e) {
                return Optional.of("node " + host.getKey() + " reports no hash of a group: " + e.getMessage());
            }
        }
        return Optional.empty();
    }

    private Optional<String> differing() throws IOException {
        List<HostPort> endpoints = List.copyOf(clients.values());
        try (KvClient client = cluster.connect(endpoints, ATTEMPT)) {
            // The revision of the last node asked: what was written through it came after what was through the others.
            HashKVResponse wanted = hash(client, clients.lastEntry().getValue(), 0);
            while (wanted.getHashRevision() == 0) {
                if (System.nanoTime() > deadline) {
                    return Optional.of("no node reports the hash of its history, although no fault is active");
                }
                LockSupport.parkNanos(PAUSE_NANOS);
                wanted = hash(client, clients.lastEntry().getValue(), 0);
            }
            for (Map.Entry<Long, HostPort> entry : clients.entrySet()) {
                HashKVResponse response = hash(client, entry.getValue(), wanted.getHashRevision());
                while (!response.equals(wanted)) {
                    if (areOfTheSame(response, wanted) || System.nanoTime() > deadline) {
                        return Optional.of("the history of node " + entry.getKey() + " up to revision "
                                + wanted.getHashRevision() + " differs from that of node " + clients.lastKey());
                    }
                    LockSupport.parkNanos(PAUSE_NANOS);
                    response = hash(client, entry.getValue(), wanted.getHashRevision());
                }
            }
            return Optional.empty();
        }
    }

    /** Whether two digests are of the same revisions: where they differ then, no waiting makes them equal. */
    private static boolean areOfTheSame(HashKVResponse one, HashKVResponse other) {
        return one.getHashRevision() == other.getHashRevision()
                && one.getCompactRevision() == other.getCompactRevision();
    }

    /** The digest up to a revision; an empty one where the node does not know that much yet. */
    private static HashKVResponse hash(KvClient client, HostPort endpoint, long revision) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        try {
            return client.askAt(endpoint, MaintenanceGrpc.getHashKVMethod(), request).toBuilder()
                    .clearHeader()
                    .build();
        } catch (KvClientException notYet) {
            return HashKVResponse.getDefaultInstance();
        }
    }
}
