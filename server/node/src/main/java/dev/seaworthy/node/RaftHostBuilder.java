package dev.seaworthy.node;

import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.node.transport.TransportOptions;
import dev.seaworthy.node.transport.TransportSecurity;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Configures and starts a {@link RaftHost}. The directory, the identity and the state machines are required. Not
 * thread-safe.
 */
public final class RaftHostBuilder {
    Path directory;
    Consumer<SpaceBudget> budgetListener = budget -> {};
    long clusterId;
    Member member;
    Function<Executor, GroupApplication.Factory> applications;
    String runtime;
    HostOptions options = HostOptions.DEFAULT;
    DigestOptions digests = DigestOptions.DEFAULT;
    HostPort listen = HostPort.anyLoopback();
    HostPort advertised;
    Map<Long, HostPort> addresses = Map.of();
    TransportSecurity security = TransportSecurity.LOOPBACK;
    TransportOptions transport = TransportOptions.DEFAULT;
    StorageLimits storage = StorageLimits.DEFAULT;
    Duration closeTimeout = Duration.ofSeconds(10);
    Executor callbacks;
    HostListener listener = HostListener.NONE;

    RaftHostBuilder() {}

    /** The host's data directory, created by {@link RaftHost#format}. */
    public RaftHostBuilder directory(Path path) {
        directory = Objects.requireNonNull(path, "path");
        return this;
    }

    /** See {@link RaftNodeBuilder#identity}. */
    public RaftHostBuilder identity(long cluster, Member self) {
        clusterId = cluster;
        member = Objects.requireNonNull(self, "self");
        return this;
    }

    /**
     * Creates a new, empty state machine for the group with the given id, whenever the host opens a replica. If it
     * throws, only that replica halts.
     *
     * <p>The factory and all state machines are called on the host's one thread, so no call may take more than a few
     * milliseconds. Only a snapshot that a leader has sent is restored on another thread, while no other method of that
     * state machine is called.
     */
    public RaftHostBuilder stateMachines(LongFunction<? extends StateMachine> factory) {
        Objects.requireNonNull(factory, "factory");
        runtime = "RaftHost";
        applications = thread -> (replica, tasks) -> GroupApplication.of(checked(factory.apply(replica.groupId())));
        return this;
    }

    private static StateMachine checked(StateMachine machine) {
        if (machine instanceof InMemoryStateMachine) {
            throw new IllegalArgumentException(machine.getClass().getName()
                    + " is an InMemoryStateMachine, but a RaftHost has no timers, events or versions:"
                    + " implement only StateMachine");
        }
        return Objects.requireNonNull(machine, "the factory of state machines has returned null");
    }

    /**
     * In place of {@link #stateMachines}. Internal: not part of the supported API.
     *
     * @param factory gets an executor that runs tasks on the host's thread, and drops them once that has ended
     */
    public RaftHostBuilder applications(Function<Executor, GroupApplication.Factory> factory) {
        runtime = "GroupServer";
        applications = Objects.requireNonNull(factory, "factory");
        return this;
    }

    /**
     * Passes the disk's budget to another writer before the applications are made. Internal: not part of the supported
     * API.
     */
    public RaftHostBuilder shareSpaceBudget(Consumer<SpaceBudget> writer) {
        budgetListener = Objects.requireNonNull(writer, "writer");
        return this;
    }

    /**
     * What a replica of this host does when it differs from the majority; {@link DivergencePolicy#HALT_ON_STATE} by
     * default.
     */
    public RaftHostBuilder divergencePolicy(DivergencePolicy policy) {
        digests = digests.withPolicy(policy);
        return this;
    }

    /** Timeouts, limits and budgets; {@link HostOptions#DEFAULT} by default. */
    public RaftHostBuilder options(HostOptions wanted) {
        options = Objects.requireNonNull(wanted, "wanted");
        return this;
    }

    /** See {@link RaftNodeBuilder#listen}. */
    public RaftHostBuilder listen(HostPort address) {
        listen = Objects.requireNonNull(address, "address");
        return this;
    }

    /** See {@link RaftNodeBuilder#advertised}. */
    public RaftHostBuilder advertised(HostPort address) {
        advertised = address;
        return this;
    }

    /** See {@link RaftNodeBuilder#addresses}. */
    public RaftHostBuilder addresses(Map<Long, HostPort> ofNodes) {
        addresses = Map.copyOf(Objects.requireNonNull(ofNodes, "ofNodes"));
        return this;
    }

    /** See {@link RaftNodeBuilder#tls}. */
    public RaftHostBuilder tls(TlsFiles files) {
        security = TransportSecurity.tls(files);
        return this;
    }

    /** See {@link RaftNodeBuilder#plaintextOnAnyNetwork}. */
    public RaftHostBuilder plaintextOnAnyNetwork() {
        security = TransportSecurity.PLAINTEXT_ANYWHERE;
        return this;
    }

    /** The limits and timeouts of the connections between the hosts. */
    public RaftHostBuilder transport(TransportOptions wanted) {
        transport = Objects.requireNonNull(wanted, "wanted");
        return this;
    }

    /** The limits of the storage. {@link HostOptions#memoryBytesMax} takes the place of those of its queue. */
    public RaftHostBuilder storage(StorageLimits wanted) {
        storage = Objects.requireNonNull(wanted, "wanted");
        return this;
    }

    /**
     * How long {@link RaftHost#close} waits for pending requests and leadership transfers, half of it for each; 10
     * seconds by default.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public RaftHostBuilder closeTimeout(Duration timeout) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("closeTimeout is not negative, got " + timeout);
        }
        closeTimeout = timeout;
        return this;
    }

    /** Completes futures and calls the listener, one callback at a time; by default a thread of the host. */
    public RaftHostBuilder callbacks(Executor executor) {
        callbacks = Objects.requireNonNull(executor, "executor");
        return this;
    }

    /** Receives the host's events. */
    public RaftHostBuilder listener(HostListener who) {
        listener = Objects.requireNonNull(who, "who");
        return this;
    }

    /**
     * Opens the directory, verifies the logs of all groups and starts listening. The groups are started in the
     * background.
     *
     * @throws IOException if the host cannot listen, or its certificates cannot be used
     * @throws dev.seaworthy.storage.StoreException if the directory cannot be opened, or damage affects the catalog
     */
    public RaftHost start() throws IOException {
        Objects.requireNonNull(member, "a host needs its identity: identity(cluster, self)");
        Objects.requireNonNull(directory, "a host needs its data directory: directory(path)");
        Objects.requireNonNull(applications, "a host needs a factory of state machines: stateMachines(factory)");
        security.requireCertificateOf(member.nodeId());
        return new RaftHost(this);
    }
}
