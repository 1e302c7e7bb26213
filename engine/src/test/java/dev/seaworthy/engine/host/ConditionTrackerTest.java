package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ConditionTrackerTest {
    @Test
    void stallEndsWhenALaterLeaderHasCommittedLess() {
        ReplicaHarness node = ReplicaHarness.started(3);
        node.receive(ReplicaHarness.append(2, 1, EntryId.ZERO, 9, ""));
        node.run();
        node.now += Duration.ofMinutes(1).toNanos();
        node.run();
        assertTrue(node.replica.isStalled());

        node.receive(ReplicaHarness.append(3, 5, EntryId.ZERO, 0, ""));
        node.run();
        assertFalse(node.replica.isStalled());
    }
}
