package dev.seaworthy.kv.tree;

import java.util.function.IntPredicate;

/** Binary search by position. Stateless. */
public final class BinarySearch {
    private BinarySearch() {}

    /**
     * Returns the first position that fails a test, or {@code to} if none does.
     *
     * @param from inclusive
     * @param to exclusive
     * @param isBefore holds for some first positions, and for no later one
     */
    public static int partitionPoint(int from, int to, IntPredicate isBefore) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isBefore.test(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
