package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.ReplicaHarness.append;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncrementalWorkTest {
    private static final WorkBudget ONE_STEP = new WorkBudget() {
        @Override
        public boolean mayApply(int done) {
            return done == 0;
        }
    };

    private final List<String> loaderCalls = new ArrayList<>();

    @Test
    void leaderSendsHeartbeatsAndAnswersFromTheOldStateDuringALongCommand() {
        ReplicaHarness node = ReplicaHarness.leader();
        node.ledger.stepsLeft = 3;
        node.propose("a");
        node.run();
        node.sync();
        node.acknowledge(2, 2, 0);
        node.readAt("r", 0);
        for (int step = 0; step < 3; step++) {
            node.sent.clear();
            node.now += ReplicaHarness.LIMITS.heartbeatNanos();
            node.replica.run(node.now, ONE_STEP);
            assertTrue(node.sent.stream().anyMatch(Message.AppendEntries.class::isInstance));
            assertEquals(1, node.replica.appliedIndex());
            assertEquals(node.now, node.replica.nextDeadlineNanos());
        }
        assertEquals(1, node.outcomes.size(), node.outcomes::toString);
        node.replica.run(node.now, ONE_STEP);
        assertEquals("a", node.ledger.text());
        assertEquals(2, node.outcomes.size(), node.outcomes::toString);
    }

    @Test
    void cleanupTakesOneStepPerRunAndDoesNotDelayCommands() {
        ReplicaHarness node = ReplicaHarness.started(3);
        node.ledger.cleanupsLeft = 2;
        node.receive(append(2, 1, EntryId.ZERO, 2, "ab"));
        node.run();
        assertEquals("ab", node.ledger.text());
        assertEquals(1, node.ledger.cleanupsLeft);
        assertEquals(node.now, node.replica.nextDeadlineNanos());
        node.run();
        assertTrue(node.replica.nextDeadlineNanos() > node.now);
    }

    @Test
    void failedCleanupHaltsTheReplica() {
        ReplicaHarness node = ReplicaHarness.started(3);
        node.ledger.cleanupsLeft = 1;
        node.ledger.poison = "cleanup";
        node.run();
        assertTrue(node.replica.core().isHalted());
        assertTrue(node.replica.nextDeadlineNanos() > node.now);
    }

    @Test
    void replicaAnswersItsLeaderButNeitherAppliesNorReadsWhileASnapshotIsLoaded() {
        ReplicaHarness node = offered(recordingLoader());
        SnapshotHostTest.install(node);
        node.sent.clear();
        node.receive(append(2, 1, new EntryId(1, 8), 9, "i"));
        node.readAt("r", 0);
        node.run();
        node.sync();
        assertTrue(node.sent.stream().anyMatch(Message.AppendEntriesReply.class::isInstance));
        assertEquals(0, node.replica.appliedIndex());
        assertEquals(List.of(), node.outcomes);
        assertTrue(node.replica.nextDeadlineNanos() > node.now);

        node.disk.snapshots.completeLoad(node.replica);
        assertEquals(List.of("load"), loaderCalls);
        node.run();
        assertEquals(List.of("load", "install"), loaderCalls);
        assertEquals("i", node.ledger.text(), "restore is not called");
        assertEquals(1, node.outcomes.size());
    }

    @Test
    void leaderThatKeepsLoadingASnapshotTransfersTheLeadership() {
        ReplicaHarness node = offered(recordingLoader());
        SnapshotHostTest.install(node);
        ReplicaHarness.elected(node);

        assertFalse(transfersAfter(node, ReplicaHarness.LIMITS.electionTimeoutMinNanos() - 1));
        assertTrue(transfersAfter(node, 1));
    }

    @Test
    void leaderThatHasLoadedItsSnapshotInTimeStays() {
        ReplicaHarness node = offered(recordingLoader());
        SnapshotHostTest.install(node);
        ReplicaHarness.elected(node);
        node.disk.snapshots.completeLoad(node.replica);

        assertFalse(transfersAfter(node, ReplicaHarness.LIMITS.electionTimeoutMinNanos()));
    }

    private static boolean transfersAfter(ReplicaHarness leader, long nanos) {
        leader.now += nanos;
        leader.acknowledge(2, leader.replica.core().lastEntry().index(), 0);
        leader.run();
        return leader.sent.stream().anyMatch(Message.TimeoutNow.class::isInstance);
    }

    @Test
    void snapshotIsNotLoadedIfTheLogHasOvertakenIt() {
        ReplicaHarness node = offered(recordingLoader());
        node.receive(append(2, 1, EntryId.ZERO, 9, "abcdefghi"));
        node.run();
        SnapshotHostTest.install(node);
        assertFalse(node.disk.snapshots.isLoading());
        assertEquals("abcdefghi", node.ledger.text());
    }

    @Test
    void failedLoadHaltsTheReplica() {
        ReplicaHarness node = offered(in -> {
            throw new IOException("unreadable");
        });
        SnapshotHostTest.install(node);
        node.disk.snapshots.completeLoad(node.replica);
        node.run();
        assertTrue(node.seen.get(0).matches("halted, STORAGE_FAILED, .*unreadable"), node.seen::toString);
    }

    private SnapshotLoader recordingLoader() {
        return in -> {
            loaderCalls.add("load");
            return () -> loaderCalls.add("install");
        };
    }

    private static ReplicaHarness offered(SnapshotLoader loader) {
        ReplicaHarness node = ReplicaHarness.started(3);
        node.ledger.loader = loader;
        SnapshotHostTest.offer(node, "abcdefgh", 0);
        return node;
    }
}
