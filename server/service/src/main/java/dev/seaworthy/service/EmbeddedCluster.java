package dev.seaworthy.service;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;

/**
 * Several {@link RaftServer}s in one process, on free ports of the loopback interface, for integration tests. Not
 * thread-safe, but its servers are.
 */
public final class EmbeddedCluster implements AutoCloseable {
    private final Path directory;
    private final BiConsumer<Long, RaftServerBuilder> configure;
    private final SortedMap<Long, HostPort> peers = new TreeMap<>();
    private final SortedMap<Long, HostPort> clients = new TreeMap<>();
    private final Set<Integer> ports = new HashSet<>();
    private final SortedMap<Long, RaftServer> running = new ConcurrentSkipListMap<>();

    private EmbeddedCluster(Path directory, BiConsumer<Long, RaftServerBuilder> configure) {
        this.directory = directory;
        this.configure = configure;
    }

    /**
     * Starts the members 1 to {@code size}. If one fails, closes all and throws what its
     * {@link RaftServerBuilder#start} has thrown.
     *
     * @param directory gets the data directories, as {@code node-ID/data}
     * @param configure called with the node id before every start of a member, to set the state machine and other
     *     options
     */
    public static EmbeddedCluster start(Path directory, int size, BiConsumer<Long, RaftServerBuilder> configure)
            throws IOException {
        if (size < 1) {
            throw new IllegalArgumentException("a cluster needs at least 1 member, not " + size);
        }
        EmbeddedCluster cluster = new EmbeddedCluster(directory, configure);
        for (long id = 1; id <= size; id++) {
            cluster.peers.put(id, cluster.freeAddress());
            cluster.clients.put(id, cluster.freeAddress());
        }
        try {
            cluster.startAll();
            return cluster;
        } catch (IOException | RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private void startAll() throws IOException {
        List<Thread> threads = new ArrayList<>();
        CompletionService<RaftServer> starts =
                new ExecutorCompletionService<>(task -> threads.add(new Thread(task, "seaworthy-start")));
        for (long id : peers.keySet()) {
            RaftServerBuilder builder = builder(id);
            Future<RaftServer> unused = starts.submit(() -> launch(builder));
        }
        threads.forEach(Thread::start);
        try {
            for (int i = 0; i < threads.size(); i++) {
                starts.take().get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the start of the cluster was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } finally {
            // The others would wait for a failed member forever.
            threads.forEach(Thread::interrupt);
            threads.forEach(thread -> DaemonThreads.join(thread, () -> Long.MAX_VALUE));
        }
    }

    private RaftServerBuilder builder(long nodeId) {
        if (!peers.containsKey(nodeId)) {
            throw new IllegalArgumentException("there is no node " + nodeId + ", only " + peers.keySet());
        }
        RaftServerBuilder builder = RaftServer.builder()
                .directory(directory(nodeId))
                .nodeId(nodeId)
                .members(peers)
                .clientAddress(clients.get(nodeId).toString());
        configure.accept(nodeId, builder);
        return builder;
    }

    private RaftServer launch(RaftServerBuilder builder) throws IOException {
        RaftServer server = builder.start();
        running.put(server.nodeId(), server);
        return server;
    }

    private HostPort freeAddress() throws IOException {
        while (true) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                if (ports.add(socket.getLocalPort())) {
                    return new HostPort(HostPort.anyLoopback().host(), socket.getLocalPort());
                }
            }
        }
    }

    /**
     * The server of a member.
     *
     * @throws IllegalArgumentException if it is not running
     */
    public RaftServer server(long nodeId) {
        RaftServer server = running.get(nodeId);
        if (server == null) {
            throw new IllegalArgumentException("node " + nodeId + " is not running, only " + running.keySet());
        }
        return server;
    }

    /** The servers that have not been stopped, in the order of their ids. */
    public List<RaftServer> servers() {
        return List.copyOf(running.values());
    }

    /** The data directory of a member. */
    public Path directory(long nodeId) {
        return directory.resolve("node-" + nodeId).resolve("data");
    }

    /** The options with which a client reaches all members, also after their restarts. */
    public ConnectOptions connectOptions() {
        return ConnectOptions.of(
                clients.values().stream().map(HostPort::toString).toArray(String[]::new));
    }

    /** Closes the server of a member, if it is running. */
    public void stop(long nodeId) {
        RaftServer server = running.remove(nodeId);
        if (server != null) {
            server.close();
        }
    }

    /**
     * Stops a member if it is running, and starts it from its data. Throws what {@link RaftServerBuilder#start} does.
     */
    public RaftServer restart(long nodeId) throws IOException {
        stop(nodeId);
        return launch(builder(nodeId));
    }

    /**
     * Adds a member and starts it, without waiting for it to catch up.
     *
     * @throws CompletionException if {@link RaftServer#addMember} fails
     */
    public RaftServer addMember() throws IOException {
        if (running.isEmpty()) {
            throw new IllegalStateException("no member is running: restart a majority first");
        }
        HostPort address = freeAddress();
        long nodeId = server(running.firstKey()).addMember(address.toString()).join();
        peers.put(nodeId, address);
        clients.put(nodeId, freeAddress());
        return launch(builder(nodeId).join());
    }

    /** Closes all servers. Their data stays. */
    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
