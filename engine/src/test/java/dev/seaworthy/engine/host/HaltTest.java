package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.ReplicaHarness.append;
import static dev.seaworthy.engine.host.ReplicaHarness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    @Test
    void aSplitBrainIsRecordedAndHaltsTheNextProcessToo() {
        ReplicaHarness node = ReplicaHarness.started(3);
        node.receive(append(2, 1, EntryId.ZERO, 1, "a"));
        node.run();
        node.sync();
        node.receive(append(3, 2, EntryId.ZERO, 0, "b"));
        node.run();
        ReplicaControl control = new ReplicaControl(node.replica);
        assertEquals(HaltCode.SPLIT_BRAIN, control.haltCause().code());
        assertTrue(control.isRecordingHalt());
        node.sync();
        assertFalse(control.isRecordingHalt());

        ReplicaHarness next = ReplicaHarness.restarted(node.disk, 3, 1000);
        next.receive(append(3, 2, EntryId.ZERO, 1, "b"));
        next.settle();

        assertEquals(
                HaltCode.SPLIT_BRAIN,
                new ReplicaControl(next.replica).haltCause().code());
        assertEquals(new EntryId(1, 1), next.replica.core().lastEntry());
        assertEquals(List.of(), next.sent);
    }

    @Test
    void aFailedWriteEndsTheWaitForTheRecordOfAHalt() {
        ReplicaHarness node = ReplicaHarness.started(3);
        node.replica.splitBrain("two leaders");
        node.run();
        node.replica.storageFailed("gone");
        node.run();

        assertFalse(new ReplicaControl(node.replica).isRecordingHalt());
    }

    @Test
    void aRestartClearsTheHaltsWithoutAProofFromOtherReplicas() {
        for (HaltCode code : HaltCode.values()) {
            ReplicaHarness node = ReplicaHarness.started(3);
            new ReplicaControl(node.replica).halt(node.now, code, "cause");
            node.sync();

            assertEquals(
                    code == HaltCode.SPLIT_BRAIN || code == HaltCode.DIVERGED,
                    ReplicaHarness.restarted(node.disk, 3, 1000).replica.core().isHalted(),
                    code.name());
        }
    }

    @Test
    void aCloneIsReportedForAMinute() {
        ReplicaHarness node = ReplicaHarness.started(3);
        new ReplicaControl(node.replica).onClone(member(2));
        node.run();
        assertEquals(List.of(member(2)), node.replica.condition().cloned());

        node.now += 60_000_000_000L;
        node.run();
        assertEquals(List.of(), node.replica.condition().cloned());
    }

    @Test
    void theManualSaysOfEveryHaltWhetherARestartClearsIt() throws IOException {
        String page = Files.readString(Path.of("../docs/operators/halts.md"));
        for (HaltCode code : HaltCode.values()) {
            assertTrue(page.contains("| `" + code + "` | " + (code.survivesRestart() ? "no" : "yes")), code.name());
        }
    }
}
