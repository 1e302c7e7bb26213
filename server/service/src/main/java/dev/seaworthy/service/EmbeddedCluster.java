package dev.seaworthy.service;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * Several {@link RaftServer}s in one process, on free ports of the loopback interface, for integration tests. Not
 * thread-safe, but its servers are.
 */
public final class EmbeddedCluster implements AutoCloseable {
    private final BiConsumer<Long, RaftServerBuilder> configure;
    private final LocalServers<RaftServer> nodes;

    private EmbeddedCluster(Path directory, BiConsumer<Long, RaftServerBuilder> configure) {
        this.configure = configure;
        nodes = new LocalServers<>(directory, id -> builder(id)::start, RaftServer::close);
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
        EmbeddedCluster cluster = new EmbeddedCluster(directory, configure);
        cluster.nodes.start(size);
        return cluster;
    }

    /**
     * Like {@link #start}, for members that serve only the key-value store. Give its clients the {@link #endpoints}.
     */
    public static EmbeddedCluster startKeyValueStore(Path directory, int size) throws IOException {
        return start(directory, size, (id, server) -> server.keyValueStore(ApiOptions.DEFAULT));
    }

    private RaftServerBuilder builder(long nodeId) {
        RaftServerBuilder builder = RaftServer.builder()
                .directory(directory(nodeId))
                .nodeId(nodeId)
                .members(nodes.peers)
                .clientAddress(nodes.clients.get(nodeId).toString());
        builder.settings.hasNewPorts = true;
        configure.accept(nodeId, builder);
        return builder;
    }

    /**
     * The server of a member.
     *
     * @throws IllegalArgumentException if it is not running
     */
    public RaftServer server(long nodeId) {
        return nodes.server(nodeId);
    }

    /** The servers that have not been stopped, in the order of their ids. */
    public List<RaftServer> servers() {
        return nodes.servers();
    }

    /** The data directory of a member. */
    public Path directory(long nodeId) {
        return nodes.directory(nodeId);
    }

    /** The options with which a client reaches all members, also after their restarts. */
    public ConnectOptions connectOptions() {
        return nodes.connectOptions();
    }

    /** The client addresses of all members as URLs with the scheme {@code http}, as etcd's clients take them. */
    public List<URI> endpoints() {
        return nodes.clients.values().stream()
                .map(address -> URI.create("http://" + address))
                .toList();
    }

    /** Closes the server of a member, if it is running. */
    public void stop(long nodeId) {
        nodes.stop(nodeId);
    }

    /**
     * Stops a member if it is running, and starts it from its data. Throws what {@link RaftServerBuilder#start} does.
     */
    public RaftServer restart(long nodeId) throws IOException {
        return nodes.restart(nodeId);
    }

    /**
     * Adds a member and starts it, without waiting for it to catch up.
     *
     * @throws CompletionException if {@link RaftServer#addMember} fails
     */
    public RaftServer addMember() throws IOException {
        return add(RaftServer::addMember);
    }

    /** The same with {@link RaftServer#addLearner}. */
    public RaftServer addLearner() throws IOException {
        return add(RaftServer::addLearner);
    }

    private RaftServer add(BiFunction<RaftServer, String, CompletableFuture<Long>> request) throws IOException {
        if (servers().isEmpty()) {
            throw new IllegalStateException("no member is running: restart a majority first");
        }
        HostPort address = nodes.freeAddress();
        long nodeId = request.apply(servers().get(0), address.toString()).join();
        nodes.peers.put(nodeId, address);
        nodes.clients.put(nodeId, nodes.freeAddress());
        return nodes.launch(nodeId, builder(nodeId).join()::start);
    }

    /** Closes all servers. Their data stays. */
    @Override
    public void close() {
        nodes.close();
    }
}
