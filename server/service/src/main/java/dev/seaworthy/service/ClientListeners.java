package dev.seaworthy.service;

import dev.seaworthy.client.GrpcProviders;
import dev.seaworthy.client.GrpcVersions;
import dev.seaworthy.node.transport.Diagnosis;
import dev.seaworthy.node.transport.HostPort;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC servers of a member, one for each address on which it listens for clients. Thread-safe. */
final class ClientListeners {
    private static final Logger LOG = LoggerFactory.getLogger(ClientListeners.class);

    private final List<Server> servers = new CopyOnWriteArrayList<>();
    private final List<HostPort> addresses = new CopyOnWriteArrayList<>();

    ClientListeners() {
        // A mixture may fail only later, on a thread of gRPC.
        GrpcVersions.mismatch(getClass().getClassLoader()).ifPresent(LOG::warn);
    }

    /** @throws IOException if the server cannot listen */
    void start(Server server, HostPort address) throws IOException {
        try {
            servers.add(server.start());
        } catch (IOException e) {
            throw Diagnosis.cannotListen(address, "clients", e);
        }
        InetSocketAddress bound = (InetSocketAddress) server.getListenSockets().get(0);
        addresses.add(new HostPort(bound.getAddress().getHostAddress(), bound.getPort()));
    }

    /** The addresses in the order in which they were started, with the actual ports. */
    List<HostPort> addresses() {
        return List.copyOf(addresses);
    }

    /** Accepts no new calls. */
    void shutdown() {
        servers.forEach(Server::shutdown);
    }

    /** Cancels the running calls, too. */
    void shutdownNow() {
        servers.forEach(Server::shutdownNow);
    }

    /** Whether all calls have ended within this time. */
    boolean awaitTermination(long millis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        for (Server server : servers) {
            if (!server.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return false;
            }
        }
        return true;
    }

    /** Starts a server for this process alone. The caller closes the channel to it. */
    ManagedChannel startInProcess(Consumer<InProcessServerBuilder> configure) throws IOException {
        String name = InProcessServerBuilder.generateName();
        InProcessServerBuilder builder = InProcessServerBuilder.forName(name).directExecutor();
        configure.accept(builder);
        servers.add(builder.build().start());
        GrpcProviders.registerMissing();
        return InProcessChannelBuilder.forName(name)
                .directExecutor()
                .disableRetry()
                .build();
    }
}
