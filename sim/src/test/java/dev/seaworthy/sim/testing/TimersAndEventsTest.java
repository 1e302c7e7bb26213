package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.testing.Credits.Bug;
import dev.seaworthy.sim.testing.InMemorySimulationTest.MemoryCredits;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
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

    @ParameterizedTest
    @CsvSource({
        "TIMER_FORGOTTEN, TIMER_NOT_SCHEDULED, apply leaves the timers []",
        "EVENT_FORGOTTEN, WRONG_EVENTS, onTimer publishes []",
        "LATE_TIMER_THROWS, THREW, NumberFormatException"
    })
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

    @Test
    void timerThatNoLongerAppliesIsNamed() {
        Failure failure = DurableSimulationTest.firstFailure(
                single(Simulation.of(() -> new MemoryCredits(Bug.TIMER_KEPT, 2, 0))));

        assertEquals("TIMER_NOT_CANCELLED", failure.violation().signature().culprit());
    }

    @Test
    void expectedTimerThatTheModelDoesNotLearnOfIsAMistakeOfTheTest() {
        Simulation simulation = single(Simulation.of(() -> new MemoryCredits(Bug.NONE, 2, 0)))
                .timers(id -> null)
                .seeds(1, 1);

        InvalidTestException mistake = assertThrows(InvalidTestException.class, simulation::run);

        assertTrue(mistake.getMessage().contains("timers(…) gives no call"), mistake::getMessage);
    }
}
