package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.Model;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.testing.Credits.Bug;
import dev.seaworthy.sim.testing.InMemorySimulationTest.MemoryCredits;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Typical mistakes in state machines. The first failure among the default seeds names the rule and the method. */
@Tag("slow")
@Tag("release")
class MistakeCatalogTest {
    @ParameterizedTest
    @CsvSource({
        "DATA_AUTOCOMMIT, DATA_BEFORE_RECORD, apply or commit stores",
        "DATA_THEN_RECORD, DATA_BEFORE_RECORD, commit stores",
        "RECORD_THEN_DATA, RECORD_BEFORE_DATA, commit stores",
        "SYNC_WITHOUT_FLUSH, SYNC_INCOMPLETE, sync() does not",
        "LAZY_CHECKPOINT, CHECKPOINT_LATE, in checkpoint()",
        "CHECKPOINT_WITH_LAZY_DATA, CHECKPOINT_LATE, in checkpoint()",
        "CHECKPOINT_WITHOUT_RECORDS, CHECKPOINT_INCOMPLETE, a checkpoint is",
        "CHECKPOINT_WITHOUT_A_KEY, CHECKPOINT_INCOMPLETE, a checkpoint is",
        "CACHE_BY_PATH, OPEN_KEEPS_OLD_STATE, open keeps",
        "FILE_OUTSIDE, OUTSIDE_DIRECTORY, open uses",
        "CLOSE_COMMITS, CLOSE_COMMITS, close() commits",
        "APPLY_READS_COMMITTED, BATCH_NOT_VISIBLE, apply does not",
        "QUERY_READS_BATCH, UNCOMMITTED_READ, the dump of",
        "ONLY_QUERY_READS_BATCH, UNCOMMITTED_READ, to the query",
        "QUERY_WRITES, QUERY_CHANGED_STATE, query changes",
        "QUERY_WRITES_TO_BATCH, QUERY_CHANGED_STATE, query changes",
        "COUNTER_IN_FIELD, STATE_NOT_STORED, commit does not",
        "SLOT_IN_A_BYTE, RECORD_SLOTS_CONFUSED, commit or readRecord",
        "RECORD_OF_64_KIB, RECORD_CHANGED, commit or readRecord",
        "RECORD_OF_16_MIB, RECORD_CHANGED, commit or readRecord",
        "FIRST_RECORD_KEPT, RECORD_NOT_REPLACED, commit keeps",
        "UNGATED, UNGATED_VERSION, behavior of apply",
        "RANDOM_TIMER, NONDETERMINISTIC, 'in apply, set'",
        "RANDOM_EVENT, NONDETERMINISTIC, 'in onTimer, published'"
    })
    void onDisk(Bug bug, String rule, String blame) {
        Violation violation = assertBlamed(DurableSimulationTest.simulation(bug), rule, blame);
        assertTrue(violation.story().contains(". Fix: "), violation.story());
    }

    @ParameterizedTest
    @CsvSource({
        "UNGATED, UNGATED_VERSION, behavior of apply",
        "RANDOM_TIMER, NONDETERMINISTIC, 'in apply, set'",
        "RANDOM_EVENT, NONDETERMINISTIC, 'in onTimer, published'",
        "QUERY_WRITES, QUERY_CHANGED_STATE, a query changed",
        "TIMER_FORGOTTEN, TIMER_NOT_SCHEDULED, apply leaves",
        "TIMER_KEPT, TIMER_NOT_CANCELLED, apply leaves",
        "EVENT_FORGOTTEN, WRONG_EVENTS, onTimer publishes",
        "LATE_TIMER_THROWS, THREW, in onTimer",
        "VIEW_SHARES_STATE, CONTENTS_DIFFER, snapshot",
        "VIEW_USED_UP, NOT_REPEATABLE, one snapshot was written",
        "SNAPSHOT_WITHOUT_A_KEY, ANSWERS_DIFFER, snapshot or restore may omit",
        "RESTORE_WITHOUT_A_KEY, SNAPSHOT_IS_NO_REPLAY, restored a snapshot"
    })
    void inMemoryInOneGroupAndInMany(Bug bug, String rule, String blame) {
        AtomicInteger instances = new AtomicInteger();
        Simulation single = InMemorySimulationTest.simulation(bug);
        GroupSimulation groups =
                Credits.checked(GroupSimulation.of(() -> new MemoryCredits(bug, 2, instances.incrementAndGet())));
        // A model that states the events would object before two replicas differ.
        Model<Long> model = bug == Bug.RANDOM_EVENT ? new Credits.CreditModel() : new Credits.EffectsModel();

        assertBlamed(single.model(model), rule, blame);
        assertBlamed(
                (bug == Bug.UNGATED ? groups.upgradingFrom(() -> new MemoryCredits(Bug.NONE, 1, 0)) : groups)
                        .model(model),
                rule,
                blame);
    }

    private static Violation assertBlamed(SeededSimulation simulation, String rule, String blame) {
        for (long seed = 1; seed <= 100; seed++) {
            Violation violation = simulation
                    .replay(simulation.scenario(seed))
                    .map(Failure::violation)
                    .orElse(null);
            if (violation != null) {
                assertEquals(rule, violation.signature().culprit(), violation.story());
                assertEquals(
                        rule.equals("UNGATED_VERSION"),
                        violation.story().matches(".* with the (old|new) code.*"),
                        violation.story());
                assertTrue(violation.story().contains(blame), violation.story());
                return violation;
            }
        }
        throw new AssertionError("no seed of 100 fails");
    }
}
