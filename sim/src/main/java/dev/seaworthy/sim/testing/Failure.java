package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.ThrownException;
import dev.seaworthy.sim.scenario.Departures;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sim.story.Story;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A run that broke a property.
 *
 * @param seed the seed of its scenario
 * @param violation the property that was broken and, in one sentence, how
 * @param story what led to the violation
 * @param scenario the run as data; {@link Simulation#replay} runs it again
 * @param history the clients' calls and answers up to the violation
 */
public record Failure(long seed, Violation violation, String story, Scenario scenario, History history) {
    private static final int HISTORY_LINES_MAX = 30;

    /** The stable name of the broken property, such as {@code Linearizability}. */
    public String property() {
        return violation.property();
    }

    /** What the state machine has thrown, with its stack and causes. For a call that does not return, its stack. */
    public Optional<Throwable> cause() {
        return Optional.ofNullable(violation.violated().thrown()).map(ThrownException::original);
    }

    Failure withStory(String other) {
        return new Failure(seed, violation, other, scenario, history);
    }

    /**
     * Writes the scenario, including its expected failure, to a file, replacing the file's contents.
     *
     * @throws java.io.UncheckedIOException if the file cannot be written
     * @throws IllegalStateException if the failure has no scenario
     */
    public void save(Path file) {
        if (scenario == null) {
            throw new IllegalStateException("this failure has no scenario to save: keep its seed, " + seed);
        }
        ScenarioJson.write(scenario.expecting(violation.signature()), file);
    }

    /**
     * A readable description of several lines: the violation, the story, the number of faults and the end of the
     * history.
     */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        text.append("seed ").append(seed).append(" violates ").append(property());
        text.append(": ")
                .append(Story.headline(violation))
                .append("\n\n")
                .append(story)
                .append("\n\n");
        if (scenario == null) {
            return text.toString();
        }
        String departures = Departures.sentence(scenario);
        text.append(departures).append(departures.isEmpty() ? "" : "\n\n");
        text.append(count(scenario.nodes(), "node")).append(", ");
        text.append(count(scenario.faults().size(), "fault")).append(", ");
        text.append(count(history.size(), "call")).append(" in the history");
        int from = Math.max(0, history.size() - HISTORY_LINES_MAX);
        text.append(from == 0 ? "" : ", the last " + HISTORY_LINES_MAX + " of which are")
                .append(":\n");
        for (int i = from; i < history.size(); i++) {
            text.append("  ").append(describe(history.operation(i))).append('\n');
        }
        return text.toString();
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** An operation with its client named as in the story and the report. */
    private String describe(Operation operation) {
        long client = scenario.hosts() != null
                ? operation.process()
                : operation.process() % scenario.workload().clients() + 1;
        StringBuilder describe =
                new StringBuilder((operation.process() < 0 ? "timer" : "c" + client) + "  " + operation.function());
        describe.append(operation.key() == null ? "" : " " + operation.key());
        describe.append(operation.input() == null ? "" : " " + operation.input());
        if (operation.isFail()) {
            return describe.append("  (no effect)").toString();
        }
        return describe.append(operation.isInfo() ? "  (outcome unknown)" : "  -> " + operation.output())
                .toString();
    }
}
