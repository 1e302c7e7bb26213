package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongBinaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three replicas with the default limits, of which node 1 leads. The leader gets a command every 50 ms. */
class SlowLeaderPolicyTest {
    private static final int CURRENT = Capabilities.ALL | Capabilities.LATENCY_PROBES;
    private static final long MILLI = 1_000_000;
    private static final List<Member> MEMBERS = List.of(new Member(1, 1), new Member(2, 2), new Member(3, 3));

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
    private LongBinaryOperator delayMillis = (from, to) -> 1;
    private List<Long> hungDatabases = List.of();
    private int commandBytes = 1;
    private long millis;
    private long firstTerm;

    @Test
    void leaderWithSlowLinksIsReplacedAndDistrustedForAWhile() {
        start(CURRENT);
        delayMillis = SlowLeaderPolicyTest::slowAtNode1;
        run(1_000);
        assertEquals(firstTerm, term());

        run(2_000);
        Replica leader = leader().orElseThrow();
        assertNotEquals(1, leader.core().self().nodeId());
        ReplicaControl control = new ReplicaControl(leader);
        assertTrue(control.distrusts(MEMBERS.get(0), millis * MILLI));
        assertFalse(control.distrusts(MEMBERS.get(0), (millis + 60_000) * MILLI));
    }

    @Test
    void leaderStaysIfAllLinksAreSlow() {
        start(CURRENT);
        delayMillis = (from, to) -> 60;
        assertLeaderStays();
    }

    @Test
    void leaderStaysIfOnlyOneFollowerFindsItSlow() {
        start(CURRENT);
        delayMillis = (from, to) -> from + to == 3 ? 60 : 1;
        // The leader's commits need that follower, so it reports delays.
        nodes.get(3L).replica().diskCondition(DiskCondition.BUSY);
        assertLeaderStays();
    }

    @Test
    void leaderStaysIfTheOthersCouldNotServeWithoutIt() {
        start(CURRENT);
        delayMillis = SlowLeaderPolicyTest::slowAtNode1;
        nodes.get(3L).replica().diskCondition(DiskCondition.FULL);
        assertLeaderStays();
    }

    @Tag("slow")
    @Test
    void leaderThatCommitsMuchIsBusyAndStays() {
        start(CURRENT);
        delayMillis = SlowLeaderPolicyTest::slowAtNode1;
        commandBytes = 20_000;
        assertLeaderStays();
    }

    @Test
    void followerOfAnEarlierReleaseGetsNoProbe() {
        start(Capabilities.ALL);
        delayMillis = SlowLeaderPolicyTest::slowAtNode1;
        assertLeaderStays();
    }

    @Test
    void leaderWithAHungDatabaseHandsOverByItselfIfTheFollowersCannotReplaceIt() {
        start(Capabilities.ALL);
        hungDatabases = List.of(1L);
        run(3_000);

        assertNotEquals(1, leader().orElseThrow().core().self().nodeId());
        assertEquals(firstTerm + 1, term());
    }

    @Test
    void replacementsBecomeRareIfEveryLeaderIsSlow() {
        start(CURRENT);
        delayMillis = (from, to) -> leads(from) || leads(to) ? 60 : 1;
        run(30_000);
        long term = term();
        assertTrue(term > firstTerm);

        run(15_000);
        // A replacement takes two terms.
        assertTrue(term() <= term + 2, "from term " + term + " to " + term());
    }

    private static long slowAtNode1(long from, long to) {
        return from == 1 || to == 1 ? 60 : 1;
    }

    private void assertLeaderStays() {
        run(10_000);
        assertEquals(firstTerm, term());
    }

    private void start(int capabilitiesOfNode3) {
        for (Member member : MEMBERS) {
            long id = member.nodeId();
            MemoryDisk disk = new MemoryDisk();
            CoreOptions core =
                    new CoreOptions(member, Limits.DEFAULT, id, 0, null, id == 3 ? capabilitiesOfNode3 : CURRENT);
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
    }

    private void send(long from, long to, ByteBuffer frame) {
        deliveries
                .computeIfAbsent(millis + delayMillis.applyAsLong(from, to), any -> new ArrayList<>())
                .add(() -> nodes.get(to).replica().receive(frame));
    }

    private boolean leads(long nodeId) {
        return nodes.get(nodeId).replica().core().role() == RoleName.LEADER;
    }

    private Optional<Replica> leader() {
        return nodes.keySet().stream()
                .filter(this::leads)
                .findAny()
                .map(id -> nodes.get(id).replica());
    }

    private long term() {
        return nodes.get(2L).replica().core().term();
    }

    private void run(long forMillis) {
        for (long end = millis + forMillis; millis < end; millis++) {
            Optional.ofNullable(deliveries.remove(millis)).ifPresent(due -> due.forEach(Runnable::run));
            if (millis % 50 == 0) {
                leader().ifPresent(leader -> leader.propose(new byte[commandBytes], outcome -> {}));
            }
            for (Node node : nodes.values()) {
                node.disk().sync(node.replica());
                node.replica().run(millis * MILLI);
            }
        }
    }
}
