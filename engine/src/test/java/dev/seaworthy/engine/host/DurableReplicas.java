package dev.seaworthy.engine.host;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationRuntime;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.durable.DurableObserver;
import dev.seaworthy.engine.durable.DurablePorts;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.engine.evaluation.EvaluationLimits;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Three replicas of a durable state machine, of which node 1 is elected first. Each takes a snapshot every 10 entries.
 */
final class DurableReplicas {
    static final int STALLED_TIMEOUTS = 20;

    /** The steps in which a database is scrubbed. */
    static final int PARTS = 20;

    static final List<Member> MEMBERS = ThreeReplicas.MEMBERS;
    private static final DurableLimits LIMITS = new DurableLimits(8, 1024, 100, 8, 2, 1, STALLED_TIMEOUTS);

    private final class Node implements ReplicaObserver {
        private final Member member;
        private final MemoryDisk disk = new MemoryDisk();
        private final Map<Integer, byte[]> syncedRecords = new TreeMap<>();
        private final EmptyFiles files = new EmptyFiles();
        private DurableApplication application;
        private Replica replica;

        Node(Member member) {
            this.member = member;
        }

        void start(int version, ReplicaExtension... more) {
            DurablePorts ports = new DurablePorts(
                    directory -> new Records(syncedRecords, version), files, this::submit, new DurableObserver() {});
            application = DurableApplication.open(ports, CommandPrefix.NONE, ApplicationLimits.DEFAULT, LIMITS);
            CoreOptions core = new CoreOptions(
                    member,
                    Limits.DEFAULT.withTrailingEntries(2),
                    member.nodeId() + now,
                    2 * MEMBERS.indexOf(member),
                    null,
                    Capabilities.ALL | application.capabilities());
            replica = new Replica(
                    new ReplicaOptions(core, 10, 1 << 20, 0),
                    new Ports(disk, disk.snapshots, this::send, application, this),
                    disk.restored(configuration),
                    Stream.concat(
                                    ApplicationRuntime.extensions(
                                            application,
                                            CommandPrefix.NONE,
                                            () -> 0,
                                            EvaluationPorts.ofMember(null, failure -> {}, EvaluationLimits.DEFAULT))
                                            .stream(),
                                    Stream.of(more))
                            .toList());
            replica.start(now);
        }

        private void submit(StateWorkers.Lane lane, Runnable work, Runnable done) {
            if (hangs.test(member.nodeId(), lane)) {
                hungJobs++;
            } else {
                jobs.add(work);
                jobs.add(done);
            }
        }

        private void send(Member to, ByteBuffer[] frame) {
            if (isThirdConnected || member.nodeId() != 3 && to.nodeId() != 3) {
                node(to.nodeId()).receive(ReplicaHarness.frame(frame));
            }
        }

        @Override
        public void onEffect(Effect effect) {
            if (effect instanceof Effect.Halt halt) {
                halts.add("node " + member.nodeId() + ": " + halt.evidence());
            }
        }
    }

    /** The nodes and lanes whose jobs never run. */
    BiPredicate<Long, StateWorkers.Lane> hangs = (nodeId, lane) -> false;

    int hungJobs;
    boolean isThirdConnected = true;
    final List<Integer> scrubbedParts = new ArrayList<>();
    final List<String> halts = new ArrayList<>();

    private final Configuration configuration;
    private final Map<Long, Node> nodes = new TreeMap<>();
    private final ArrayDeque<Runnable> jobs = new ArrayDeque<>();
    private long now;

    /** Three voters. */
    DurableReplicas() {
        this(Configuration.ofVoters(MEMBERS));
    }

    /** All nodes start with version 1 of the state machine. */
    DurableReplicas(Configuration configuration) {
        this.configuration = configuration;
        MEMBERS.forEach(member -> nodes.put(member.nodeId(), new Node(member)));
        nodes.values().forEach(node -> node.start(1));
    }

    Replica node(long id) {
        return nodes.get(id).replica;
    }

    DurableApplication application(long id) {
        return nodes.get(id).application;
    }

    long snapshotIndex(long id) {
        return node(id).core().status().snapshotIndex();
    }

    /** Restarts a node as after a power failure: its database loses the commits since its last sync. */
    void restart(long id, int version, ReplicaExtension... more) {
        nodes.get(id).start(version, more);
    }

    /** Proposes a command on every node; only a leader accepts it. */
    void propose() {
        for (Node node : nodes.values()) {
            node.replica.propose(new ApplicationCommand.FireTimers(1).encode(), outcome -> {});
        }
    }

    /** Runs until node 3 has missed entries that the leader has compacted, and connects it again. */
    void leaveTheThirdBehind() {
        isThirdConnected = false;
        runUnderLoad(10);
        isThirdConnected = true;
    }

    /** Runs for so many election timeouts, with a command every 10 ms. */
    void runUnderLoad(int timeouts) {
        run(timeouts, this::propose);
    }

    /** Runs for so many election timeouts. */
    void runIdle(int timeouts) {
        run(timeouts, () -> {});
    }

    private void run(int timeouts, Runnable beforeStep) {
        long end = now + timeouts * Limits.DEFAULT.electionTimeoutMaxNanos();
        for (; now < end; now += 10 * ThreeReplicas.MILLI) {
            beforeStep.run();
            for (Node node : nodes.values()) {
                node.replica.run(now);
                node.disk.sync(node.replica);
                node.disk.snapshots.work(node.replica);
            }
            while (!jobs.isEmpty()) {
                jobs.remove().run();
            }
        }
    }

    /** A database with nothing but its records. */
    private final class Records implements DurableStateMachine {
        private final Map<Integer, byte[]> synced;
        private final Map<Integer, byte[]> records;
        private final int version;

        Records(Map<Integer, byte[]> synced, int version) {
            this.synced = synced;
            records = new TreeMap<>(synced);
            this.version = version;
        }

        @Override
        public int version() {
            return version;
        }

        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            return command;
        }

        @Override
        public byte[] query(byte[] query) {
            return query;
        }

        @Override
        public void commit(int slot, byte[] record) {
            records.put(slot, record);
        }

        @Override
        public byte[] readRecord(int slot) {
            return records.get(slot);
        }

        @Override
        public void sync() {
            synced.putAll(records);
        }

        @Override
        public CheckpointWriter checkpoint(Path directory) {
            return CheckpointWriter.DONE;
        }

        @Override
        public Optional<byte[]> scrub(byte[] position) {
            int part = position.length == 0 ? 0 : position[0];
            scrubbedParts.add(part);
            return part + 1 == PARTS ? Optional.empty() : Optional.of(new byte[] {(byte) (part + 1)});
        }

        @Override
        public void close() {}
    }

    /** Every directory holds one empty file. A database may have records only if its directory is not empty. */
    private static final class EmptyFiles implements StateFiles {
        private static final Path NONE = Path.of("none");

        private byte[] scrubPosition = {};

        @Override
        public void recover() {}

        @Override
        public Path current() {
            return NONE;
        }

        @Override
        public Path incoming() {
            return NONE;
        }

        @Override
        public Path checkpoint(long id) {
            return NONE;
        }

        @Override
        public List<Manifest.Item> list(Path directory) {
            return List.of(new Manifest.Item("records", 0));
        }

        @Override
        public void reserveCopy(Path directory, boolean mayFillDisk) {}

        @Override
        public void reserveIncoming(long bytes) {}

        @Override
        public void release(Path directory) {}

        @Override
        public void allocate(Path directory, List<Manifest.Item> items) {}

        @Override
        public byte[] read(Path file, long offset, int bytes) {
            return new byte[0];
        }

        @Override
        public void write(Path file, long offset, byte[] content) {}

        @Override
        public void install() {}

        @Override
        public Path installOverDamaged() {
            return NONE;
        }

        @Override
        public byte[] scrubPosition() {
            return scrubPosition;
        }

        @Override
        public void saveScrubPosition(byte[] position) {
            scrubPosition = position;
        }

        @Override
        public void delete(Path directory) {}
    }
}
