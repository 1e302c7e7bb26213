package dev.seaworthy.checker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * The operations of one independent part of the object that a linearization must account for.
 *
 * @param key which part it is
 * @param operations the operations, in order of invocation
 */
record HistoryPart(Object key, List<Operation> operations) {
    /**
     * The partitions of a history, smallest first.
     *
     * @throws IllegalArgumentException if the model does not know an operation
     */
    static List<HistoryPart> allOf(History history, Model<?> model) {
        LinkedHashMap<Object, HistoryPart> byKey = new LinkedHashMap<>();
        HistoryPart latest = null;
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.operation(i);
            if (mayMatter(operation, model)) {
                Object key = model.partitionOf(operation);
                if (latest == null || !latest.key.equals(key)) {
                    latest = byKey.computeIfAbsent(key, part -> new HistoryPart(part, new ArrayList<>()));
                }
                latest.operations.add(operation);
            }
        }
        List<HistoryPart> partitions = new ArrayList<>(byKey.values());
        partitions.sort((a, b) -> Integer.compare(a.size(), b.size()));
        return partitions;
    }

    /**
     * Whether a linearization must account for the operation. It need not for one that had no effect, nor for a
     * read-only one of unknown outcome.
     *
     * @throws IllegalArgumentException if the model does not know the operation
     */
    static boolean mayMatter(Operation operation, Model<?> model) {
        if (operation.isFail()) {
            return false;
        }
        Optional<String> objection = model.objectionTo(operation);
        if (objection.isPresent()) {
            throw new IllegalArgumentException("operation " + operation.index() + ": " + objection.get());
        }
        return operation.isOk() || !model.isReadOnly(operation);
    }

    int size() {
        return operations.size();
    }

    /** The operation at this place, from 0. */
    Operation operation(int place) {
        return operations.get(place);
    }

    @Override
    public String toString() {
        return (key.equals("") ? "a partition of " : "partition " + key + " of ") + size() + " operations";
    }
}
