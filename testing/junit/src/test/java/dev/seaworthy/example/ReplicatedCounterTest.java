package dev.seaworthy.example;

import dev.seaworthy.checker.model.Models;
import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.Workload;
import java.math.BigInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;

/** The simulation test of the README. */
@Tag("slow")
class ReplicatedCounterTest {
    @SimulationTest(seeds = 50)
    void noIncrementIsLostOrAppliedTwice(Trial trial) {
        Function<byte[], Object> number = answer -> new BigInteger(answer).longValue();
        Call add = Call.command("add", new byte[0]).with(1).answering(number);
        Call read = Call.query("read", new byte[0]).answering(number);
        Workload workload = turn -> turn.chance(60) ? add : read;
        trial.run(Simulation.of(ReplicatedCounter::new).workload(workload).model(Models.counter()));
    }
}
