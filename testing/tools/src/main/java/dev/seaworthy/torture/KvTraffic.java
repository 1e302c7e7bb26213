package dev.seaworthy.torture;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.record.Recorder;
import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Clients that write and read the same few keys, one thread each, and record the responses. One in four uses whichever
 * node answers; each of the others is pinned to one node, whatever happens to it. Two in four only read: a client that
 * writes to a leader without followers blocks, and a deposed leader that does not know it is exposed by the reads that
 * it still answers.
 */
public final class KvTraffic {
    private static final int KEYS = 6;
    private static final int GROUP = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Endpoints cluster;
    private final List<HostPort> endpoints;
    private final int clients;
    private final long seed;
    private final FailoverTimes recovery;
    private final Recorder recorder = new Recorder();
    private final ContendedKeys keys;
    private final AtomicBoolean over = new AtomicBoolean();
    private final AtomicLong answered = new AtomicLong();
    private final AtomicReference<RuntimeException> failure = new AtomicReference<>();
    private final List<Thread> threads = new ArrayList<>();

    /**
     * @param clients how many there are
     * @param seed what their choices are drawn from
     */
    public KvTraffic(Endpoints cluster, int clients, long seed, FailoverTimes recovery) {
        this.cluster = cluster;
        endpoints = List.copyOf(cluster.nodes().values());
        this.clients = clients;
        this.seed = seed;
        keys = new ContendedKeys(KEYS, cluster.keyPrefixes());
        this.recovery = recovery;
    }

    /** Sends them out. */
    public void start() throws IOException {
        for (int i = 0; i < clients; i++) {
            TortureClient client = client(i, endpointsOf(i));
            Thread thread = new Thread(() -> run(client), "torture-client-" + i);
            thread.setDaemon(true);
            thread.start();
            threads.add(thread);
        }
    }

    private TortureClient client(int number, List<HostPort> nodes) throws IOException {
        return new TortureClient(number, cluster.store(nodes, TIMEOUT), seed, keys, recorder, recovery, answered);
    }

    /** Whether a client never writes. */
    static boolean isReader(int client) {
        return client % 2 == 0;
    }

    private void run(TortureClient client) {
        try {
            client.run(over::get);
        } catch (RuntimeException bug) {
            failure.compareAndSet(null, bug);
        }
    }

    private List<HostPort> endpointsOf(int client) {
        if (isReader(client)) {
            return List.of(endpoints.get(client / 2 % endpoints.size()));
        }
        if (client % GROUP == 1) {
            return List.of(endpoints.get(client / GROUP % endpoints.size()));
        }
        List<HostPort> all = new ArrayList<>(endpoints);
        Collections.rotate(all, client);
        return List.copyOf(all);
    }

    /**
     * Calls them back, and waits for each to end its last operation.
     *
     * @throws IllegalStateException if one of them failed by a fault of its own
     */
    public void stop() throws InterruptedException {
        over.set(true);
        for (Thread thread : threads) {
            thread.join();
        }
        if (failure.get() != null) {
            throw new IllegalStateException("a client failed: " + failure.get(), failure.get());
        }
    }

    /**
     * Reads every key once more, after {@link #stop}: otherwise the loss of the last write to a key would go
     * undetected.
     *
     * @return whether all reads were answered in time
     */
    public boolean readBack(Duration patience) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        return client(clients, endpoints).readAll(() -> System.nanoTime() - deadline > 0);
    }

    /** How many operations have been answered so far. */
    public long answered() {
        return answered.get();
    }

    /** What they saw. */
    public History history() {
        return recorder.history();
    }
}
