package dev.seaworthy.torture.workload;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.record.Recorder;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs the selected workloads, each client on a thread. The order of calls is prepare, start, stop, settle, finish. */
public final class WorkloadRunner implements AutoCloseable {
    private static final int CLIENTS_PER_WORKLOAD = 3;
    private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(30);
    private static final long RETRY_PAUSE_MILLIS = 100;

    private final TreeMap<Long, HostPort> nodes;
    private final Set<WorkloadKind> kinds;
    private final int groups;
    private final SpareNode spare;
    private final List<WatchWorkload> watchers = new ArrayList<>();
    private final AppendWorkload.Shared appends =
            new AppendWorkload.Shared(new Recorder(), new AtomicLong(), new ArrayList<>());
    private final ViolationCollector findings;
    private final WriteOracle writes;
    private final List<Workload> clients = new ArrayList<>();
    private final Map<WorkloadKind, Workload> firstClients = new EnumMap<>(WorkloadKind.class);
    private final List<Connections> connections = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<RuntimeException> bug = new AtomicReference<>();
    /** Reserves the address of the learner, so that the nodes connect to no other program. */
    private final ServerSocket learnerSocket;

    private Function<ViolationCollector, List<Workload>> bank;
    private volatile boolean stopping;

    /**
     * @param nodes the client address of each node of a new cluster
     * @param groups how many groups to create if the nodes are hosts; otherwise 0
     * @param log gets each violation when it is found, on any thread
     */
    public WorkloadRunner(
            TreeMap<Long, HostPort> nodes, int groups, SpareNode spare, Set<WorkloadKind> kinds, Consumer<String> log)
            throws IOException {
        this.groups = groups;
        this.spare = spare;
        this.nodes = nodes;
        this.kinds = kinds;
        findings = new ViolationCollector(kinds, log);
        writes = new WriteOracle(findings);
        learnerSocket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    /** Sets the source of the clients of {@link WorkloadKind#BANK}, of which the first one counts. */
    public void setBank(Function<ViolationCollector, List<Workload>> source) {
        bank = source;
    }

    /** The user that all other clients of the cluster need after {@link #prepare}; empty if they need none. */
    public Optional<Credentials> root() {
        return kinds.contains(WorkloadKind.USERS) ? Optional.of(Accounts.ROOT) : Optional.empty();
    }

    /** The number of groups; 0 if the nodes are members. */
    public int groups() {
        return groups;
    }

    /** Sets the cluster up, before any fault. A failure is recorded as a violation. */
    public void prepare() throws IOException {
        if (root().isPresent()) {
            try (KvClient client = new KvClient(List.copyOf(nodes.values()), Optional.empty(), SETUP_TIMEOUT)) {
                Accounts.create(client);
            } catch (KvClientException e) {
                findings.violation("authentication cannot be enabled, although no fault is active: " + e.getMessage());
            }
        }
        Connections cluster = connect(root());
        if (groups > 0) {
            retry(
                    () -> {
                        moves(cluster).createGroups();
                        return null;
                    },
                    "the groups cannot be created",
                    System.nanoTime() + 2 * SETUP_TIMEOUT.toNanos());
        }
        for (WorkloadKind kind : kinds) {
            if (kind == WorkloadKind.VOTERS && kinds.contains(WorkloadKind.MEMBERS)) {
                // Their oracle needs the changes in sequence, so one client makes both kinds.
                firstClients.put(kind, firstClients.get(WorkloadKind.MEMBERS));
                continue;
            }
            int first = clients.size();
            addClients(kind, cluster);
            firstClients.put(kind, clients.get(first));
        }
    }

    private void addClients(WorkloadKind kind, Connections cluster) throws IOException {
        switch (kind) {
            case LEASES -> addSeveral(() -> new LeaseWorkload(cluster, findings));
            case WATCHES -> {
                WatchOracle oracle = new WatchOracle(writes, findings);
                Stream.generate(() -> new WatchWorkload(cluster, oracle))
                        .limit(CLIENTS_PER_WORKLOAD)
                        .forEach(watchers::add);
                clients.addAll(watchers);
            }
            case LOCKS -> {
                LockOracle oracle = new LockOracle(findings);
                addSeveral(() -> new LockWorkload(cluster, oracle, findings));
            }
            case USERS -> {
                Connections tenant = connect(Optional.of(Accounts.TENANT));
                Connections anonymous = connect(Optional.empty());
                clients.add(new UserWorkload(cluster, tenant, anonymous, new AccessOracle(findings), writes));
            }
            case COMPACTIONS -> clients.add(new CompactionWorkload(cluster, watchers, findings));
            case APPENDS -> {
                Stream.generate(() -> new AppendWorkload(cluster, appends, findings))
                        .limit(CLIENTS_PER_WORKLOAD)
                        .forEach(appends.clients()::add);
                clients.addAll(appends.clients());
            }
            case BANK -> clients.addAll(bank.apply(findings));
            case MOVES -> clients.add(moves(cluster));
            case MEMBERS, VOTERS -> {
                String host = learnerSocket.getInetAddress().getHostAddress();
                String url = "http://" + new HostPort(host, learnerSocket.getLocalPort());
                clients.add(new MemberWorkload(cluster, url, new MemberOracle(nodes.keySet(), findings), spare, kinds));
            }
        }
    }

    private MoveWorkload moves(Connections cluster) {
        return new MoveWorkload(cluster, List.copyOf(nodes.keySet()), groups, findings);
    }

    private void addSeveral(Supplier<Workload> client) {
        Stream.generate(client).limit(CLIENTS_PER_WORKLOAD).forEach(clients::add);
    }

    private Connections connect(Optional<Credentials> user) throws IOException {
        Connections opened = new Connections(List.copyOf(nodes.values()), user);
        connections.add(opened);
        return opened;
    }

    /** Starts the clients. */
    public void start() {
        for (Workload client : clients) {
            Thread thread = new Thread(() -> run(client), "torture-workload-" + threads.size());
            thread.setDaemon(true);
            thread.start();
            threads.add(thread);
        }
    }

    private void run(Workload client) {
        while (!stopping) {
            try {
                client.runOnce(() -> stopping);
            } catch (KvClientException interrupted) {
                // Expected under faults. The next scenario starts from scratch.
            } catch (RuntimeException e) {
                bug.compareAndSet(null, e);
                return;
            }
            CommonRequests.pause(RETRY_PAUSE_MILLIS);
        }
    }

    /**
     * Stops the clients and waits for them.
     *
     * @throws IllegalStateException if a client has a bug
     */
    public void stop() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.join();
        }
        if (bug.get() != null) {
            throw new IllegalStateException("a workload failed: " + bug.get(), bug.get());
        }
    }

    /** Moves all groups back to all hosts, as the checks after the faults expect. */
    public void settle(Duration timeout) {
        Workload moves = firstClients.get(WorkloadKind.MOVES);
        if (moves != null) {
            runUntilChecked(WorkloadKind.MOVES, moves, System.nanoTime() + timeout.toNanos());
            finish(moves, System.nanoTime() + timeout.toNanos());
        }
    }

    /**
     * Makes the checks that need a cluster without faults.
     *
     * @param history the operations of the other clients, whose puts have unique values
     * @param timeout how long leases may take to expire and watchers to catch up, in total
     */
    public void finish(History history, Duration timeout) {
        // A watcher that has received nothing would prevent every compaction.
        watchers.forEach(watcher -> finish(watcher, System.nanoTime() + timeout.toNanos()));
        firstClients.forEach((kind, client) -> runUntilChecked(kind, client, System.nanoTime() + timeout.toNanos()));
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        for (Workload client : clients) {
            finish(client, deadlineNanos);
        }
        if (kinds.contains(WorkloadKind.WATCHES) && findings.violations().isEmpty()) {
            for (Operation put : history.operations()) {
                if (put.function().equals("put") && put.outcome() != Outcome.INFO) {
                    writes.outcome(put.key().toString(), put.input().toString(), put.isOk());
                }
            }
            writes.check();
        }
    }

    /** Faults may have interrupted every round of a short run. A workload that checked nothing must not pass. */
    private void runUntilChecked(WorkloadKind kind, Workload client, long deadlineNanos) {
        BooleanSupplier checked = () -> counts().get(kind) > 0 || !violations().isEmpty();
        BooleanSupplier late = () -> System.nanoTime() - deadlineNanos > 0;
        while (!checked.getAsBoolean()) {
            if (late.getAsBoolean()) {
                findings.violation("the workload " + kind.word() + " completes no round, although no fault is active");
                return;
            }
            try {
                client.runOnce(() -> checked.getAsBoolean() || late.getAsBoolean());
            } catch (KvClientException interrupted) {
                CommonRequests.pause(RETRY_PAUSE_MILLIS);
            }
        }
    }

    private void finish(Workload client, long deadlineNanos) {
        retry(client::finish, "a final check fails", deadlineNanos);
    }

    /** Repeats a step that behaves like {@link Workload#finish}. */
    private void retry(Supplier<String> step, String failure, long deadlineNanos) {
        while (findings.violations().isEmpty()) {
            String missing;
            try {
                missing = step.get();
            } catch (KvClientException e) {
                missing = failure + " (" + e.getMessage() + ")";
            }
            if (missing == null) {
                return;
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                findings.violation(missing + ", although no fault is active");
            }
            CommonRequests.pause(RETRY_PAUSE_MILLIS);
        }
    }

    /** The history of the workload {@code appends}, for the caller to check; empty without that workload. */
    public History transactions() {
        return appends.recorder().history();
    }

    /** The first violations so far, each in a sentence. */
    public List<String> violations() {
        return findings.violations();
    }

    /** How many {@linkplain WorkloadKind#unit observations} of each selected workload were checked. */
    public Map<WorkloadKind, Long> counts() {
        return findings.counts();
    }

    @Override
    public void close() throws IOException {
        stopping = true;
        connections.forEach(Connections::close);
        learnerSocket.close();
    }
}
