package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.ReplicaHarness.append;
import static dev.seaworthy.engine.host.ReplicaHarness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Message;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Halts at rare moments. */
class HaltTest {
    @Test
    void aConfirmedReadThatWaitsForEntriesEndsWhateverTheHostReports() {
        List<BiConsumer<Replica, String>> failures =
                List.of(Replica::storageFailed, Replica::stateMachineFailed, Replica::splitBrain);
        for (BiConsumer<Replica, String> failure : failures) {
            ReplicaHarness node = ReplicaHarness.started(3);
            node.receive(append(2, 1, EntryId.ZERO, 0, "a"));
            node.run();
            node.sync();
            node.read("q");
            node.run();
            Message.ReadIndex asked = (Message.ReadIndex) node.sent.get(node.sent.size() - 1);
            node.receive(new Message.ReadIndexReply(member(2), member(1), 1, asked.boot(), asked.sequence(), 5));
            failure.accept(node.replica, "gone");
            node.run();
            assertEquals(List.of("q: failed, HALTED, leader 2"), node.outcomes);
        }
    }

    @Test
    void aSnapshotThatBecameDueDuringAnotherAndFailsHaltsTheReplica() {
        ReplicaHarness node = ReplicaHarness.restarted(new MemoryDisk(), 3, 2);
        node.ledger.poison = "snapshot of abcd";
        node.receive(append(2, 1, EntryId.ZERO, 4, "abcd"));
        node.run();
        assertFalse(node.replica.core().isHalted(), "the first snapshot is that of ab");
        node.settle();
        assertTrue(node.replica.core().isHalted());
    }
}
