package dev.seaworthy.cli.doctor;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.StepSink;
import dev.seaworthy.sim.campaign.Simulator;
import dev.seaworthy.sim.event.ProtocolEvent.Committed;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import java.util.Optional;
import java.util.TreeMap;

/** Runs of 5,000 events; the 3,000th of seed 2 is another one where identity hashes are computed in another way. */
final class NondeterministicSimulator implements Simulator {
    private static final int EVENTS = 5_000;
    private static final int ILL_EVENT = 3_000;
    private static final long ILL_SEED = 2;

    @Override
    public Scenario scenario(long seed, Portfolio portfolio) {
        return ScenarioGenerator.generate(seed, portfolio);
    }

    @Override
    public RunResult run(Scenario scenario, RunSink trace) {
        return run(scenario, trace, null);
    }

    @Override
    public RunResult run(Scenario scenario, RunSink trace, StepSink events) {
        Digest digest = new Digest();
        for (int i = 1; i <= EVENTS; i++) {
            digest.add(scenario.seed()).add(i);
            if (i == ILL_EVENT && scenario.seed() == ILL_SEED) {
                // With -XX:hashCode=2 it is always 1.
                digest.add(System.identityHashCode(new Object()) == 1 ? 1 : 0);
            }
            if (trace != null) {
                trace.event(i, new Committed(1, i, null));
            }
            if (events != null) {
                events.onStep(i, i, "planted", 1, i, digest.hex());
            }
        }
        return new RunResult(
                scenario.seed(),
                digest.hex(),
                EVENTS,
                EVENTS,
                1,
                1,
                1,
                0,
                new TreeMap<>(),
                Optional.empty(),
                new TreeMap<>(),
                new TreeMap<>());
    }
}
