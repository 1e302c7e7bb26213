package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.model.Models;
import dev.seaworthy.depth.Depth;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** State machines are simulated without sessions, too, which would hide what they do to their commands' bytes. */
class SharedArraysTest {
    /** A counter that wipes its commands. */
    private static class WipingMachine extends CountingMachine {
        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            byte[] answer = super.apply(index, timeNanos, command);
            Arrays.fill(command, (byte) 0);
            return answer;
        }
    }

    /** A counter that wipes its commands, although it says that it leaves them alone. */
    private static final class LyingMachine extends WipingMachine {
        @Override
        public boolean sharesArrays() {
            return true;
        }
    }

    private static Simulation counter(Supplier<StateMachine> machines) {
        return Simulation.of(machines)
                .workload(CountingMachine::call)
                .closing(CountingMachine.read())
                .model(Models.counter())
                .seeds(1, 6);
    }

    @Tag("slow")
    @Test
    void wipingACommandIsHarmless() {
        assertEquals(List.of(), counter(WipingMachine::new).run().failures());
    }

    @Test
    void wipingASharedCommandIsFoundWithinAFewSeeds() {
        SimulationResult result = counter(LyingMachine::new).run();
        assertFalse(result.isClean(), "all seeds passed");
        assertEquals("SharedArrays", result.failures().get(0).property());
    }

    @Tag("slow")
    @Test
    void aSoundStateMachineNeedsNoSessions() {
        assertEquals(
                List.of(),
                counter(CountingMachine::new).seeds(1, Depth.of(10, 60)).run().failures());
    }

    @Test
    void everySecondSeedDoesWithoutSessions() {
        Simulation simulation = counter(CountingMachine::new);
        assertTrue(simulation.scenario(1).sessions() != null);
        Scenario plain = simulation.scenario(2);
        assertNull(plain.sessions());
        assertEquals(plain, ScenarioJson.read(ScenarioJson.write(plain), "itself"));
    }
}
