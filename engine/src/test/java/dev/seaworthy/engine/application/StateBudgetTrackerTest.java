package dev.seaworthy.engine.application;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateBudgetTrackerTest {
    private static final Member LOW = new Member(1, 1);
    private static final Member OTHER = new Member(2, 2);
    private static final Configuration THREE = Configuration.ofVoters(List.of(LOW, OTHER, new Member(3, 3)));

    @Test
    void lowDiskStopsGrowthOnlyIfTheVotersThatAnswerNeedIt() {
        assertFalse(StateBudgetTracker.needsLowDisk(THREE, List.of(LOW), List.of()));
        assertFalse(StateBudgetTracker.needsLowDisk(THREE, List.of(LOW), List.of(LOW)));
        assertTrue(StateBudgetTracker.needsLowDisk(THREE, List.of(LOW), List.of(OTHER)));
        assertTrue(StateBudgetTracker.needsLowDisk(THREE, List.of(LOW, OTHER), List.of()));
    }
}
