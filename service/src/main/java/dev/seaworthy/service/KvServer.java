package dev.seaworthy.service;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.members.ServedStateMachine;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.RaftNodeBuilder;
import dev.seaworthy.node.transport.Diagnosis;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.http.HttpDoor;
import dev.seaworthy.service.http.MessageLimits;
import dev.seaworthy.service.ops.MeteredStateMachine;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.ops.Ops;
import dev.seaworthy.service.ops.OpsSubject;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.StoreIdentity;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.netty.NettyServerBuilder;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of a replicated key-value store. It listens for the other members, and for clients, to which it offers
 * etcd's {@link Services} and {@code grpc.health.v1}.
 *
 * <p>An instance is running once {@link #start} returns it. Thread-safe.
 */
public final class KvServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KvServer.class);
    private static final long DRAIN_MILLIS = 1_000;

    private final Leadership leadership;
    private final RaftNode node;
    private final ServerThreads threads;
    private final Requests requests;
    private final Services services;
    private final AnswerMemory answers = new AnswerMemory(AnswerMemory.CONNECTION_BYTES_MAX, AnswerMemory.BYTES_MAX);
    private final Server server;
    private final Ops ops;
    /** Closes everything opened so far, the newest first. */
    private final Deque<Runnable> ends = new ArrayDeque<>();

    /**
     * Opens the data directory, joins the cluster, and serves clients.
     *
     * @throws IOException if the server cannot listen or the certificates cannot be read
     * @throws dev.seaworthy.storage.StoreException if the directory cannot be opened or is damaged
     */
    public static KvServer start(ServiceOptions options) throws IOException {
        return start(options, ServiceTuning.DEFAULT);
    }

    /**
     * Like {@link #start(ServiceOptions)}, with tuning.
     *
     * @throws IllegalArgumentException if the heap is too small for the limits in {@link ServiceTuning#api}
     */
    public static KvServer start(ServiceOptions options, ServiceTuning tuning) throws IOException {
        return new KvServer(options, tuning, null);
    }

    /**
     * Like {@link #start(ServiceOptions, ServiceTuning)}, with your own state machine beside the store, which clients
     * reach through {@link dev.seaworthy.client.StateMachineClient}. All members must have it.
     *
     * @param application called once, for a new, empty state machine. For a backup, its view is written twice
     * @throws IllegalArgumentException if the state machine says that it is not empty, or cannot restore the snapshot
     */
    public static KvServer start(
            ServiceOptions options, ServiceTuning tuning, Supplier<? extends StateMachine> application)
            throws IOException {
        return new KvServer(options, tuning, Objects.requireNonNull(application.get(), "the state machine"));
    }

    /** @param application null if there is none */
    private KvServer(ServiceOptions options, ServiceTuning tuning, StateMachine application) throws IOException {
        ApiOptions api = tuning.api();
        api.requireHeap(Runtime.getRuntime().maxMemory());
        StoreIdentity identity = DataDirectory.identityOf(options.data());
        long self = identity.member().nodeId();
        threads = new ServerThreads(self);
        MemberAddresses addresses = new MemberAddresses(self, options, tuning, threads.files());
        leadership = new Leadership(addresses::on);
        Meters meters = new Meters();
        ends.push(threads::end);
        try {
            MeteredStateMachine store = meters.store(new ServedStateMachine(addresses::on, application));
            Optional<DoorTls> tls = options.tls().isPresent()
                    ? Optional.of(DoorTls.load(
                            options.tls().get(), self, options.clientsWithoutCertificate(), threads.files()))
                    : Optional.empty();
            ops = ops(options, tls, meters, store, self);
            AppliedRevisions applied =
                    new AppliedRevisions(store::view, threads.clients().next());
            store.follow((before, now) -> applied.moved(now));
            Watching watching = new Watching(store.view(), threads.watchers(), api.maxRequestBytes());
            store.follow(watching::moved);
            node = node(options, tuning, identity, addresses, store, meters);
            ends.push(node::stopNow);
            Forwarding forwarding = new Forwarding(
                    identity.clusterId(),
                    addresses::client,
                    address -> Doors.connect(address, tls, threads.clients()),
                    call -> Callers.forwardingToken(call, store.view().auth(), store.clusterNanos()));
            ends.push(forwarding::close);
            RequestLimits limits = RequestLimits.of(options.requestTimeout(), api);
            requests = new Requests(node, forwarding, applied, threads::near, limits, meters);
            UnreadAnswers unread = new UnreadAnswers(answers);
            Headers headers = new Headers(identity.clusterId(), self, leadership);
            Queries queries = new Queries(requests, store::view, threads.queries());
            MemberLists lists = new MemberLists(node, requests, queries, headers, addresses);
            MembershipChanges changes = new MembershipChanges(node, requests, addresses, lists);
            services = new Services(
                    options,
                    tuning,
                    node,
                    store,
                    watching,
                    requests,
                    queries,
                    changes,
                    lists,
                    headers,
                    leadership,
                    threads,
                    meters);
            CaughtUp caughtUp = new CaughtUp(queries, () -> MeteredStateMachine.isFull(store.view()));
            LeaderRequirement hasLeader =
                    new LeaderRequirement(leadership, caughtUp::isReached, tuning.effectiveElectionTimeout());
            // A call passes them from the last to the first.
            List<ServerInterceptor> interceptors = List.of(
                    unread,
                    new CallMarks(identity.clusterId()),
                    new Callers(store::view, services.tokens()),
                    caughtUp,
                    hasLeader,
                    meters.calls(services.all().stream()
                            .map(service -> service.bindService().getServiceDescriptor())
                            .toList()));
            HttpDoor http = new HttpDoor(
                    ops,
                    services.all().stream()
                            .map(service -> ServerInterceptors.intercept(service, interceptors))
                            .toList(),
                    List.of(unread),
                    MessageLimits.admitting(api.maxRequestBytes(), api.maxTxnOps()));
            NettyServerBuilder building = Doors.listen(
                            options.listenClient(),
                            tls,
                            options.plaintextAnywhere(),
                            threads.clients(),
                            meters.refusedConnections(),
                            http)
                    .addTransportFilter(unread)
                    .fallbackHandlerRegistry(new NotThere());
            interceptors.forEach(building::intercept);
            Unreadable unreadable = new Unreadable();
            services.all().forEach(service -> building.addService(unreadable.refusedBy(service)));
            server = building.build();
            listen(server, options.listenClient());
            ends.push(server::shutdownNow);
            CompletableFuture<Void> unused = node.status()
                    .thenAccept(now -> addresses.listen(now.replica().configuration(), node::addresses));
            new Housekeeping(node, requests, changes, addresses, store).start(threads.timer());
            services.start(threads.timer());
            caughtUp.start(threads.timer(), services::caughtUp);
            hasLeader.start(threads.timer(), services::endStreamsThatRequireLeader);
            addresses.keepSaved(threads.files());
        } catch (IOException | RuntimeException | Error e) {
            end();
            throw e;
        }
        ops.started(node);
        LOG.info("node {} serves clients at {}", self, clientAddress());
    }

    private static void listen(Server server, HostPort at) throws IOException {
        try {
            server.start();
        } catch (IOException e) {
            throw Diagnosis.cannotListen(at, "clients", e);
        }
    }

    private Ops ops(ServiceOptions options, Optional<DoorTls> tls, Meters meters, MeteredStateMachine store, long self)
            throws IOException {
        byte[] question = KvCodec.encodeQuery(new HashAt(0));
        OpsSubject subject = new OpsSubject(
                self,
                options.version(),
                MaintenanceService.ETCD_VERSION,
                options.data(),
                store,
                question,
                () -> tls.map(it -> it.expiry().getEpochSecond()).orElse(0L));
        Ops opened = Ops.open(options.ops(), tls.map(DoorTls::http), options.plaintextAnywhere(), meters, subject);
        ends.push(opened::close);
        return opened;
    }

    private RaftNode node(
            ServiceOptions options,
            ServiceTuning tuning,
            StoreIdentity identity,
            MemberAddresses addresses,
            MeteredStateMachine store,
            Meters meters)
            throws IOException {
        RaftNodeBuilder builder = RaftNode.builder()
                .identity(identity.clusterId(), identity.member())
                .directory(options.data())
                .stateMachine(store)
                .announcing(Capabilities.STORE_LEASES
                        | Capabilities.STORE_USERS
                        | Capabilities.STORE_LARGE_TRANSACTIONS
                        | CapabilityGate.AUTHENTICATES_RENEWALS
                        | (store.hasApplication() ? Capabilities.STATE_MACHINE : 0))
                .requiring(store::requiredCapabilities)
                .observer(meters.replica())
                .syncObserver(meters.log())
                .listen(options.listenPeer())
                .advertised(options.peers().get(identity.member().nodeId()))
                .addresses(addresses.others())
                .limits(tuning.limits())
                .listener(leadership)
                // Callbacks run on a thread that writes responses: this saves thread switches and batches the writes.
                .callbacks(threads.clients().next())
                // Notifies the replica after everything that has arrived from clients has been read.
                .announcer(work -> threads.near().execute(work));
        if (!tuning.snapshotsByCost()) {
            builder.snapshotEntries(tuning.snapshotEntries());
        }
        if (options.tls().isPresent()) {
            builder.tls(options.tls().get());
        } else if (options.plaintextAnywhere()) {
            builder.plaintextOnAnyNetwork();
        }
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

    /** The address for clients. */
    public HostPort clientAddress() {
        InetSocketAddress address =
                (InetSocketAddress) server.getListenSockets().get(0);
        return new HostPort(address.getAddress().getHostAddress(), address.getPort());
    }

    /** The address for the other members. */
    public HostPort peerAddress() {
        return node.listening();
    }

    /** The address of the probes and metrics; empty if they are not configured. */
    public Optional<HostPort> opsAddress() {
        return ops.listening();
    }

    /**
     * This member's metrics, to be registered with the Prometheus registry of the service around it; one member per
     * registry. They are those of {@code /metrics}, without those of the JVM and the process. Collecting them waits for
     * the replica, for half a second at most. Always the same object, so that it can be unregistered.
     */
    public MultiCollector metrics() {
        return ops.collector();
    }

    /** Does what {@link RaftNode#takeSnapshot} does. Callbacks of the future must not block. */
    public CompletableFuture<OptionalLong> takeSnapshot() {
        return node.takeSnapshot();
    }

    /** What answers occupy that are being built or that clients have not read yet, in bytes. */
    long answerBytes() {
        return answers.bytes();
    }

    /** Waits until the replica halts, because its disk has failed or an invariant is broken. */
    public NodeHalt awaitHalt() throws InterruptedException {
        return leadership.awaitHalt();
    }

    /**
     * Stops the server in an orderly way: it accepts no new calls, gives running ones time to finish, and transfers
     * leadership. Returns when everything has ended.
     */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        ops.stopping();
        leadership.health().enterTerminalState();
        server.shutdown();
        services.stop();
        try {
            if (!server.awaitTermination(DRAIN_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.info("node {} stops with calls under way", nodeId());
            }
        } catch (InterruptedException e) {
            interrupted = true;
        }
        node.close();
        // Requests that were waiting for a leader now fail as not executed.
        requests.awaitAnswers();
        end();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void end() {
        while (!ends.isEmpty()) {
            ends.pop().run();
        }
    }
}
