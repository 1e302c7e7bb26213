package dev.seaworthy.server;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.digest.DigestChecker;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.evaluation.EvaluationLimits;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.Ports;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.host.WorkBudget;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.CallHandle;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.compaction.NewClusterMarker;
import dev.seaworthy.server.port.CompactionPolicy;
import dev.seaworthy.server.port.Cryptography;
import dev.seaworthy.server.port.QuotaUsage;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.server.port.ServerObserver;
import dev.seaworthy.server.port.ServerOptions;
import dev.seaworthy.server.port.ServerPorts;
import dev.seaworthy.server.port.Workers;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** Three cores with real replicas, instant disks, and a network of one millisecond that a test can filter. */
final class TestCluster {
    static final long MILLI = 1_000_000;
    static final long TIMEOUT = 5_000 * MILLI;
    static final int WAITING_MAX = 4;
    static final int WAITING_BYTES_MAX = 1_000;
    static final int SMALL_BYTES = 1_000;
    static final int STORE_BYTES_MAX = 100_000;
    static final ServerLimits LIMITS = new ServerLimits(
            new ServerLimits.Calls(TIMEOUT, 50 * MILLI, WAITING_MAX, WAITING_BYTES_MAX, 3_000 * MILLI, 1_000 * MILLI),
            new ServerLimits.Responses(40_000, 20_000, SMALL_BYTES, 100, 2, 1, 1),
            new ServerLimits.Forwarding(100 * MILLI, 10_000, 500),
            new ServerLimits.Leases(2, 60, 5_000 * MILLI, 100 * MILLI, 2, 100),
            new ServerLimits.Users(60_000 * MILLI, 1, 4),
            STORE_BYTES_MAX);

    /** A frame on its way. */
    record Sent(long from, long to, ByteBuffer frame) {
        boolean isForwarding() {
            return ServiceFrame.is(frame) && !ServiceFrame.isForExtension(frame);
        }
    }

    /** A call, and its outcomes so far. */
    static final class Pending<R> {
        final List<Outcome<R>> outcomes = new ArrayList<>();
        CallHandle handle;
    }

    /** Whether the network delivers a frame. */
    Predicate<Sent> delivers = sent -> true;

    /** Jobs wait here while this is not null. */
    List<Runnable> heldJobs;

    /** The levels that node 2 has reported. */
    final List<QuotaUsage.Level> quotaLevels = new ArrayList<>();

    /** The nodes that have reported their removal. */
    final List<Long> removed = new ArrayList<>();

    WorkBudget budget = WorkBudget.UNLIMITED;

    long now;
    private final StoreLimits storeLimits;
    private final DigestOptions digests;
    private final ServerLimits serverLimits;

    private final List<Node> nodes = new ArrayList<>();
    private List<Sent> flying = new ArrayList<>();

    /** Starts the members, and runs until node 1 leads and all are idle. */
    TestCluster() {
        this(null, false);
    }

    /** The same with automatic compaction, unless it is null. */
    TestCluster(CompactionPolicy compaction, boolean isNew) {
        this(compaction, isNew, StoreLimits.DEFAULT);
    }

    TestCluster(CompactionPolicy compaction, boolean isNew, StoreLimits storeLimits) {
        this(compaction, isNew, storeLimits, id -> null, DigestOptions.DEFAULT, LIMITS);
        electFirstNode();
    }

    /** Starts members with applications, and does not run them yet. */
    TestCluster(LongFunction<StateMachine> applications) {
        this(applications, DigestOptions.DEFAULT);
    }

    TestCluster(LongFunction<StateMachine> applications, DigestOptions digests) {
        this(null, false, StoreLimits.DEFAULT, applications, digests, LIMITS);
    }

    TestCluster(ServerLimits serverLimits) {
        this(null, false, StoreLimits.DEFAULT, id -> null, DigestOptions.DEFAULT, serverLimits);
        electFirstNode();
    }

    private TestCluster(
            CompactionPolicy compaction,
            boolean isNew,
            StoreLimits storeLimits,
            LongFunction<StateMachine> applications,
            DigestOptions digests,
            ServerLimits serverLimits) {
        this.serverLimits = serverLimits;
        this.digests = digests;
        this.storeLimits = storeLimits;
        Configuration members = Configuration.ofVoters(List.of(member(1), member(2), member(3)));
        for (long id = 1; id <= 3; id++) {
            nodes.add(new Node(id, members, compaction, isNew, applications.apply(id)));
        }
    }

    void electFirstNode() {
        run(3_000 * MILLI);
        if (leader() != 1) {
            await(submit(leader(), new MaintenanceRequest.MoveLeader(1)));
            run(500 * MILLI);
        }
    }

    /** Starts the next node, without a configuration. */
    void startJoiningNode() {
        nodes.add(new Node(nodes.size() + 1L, Configuration.NONE, null, false, null));
    }

    private static Member member(long id) {
        return new Member(id, id);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static KvRequest.Write put(String key, int valueBytes) {
        return new KvRequest.Write(new Put(bytes(key), new byte[valueBytes], true));
    }

    static KvRequest.Read<KvReply> get(String key, boolean serializable) {
        return KvRequest.Read.of(Range.of(KeyRange.single(bytes(key))), serializable);
    }

    ServerCore core(long id) {
        return nodes.get((int) id - 1).core;
    }

    Replica replica(long id) {
        return nodes.get((int) id - 1).replica;
    }

    StoreView view(long id) {
        return nodes.get((int) id - 1).machine.store().view();
    }

    MemberDirectory records(long id) {
        return nodes.get((int) id - 1).machine.directory();
    }

    /** The leader that node 2 knows. */
    long leader() {
        return replica(2).core().leaderId();
    }

    /** How often a key was written, as node 2 has applied it. */
    long version(String key) {
        List<KeyValue> pairs =
                ((KvReply.RangeReply) view(2).query(get(key, true).query())).pairs();
        return pairs.isEmpty() ? 0 : pairs.get(0).version();
    }

    void isolate(long id) {
        delivers = sent -> sent.from() != id && sent.to() != id;
    }

    void heal() {
        delivers = sent -> true;
    }

    <R> Pending<R> submit(long id, Request<R> request) {
        return submit(id, request, 0, Credentials.NONE);
    }

    <R> Pending<R> submit(long id, Request<R> request, long bytes, Credentials credentials) {
        Pending<R> pending = new Pending<>();
        Call<R> call = new Call<>(request, credentials, 1, bytes, Call.NO_TIMEOUT, false);
        pending.handle = core(id).submit(call, (outcome, reserved) -> pending.outcomes.add(outcome));
        return pending;
    }

    /** Runs until a call has its outcome, which must be the only one. */
    <R> Outcome<R> await(Pending<R> pending) {
        for (long end = now + 4 * TIMEOUT; pending.outcomes.isEmpty() && now < end; ) {
            run(MILLI);
        }
        if (pending.outcomes.size() != 1) {
            throw new AssertionError("outcomes: " + pending.outcomes);
        }
        return pending.outcomes.get(0);
    }

    /** Makes a call that must succeed, closes it, and returns its value. */
    <R> R call(long id, Request<R> request) {
        Pending<R> pending = submit(id, request);
        if (!(await(pending) instanceof Outcome.Done<R> done)) {
            throw new AssertionError(request + ": " + pending.outcomes);
        }
        core(id).close(pending.handle);
        return done.value();
    }

    void run(long nanos) {
        for (long end = now + nanos; now < end; now += MILLI) {
            List<Sent> arriving = flying;
            flying = new ArrayList<>();
            arriving.stream().filter(delivers).forEach(this::deliver);
            nodes.forEach(node -> node.core.run(now, budget));
        }
    }

    void deliver(Sent sent) {
        core(sent.to()).receive(sent.frame().duplicate());
    }

    private final class Node implements Transport, LogStore, ServerObserver {
        private final long id;
        private final CompositeStateMachine machine;
        private final ServerCore core;
        private final Replica replica;

        Node(long id, Configuration members, CompactionPolicy compaction, boolean isNew, StateMachine application) {
            this.id = id;
            machine = new CompositeStateMachine(records -> {}, application, storeLimits);
            if (isNew) {
                NewClusterMarker.addTo(machine);
            }
            EvaluationPorts evaluation = EvaluationPorts.ofMember(null, failure -> {}, EvaluationLimits.DEFAULT);
            core = new ServerCore(
                    new ServerOptions(
                            7,
                            id,
                            serverLimits,
                            new TreeMap<>(),
                            new TreeMap<>(),
                            ServerOptions.Advertised.DEFAULT,
                            false,
                            compaction),
                    machine,
                    new ServerPorts(this::work, new PlainPasswords(), url -> url, this, () -> 0, evaluation),
                    DigestChecker.of(machine.digestSource(), digests));
            Limits limits = Limits.DEFAULT
                    .withTimeoutsNanos(100 * MILLI, 500 * MILLI, 1_000 * MILLI)
                    .withCommitDelayNanos(1);
            replica = new Replica(
                    new ReplicaOptions(
                            new CoreOptions(
                                    member(id),
                                    limits,
                                    id,
                                    0,
                                    null,
                                    Capabilities.ALL | Capabilities.SERVED_REPLICA | core.capabilities()),
                            100_000,
                            1 << 30),
                    new Ports(this, new UnfinishedSnapshots(), this, core.stateMachine(), ReplicaObserver.NONE),
                    new Restored(members, HardState.INITIAL, null, List.of()),
                    core.extensions());
            replica.start(0);
            core.start(replica, this, 0);
        }

        private void work(Workers.Kind kind, Runnable work, Runnable done) {
            Runnable job = () -> {
                work.run();
                core.execute(done);
            };
            if (heldJobs == null) {
                job.run();
            } else {
                heldJobs.add(job);
            }
        }

        @Override
        public void send(Member to, ByteBuffer[] parts) {
            ByteBuffer frame = ByteBuffer.allocate(
                    Arrays.stream(parts).mapToInt(ByteBuffer::remaining).sum());
            Arrays.stream(parts).forEach(part -> frame.put(part.duplicate()));
            if (to.nodeId() <= nodes.size()) {
                flying.add(new Sent(id, to.nodeId(), frame.flip()));
            }
        }

        @Override
        public void submit(StorageBatch batch) {
            replica.persisted(batch.ioSeq());
        }

        @Override
        public void read(long firstIndex, long lastIndex) {
            throw new AssertionError("the whole log is cached");
        }

        @Override
        public void onQuotaLevelChanged(QuotaUsage usage) {
            if (id == 2) {
                quotaLevels.add(usage.level());
            }
        }

        @Override
        public void onRemoved() {
            removed.add(id);
        }

        @Override
        public void onBug(RuntimeException bug) {
            throw bug;
        }
    }

    private static final class PlainPasswords implements Cryptography {
        @Override
        public byte[] secret() {
            return bytes("secret");
        }

        @Override
        public String hash(String password) {
            return "#" + password;
        }

        @Override
        public boolean matches(String password, String hash) {
            return hash.equals(hash(password));
        }
    }

    /** No snapshot is ever saved, so none is ever read. */
    private static final class UnfinishedSnapshots implements SnapshotStore {
        @Override
        public void save(EntryId last, long nanos, long index, Configuration configuration, SnapshotView view) {}

        @Override
        public InputStream open(SnapshotMeta snapshot) {
            throw new AssertionError(snapshot);
        }

        @Override
        public void read(SnapshotMeta snapshot, long offset, int bytes) {}

        @Override
        public void receive(SnapshotMeta snapshot, long offset, byte[] content) {}

        @Override
        public void finish(SnapshotMeta snapshot) {}

        @Override
        public void drop(SnapshotMeta snapshot) {}
    }
}
