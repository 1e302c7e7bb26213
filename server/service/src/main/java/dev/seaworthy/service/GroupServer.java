package dev.seaworthy.service;

import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.HostChannels;
import dev.seaworthy.client.InProcessClient;
import dev.seaworthy.client.MemberChannel;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.catalog.HostRecord;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostStatus;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.etcd.groups.GroupBackupsGrpc;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.RaftHost;
import dev.seaworthy.node.RaftHostBuilder;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.group.GroupServerCore;
import dev.seaworthy.server.group.RequestObserver;
import dev.seaworthy.server.group.RunningApplications;
import dev.seaworthy.server.repair.HostBackups;
import dev.seaworthy.service.application.DurableGroups;
import dev.seaworthy.service.application.LeadershipNotifier;
import dev.seaworthy.service.application.ListenerThread;
import dev.seaworthy.service.group.CallerNames;
import dev.seaworthy.service.group.GroupBackupsService;
import dev.seaworthy.service.group.GroupRestorer;
import dev.seaworthy.service.group.GroupsService;
import dev.seaworthy.service.group.HostAddresses;
import dev.seaworthy.service.group.HostCalls;
import dev.seaworthy.service.group.HostEventForwarder;
import dev.seaworthy.service.grpc.MalformedRequestHandler;
import dev.seaworthy.service.grpc.UnimplementedMethods;
import dev.seaworthy.service.http.HttpGateway;
import dev.seaworthy.service.http.MessageLimits;
import dev.seaworthy.service.http.ServiceGateway;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.ops.HostMetrics;
import dev.seaworthy.service.ops.ServiceMeters;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.thread.SpaceBudget;
import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * One host of a cluster that runs your state machines in many Raft groups: a {@link RaftHost}, with one port at which a
 * {@link GroupClient} reaches all of them, exactly once. Start it with {@link #builder}.
 *
 * <p>A replica whose state machine throws halts alone. If the disk fails, the whole host halts and closes itself.
 *
 * <p>Thread-safe.
 */
public final class GroupServer implements AutoCloseable {

    private static final long DRAIN_NANOS = 1_000_000_000;
    private static final long SCRAPE_MILLIS = 500;

    private final ServerShell shell;
    private final ServerSettings settings;
    private final RunningApplications running;
    private final HostEventForwarder events;
    private final ListenerThread listenerThread;
    private final LeadershipNotifier leadership;
    private final RaftHost host;
    private final HostAddresses addresses;
    private final HostCalls calls;
    private final GroupClient client;

    private final GroupRestorer restorer;

    // Set while the host starts. The databases stay null for state machines in memory.
    private SpaceBudget space;
    private Executor hostThread;
    private DurableGroups databases;

    /** Returns a builder, which configures and starts a server. */
    public static GroupServerBuilder builder() {
        return new GroupServerBuilder();
    }

    GroupServer(GroupServerBuilder wanted, StoreIdentity identity) throws IOException {
        shell = new ServerShell(wanted.settings, identity, /* isHost= */ true);
        settings = shell.settings;
        listenerThread = new ListenerThread(settings.nodeId, wanted.concurrentListeners);
        leadership = new LeadershipNotifier(listenerThread);
        wanted.leadershipListeners.forEach(leadership::add);
        long budgetBytes = wanted.options.memoryPartBytes();
        // No less than a single group may keep.
        running = new RunningApplications(
                Math.max(budgetBytes, ApplicationLimits.DEFAULT.sessions().resultBytesMax()),
                Math.max(budgetBytes, 2 * ApplicationLimits.DEFAULT.eventBytesMax()),
                leadership::of,
                System::currentTimeMillis,
                shell.evaluation.ofHost(task -> hostThread.execute(task), budgetBytes));
        try {
            HostMetrics metrics = new HostMetrics(shell.meters);
            events = new HostEventForwarder(listenerThread, wanted.listener, metrics, shell.halt);
            host = startHost(wanted, identity);
            shell.evaluation.useBudget(space);
            shell.onClose(host::stopNow);
            addresses = new HostAddresses(
                    host, settings.peerAddress(), settings.peers, settings.directory, shell.threads.files());
            shell.servePages(metrics.pages(host));
            calls = newCalls(wanted, identity.clusterId(), metrics);
            HostBackups backups = new HostBackups(settings.directory, space);
            backups.deletePartialUpload();
            restorer = new GroupRestorer(calls, backups, space, wanted.inMemory, databases);
            ServiceMeters.addGauges(shell.meters, this::evaluators);
            client = connect(wanted);
            shell.onClose(() -> InProcessClient.shutdown(client));
            listen(wanted, backups);
        } catch (IOException | RuntimeException | Error e) {
            try {
                shell.abort(e);
            } finally {
                listenerThread.close();
            }
            throw e;
        }
        register(wanted);
        shell.onStarted();
        shell.whenHalted(_ -> close());
    }

    private void register(GroupServerBuilder wanted) {
        HostPort peer = settings.peerAddress();
        String clientHost = wanted.ownClientAddress().host();
        boolean isWildcard = clientHost.matches("0\\.0\\.0\\.0|\\[?::]?");
        HostRecord own = new HostRecord(
                host.self(),
                new HostPort(peer.host(), peer.port() == 0 ? host.listening().port() : peer.port()).toString(),
                new HostPort(
                                isWildcard ? peer.host() : clientHost,
                                clientAddress().port())
                        .toString(),
                wanted.zone);
        boolean _ = host.onHostThread(it -> it.registry().describe(own, addresses::onRecords));
    }

    private RaftHost startHost(GroupServerBuilder wanted, StoreIdentity identity) throws IOException {
        HostPort own = settings.peerAddress();
        RaftHostBuilder builder = RaftHost.builder()
                .directory(settings.directory)
                .identity(identity.clusterId(), identity.member())
                .shareSpaceBudget(budget -> space = budget)
                .applications(thread -> applications(wanted, identity.clusterId(), thread))
                .options(wanted.effectiveOptions())
                .divergencePolicy(settings.divergencePolicy)
                .listen(settings.bound(own))
                .advertised(own.port() == 0 ? null : own)
                .addresses(settings.peers)
                .listener(events)
                // Callbacks run on a thread that writes responses: this saves thread switches and batches the writes.
                .callbacks(shell.threads.clients().next());
        if (settings.plaintextAnywhere) {
            builder.plaintextOnAnyNetwork();
        }
        settings.tls.ifPresent(builder::tls);
        return builder.start();
    }

    private GroupApplication.Factory applications(GroupServerBuilder wanted, long clusterId, Executor thread) {
        hostThread = thread;
        if (wanted.durable != null) {
            databases = new DurableGroups(
                    new DurableGroups.Host(
                            clusterId, settings.nodeId, settings.directory, thread, running, shell.meters),
                    space,
                    wanted.durable,
                    DurableGroups.Pools.of(settings.nodeId, wanted.databaseThreadsMax));
            return databases;
        }
        LongFunction<? extends StateMachine> factory = wanted.inMemory;
        return (replica, tasks) -> running.add(
                replica.groupId(),
                new ApplicationStateMachine(factory.apply(replica.groupId()), ApplicationLimits.DEFAULT),
                tasks,
                () -> {});
    }

    private HostCalls newCalls(GroupServerBuilder wanted, long clusterId, HostMetrics metrics) {
        return new HostCalls(
                host,
                clusterId,
                it -> new GroupServerCore(it, clusterId, running, addresses::onAdded, RequestObserver.NONE),
                wanted.options.memoryPartBytes(),
                metrics);
    }

    /** Empty if the host's thread does not answer at once, because a scrape must not wait for it. */
    private List<Evaluator> evaluators() {
        CompletableFuture<List<Evaluator>> all = new CompletableFuture<>();
        boolean _ = host.onHostThread(it -> all.complete(running.evaluators()));
        return all.completeOnTimeout(List.of(), SCRAPE_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private void listen(GroupServerBuilder wanted, HostBackups files) throws IOException {
        ServerServiceDefinition backups = guarded(new GroupBackupsService(calls, restorer, files), wanted);
        // The gateway must know that a restore is a stream, or it counts the whole upload as one buffered request.
        CallerNames callers = new CallerNames(wanted.administrators);
        ServiceGateway.Backend typed = new ServiceGateway.Backend(
                (connection, headers) -> CompletableFuture.completedFuture(CallerNames.of(connection)),
                group -> group.orElse(0) > 0 ? client.group(group.getAsLong()) : null);
        GroupsService groups = new GroupsService(calls, settings.requestBytesMax, databases);
        ServerInterceptor counter =
                shell.meters.calls(List.of(GroupsGrpc.getServiceDescriptor(), GroupBackupsGrpc.getServiceDescriptor()));
        // The gateway parses requests itself, and has paths only for the methods that report a status.
        ServerServiceDefinition asJson = ServerInterceptors.intercept(
                groups, wanted.administrators.stream().toList());
        HttpGateway http = new HttpGateway(
                shell.pages(),
                List.of(backups, ServerInterceptors.intercept(asJson, callers, counter)),
                List.of(callers),
                MessageLimits.forRequests(settings.requestBytesMax, 0),
                typed);
        shell.listen(
                http,
                builder -> builder.fallbackHandlerRegistry(UnimplementedMethods.ofHost())
                        .intercept(counter)
                        .addTransportFilter(callers)
                        .addService(ServerInterceptors.intercept(guarded(groups, wanted), callers))
                        .addService(backups));
    }

    private static ServerServiceDefinition guarded(BindableService service, GroupServerBuilder wanted) {
        return ServerInterceptors.intercept(
                new MalformedRequestHandler().refusedBy(service),
                wanted.administrators.stream().toList());
    }

    private GroupClient connect(GroupServerBuilder wanted) throws IOException {
        List<MemberChannel> hosts = new ArrayList<>();
        hosts.add(new MemberChannel(
                "host " + nodeId(),
                shell.serveInProcess(
                        it -> it.addService(new GroupsService(calls, settings.requestBytesMax, databases)))));
        wanted.clientAddresses.forEach((id, address) -> {
            if (id != nodeId()) {
                hosts.add(new MemberChannel(
                        address.toString(), GrpcEndpoints.connect(address, shell.tls, shell.threads.clients())));
            }
        });
        HostChannels channels = new HostChannels(
                hosts,
                it -> GrpcEndpoints.connect(HostPort.parse(it), shell.tls, shell.threads.clients()),
                settings.requestTimeout,
                shell.identity.clusterId());
        return InProcessClient.ofHosts(channels, settings.requestTimeout);
    }

    /**
     * The client for this process: always the same object, which only the server can close. It calls this host without
     * a socket, and the others with this host's certificate.
     */
    public GroupClient client() {
        return client;
    }

    /**
     * Like {@link GroupServerBuilder#leadershipListeners}, for listeners that need this server. They are also called
     * for the groups that this host leads already.
     */
    public void addLeadershipListeners(LongFunction<? extends LeadershipListener> factory) {
        leadership.add(Objects.requireNonNull(factory, "factory"));
    }

    /**
     * Like {@link RaftServer#takeSnapshot}, for this host's replica of a group.
     *
     * @return the last log index that a restart need not apply again; empty if the replica does not run
     */
    public CompletableFuture<OptionalLong> takeSnapshot(long groupId) {
        return offNetworkThread(host.group(groupId).takeSnapshot());
    }

    /** This host's node id. */
    public long nodeId() {
        return host.self().nodeId();
    }

    /** Where this host listens for the other hosts. */
    public HostPort peerAddress() {
        return host.listening();
    }

    /** Where this host listens for clients, with the actual port. */
    public HostPort clientAddress() {
        return shell.clientAddresses().getFirst();
    }

    /** The {@link GroupServerBuilder#metricsAddress}, with the actual port; empty if there is none. */
    public Optional<HostPort> metricsAddress() {
        return shell.pages().listenAddress();
    }

    /** This host's metrics, without those of the JVM, for your Prometheus registry; one host per registry. */
    public MultiCollector metrics() {
        return shell.pages().collector();
    }

    /** Like {@link RaftServer#checkReadiness}, for this host, but without the linearizable read. */
    public Map<String, String> checkReadiness() {
        return shell.checkReadiness();
    }

    /** Like {@link RaftServer#checkLiveness}. A replica that has halted alone does not count. */
    public Map<String, String> checkLiveness() {
        return shell.checkLiveness();
    }

    /** The leader of a group as far as this host's replica knows; 0 if it knows none, or there is no such replica. */
    public long leaderId(long groupId) {
        return host.group(groupId).leaderId();
    }

    /**
     * The state of this host. The future fails with {@link IllegalStateException} if the host has stopped or is
     * overloaded. Its callbacks run on the JVM's common pool.
     */
    public CompletableFuture<HostStatus> status() {
        return offNetworkThread(host.status());
    }

    /** What this host knows about a group. Otherwise like {@link #status()}. */
    public CompletableFuture<GroupStatus> status(long groupId) {
        return offNetworkThread(host.group(groupId).status());
    }

    private static <T> CompletableFuture<T> offNetworkThread(CompletableFuture<T> future) {
        return future.whenCompleteAsync((value, failure) -> {});
    }

    /**
     * Blocks until the host has halted, because its disk has failed, and has closed itself. An orderly {@link #close}
     * is not a halt.
     *
     * @throws InterruptedException if the calling thread is interrupted while it waits
     */
    public NodeHalt awaitHalt() throws InterruptedException {
        NodeHalt halt = shell.awaitHalt();
        close();
        return halt;
    }

    /**
     * Closes its own {@link #client}, lets the requests of other clients finish, transfers the leaderships, closes the
     * databases and releases the directory. May be repeated, and called by the listener, but not by a state machine.
     */
    @Override
    public void close() {
        stop();
        // Outside the lock, because a listener may be waiting for it. Only the loss of leaderships is worth a wait.
        if (leadership.hasListeners()) {
            listenerThread.close();
        } else {
            listenerThread.shutdown();
        }
    }

    private synchronized void stop() {
        shell.pages().onStopping();
        InProcessClient.shutdown(client);
        calls.beginShutdown();
        restorer.close();
        // The port stays open meanwhile, so that clients get exact outcomes.
        host.close();
        shell.refuseCalls();
        try {
            shell.awaitCalls(DRAIN_NANOS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        shell.close();
    }
}
