package dev.seaworthy.checker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The operations that a set of clients performed, in order of invocation. Immutable.
 *
 * <p>Operation number {@code i} has index {@code i}, and invocation times never decrease.
 */
public final class History {
    private final Operation[] operations;
    private final List<Operation> view;

    private History(Operation[] operations) {
        this.operations = operations;
        view = Collections.unmodifiableList(Arrays.asList(operations));
    }

    /**
     * A history of these operations.
     *
     * @throws IllegalArgumentException if an index differs from the position in the list, or the list is not ordered by
     *     invocation
     */
    public static History of(List<Operation> operations) {
        Operation[] copy = operations.toArray(new Operation[0]);
        for (int i = 0; i < copy.length; i++) {
            if (copy[i].index() != i) {
                throw new IllegalArgumentException("operation " + i + " says its index is " + copy[i].index());
            }
            if (i > 0 && copy[i].invocation() < copy[i - 1].invocation()) {
                throw new IllegalArgumentException("operation " + i + " was invoked before operation " + (i - 1));
            }
        }
        return new History(copy);
    }

    /** A builder that numbers events in the order it receives them. */
    public static Builder builder() {
        return new Builder();
    }

    /** The number of operations. */
    public int size() {
        return operations.length;
    }

    /**
     * The operation with this index.
     *
     * @throws IndexOutOfBoundsException if the index is negative or not less than {@link #size}
     */
    public Operation operation(int index) {
        return operations[index];
    }

    /** All operations in order of invocation, as an unmodifiable list. */
    public List<Operation> operations() {
        return view;
    }

    /**
     * The same operations, of which none completes before the last one is invoked. That history is linearizable exactly
     * if this one is serializable. If this one is linearizable, which is often easier to decide, it is serializable.
     */
    public History withoutRealTime() {
        long end = view.stream()
                .mapToLong(it -> it.isInfo() ? it.invocation() : it.completion())
                .max()
                .orElse(0);
        return new History(view.stream()
                .map(it -> it.isInfo() ? it : it.withTimes(it.invocation(), end))
                .toArray(Operation[]::new));
    }

    /** The failed operations that would have changed a partition, each as if its outcome were unknown. */
    public List<Operation> failedWrites(Model<?> model, Object partition) {
        return view.stream()
                .filter(Operation::isFail)
                .map(it -> it.withEnd(null, Operation.NEVER, Outcome.INFO))
                .filter(it -> model.objectionTo(it).isEmpty() && !model.isReadOnly(it))
                .filter(it -> model.partitionOf(it).equals(partition))
                .toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof History that && view.equals(that.view);
    }

    @Override
    public int hashCode() {
        return view.hashCode();
    }

    @Override
    public String toString() {
        return view.toString();
    }

    /**
     * Collects invocations and completions in the order in which they happen, and numbers them from 0; these numbers
     * are the operations' times. An operation that never completes is of unknown outcome. Not thread-safe.
     */
    public static final class Builder {
        private static final int INITIAL_CAPACITY = 64;

        private final ArrayList<Operation> done = new ArrayList<>(INITIAL_CAPACITY);
        private long now;

        private Builder() {}

        /** An invocation without a key. Returns the operation's index, by which its completion is reported. */
        public int invoke(long process, String function, Object input) {
            return invoke(process, function, null, input);
        }

        /** An invocation on a key. Returns the operation's index, by which its completion is reported. */
        public int invoke(long process, String function, Object key, Object input) {
            int index = done.size();
            done.add(new Operation(index, process, function, key, input, null, now++, Operation.NEVER, Outcome.INFO));
            return index;
        }

        /**
         * Records that the operation completed with this answer.
         *
         * @throws IllegalStateException if it had already completed
         */
        public void ok(int operation, Object output) {
            complete(operation, output, Outcome.OK);
        }

        /**
         * Records that the operation certainly had no effect.
         *
         * @throws IllegalStateException if it had already completed
         */
        public void fail(int operation) {
            complete(operation, null, Outcome.FAIL);
        }

        /**
         * Counts an event that neither begins nor decides an operation, such as one of the nemesis, so that times stay
         * the positions of events in a recording.
         */
        public void otherEvent() {
            now++;
        }

        /** The operation as recorded so far: of unknown outcome while it is under way. */
        public Operation operation(int index) {
            return done.get(index);
        }

        /** The number of operations invoked so far. */
        public int size() {
            return done.size();
        }

        /** The history so far. Operations still under way are of unknown outcome in it. */
        public History build() {
            return new History(done.toArray(new Operation[0]));
        }

        private void complete(int index, Object output, Outcome outcome) {
            Operation open = done.get(index);
            if (!open.isInfo()) {
                throw new IllegalStateException("operation " + index + " has already completed: " + open);
            }
            done.set(index, open.withEnd(output, now++, outcome));
        }
    }
}
