package dev.seaworthy.service;

import dev.seaworthy.client.ConnectOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Like {@link EmbeddedCluster}, with {@link GroupServer}s. It begins without groups. Not thread-safe, but its servers
 * are.
 */
public final class EmbeddedGroupCluster implements AutoCloseable {
    private final BiConsumer<Long, GroupServerBuilder> configure;
    private final LocalServers<GroupServer> nodes;

    private EmbeddedGroupCluster(Path directory, BiConsumer<Long, GroupServerBuilder> configure) {
        this.configure = configure;
        nodes = new LocalServers<>(directory, id -> builder(id)::start, GroupServer::close);
    }

    /**
     * Starts the hosts 1 to {@code size}. If one fails, closes all and throws what its {@link GroupServerBuilder#start}
     * has thrown.
     *
     * @param directory gets the data directories, as {@code node-ID/data}
     * @param configure called with the node id before every start of a host, to set the state machine and other options
     */
    public static EmbeddedGroupCluster start(Path directory, int size, BiConsumer<Long, GroupServerBuilder> configure)
            throws IOException {
        EmbeddedGroupCluster cluster = new EmbeddedGroupCluster(directory, configure);
        cluster.nodes.start(size);
        return cluster;
    }

    private GroupServerBuilder builder(long nodeId) {
        GroupServerBuilder builder = GroupServer.builder()
                .directory(directory(nodeId))
                .nodeId(nodeId)
                .hosts(nodes.peers)
                .clientAddresses(nodes.clients);
        builder.settings.hasNewPorts = true;
        configure.accept(nodeId, builder);
        return builder;
    }

    /**
     * The server of a host.
     *
     * @throws IllegalArgumentException if it is not running
     */
    public GroupServer server(long nodeId) {
        return nodes.server(nodeId);
    }

    /** The servers that have not been stopped, in the order of their ids. */
    public List<GroupServer> servers() {
        return nodes.servers();
    }

    /** The data directory of a host. */
    public Path directory(long nodeId) {
        return nodes.directory(nodeId);
    }

    /** The options with which a client reaches all hosts, also after their restarts. */
    public ConnectOptions connectOptions() {
        return nodes.connectOptions();
    }

    /** Closes the server of a host, if it is running. */
    public void stop(long nodeId) {
        nodes.stop(nodeId);
    }

    /**
     * Stops a host if it is running, and starts it from its data. Throws what {@link GroupServerBuilder#start} does.
     */
    public GroupServer restart(long nodeId) throws IOException {
        return nodes.restart(nodeId);
    }

    /** Closes all servers. Their data stays. */
    @Override
    public void close() {
        nodes.close();
    }
}
