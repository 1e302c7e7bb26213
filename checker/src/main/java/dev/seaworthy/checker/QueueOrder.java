package dev.seaworthy.checker;

import dev.seaworthy.checker.time.StableSort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Finds an order in which distinct values can have passed through a queue, or two values that contradict each other.
 * Takes O(n log n) time for n values.
 *
 * <p>Value v precedes value w in the queue if v was enqueued before the enqueue of w began, or dequeued before the
 * dequeue of w began. A value that is never dequeued follows all values that are. If no two values precede each other,
 * these constraints have no cycle at all: in any set of values, consider the one whose enqueue ended first and the one
 * whose dequeue ended first. Unless each of the two precedes the other, some value has no predecessor in the set and
 * can come first. (Henzinger, Sezgin and Vafeiadis, Aspect-Oriented Linearizability Proofs, CONCUR 2013, characterize
 * queues in the same way.)
 *
 * <p>A dequeue that found the queue empty needs a moment at which no value was certainly in the queue. A value is
 * certainly in the queue between the end of its enqueue and the beginning of its dequeue. In the order, such a dequeue
 * takes part like a value that is enqueued and dequeued at that moment.
 *
 * <p>All times are inclusive: an operation precedes another if it ended strictly before the other began.
 */
final class QueueOrder {
    /** The beginning and end of the dequeue of a value that is never dequeued. */
    static final long NEVER = Long.MAX_VALUE;

    private final int size;
    private final long[] enqueueBegins;
    private final long[] enqueueEnds;
    private final long[] dequeueBegins;
    private final long[] dequeueEnds;
    private final int[] order;
    private final boolean[] placed;
    private int first = -1;
    private int second = -1;

    /**
     * Takes the times of the operations on each value, in arrays indexed by value. An enqueue must not end later than
     * the dequeue of its value, and a dequeue must not begin earlier than the enqueue.
     */
    QueueOrder(long[] enqueueBegins, long[] enqueueEnds, long[] dequeueBegins, long[] dequeueEnds) {
        size = enqueueBegins.length;
        this.enqueueBegins = enqueueBegins;
        this.enqueueEnds = enqueueEnds;
        this.dequeueBegins = dequeueBegins;
        this.dequeueEnds = dequeueEnds;
        order = new int[size];
        placed = new boolean[size];
    }

    /** Returns whether there is an order. If not, {@link #first} and {@link #second} contradict each other. */
    boolean find() {
        int[] byEnqueueBegin = StableSort.orderOf(enqueueBegins);
        int[] byEnqueueEnd = StableSort.orderOf(enqueueEnds);
        int[] byDequeueEnd = StableSort.orderOf(dequeueEnds);
        // Values whose enqueue no other enqueue precedes; the one whose dequeue began first is on top.
        PriorityQueue<Integer> candidates = new PriorityQueue<>((a, b) -> dequeueBegins[a] == dequeueBegins[b]
                ? Integer.compare(a, b)
                : Long.compare(dequeueBegins[a], dequeueBegins[b]));
        int begun = 0;
        int enqueued = 0;
        int dequeued = 0;
        for (int count = 0; count < size; count++) {
            while (placed[byEnqueueEnd[enqueued]]) {
                enqueued++;
            }
            while (placed[byDequeueEnd[dequeued]]) {
                dequeued++;
            }
            int enqueuedFirst = byEnqueueEnd[enqueued];
            int dequeuedFirst = byDequeueEnd[dequeued];
            while (begun < size && enqueueBegins[byEnqueueBegin[begun]] <= enqueueEnds[enqueuedFirst]) {
                candidates.add(byEnqueueBegin[begun++]);
            }
            if (dequeueBegins[candidates.peek()] > dequeueEnds[dequeuedFirst]) {
                first = enqueuedFirst;
                second = dequeuedFirst;
                return false;
            }
            int next = candidates.remove();
            order[count] = next;
            placed[next] = true;
        }
        return true;
    }

    /** The values in the order found. */
    int[] order() {
        return order;
    }

    /** A value that was enqueued before the enqueue of {@link #second} began, and dequeued after it or never. */
    int first() {
        return first;
    }

    /** A value that was dequeued before the dequeue of {@link #first} began. */
    int second() {
        return second;
    }

    /**
     * The earliest moment from {@code begin} to {@code end} at which the queue may have been empty.
     *
     * @param occupied see {@link #occupied}
     * @return {@link #NEVER} if there is none
     */
    static long emptyMoment(long begin, long end, long[][] occupied) {
        int at = Arrays.binarySearch(occupied, new long[] {begin, 0}, (a, b) -> Long.compare(a[0], b[0]));
        // The last period that began strictly before {@code begin}.
        int period = (at < 0 ? -at - 1 : at) - 1;
        long moment = period >= 0 && occupied[period][1] > begin ? occupied[period][1] : begin;
        return moment <= end ? moment : NEVER;
    }

    /** The maximal periods during which the queue cannot have been empty, ascending. Both ends are exclusive. */
    long[][] occupied() {
        List<long[]> periods = new ArrayList<>();
        for (int value : StableSort.orderOf(enqueueEnds)) {
            long from = enqueueEnds[value];
            long to = dequeueBegins[value];
            long[] last = periods.isEmpty() ? null : periods.get(periods.size() - 1);
            if (from >= to) {
                continue;
            }
            if (last != null && from < last[1]) {
                last[1] = Math.max(last[1], to);
            } else {
                periods.add(new long[] {from, to});
            }
        }
        return periods.toArray(new long[0][]);
    }

    /** A few values that together occupied the queue from {@code begin} to {@code end}. */
    List<Integer> occupants(long begin, long end) {
        List<Integer> occupants = new ArrayList<>();
        long reached = begin;
        int longest = -1;
        for (int value : StableSort.orderOf(enqueueEnds)) {
            if (enqueueEnds[value] >= reached) {
                occupants.add(longest);
                reached = dequeueBegins[longest];
                if (reached > end) {
                    return occupants;
                }
            }
            if (longest < 0 || dequeueBegins[value] > dequeueBegins[longest]) {
                longest = value;
            }
        }
        occupants.add(longest);
        return occupants;
    }
}
