package dev.seaworthy.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A contradiction that was found without a search, under its usual name. Immutable.
 *
 * @param name such as {@code G-single} or {@code lost element}
 * @param sentence the contradiction in words, naming operations by their index, as in {@code #12}
 * @param operations the operations that the sentence names, a completed one first; some may have failed
 * @param cycle dependencies that no order can satisfy, each beginning where the one before ends; empty if the anomaly
 *     is no cycle
 */
public record Anomaly(String name, String sentence, List<Operation> operations, List<Dependency> cycle) {
    /** Copies the lists. */
    public Anomaly {
        operations = operations.stream()
                .distinct()
                .sorted((a, b) -> Boolean.compare(b.isOk(), a.isOk()))
                .toList();
        cycle = List.copyOf(cycle);
    }

    /** What its name means, in a sentence or two; empty if the checker does not use that name. */
    public Optional<String> meaning() {
        return AnomalyKind.meaningOf(name);
    }

    /** An anomaly that is no cycle. */
    public static Anomaly of(String name, String sentence, Operation... operations) {
        return new Anomaly(name, sentence, List.of(operations), List.of());
    }

    /** An anomaly whose sentence lists the dependencies. */
    public static Anomaly ofCycle(String name, List<Dependency> cycle) {
        List<String> steps = new ArrayList<>();
        for (Dependency step : cycle) {
            steps.add("#" + step.before().index() + " precedes #" + step.after().index() + " ("
                    + step.kind().word() + "): " + step.reason() + '.');
        }
        String sentence = "These dependencies form a cycle. " + String.join(" ", steps);
        return new Anomaly(
                name, sentence, cycle.stream().map(Dependency::before).toList(), cycle);
    }
}
