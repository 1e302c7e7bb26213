package dev.seaworthy.checker;

import dev.seaworthy.checker.Refutation.Rule;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Why a history is not linearizable.
 *
 * @param partition the part of the object, such as a key, whose operations have no linearization
 * @param operations the operations that contradict each other, a completed one first
 * @param sentence the contradiction in words
 * @param refutation the contradiction in machine-readable form: the broken rule and the operations that break it
 * @param anomaly its name and its proof, if it was found in the dependencies between the operations
 */
public record Conflict(
        Object partition,
        List<Operation> operations,
        String sentence,
        Refutation refutation,
        Optional<Anomaly> anomaly) {
    public Conflict {
        Objects.requireNonNull(refutation, "refutation");
        operations = List.copyOf(operations);
    }

    /** A conflict without an anomaly. */
    public Conflict(Object partition, List<Operation> operations, String sentence, Refutation refutation) {
        this(partition, operations, sentence, refutation, Optional.empty());
    }

    static Conflict of(Object partition, Anomaly anomaly) {
        Refutation refutation = new Refutation(Rule.NO_ORDER, anomaly.operations(), List.of());
        String sentence = anomaly.name() + ": " + anomaly.sentence();
        return new Conflict(partition, anomaly.operations(), sentence, refutation, Optional.of(anomaly));
    }

    /** A conflict found by a search that exhausted all orders. */
    public Conflict(Object partition, List<Operation> operations, String sentence) {
        this(
                partition,
                operations,
                sentence,
                new Refutation(Rule.DEAD_END, operations.subList(0, 1), operations.subList(1, operations.size())));
    }
}
