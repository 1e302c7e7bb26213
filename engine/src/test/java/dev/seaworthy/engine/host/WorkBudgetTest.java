package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkBudgetTest {
    /** Two commands and two queries are enough for one run. */
    private final WorkBudget budget = new WorkBudget() {
        @Override
        public boolean mayApply(int done) {
            return done < 2;
        }

        @Override
        public boolean mayAnswer(int done) {
            return done < 2;
        }
    };

    @Test
    void slowCommandsAreAppliedInSeveralRunsWithTheNetworkBetweenThem() {
        ReplicaHarness node = ReplicaHarness.started(3);
        node.receive(ReplicaHarness.append(2, 1, EntryId.ZERO, 5, "abcde"));
        for (int applied : new int[] {2, 4}) {
            node.replica.run(node.now, budget);
            assertEquals(applied, node.replica.appliedIndex());
            assertEquals(node.now, node.replica.nextDeadlineNanos());
        }
        node.replica.run(node.now, budget);
        assertEquals(5, node.replica.appliedIndex());
        assertTrue(node.replica.nextDeadlineNanos() > node.now);
    }

    @Test
    void slowQueriesAreAnsweredInSeveralRuns() {
        ReplicaHarness node = ReplicaHarness.leader();
        for (String query : List.of("a", "b", "c")) {
            node.read(query);
        }
        node.replica.run(node.now, budget);
        node.readAt("d", 0);
        node.acknowledge(2, 1, 1);
        node.replica.run(node.now, budget);
        assertEquals(2, node.outcomes.size());
        assertEquals(node.now, node.replica.nextDeadlineNanos());
        node.replica.run(node.now, budget);
        assertEquals(4, node.outcomes.size());
        assertTrue(node.replica.nextDeadlineNanos() > node.now);
    }

    @Test
    void queriesThatWaitForTheNextRunFailIfTheReplicaHaltsBefore() {
        ReplicaHarness node = ReplicaHarness.started(3);
        for (String query : List.of("a", "b", "c")) {
            node.readAt(query, 0);
        }
        node.replica.run(node.now, budget);
        node.replica.storageFailed("it is gone");
        node.replica.run(node.now, budget);
        assertEquals(3, node.outcomes.size());
        assertTrue(node.outcomes.get(2).endsWith(": failed, HALTED, leader 0"), node.outcomes::toString);
    }
}
