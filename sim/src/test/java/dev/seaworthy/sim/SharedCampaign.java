package dev.seaworthy.sim;

import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.story.TracedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The first seeds of the default mixture, for all tests that need many runs. Each seed runs once per JVM, when a test
 * first reaches it.
 */
public final class SharedCampaign {
    /** The events of more seeds would take too much memory. */
    private static final int TRACED_SEEDS = 55;

    private static final List<Run> RUNS = new ArrayList<>();

    /** @param events empty if the seed is not traced */
    public record Run(Scenario scenario, RunResult result, List<TracedRun.Timed> events) {}

    private SharedCampaign() {}

    /** The runs of the seeds from 1 on, without end. */
    public static Stream<Run> runs() {
        return Stream.iterate(1, seed -> seed + 1).map(SharedCampaign::run);
    }

    /** The runs that have events. */
    public static Stream<Run> traced() {
        return runs().limit(TRACED_SEEDS);
    }

    /** The events of the traced runs without hosts. */
    public static Stream<RunEvent> eventsOfMembers() {
        return traced().filter(run -> run.scenario().hosts() == null)
                .flatMap(run -> run.events().stream())
                .map(TracedRun.Timed::event);
    }

    private static synchronized Run run(int seed) {
        if (seed > RUNS.size()) {
            RaftSimulator simulator = new RaftSimulator();
            Scenario scenario = simulator.scenario(seed, Portfolio.DEFAULT);
            List<TracedRun.Timed> events = new ArrayList<>();
            RunSink sink = (atNanos, event) -> events.add(new TracedRun.Timed(atNanos, event));
            RUNS.add(new Run(scenario, simulator.run(scenario, seed <= TRACED_SEEDS ? sink : null), events));
        }
        return RUNS.get(seed - 1);
    }
}
