package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Some operations of one partition, in order of invocation, together with an assumption about the state before them.
 * Less may be known about an operation than in the original history.
 *
 * @param operations the operations, with their indexes in the original history
 * @param start the kind of assumption about the state before the first operation
 * @param states the states assumed to be possible; for ANY, one for each case that makes a difference
 */
record SubHistory<S>(List<Operation> operations, InitialCondition.Kind start, List<S> states) {
    /** Up to this many operations, all pairs can be compared. */
    private static final int FEW_MAX = 64;

    SubHistory {
        operations = List.copyOf(operations);
        states = List.copyOf(states);
    }

    SubHistory<S> with(List<Operation> others) {
        return new SubHistory<>(others, start, states);
    }

    SubHistory<S> without(Predicate<Operation> isRemoved) {
        return with(operations.stream().filter(isRemoved.negate()).toList());
    }

    int size() {
        return operations.size();
    }

    /**
     * Whether there are few enough operations to compare all pairs. There may be more if shrinking had to stop early.
     */
    boolean isFew() {
        return size() <= FEW_MAX;
    }

    /** The distinct completion times, ascending. */
    static long[] completions(List<Operation> operations) {
        return operations.stream()
                .filter(Operation::isOk)
                .mapToLong(Operation::completion)
                .sorted()
                .distinct()
                .toArray();
    }

    /** These operations as a history of their own, renumbered. */
    static History toHistory(List<Operation> operations) {
        List<Operation> numbered = new ArrayList<>(operations.size());
        for (Operation operation : operations) {
            numbered.add(operation.index() == numbered.size() ? operation : operation.withIndex(numbered.size()));
        }
        return History.of(numbered);
    }

    /** The same call with an unknown outcome. */
    static Operation withUnknownOutcome(Operation operation) {
        return operation.withEnd(null, Operation.NEVER, Outcome.INFO);
    }
}
