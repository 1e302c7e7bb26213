package dev.seaworthy.junit.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.example.NameRules;
import dev.seaworthy.example.NamesTest;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.SimulationResult;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.sim.testing.Workload;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users' simulations keep their tables in memory, so this one covers the state machine on LevelDB. */
@Tag("slow")
class ServiceOnDiskTest {
    private final Workload scripts = NamesTest.SIMULATION.checkedWorkload();
    private final AtomicInteger successes = new AtomicInteger();

    /** Counts the commands that succeed, which otherwise the machines of a service's simulation do. */
    private Call next(Turn turn) {
        Call last = turn.lastCall();
        if (last != null
                && last.command()
                && ScriptedWorkload.invocationOf(last) != null
                && ScriptedWorkload.hasSucceeded(last)) {
            successes.incrementAndGet();
        }
        return scripts.next(turn);
    }

    private static String dump(DurableStateMachine machine) throws Exception {
        return new String(machine.query("[\"tree\",[\"\"]]".getBytes(UTF_8)), UTF_8);
    }

    @Test
    void membersKeepTheContractOfADatabase() {
        SimulationResult result = Simulation.ofDurable(NameRules.SERVICE.onDisk(), ServiceOnDiskTest::dump)
                .workload(this::next)
                .withoutScratchChecks()
                .seeds(1, Depth.of(3, 10))
                .run();
        assertTrue(result.isClean(), result::toString);
        assertEquals(List.of(), result.callbacksNeverRun());
        assertTrue(successes.get() > 0, "no command has succeeded");
    }
}
