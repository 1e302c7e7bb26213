package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.application.Mistake;
import dev.seaworthy.sim.testing.Credits.Bug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurableSimulationTest {
    private static Simulation simulation(DurableStateMachine.Factory factory) {
        return Credits.checked(Simulation.ofDurable(factory, FileCredits::dump));
    }

    private static Simulation simulation(Bug bug) {
        Simulation simulation = simulation(FileCredits.factory(bug, 2));
        return bug == Bug.UNGATED ? simulation.upgradingFrom(FileCredits.factory(Bug.NONE, 1)) : simulation;
    }

    static Failure firstFailure(Simulation simulation) {
        for (long seed = 1; seed <= 100; seed++) {
            SimulationResult result = simulation.seeds(seed, seed).run();
            if (!result.isClean()) {
                return result.failures().get(0);
            }
        }
        throw new AssertionError("no seed of 100 fails");
    }

    @Test
    void correctMachinePassesWithAndWithoutAnUpgrade() {
        SimulationResult plain = simulation(Bug.NONE)
                .model(new Credits.EffectsModel())
                .seeds(1, 20)
                .run();
        SimulationResult upgraded = simulation(Bug.NONE)
                .upgradingFrom(FileCredits.factory(Bug.NONE, 1))
                .seeds(21, 40)
                .run();

        assertTrue(plain.isClean(), plain::toString);
        assertTrue(upgraded.isClean(), upgraded::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "DATA_AUTOCOMMIT, DATA_BEFORE_RECORD",
        "DATA_THEN_RECORD, DATA_BEFORE_RECORD",
        "RECORD_THEN_DATA, RECORD_BEFORE_DATA",
        "SYNC_WITHOUT_FLUSH, SYNC_INCOMPLETE",
        "LAZY_CHECKPOINT, CHECKPOINT_LATE",
        "CHECKPOINT_WITH_LAZY_DATA, CHECKPOINT_LATE",
        "CHECKPOINT_WITHOUT_RECORDS, CHECKPOINT_INCOMPLETE",
        "CHECKPOINT_WITHOUT_A_KEY, CHECKPOINT_INCOMPLETE",
        "CACHE_BY_PATH, OPEN_KEEPS_OLD_STATE",
        "FILE_OUTSIDE, OUTSIDE_DIRECTORY",
        "CLOSE_COMMITS, CLOSE_COMMITS",
        "APPLY_READS_COMMITTED, BATCH_NOT_VISIBLE",
        "QUERY_READS_BATCH, UNCOMMITTED_READ",
        "QUERY_WRITES, QUERY_CHANGED_STATE",
        "QUERY_WRITES_TO_BATCH, QUERY_CHANGED_STATE",
        "COUNTER_IN_FIELD, STATE_NOT_STORED",
        "SLOT_IN_A_BYTE, RECORD_SLOTS_CONFUSED",
        "RECORD_OF_64_KIB, RECORD_CHANGED",
        "RECORD_OF_16_MIB, RECORD_CHANGED",
        "FIRST_RECORD_KEPT, RECORD_NOT_REPLACED",
        "UNGATED, UNGATED_VERSION",
        "RANDOM_TIMER, NONDETERMINISTIC",
        "RANDOM_EVENT, NONDETERMINISTIC"
    })
    void firstFailureNamesThePlantedMistake(Bug bug, Mistake expected) {
        Violation violation = firstFailure(simulation(bug)).violation();

        assertEquals(expected.name(), violation.signature().culprit(), violation.story());
        assertTrue(violation.story().contains(". Fix: "), violation.story());
    }

    /** The next batch may reach the linked file before the checkpoint is complete, or afterwards. */
    @Test
    void linkedCheckpointIsReportedAsLateOrAsChanged() {
        assertEquals(
                List.of(Mistake.CHECKPOINT_CHANGED.name(), Mistake.CHECKPOINT_LATE.name()),
                simulation(Bug.LINKED_CHECKPOINT).seeds(1, 20).run().failures().stream()
                        .map(it -> it.violation().signature().culprit())
                        .distinct()
                        .sorted()
                        .toList());
    }

    @Test
    void fixedDirectoryIsNamed(@TempDir Path fixed) {
        Failure failure = firstFailure(
                simulation(directory -> FileCredits.factory(Bug.NONE, 2).open(fixed)));

        assertEquals(
                Mistake.OUTSIDE_DIRECTORY.name(),
                failure.violation().signature().culprit());
    }

    @Test
    void failureIsShrunkAndReported() {
        Simulation simulation = simulation(Bug.SYNC_WITHOUT_FLUSH);
        Failure failure = firstFailure(simulation);

        Failure small = simulation.shrink(failure, 25);

        assertTrue(
                small.scenario().faults().size() < failure.scenario().faults().size());
        assertTrue(simulation.report(small, "test").contains("does not make all commits durable"));
        assertEquals(Optional.empty(), simulation(Bug.NONE).replay(small.scenario()));
    }

    @Test
    void runsRepeatAlthoughTheBytesAndSizesOfFilesDiffer() {
        AtomicInteger salt = new AtomicInteger();
        Simulation simulation = simulation(directory -> new FileCredits(directory, Bug.NONE, 2, 0, new TreeMap<>()) {
                    @Override
                    public CheckpointWriter checkpoint(Path target) throws IOException {
                        Files.writeString(target.resolve("salt"), "x".repeat(salt.incrementAndGet()) + salt);
                        return super.checkpoint(target);
                    }
                })
                .seeds(1, 3);

        assertEquals(simulation.run().hash(), simulation.run().hash());
        assertTrue(salt.get() > 0);
    }

    @Test
    void failedRunClosesEveryInstanceDeletesItsFilesAndNamesNoPath() {
        List<Path> opened = new ArrayList<>();
        AtomicInteger closed = new AtomicInteger();

        Failure failure = firstFailure(simulation(directory -> {
            opened.add(directory);
            return new FileCredits(directory, Bug.NONE, 2, 0, new TreeMap<>()) {
                @Override
                public void sync() {
                    throw new IllegalStateException("cannot sync " + directory);
                }

                @Override
                public void close() {
                    closed.incrementAndGet();
                }
            };
        }));

        assertTrue(failure.violation().story().contains("cannot sync TMP"), failure::toString);
        assertFalse(failure.toString().contains("seaworthy-sim-"), failure::toString);
        assertEquals(opened.size(), closed.get());
        assertEquals(
                List.of(),
                opened.stream()
                        .map(path -> path.getParent().getParent())
                        .filter(Files::exists)
                        .toList());
    }
}
