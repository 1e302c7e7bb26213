package dev.seaworthy.checker;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * The operations of one independent part of the object that a linearization must account for.
 *
 * @param key which part it is
 * @param operations the operations, in order of invocation
 * @param history the whole history
 */
record HistoryPart(Object key, List<Operation> operations, History history) {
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
                    latest = byKey.computeIfAbsent(key, part -> new HistoryPart(part, new ArrayList<>(), history));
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

    List<Operation> failed(Model<?> model) {
        return history.failedWrites(model, key).stream()
                .map(it -> history.operation(it.index()))
                .toList();
    }

    /**
     * Returns a positive result if its order has all completed operations, respects real time and fits the model.
     *
     * @throws IllegalStateException otherwise: the algorithm has a bug
     */
    <S> PartitionResult verify(Model<S> model, PartitionResult result) {
        S state = model.initial();
        long invoked = Long.MIN_VALUE;
        BitSet completed = new BitSet();
        for (int index : result.order()) {
            Operation operation = history.operation(index);
            invoked = Math.max(invoked, operation.invocation());
            state = operation.completion() < invoked || completed.get(index) ? null : model.step(state, operation);
            if (state == null) {
                throw new IllegalStateException(result.algorithm() + " has misplaced operation " + index);
            }
            completed.set(index);
        }
        if (operations.stream().anyMatch(it -> it.isOk() && !completed.get(it.index()))) {
            throw new IllegalStateException(result.algorithm() + " has left out a completed operation");
        }
        return result;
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
