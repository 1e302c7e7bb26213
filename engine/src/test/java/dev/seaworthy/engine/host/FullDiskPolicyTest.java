package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.ReplicaHarness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.RoleName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three replicas, of which node 1 leads. The command "-" frees space. */
class FullDiskPolicyTest {
    private static final Configuration MEMBERS = Configuration.ofVoters(List.of(member(1), member(2), member(3)));

    private record Node(Replica replica, MemoryDisk disk, Ledger ledger) {}

    private static final class Deletions implements ReplicaExtension {
        @Override
        public void start(ExtensionHost host) {}

        @Override
        public boolean freesSpace(byte[] command) {
            return command[0] == '-';
        }
    }

    private final Map<Long, Node> nodes = new TreeMap<>();
    private long now;

    @ParameterizedTest
    @ValueSource(strings = {"123", "23", "12"})
    void quorumOfFullDisksTakesOnlyWhatFreesSpace(String fullNodes) {
        start();
        setDisks(fullNodes, DiskCondition.FULL);
        run(2000);

        assertEquals("DISK_FULL", propose("a"));
        assertEquals("committed", propose("-"));
        nodes.values().forEach(node -> assertEquals("-", node.ledger().text()));

        setDisks(fullNodes, DiskCondition.OK);
        run(20);
        assertEquals("committed", propose("b"));
    }

    @Test
    void entryFromBeforeTheNoticesDoesNotBlockTheLog() {
        start();
        setDisks("23", DiskCondition.FULL);

        assertEquals("committed", propose("a"));
        assertEquals("DISK_FULL", propose("b"));
    }

    @Test
    void fullMinorityKeepsItsHeadroomUntilTheQuorumNeedsIt() {
        start();
        setDisks("3", DiskCondition.FULL);
        run(1000);
        assertEquals("committed", propose("a"));
        assertEquals("", nodes.get(3L).ledger().text());

        nodes.remove(2L);
        run(2000);
        assertEquals("DISK_FULL", propose("b"));
        assertEquals("committed", propose("-"));
    }

    @Test
    void newLeaderOfFullDisksChangesTheMembers() {
        start();
        setDisks("123", DiskCondition.FULL);
        nodes.remove(1L);
        run(4000);
        MembershipChange removal =
                new MembershipChange(leader().core().configurationIndex(), MEMBERS.without(member(1)));

        assertEquals("committed", outcomeOf(listener -> leader().changeMembership(removal, listener)));
    }

    @ParameterizedTest
    @ValueSource(longs = {2, HardState.NOBODY})
    void transferToAFullFollowerDoesNotHoldUpWrites(long target) {
        start();
        setDisks("2", DiskCondition.FULL);
        run(100);

        leader().transferLeadership(target, outcome -> {});
        run(50);

        assertEquals("committed", propose("a"));
    }

    @Test
    void diskWithoutHeadroomTakesNothing() {
        start();
        nodes.values().forEach(node -> node.disk().headroom = false);
        setDisks("23", DiskCondition.FULL);
        run(1000);
        assertEquals("pending", propose("-"));

        setDisks("1", DiskCondition.FULL);
        assertEquals("DISK_FULL", propose("-"));
    }

    private void start() {
        Transport network = (to, frame) -> Optional.ofNullable(nodes.get(to.nodeId()))
                .ifPresent(node -> node.replica().receive(ReplicaHarness.frame(frame)));
        for (long id = 1; id <= 3; id++) {
            MemoryDisk disk = new MemoryDisk();
            Ledger ledger = new Ledger();
            CoreOptions core = new CoreOptions(member(id), ReplicaHarness.LIMITS, id, 0, null, Capabilities.ALL);
            Replica replica = new Replica(
                    new ReplicaOptions(core, 1000, 1 << 20, 0),
                    new Ports(disk, disk.snapshots, network, ledger, new ReplicaObserver() {}),
                    disk.restored(MEMBERS),
                    List.of(new Deletions()));
            replica.start(now);
            nodes.put(id, new Node(replica, disk, ledger));
        }
        run(2000);
        leader().transferLeadership(1, outcome -> {});
        run(1000);
        assertEquals(member(1), leader().core().self());
    }

    private void setDisks(String nodeIds, DiskCondition condition) {
        nodeIds.chars().forEach(digit -> nodes.get((long) digit - '0').replica().diskCondition(condition));
    }

    private Replica leader() {
        return nodes.values().stream()
                .map(Node::replica)
                .filter(it -> it.core().role() == RoleName.LEADER)
                .findAny()
                .orElseThrow();
    }

    private String propose(String command) {
        return outcomeOf(listener -> leader().propose(command.getBytes(StandardCharsets.UTF_8), listener));
    }

    private String outcomeOf(Consumer<ProposalOutcome.Listener> request) {
        List<ProposalOutcome> outcomes = new ArrayList<>();
        request.accept(outcomes::add);
        run(1000);
        if (outcomes.isEmpty()) {
            return "pending";
        }
        return outcomes.get(0) instanceof ProposalOutcome.Committed
                ? "committed"
                : ((ProposalOutcome.Refused) outcomes.get(0)).reason().name();
    }

    private void run(long nanos) {
        for (long end = now + nanos; now < end; now += 10) {
            for (Node node : nodes.values()) {
                node.disk().sync(node.replica());
                node.replica().run(now);
            }
        }
    }
}
