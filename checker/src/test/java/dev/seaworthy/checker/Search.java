package dev.seaworthy.checker;

import dev.seaworthy.checker.search.JustInTimeSearch.End;
import dev.seaworthy.checker.search.SearchLimits;

/**
 * Wing and Gong's search for one partition, with Lowe's memoization.
 *
 * <p>A configuration is the set of operations placed so far and the state they lead to. From a configuration, the
 * search may next place any operation that was invoked before the first completion of an unplaced one, if its answer
 * fits the state. The search is depth-first. It backtracks at the first completion it meets in the list, because that
 * operation had to be placed by then. It never enters a configuration twice, as long as it can remember it.
 *
 * <p>Three shortcuts each preserve at least one linearization if there is any:
 *
 * <ul>
 *   <li>An operation that can never change a state is placed as soon as it fits, without alternatives: moving it to the
 *       front of any later order changes nothing for the other operations.
 *   <li>An operation of unknown outcome is not placed where it would leave the state unchanged: it can equally well be
 *       left out or placed later.
 *   <li>The search ends when all completed operations are placed; the remaining ones may never have taken effect.
 * </ul>
 */
final class Search<S> {
    private static final int LOOK_UP_EVERY = 16;
    /** Memory of these arrays and the event list per operation, slightly rounded up. */
    private static final int BYTES_PER_OPERATION = 56;

    private final Operation[] operations;
    private final Model<S> model;
    private final boolean[] readOnly;
    private final int[] bits;
    private final EventList events;
    private final PlacedSet placed;
    private final ConfigurationSet seen;
    private final StateTable<S> states;
    private final SearchLimits limits;
    private final long statesMaxBytes;

    private final int[] placedOrder;
    private final int[] statesBefore;
    private int depth;
    private int completedLeft;
    private int state;
    private long visited;
    /** The operation with the latest completion before which it had no place, or null. */
    private Operation stuck;

    /** A search for an order of these operations, which belong to one partition and are ordered by invocation. */
    Search(Operation[] operations, Model<S> model, SearchLimits limits) {
        int size = operations.length;
        this.operations = operations;
        this.model = model;
        this.limits = limits;
        long memoryLeft = Math.max(0, limits.memoryMaxBytes() - memoryBytes(size));
        statesMaxBytes = memoryLeft / 2;
        states = new StateTable<>(model);
        readOnly = new boolean[size];
        bits = new int[size];
        placedOrder = new int[size];
        statesBefore = new int[size];
        events = new EventList(operations);
        int completed = 0;
        for (Operation operation : operations) {
            completed += operation.isOk() ? 1 : 0;
        }
        placed = new PlacedSet(completed, size - completed);
        seen = new ConfigurationSet(limits.rememberedMax(), memoryLeft - statesMaxBytes);
        completedLeft = completed;
        numberBits();
        state = states.numberOf(model.initial());
    }

    /** The approximate memory of a search over this many operations before it remembers any configuration. */
    private static long memoryBytes(long operations) {
        return BYTES_PER_OPERATION * operations;
    }

    private void numberBits() {
        int completed = 0;
        int open = 0;
        for (int i = 0; i < operations.length; i++) {
            readOnly[i] = model.isReadOnly(operations[i]);
            bits[i] = operations[i].isOk() ? placed.completedBit(completed++) : placed.openBit(open++);
        }
    }

    /**
     * Searches until the outcome is known, {@code visitedMax} configurations were entered, or another limit is reached.
     * Must be called only once.
     */
    End run(long visitedMax) {
        int node = events.first();
        while (completedLeft > 0) {
            if (node < operations.length) {
                int next = stateAfter(node);
                if (next < 0) {
                    node = events.after(node);
                    continue;
                }
                if (visited >= visitedMax) {
                    return End.OUT_OF_VISITS;
                }
                if (states.memoryBytes() > statesMaxBytes) {
                    return End.OUT_OF_MEMORY;
                }
                if (visited % LOOK_UP_EVERY == LOOK_UP_EVERY - 1
                        && limits.isOver().getAsBoolean()) {
                    return End.INTERRUPTED;
                }
                visited++;
                if (place(node, next)) {
                    node = events.first();
                    continue;
                }
                if (!readOnly[node]) {
                    node = events.after(node);
                    continue;
                }
            } else {
                Operation met = operations[node - operations.length];
                stuck = stuck == null || met.completion() > stuck.completion() ? met : stuck;
            }
            node = turnBack();
            if (node == EventList.END) {
                return End.EXHAUSTED;
            }
        }
        return End.FOUND;
    }

    /** The number of the state after the operation, or -1 if the operation cannot be placed here or need not be. */
    private int stateAfter(int operation) {
        S before = states.state(state);
        S after = model.step(before, operations[operation]);
        if (after == null) {
            return -1;
        }
        int number = after.equals(before) ? state : states.numberOf(after);
        return number == state && operations[operation].isInfo() ? -1 : number;
    }

    /** Places the operation and enters the resulting configuration. Returns false if it was entered before. */
    private boolean place(int operation, int next) {
        placed.add(bits[operation]);
        if (!seen.add(placed, next)) {
            placed.remove(bits[operation]);
            return false;
        }
        placedOrder[depth] = operation;
        statesBefore[depth] = state;
        depth++;
        state = next;
        completedLeft -= operations[operation].isOk() ? 1 : 0;
        events.lift(operation);
        return true;
    }

    /**
     * Undoes placements back to the latest one that had alternatives. Returns the node at which to look for the next
     * alternative, or END.
     */
    private int turnBack() {
        while (depth > 0) {
            depth--;
            int operation = placedOrder[depth];
            events.unlift(operation);
            placed.remove(bits[operation]);
            completedLeft += operations[operation].isOk() ? 1 : 0;
            state = statesBefore[depth];
            if (!readOnly[operation]) {
                return events.after(operation);
            }
        }
        return EventList.END;
    }

    long visited() {
        return visited;
    }

    /** The history indexes of the operations in the order found; valid after FOUND. */
    int[] order() {
        int[] order = new int[depth];
        for (int i = 0; i < depth; i++) {
            order[i] = operations[placedOrder[i]].index();
        }
        return order;
    }

    /** The completed operation at which the search came furthest; valid after EXHAUSTED. */
    Operation stuck() {
        return stuck;
    }
}
