package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.model.Models;
import dev.seaworthy.engine.host.StateMachine;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class GroupSimulationTest {
    private static GroupSimulation counters(Supplier<? extends StateMachine> machines) {
        return GroupSimulation.of(machines)
                .workload(CountingMachine::call)
                .closing(CountingMachine.read())
                .model(Models.counter())
                .groupsAtMost(4)
                .seeds(1, 12);
    }

    @Test
    void correctMachineIsCleanWithTheSameHashOnAnyNumberOfThreads() {
        SimulationResult result = counters(CountingMachine::new).run();

        assertTrue(result.isClean(), result::toString);
        assertTrue(result.totals().operations() > 100);
        assertEquals(result.hash(), counters(CountingMachine::new).jobs(2).run().hash());
    }

    @Test
    void wrongAnswerIsReportedWithTheStepsThatItNeeds() {
        Supplier<StateMachine> offByOne = () -> new CountingMachine() {
            @Override
            public byte[] query(byte[] query) {
                return bytes(count + 1);
            }
        };

        Failure failure = counters(offByOne).seeds(1, 1).run().failures().get(0);

        assertEquals("AsSpecified", failure.property());
        assertEquals(1, failure.scenario().operationCount());
        assertTrue(failure.history().size() > 0);
        assertEquals(
                failure.violation(),
                counters(offByOne).replay(failure.scenario()).orElseThrow().violation());
        assertTrue(counters(offByOne).report(failure, "a test").contains("only group"));
    }

    @Test
    void machineThatThrowsIsReportedWithItsException() {
        Supplier<StateMachine> broken = () -> new CountingMachine() {
            @Override
            public byte[] apply(long index, long timeNanos, byte[] command) {
                throw new ArithmeticException("overflow");
            }
        };

        Failure failure = counters(broken).seeds(1, 1).run().failures().get(0);

        assertEquals("Halt", failure.property());
        assertTrue(failure.violation().story().contains("overflow"), failure::toString);
    }

    @Test
    void durableMachineRunsInEveryGroup() {
        SimulationResult result = GroupSimulation.ofDurable(FileCredits.factory(Credits.Bug.NONE, 2), FileCredits::dump)
                .workload(Credits::next)
                .seeds(1, 4)
                .run();

        assertTrue(result.isClean(), result::toString);
    }

    @Test
    void mistakesOfTheTestAreThrown() {
        GroupSimulation simulation = GroupSimulation.of(CountingMachine::new).seeds(1, 1);

        assertThrows(IllegalStateException.class, simulation::run);
        assertThrows(InvalidTestException.class, simulation.workload(turn -> null)::run);
        assertThrows(IllegalArgumentException.class, () -> simulation.groupsAtMost(0));
    }
}
