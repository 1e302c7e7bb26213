package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.sim.testing.Credits.Bug;
import dev.seaworthy.sim.testing.InMemorySimulationTest.MemoryCredits;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same state machine, workload and model in one group and in many, in memory and on disk. */
class TimersAndEventsTest {
    private static Simulation single(Simulation simulation) {
        return Credits.checked(simulation).model(new Credits.EffectsModel());
    }

    private static GroupSimulation groupsInMemory(Bug bug) {
        return Credits.checked(GroupSimulation.of(() -> new MemoryCredits(bug, 2, 0)));
    }

    @Tag("slow")
    @Test
    void correctMachineIsCleanInManyGroupsWhoseClientsGetItsEvents() {
        AtomicInteger events = new AtomicInteger();
        SimulationResult result = groupsInMemory(Bug.NONE)
                .workload(turn -> {
                    events.addAndGet(turn.events("reset").size());
                    return Credits.next(turn);
                })
                .seeds(1, 10)
                .run();

        assertTrue(result.isClean(), result::toString);
        assertTrue(events.get() > 0);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "TIMER_FORGOTTEN, TIMER_NOT_SCHEDULED, apply leaves the timers []",
        "EVENT_FORGOTTEN, WRONG_EVENTS, onTimer publishes []",
        "LATE_TIMER_THROWS, THREW, NumberFormatException"
    })
    @DefaultCases({1, 2})
    void everyKindOfSimulationNamesTheMistake(Bug bug, String code, String words) {
        List<SimulationResult> results = List.of(
                single(Simulation.of(() -> new MemoryCredits(bug, 2, 0)))
                        .seeds(1, 1)
                        .run(),
                single(Simulation.ofDurable(FileCredits.factory(bug, 2), FileCredits::dump))
                        .seeds(1, 1)
                        .run(),
                groupsInMemory(bug).seeds(1, 1).run(),
                Credits.checked(GroupSimulation.ofDurable(FileCredits.factory(bug, 2), FileCredits::dump))
                        .seeds(1, 1)
                        .run());

        for (SimulationResult result : results) {
            assertEquals(1, result.violations());
            assertEquals(code, result.failures().get(0).violation().signature().culprit(), result::toString);
            assertTrue(result.failures().get(0).violation().story().contains(words), result::toString);
        }
    }

    @Tag("slow")
    @Test
    void groupsAreUpgradedInMemoryAndOnDisk() {
        for (GroupSimulation simulation : List.of(
                groupsInMemory(Bug.NONE).upgradingFrom(() -> new MemoryCredits(Bug.NONE, 1, 0)),
                Credits.checked(GroupSimulation.ofDurable(FileCredits.factory(Bug.NONE, 2), FileCredits::dump))
                        .upgradingFrom(FileCredits.factory(Bug.NONE, 1)))) {
            Set<String> answered = new TreeSet<>();
            SimulationResult result = simulation
                    .workload(turn -> {
                        answered.add(
                                turn.lastCall() == null ? "" : turn.lastCall().function());
                        return Credits.next(turn);
                    })
                    .seeds(1, 5)
                    .run();

            assertTrue(result.isClean(), result::toString);
            assertTrue(answered.contains("double"), answered::toString);
        }
    }

    @Tag("slow")
    @Test
    void resultNamesTheCallbacksThatNeverRan() {
        Workload reads = turn ->
                Call.query("read", Credits.bytes("ann")).on("ann").answering(it -> Long.valueOf(Credits.text(it)));
        Simulation inMemory =
                single(Simulation.of(() -> new MemoryCredits(Bug.NONE, 2, 0))).seeds(1, 3);
        SimulationResult onlyReads =
                groupsInMemory(Bug.NONE).workload(reads).seeds(1, 1).run();

        assertEquals(List.of(), inMemory.run().callbacksNeverRun());
        assertEquals(
                List.of("apply", "onTimer"),
                inMemory.workload(reads).run().callbacksNeverRun().subList(0, 2));
        assertEquals(List.of("apply", "onTimer"), onlyReads.callbacksNeverRun().subList(0, 2));
    }

    @Test
    void expectedTimerThatTheModelDoesNotLearnOfIsAMistakeOfTheTest() {
        Simulation simulation = single(Simulation.of(() -> new MemoryCredits(Bug.NONE, 2, 0)))
                .timers(id -> null)
                .seeds(1, 1);

        InvalidTestException mistake = assertThrows(InvalidTestException.class, simulation::run);

        assertTrue(mistake.getMessage().contains("timers(...) gives no call"), mistake::getMessage);
    }
}
