package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongBinaryOperator;
import java.util.function.Predicate;

/** Three replicas with the default limits, of which node 1 leads. The leader gets a command every 50 ms. */
final class ThreeReplicas {
    static final long MILLI = 1_000_000;
    static final List<Member> MEMBERS = List.of(new Member(1, 1), new Member(2, 2), new Member(3, 3));

    private record Node(Replica replica, MemoryDisk disk) {}

    /** A database that applies nothing while its node is among {@link #hungDatabases}. */
    private final class Database implements ExternalState {
        private ExtensionHost host;

        @Override
        public void start(ExtensionHost started) {
            host = started;
        }

        @Override
        public boolean prepare(LogEntry next, Iterable<LogEntry> entries) {
            return !hungDatabases.contains(host.core().self().nodeId());
        }

        @Override
        public long busySinceNanos() {
            return 0;
        }

        @Override
        public boolean query(byte[] query, ReadOutcome.Listener listener) {
            return false;
        }

        @Override
        public boolean cannotSendCheckpoints() {
            return failingCheckpoints.contains(host.core().self().nodeId());
        }

        @Override
        public boolean isBacklogged() {
            return false;
        }

        @Override
        public void beforeSnapshot(Runnable save) {
            save.run();
        }

        @Override
        public void catchUp(SnapshotMeta snapshot, long senderTerm, Consumer<Boolean> listener) {
            listener.accept(true);
        }
    }

    private final Map<Long, Node> nodes = new TreeMap<>();
    private final Map<Long, List<Runnable>> deliveries = new TreeMap<>();
    LongBinaryOperator delayMillis = (from, to) -> 1;
    List<Long> hungDatabases = List.of();
    List<Long> failingCheckpoints = List.of();
    int refusals;
    boolean losesExtensions;
    Predicate<Message> loses = message -> false;
    int commandBytes = 1;
    /** The node that neither sends nor gets any {@link ExtensionMessage}; 0 for none. */
    long withoutExtensions;

    long millis;
    long firstTerm;

    void start() {
        for (Member member : MEMBERS) {
            long id = member.nodeId();
            MemoryDisk disk = new MemoryDisk();
            CoreOptions core = new CoreOptions(member, Limits.DEFAULT, id, 0, null, Capabilities.ALL);
            Transport network = (to, frame) -> send(id, to.nodeId(), ReplicaHarness.frame(frame));
            Replica replica = new Replica(
                    new ReplicaOptions(core, 100_000, 64 << 20, 0),
                    new Ports(disk, disk.snapshots, network, new Ledger(), new ReplicaObserver() {}),
                    disk.restored(Configuration.ofVoters(MEMBERS)),
                    List.of(new Database()));
            replica.start(0);
            nodes.put(id, new Node(replica, disk));
        }
        run(1_000);
        leader().orElseThrow().transferLeadership(1, outcome -> {});
        run(1_000);
        assertTrue(leads(1));
        firstTerm = term();
        refusals = 0;
    }

    private boolean isLost(ByteBuffer frame) {
        try {
            return ServiceFrame.isForExtension(frame)
                    ? losesExtensions
                    : loses.test(FrameCodec.decode(frame.duplicate()).message());
        } catch (FrameException e) {
            throw new AssertionError(e);
        }
    }

    private void send(long from, long to, ByteBuffer frame) {
        if (ServiceFrame.is(frame) && (from == withoutExtensions || to == withoutExtensions)) {
            return;
        }
        if (isLost(frame)) {
            return;
        }
        deliveries
                .computeIfAbsent(millis + delayMillis.applyAsLong(from, to), any -> new ArrayList<>())
                .add(() -> nodes.get(to).replica().receive(frame));
    }

    Replica node(long id) {
        return nodes.get(id).replica();
    }

    boolean leads(long nodeId) {
        return nodes.get(nodeId).replica().core().role() == RoleName.LEADER;
    }

    Optional<Replica> leader() {
        return nodes.keySet().stream()
                .filter(this::leads)
                .findAny()
                .map(id -> nodes.get(id).replica());
    }

    long term() {
        return nodes.get(2L).replica().core().term();
    }

    void run(long forMillis) {
        for (long end = millis + forMillis; millis < end; millis++) {
            Optional.ofNullable(deliveries.remove(millis)).ifPresent(due -> due.forEach(Runnable::run));
            if (millis % 50 == 0) {
                leader().ifPresent(leader -> leader.propose(
                        new byte[commandBytes],
                        outcome -> refusals += outcome instanceof ProposalOutcome.Refused ? 1 : 0));
            }
            for (Node node : nodes.values()) {
                node.disk().sync(node.replica());
                node.replica().run(millis * MILLI);
            }
        }
    }
}
