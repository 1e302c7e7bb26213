package dev.seaworthy.service;

import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.group.DurableLogLength;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.NodeStatus;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.RaftNodeBuilder;
import dev.seaworthy.node.runtime.ServerDrain;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.application.DurableRuntime;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.call.LoopWatchdog;
import dev.seaworthy.service.grpc.GrpcServices;
import dev.seaworthy.service.grpc.HealthTracker;
import dev.seaworthy.service.http.ServiceGateway;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.ops.MonitoredMember;
import dev.seaworthy.service.ops.OpsPages;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.StoreIdentity;
import io.grpc.ManagedChannel;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * A member that serves etcd's API, a state machine, or both. It runs in {@code seaworthy node}, and behind each
 * {@link RaftServer}.
 *
 * <p>An instance is running once {@link #start} returns it. Thread-safe.
 */
@ApiStatus.Internal
public final class KvServer implements AutoCloseable {

    private static final long OUTCOMES_MILLIS = 200;

    final ServerShell shell;
    private final HealthTracker health;
    private final RaftNode node;
    private final CoreRuntime core;
    private final CompletableFuture<Void> removal;
    /** Null unless the member serves its own process. */
    private ManagedChannel inProcessChannel;

    /**
     * Opens the data directory, joins the cluster, and serves clients.
     *
     * @throws IOException if the server cannot listen or the certificates cannot be read
     * @throws IllegalArgumentException if the heap is too small for the limits, or the state machine does not fit the
     *     data
     * @throws IllegalStateException if gRPC fails because its modules have different versions
     * @throws dev.seaworthy.storage.StoreException if the directory cannot be opened or is damaged
     */
    public static KvServer start(ServerSettings settings) throws IOException {
        return new KvServer(settings, _ -> {});
    }

    KvServer(ServerSettings wanted, BeforeClients beforeClients) throws IOException {
        wanted.api.requireHeap(Runtime.getRuntime().maxMemory());
        shell = new ServerShell(wanted, DataDirectory.identityOf(wanted.directory), /* isHost= */ false);
        ServerSettings settings = shell.settings;
        long self = shell.nodeId();
        try {
            MemberAddresses addresses = new MemberAddresses(self, settings, shell.threads.files());
            health = new HealthTracker(addresses::onConfiguration, shell.halt);
            RaftNodeBuilder builder = RaftNode.builder().shareSpaceBudget(shell.evaluation::useBudget);
            StateMachine application = openApplication(builder);
            core = new CoreRuntime(application, shell, addresses);
            MonitoredMember monitored =
                    new MonitoredMember(self, settings.version, settings.directory, core.events()::view, shell.meters);
            OpsPages<NodeStatus> pages = monitored.pages(GrpcServices.ETCD_VERSION);
            shell.servePages(pages);
            node = startNode(builder.addresses(addresses.peerAddresses()));
            shell.onClose(node::stopNow);
            watchLoop(Math.max(settings.limits().electionTimeoutMaxNanos(), TimeUnit.SECONDS.toNanos(1)));
            beforeClients.run(core.calls());
            MemberServices services = new MemberServices(shell, core, health);
            if (settings.listeners.isPresent()) {
                inProcessChannel = services.serveInProcess();
                shell.onClose(inProcessChannel::shutdownNow);
            }
            if (settings.listensForClients) {
                services.listen(core.isTyped() ? startGateway(services) : ServiceGateway.Backend.NONE);
            }
            CompletableFuture<Void> _ = node.status()
                    .thenAccept(now -> addresses.setListener(now.replica().configuration(), node::addresses));
            addresses.keepSaved(shell.threads.files());
            monitored.onStarted(
                    pages,
                    node,
                    () -> application instanceof DurableApplication durable && durable.hasFailedVerification(),
                    core.events()::isProvisional,
                    core::records);
        } catch (IOException | RuntimeException | Error e) {
            shell.abort(e);
            throw e;
        }
        shell.onStarted();
        removal = core.events()
                .removal()
                .thenRunAsync(
                        () -> dismissClients(settings.attemptTimeout),
                        work -> new Thread(work, "seaworthy-removed-" + self).start());
    }

    private ServiceGateway.Backend startGateway(MemberServices services) throws IOException {
        GatewayClient client = new GatewayClient(nodeId(), services.serveInProcess(), shell.settings.requestTimeout);
        shell.onClose(client::close);
        return client.backend();
    }

    private void watchLoop(long tickNanos) {
        LoopWatchdog watchdog = new LoopWatchdog(core.calls()::execute, blocked -> {
            health.onBlocked(blocked);
            core.calls().setBlocked(blocked);
        });
        Future<?> _ = shell.threads
                .clients()
                .scheduleWithFixedDelay(watchdog::tick, tickNanos, tickNanos, TimeUnit.NANOSECONDS);
    }

    /** Running calls get their outcomes, because one of them may have asked for the removal. */
    private void dismissClients(Duration timeout) {
        try {
            new Drain().awaitCalls(timeout.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        shell.cancelCalls();
    }

    /** Returns the user's state machine, or null if there is none. */
    private StateMachine openApplication(RaftNodeBuilder builder) {
        UserMachine machine = shell.settings.machine;
        if (machine instanceof UserMachine.Durable durable) {
            DurableRuntime runtime = new DurableRuntime(
                    shell.nodeId(),
                    shell.settings.directory,
                    durable.factory(),
                    shell.meters,
                    done -> core.calls().execute(done));
            shell.onClose(runtime::close);
            builder.directoryLock(runtime.lock()).shareSpaceBudget(runtime::useBudget);
            return runtime.application();
        }
        return machine instanceof UserMachine.InMemory inMemory ? inMemory.machine() : null;
    }

    ManagedChannel inProcessChannel() {
        return inProcessChannel;
    }

    private RaftNode startNode(RaftNodeBuilder builder) throws IOException {
        ServerSettings settings = shell.settings;
        StoreIdentity identity = shell.identity;
        Meters meters = shell.meters;
        ServerThreads threads = shell.threads;
        core.runOn(builder)
                .identity(identity.clusterId(), identity.member())
                .directory(settings.directory)
                .observer(meters.replica())
                .applyObserver(meters.applies())
                .peerObserver(meters.peers())
                .syncObserver(health.observing(meters.log(), threads.clients().next()))
                .listen(settings.listenPeer)
                .peerPort(settings.peerPort)
                .advertised(settings.peers.get(identity.member().nodeId()))
                .limits(settings.limits())
                .electionPriority(settings.electionPriority)
                .listener(health)
                // Callbacks run on a thread that writes responses: this saves thread switches and batches the writes.
                .callbacks(threads.clients().next())
                // Notifies the replica after everything that has arrived from clients has been read.
                .announcer(work -> threads.currentClientThread().execute(work));
        if (settings.snapshotEntries.isPresent()) {
            builder.snapshotEntries(settings.snapshotEntries.getAsInt());
        } else if (settings.machine instanceof UserMachine.Durable) {
            builder.limits(settings.limits().withTrailingEntries(DurableLogLength.FULL.entries()))
                    .trailingBytesMax(DurableLogLength.FULL.bytes());
        }
        if (settings.tls.isPresent()) {
            builder.tls(settings.tls.get());
        } else if (settings.plaintextAnywhere) {
            builder.plaintextOnAnyNetwork();
        }
        settings.node.accept(builder);
        return builder.start();
    }

    /** This node's id. */
    public long nodeId() {
        return node.self().nodeId();
    }

    /** The leader as far as this node knows, or 0 if it knows none. */
    public long leaderId() {
        return node.leaderId();
    }

    /** Whether this member has caught up with its cluster at least once since it started. */
    public boolean hasCaughtUp() {
        return !core.events().isProvisional();
    }

    /** The first address on which this member listens for clients, with the actual port if 0 was configured. */
    public HostPort clientAddress() {
        return clientAddresses().get(0);
    }

    /** All addresses on which this member listens for clients, in the order of {@link ClientEndpoints#listeners}. */
    public List<HostPort> clientAddresses() {
        return shell.clientAddresses();
    }

    /** The address for the other members. */
    public HostPort peerAddress() {
        return node.listening();
    }

    /** The address of the probes and metrics; empty if they are not configured. */
    public Optional<HostPort> opsAddress() {
        return shell.pages().listenAddress();
    }

    /**
     * This member's metrics, to be registered with the Prometheus registry of the service around it; one member per
     * registry. They are those of {@code /metrics}, without those of the JVM and the process. Collecting them waits for
     * the replica, for half a second at most. Always the same object, so that it can be unregistered.
     */
    public MultiCollector metrics() {
        return shell.pages().collector();
    }

    /**
     * Takes a snapshot and compacts the log, which shortens the next start. Callbacks of the future must not block.
     *
     * @return the snapshot's last log index once a restart would begin with it; empty if the member stops first or is
     *     overloaded
     */
    public CompletableFuture<OptionalLong> takeSnapshot() {
        return node.takeSnapshot();
    }

    /** What answers occupy that are being built or that clients have not read yet, in bytes. */
    long answerBytes() {
        return core.calls().usage().join().responseBytes();
    }

    /**
     * Blocks until the replica halts, for example because its disk has failed or an invariant is broken.
     *
     * @return the cause of the halt
     * @throws InterruptedException if the calling thread is interrupted while it waits
     */
    public NodeHalt awaitHalt() throws InterruptedException {
        return shell.awaitHalt();
    }

    /**
     * Completes when this member has learned of its removal from the cluster, has ended its clients' streams and has
     * closed its client ports. It must still be {@linkplain #close closed}.
     */
    public CompletableFuture<Void> removal() {
        return removal.copy();
    }

    /**
     * Stops the server in an orderly way: it accepts no new calls, gives running ones time to finish, and transfers
     * leadership. Returns when everything has ended.
     */
    @Override
    public void close() {
        node.drainAndClose(new Drain());
        boolean interrupted = Thread.interrupted();
        // Requests that were waiting for a leader now fail as not executed.
        try {
            core.calls().awaitOutcomes(TimeUnit.MILLISECONDS.toNanos(OUTCOMES_MILLIS));
        } catch (InterruptedException e) {
            interrupted = true;
        }
        shell.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Drain implements ServerDrain {
        @Override
        public void awaitCalls(long nanos) throws InterruptedException {
            shell.pages().onStopping();
            health.onShutdown();
            shell.refuseCalls();
            core.calls().beginShutdown();
            shell.awaitCalls(nanos);
        }

        @Override
        public void awaitForwardedWrites(long nanos) throws InterruptedException {
            core.calls().awaitDrained(nanos);
        }
    }
}
