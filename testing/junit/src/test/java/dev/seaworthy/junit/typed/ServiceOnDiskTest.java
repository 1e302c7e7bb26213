package dev.seaworthy.junit.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.example.NameRules;
import dev.seaworthy.example.NamesTest;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.SimulationResult;
import dev.seaworthy.sim.testing.Workload;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users' simulations keep their tables in memory, so this one covers the state machine on LevelDB. */
@Tag("slow")
class ServiceOnDiskTest {
    /** Only the machines of that simulation count the calls that succeed. */
    private final Workload workload = NamesTest.SIMULATION.acceptingNoSuccess().checkedWorkload();

    private static String dump(DurableStateMachine machine) throws Exception {
        return new String(machine.query("[\"tree\",[\"\"]]".getBytes(UTF_8)), UTF_8);
    }

    @Test
    void membersKeepTheContractOfADatabase() {
        SimulationResult result = Simulation.ofDurable(NameRules.SERVICE.onDisk(), ServiceOnDiskTest::dump)
                .workload(workload)
                .withoutScratchChecks()
                .seeds(1, Depth.of(3, 10))
                .run();
        assertTrue(result.isClean(), result::toString);
        assertEquals(List.of(), result.callbacksNeverRun());
    }
}
