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
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** The addresses, directories and running servers of a cluster in one process. Not thread-safe. */
final class LocalServers<S> {
    /** A server that is configured. */
    interface Starter<S> {
        S start() throws IOException;
    }

    final SortedMap<Long, HostPort> peers = new TreeMap<>();
    final SortedMap<Long, HostPort> clients = new TreeMap<>();

    private final Path directory;
    private final LongFunction<Starter<S>> starters;
    private final Consumer<S> closer;
    private final Set<Integer> ports = new HashSet<>();
    private final SortedMap<Long, S> running = new ConcurrentSkipListMap<>();

    LocalServers(Path directory, LongFunction<Starter<S>> starters, Consumer<S> closer) {
        this.directory = directory;
        this.starters = starters;
        this.closer = closer;
    }

    /** Starts the nodes 1 to {@code size}. If one fails, closes all. */
    void start(int size) throws IOException {
        if (size < 1) {
            throw new IllegalArgumentException("a cluster needs at least 1 member, not " + size);
        }
        for (long id = 1; id <= size; id++) {
            peers.put(id, freeAddress());
            clients.put(id, freeAddress());
        }
        try {
            startAll();
        } catch (IOException | RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private void startAll() throws IOException {
        List<Thread> threads = new ArrayList<>();
        CompletionService<S> starts =
                new ExecutorCompletionService<>(task -> threads.add(new Thread(task, "seaworthy-start")));
        for (long id : peers.keySet()) {
            Starter<S> starter = starters.apply(id);
            Future<S> _ = starts.submit(() -> launch(id, starter));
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

    S launch(long nodeId, Starter<S> starter) throws IOException {
        S server = starter.start();
        running.put(nodeId, server);
        return server;
    }

    HostPort freeAddress() throws IOException {
        while (true) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                if (ports.add(socket.getLocalPort())) {
                    return new HostPort(HostPort.anyLoopback().host(), socket.getLocalPort());
                }
            }
        }
    }

    S server(long nodeId) {
        S server = running.get(nodeId);
        if (server == null) {
            throw new IllegalArgumentException("node " + nodeId + " is not running, only " + running.keySet());
        }
        return server;
    }

    List<S> servers() {
        return List.copyOf(running.values());
    }

    Path directory(long nodeId) {
        return directory.resolve("node-" + nodeId).resolve("data");
    }

    ConnectOptions connectOptions() {
        return ConnectOptions.of(
                clients.values().stream().map(HostPort::toString).toArray(String[]::new));
    }

    void stop(long nodeId) {
        Optional.ofNullable(running.remove(nodeId)).ifPresent(closer);
    }

    S restart(long nodeId) throws IOException {
        if (!peers.containsKey(nodeId)) {
            throw new IllegalArgumentException("there is no node " + nodeId + ", only " + peers.keySet());
        }
        stop(nodeId);
        return launch(nodeId, starters.apply(nodeId));
    }

    void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
