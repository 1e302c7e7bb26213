package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.ReplicaHarness.LIMITS;
import static dev.seaworthy.engine.host.ReplicaHarness.append;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A replica that starts with only its last entry in memory reads the others from the disk. */
class UnloadedEntriesTest {
    private static final int ENTRIES = 100;

    @Test
    void entriesAreReadInBatchesOnceTheyAreCommitted() {
        ReplicaHarness node = ReplicaHarness.withoutCache(diskWithEntries(), 3, 1000);
        assertEquals(0, node.disk.questions());

        node.receive(append(2, 1, new EntryId(1, ENTRIES), ENTRIES, ""));
        node.run();
        assertTrue(node.replica.nextDeadlineNanos() > node.now, "waiting for the disk is no busy loop");
        int reads = 0;
        for (; node.disk.questions() > 0; reads++) {
            node.disk.answer(node.replica);
            node.run();
        }

        assertEquals(ENTRIES, node.replica.appliedIndex());
        assertEquals(7, reads, "16 entries of 65 bytes fill a batch of 1,000");
    }

    @Test
    void entriesThatWereNeverLoadedCanBeReplaced() {
        ReplicaHarness node = ReplicaHarness.restarted(diskWithEntries(), 3, 1000);

        node.receive(append(3, 2, new EntryId(1, 2), 3, "y"));
        node.run();
        node.disk.answer(node.replica);
        node.run();

        assertEquals(new EntryId(2, 3), node.replica.core().lastEntry());
        assertEquals(List.of("applied 1", "applied 2", "applied 3"), node.seen);
    }

    @Test
    void requestsEndIfTheDiskDoesNotAnswer() {
        ReplicaHarness node = ReplicaHarness.elected(ReplicaHarness.restarted(diskWithEntries(), 3, 1000));
        node.propose("a");
        node.read("b");
        node.run();
        node.acknowledge(2, ENTRIES + 1, 1);
        node.run();

        long until = node.now + 2 * LIMITS.electionTimeoutMaxNanos();
        while (node.now < until) {
            node.timeOut();
        }

        assertEquals(
                List.of("a: unknown, QUORUM_LOST", "b: failed, READ_TIMED_OUT, leader 0"),
                node.outcomes.stream().sorted().toList());
    }

    private static MemoryDisk diskWithEntries() {
        ReplicaHarness node = ReplicaHarness.started(3);
        node.receive(append(2, 1, EntryId.ZERO, 0, "x".repeat(ENTRIES)));
        node.run();
        node.sync();
        node.disk.loadedMax = 1;
        return node.disk;
    }
}
