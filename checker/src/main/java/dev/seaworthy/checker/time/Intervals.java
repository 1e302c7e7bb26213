package dev.seaworthy.checker.time;

import java.util.stream.IntStream;

/**
 * When operations were invoked and completed, as ranks in the order of all these events. Immutable.
 *
 * <p>Operations are numbered in order of invocation. Ranks start at 0 and are distinct. At equal times invocations come
 * first, because such operations count as concurrent. One operation thus precedes another exactly if its completion has
 * a lower rank than the other's invocation.
 */
public final class Intervals {
    /** The completion rank of an operation that never completes. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** The completion time of an operation that never completes. */
    public static final long NEVER_TIME = Long.MAX_VALUE;

    private final int[] invocations;
    private final int[] completions;
    private final int[] events;

    /**
     * The intervals with these invocation and completion times.
     *
     * @param invokedAt ascending
     * @param completedAt not before the invocation; {@link #NEVER_TIME} for operations that never complete
     */
    public Intervals(long[] invokedAt, long[] completedAt) {
        int size = invokedAt.length;
        int[] completed = completedInOrder(completedAt);
        invocations = new int[size];
        completions = new int[size];
        events = new int[size + completed.length];
        int rank = 0;
        int waiting = 0;
        for (int i = 0; i < size; i++) {
            while (waiting < completed.length && completedAt[completed[waiting]] < invokedAt[i]) {
                rank = complete(completed[waiting++], rank);
            }
            invocations[i] = rank;
            completions[i] = NEVER;
            events[rank++] = i;
        }
        while (waiting < completed.length) {
            rank = complete(completed[waiting++], rank);
        }
    }

    private int complete(int operation, int rank) {
        completions[operation] = rank;
        events[rank] = ~operation;
        return rank + 1;
    }

    private static int[] completedInOrder(long[] completedAt) {
        int[] completed = IntStream.range(0, completedAt.length)
                .filter(i -> completedAt[i] != NEVER_TIME)
                .toArray();
        StableSort.sort(completed, completed.length, completedAt, new int[completed.length]);
        return completed;
    }

    public int size() {
        return invocations.length;
    }

    public int invocation(int operation) {
        return invocations[operation];
    }

    /** The rank of the completion, or {@link #NEVER}. */
    public int completion(int operation) {
        return completions[operation];
    }

    public boolean completes(int operation) {
        return completions[operation] != NEVER;
    }

    /** How many events there are. */
    public int events() {
        return events.length;
    }

    /** The event of this rank: operation {@code i} was invoked if it is {@code i}, completed if it is {@code ~i}. */
    public int event(int rank) {
        return events[rank];
    }
}
