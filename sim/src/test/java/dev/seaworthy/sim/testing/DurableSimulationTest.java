package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.engine.machine.DurableStateMachine;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableSimulationTest {
    private static Simulation simulation(DurableStateMachine.Factory factory) {
        return Credits.checked(Simulation.ofDurable(factory, FileCredits::dump));
    }

    static Simulation simulation(Bug bug) {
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

    @Tag("slow")
    @Test
    void correctMachinePassesWithAndWithoutAnUpgrade() {
        SimulationResult plain = simulation(Bug.NONE)
                .model(new Credits.EffectsModel())
                .seeds(1, 20)
                .run();
        SimulationResult upgraded = simulation(Bug.NONE)
                .upgradingFrom(FileCredits.factory(Bug.NONE, 1))
                .seeds(21, Depth.of(25, 40))
                .run();

        assertTrue(plain.isClean(), plain::toString);
        assertEquals(List.of(), plain.callbacksNeverRun());
        assertTrue(upgraded.isClean(), upgraded::toString);
    }

    /** The next batch may reach the linked file before the checkpoint is complete, or afterwards. */
    @Tag("slow")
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

    @Tag("slow")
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

    @Tag("slow")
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
