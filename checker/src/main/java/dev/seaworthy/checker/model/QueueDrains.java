package dev.seaworthy.checker.model;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Prepares Jepsen's {@code drain} for both models of queues. A drain dequeues until it finds the queue empty, and
 * returns the list of values. It is not atomic: other operations may take effect between its steps. Stateless.
 */
public final class QueueDrains {
    private QueueDrains() {}

    /**
     * Returns the history with one operation for each step of a drain, which raises the indexes of later operations.
     * The first drain of unknown outcome gets a step for each value that no other operation has dequeued.
     *
     * @throws IllegalArgumentException if the answer to a drain is not a list of values other than nil
     */
    public static History split(History history) {
        Map<Object, Integer> missing = missingValues(history);
        List<Operation> all = new ArrayList<>();
        for (Operation it : history.operations()) {
            if (!it.function().equals("drain")) {
                all.add(it.withIndex(all.size()));
                continue;
            }
            List<?> values = valuesOf(it);
            Integer lost = it.isInfo() ? missing.remove(KeyedModel.keyOf(it)) : null;
            int steps = lost == null ? values.size() + 1 : Math.max(1, lost);
            for (int step = 0; step < steps; step++) {
                all.add(new Operation(
                        all.size(),
                        it.process(),
                        it.function(),
                        it.key(),
                        List.of((long) it.index(), step + 1L),
                        step < values.size() ? values.get(step) : null,
                        it.invocation(),
                        it.completion(),
                        it.outcome()));
            }
        }
        return History.of(all);
    }

    static boolean isStep(Operation drain) {
        return drain.input() instanceof List<?> pair
                && pair.size() == 2
                && pair.stream().allMatch(Long.class::isInstance);
    }

    private static List<?> valuesOf(Operation drain) {
        if (drain.output() instanceof List<?> values && values.stream().allMatch(Objects::nonNull)) {
            return values;
        } else if (!drain.isOk()) {
            return List.of();
        }
        throw new IllegalArgumentException(
                "operation " + drain.index() + ": a drain is answered with a list of values, not " + drain.output());
    }

    /** By queue, how many more values may have been enqueued than were dequeued. */
    private static Map<Object, Integer> missingValues(History history) {
        Map<Object, Integer> missing = new LinkedHashMap<>();
        for (Operation it : history.operations()) {
            int change = switch (it.function()) {
                case "enqueue" -> it.isFail() ? 0 : 1;
                case "drain" -> -valuesOf(it).size();
                default -> it.output() == null || it.output().equals(Keyword.ABSENT) ? 0 : -1;
            };
            missing.merge(KeyedModel.keyOf(it), change, Integer::sum);
        }
        return missing;
    }
}
