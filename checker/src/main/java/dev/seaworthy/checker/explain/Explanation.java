package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Operation;
import java.util.List;
import java.util.Optional;

/**
 * Why a history is not linearizable: the shortest prefix that fails, a few operations that contradict each other
 * whatever the others did, and the contradiction in words. Immutable.
 *
 * <p>The operations are minimal: removing any read, any value with everything that depends on it, any completion or any
 * real-time order makes the contradiction disappear. No removal can turn a linearizable history into one that is not,
 * so the contradiction in the remaining operations proves that the whole history fails.
 *
 * @param partition the part of the object, such as a key, whose operations have no linearization; "" if there is only
 *     one
 * @param rule the kind of contradiction
 * @param sentence the contradiction in words, naming operations by their number in the history, as in {@code #12}
 * @param prefix the prefix of the partition's history that fails
 * @param start the assumption about the object before the first of {@code operations}
 * @param operations the minimal sub-history, in order of invocation
 * @param order the real-time order on which the contradiction depends; empty if there are too many operations to list
 *     it
 * @param related operations that the sentence names but the contradiction does not need
 * @param attempts the longest orders of {@code operations}; empty if there are too many operations
 * @param stoppedEarly why the sub-history may not be minimal, if so
 * @param cost how much of the budget was spent
 * @param anomaly present if the dependencies between the operations prove the contradiction. The operations are then
 *     those that the proof names, and are not minimized
 * @param scope what is known about the other partitions
 */
public record Explanation(
        Object partition,
        Rule rule,
        String sentence,
        FailingPrefix prefix,
        InitialCondition start,
        List<Culprit> operations,
        List<Precedence> order,
        List<Operation> related,
        List<AttemptedOrder> attempts,
        Optional<String> stoppedEarly,
        long cost,
        Optional<Anomaly> anomaly,
        Scope scope) {

    public Explanation {
        operations = List.copyOf(operations);
        order = List.copyOf(order);
        related = List.copyOf(related);
        attempts = List.copyOf(attempts);
    }

    /** Whether no operation, completion or order can be removed from {@code operations}. */
    public boolean isMinimal() {
        return stoppedEarly.isEmpty() && anomaly.isEmpty();
    }

    /** The kind of contradiction, as a headline. */
    public String title() {
        return anomaly.map(it -> "Anomaly: " + it.name()).orElse(rule.title());
    }

    /** An explanation of {@code recorded.withoutRealTime()}, with the times that were recorded. */
    public Explanation forSerializability(History recorded) {
        return new Explanation(
                partition,
                rule,
                sentence,
                prefix,
                start,
                operations.stream()
                        .map(it -> new Culprit(
                                recorded.operation(it.operation().index()), it.description(), it.isOptional()))
                        .toList(),
                order,
                related,
                attempts,
                stoppedEarly,
                cost,
                anomaly,
                new Scope(scope.partitions(), scope.failing(), false, false));
    }

    /** The explanation as lines of text, for people. */
    public String toText() {
        return ExplanationText.of(this);
    }

    /**
     * The explanation as one JSON object with the names of this record, for programs. Operations are referred to by
     * their index in the history.
     */
    public String toJson() {
        return ExplanationJson.of(this);
    }
}
