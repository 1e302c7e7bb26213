package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.model.Models;
import dev.seaworthy.depth.Depth;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GroupSimulationTest {
    private static GroupSimulation counters(Supplier<? extends StateMachine> machines) {
        return GroupSimulation.of(machines)
                .workload(CountingMachine::call)
                .closing(CountingMachine.read())
                .model(Models.counter())
                .groupsAtMost(4)
                .seeds(1, Depth.of(4, 12));
    }

    @Tag("slow")
    @Test
    void correctMachineIsCleanWithTheSameHashOnAnyNumberOfThreads() {
        SimulationResult result = counters(CountingMachine::new).run();

        assertTrue(result.isClean(), result::toString);
        assertTrue(result.totals().operations() > 100);
        assertEquals(result.hash(), counters(CountingMachine::new).jobs(2).run().hash());
    }

    @Tag("slow")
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
        assertTrue(counters(offByOne).report(failure, "a test").contains("only the protocol of group"));
    }

    @Tag("slow")
    @Test
    void machineThatThrowsIsReportedWithItsException() {
        Supplier<StateMachine> broken = () -> new CountingMachine() {
            @Override
            public byte[] apply(long index, long timeNanos, byte[] command) {
                throw new ArithmeticException("overflow");
            }
        };

        Failure failure = counters(broken).seeds(1, 1).run().failures().get(0);

        assertEquals("StateMachineAnswers", failure.property());
        assertTrue(failure.violation().story().contains("overflow"), failure::toString);
        assertTrue(failure.toString().matches("(?s).* add[^\\n]* reached n\\d.*"), failure::toString);
        assertFalse(failure.toString().contains("restarted"), failure::toString);
    }

    @Tag("slow")
    @Test
    void durableMachineRunsInEveryGroup() {
        SimulationResult result = Credits.checked(
                        GroupSimulation.ofDurable(FileCredits.factory(Credits.Bug.NONE, 2), FileCredits::dump))
                .seeds(1, 4)
                .run();

        assertTrue(result.isClean(), result::toString);
    }

    @Tag("slow")
    @Test
    void databaseWithUnchangedPagesIsClean() {
        byte[] pages = new byte[256 << 10];
        DurableStateMachine.Factory paged = directory -> {
            Files.write(directory.resolve("pages"), pages);
            return new FileCredits(directory, Credits.Bug.NONE, 2, 0, new TreeMap<>()) {
                @Override
                public CheckpointWriter checkpoint(Path target) throws IOException {
                    Files.write(target.resolve("pages"), pages);
                    return super.checkpoint(target);
                }
            };
        };
        SimulationResult result = Credits.checked(GroupSimulation.ofDurable(paged, FileCredits::dump))
                .seeds(1, 4)
                .run();
        assertTrue(result.isClean(), result::toString);
    }

    @Tag("slow")
    @Test
    void commandsMayBeAsLargeAsAServerTakes() {
        Supplier<StateMachine> machines = () -> new CountingMachine() {
            @Override
            public byte[] apply(long index, long timeNanos, byte[] command) {
                return bytes(++count);
            }
        };
        GroupSimulation simulation =
                GroupSimulation.of(machines).groupsAtMost(1).seeds(1, 2);
        byte[] largest = new byte[3 << 19];
        SimulationResult result = simulation
                .workload(turn -> Call.command("add", turn.chance(10) ? largest : new byte[3_000]))
                .run();
        assertTrue(result.isClean(), result::toString);

        SimulationResult single = Simulation.of(machines)
                .workload(turn -> Call.command("add", turn.chance(20) ? largest : new byte[1]))
                .clients(1, 8)
                .seeds(1, 4)
                .run();
        assertTrue(single.isClean(), single::toString);

        InvalidTestException tooLarge = assertThrows(
                InvalidTestException.class,
                simulation.workload(turn -> Call.command("add", new byte[largest.length + 1]))::run);
        assertTrue(tooLarge.getMessage().contains("at most 1572864"), tooLarge::getMessage);
    }

    @Test
    void mistakesOfTheTestAreThrown() {
        GroupSimulation simulation = GroupSimulation.of(CountingMachine::new).seeds(1, 1);

        assertThrows(IllegalStateException.class, simulation::run);
        assertThrows(InvalidTestException.class, simulation.workload(turn -> null)::run);
        assertThrows(IllegalArgumentException.class, () -> simulation.groupsAtMost(0));
    }
}
