package dev.seaworthy.checker;

import dev.seaworthy.checker.Refutation.Rule;
import dev.seaworthy.checker.time.StableSort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * Decides one queue of a history: matches the operation that enqueued each value with the one that dequeued it.
 * Operations are identified by their places in the partition.
 *
 * <p>A value that was enqueued and never dequeued is <em>lost</em>. A dequeue of unknown outcome may have removed it at
 * any time after its invocation. The earlier a value was enqueued, the earlier it must have left, so it is best to give
 * the lost values, in that order, the dequeues of unknown outcome in theirs.
 *
 * <p>The values of a drain were enqueued in its order, which narrows the times of their enqueues. Within the narrowed
 * times, two of them that are in the wrong order can change places, so the order needs no further constraint.
 */
final class QueuePartition<S> {
    private static final int NONE = -1;

    private final HistoryPart partition;
    private final QueueLike<S> queue;

    private final Numbering<Object> values = new Numbering<>();
    /** How many values have entries in the arrays below. */
    private int known;

    /** By value: the operations that enqueued and dequeued it, or {@link #NONE}. */
    private int[] enqueues = new int[8];

    private int[] dequeues = new int[8];
    /** Completed dequeues that found the queue empty. */
    private final List<Integer> empties = new ArrayList<>();
    /** Dequeues of unknown outcome, in order of invocation. */
    private final List<Integer> unknown = new ArrayList<>();

    /** The lost values, by the completion of their enqueues. */
    private final List<Integer> lost = new ArrayList<>();

    /** The values that took part, by the place of their dequeue. With the empty dequeues, these are the items. */
    private final List<Integer> present = new ArrayList<>();

    /** By item: when its enqueue began and ended, and when its dequeue did. */
    private long[][] times;

    /** By item: the items of its drain whose enqueues have given it the beginning and the end of its own. */
    private int[][] sources;

    QueuePartition(HistoryPart partition, QueueLike<S> queue) {
        this.partition = partition;
        this.queue = queue;
    }

    PartitionResult decide() {
        PartitionResult result = read();
        if (result == null) {
            assignLostValues();
            result = setTimes();
        }
        return result == null ? findOrder() : result;
    }

    private Operation operation(int place) {
        return partition.operation(place);
    }

    /** Matches enqueues with dequeues. Returns the result if the operations on a single value decide it, else null. */
    private PartitionResult read() {
        int again = NONE;
        for (int place = 0; place < partition.size(); place++) {
            Operation operation = operation(place);
            Object value = queue.elementOf(operation).orElse(null);
            if (value == null) {
                (operation.isOk() ? empties : unknown).add(place);
                continue;
            }
            int number = numberOf(value);
            boolean isEnqueue = queue.isEnqueue(operation);
            int[] places = isEnqueue ? enqueues : dequeues;
            if (places[number] == NONE) {
                places[number] = place;
            } else if (isEnqueue) {
                return undecided("a value is enqueued more than once");
            } else {
                again = place;
            }
        }
        for (int value = 0; value < values.size(); value++) {
            if (enqueues[value] == NONE) {
                return undecided("a value is dequeued that nobody enqueued");
            }
            if (dequeues[value] != NONE && operation(dequeues[value]).precedes(operation(enqueues[value]))) {
                return refuted(Rule.READ_BEFORE_WRITTEN, List.of(dequeues[value]), List.of(enqueues[value]));
            }
        }
        if (again != NONE) {
            int value = numberOf(queue.elementOf(operation(again)).orElseThrow());
            return refuted(Rule.NO_ORDER, List.of(dequeues[value], again, enqueues[value]), List.of());
        }
        return null;
    }

    private int numberOf(Object value) {
        int number = values.of(value);
        if (number == enqueues.length) {
            enqueues = Arrays.copyOf(enqueues, 2 * number);
            dequeues = Arrays.copyOf(dequeues, 2 * number);
        }
        if (number == known) {
            enqueues[number] = NONE;
            dequeues[number] = NONE;
            known++;
        }
        return number;
    }

    private void assignLostValues() {
        for (int value = 0; value < values.size(); value++) {
            // An enqueue of unknown outcome need not have taken effect if its value was never dequeued.
            if (dequeues[value] != NONE) {
                present.add(value);
            } else if (operation(enqueues[value]).isOk()) {
                lost.add(value);
            }
        }
        present.sort(Comparator.comparingInt(value -> dequeues[value]));
        lost.sort(Comparator.comparingLong(value -> operation(enqueues[value]).completion()));
        for (int i = 0; i < Math.min(lost.size(), unknown.size()); i++) {
            dequeues[lost.get(i)] = unknown.get(i);
        }
        present.addAll(lost);
    }

    /** Returns the result if a drain contradicts the order of the enqueues, else null. */
    private PartitionResult setTimes() {
        times = new long[4][present.size() + empties.size()];
        sources = new int[2][times[0].length];
        for (int i = 0; i < present.size(); i++) {
            Operation enqueue = operation(enqueues[present.get(i)]);
            boolean follows = i > 0 && isSameDrain(dequeueOf(i - 1), dequeueOf(i));
            sources[0][i] = follows && times[0][i - 1] > enqueue.invocation() ? sources[0][i - 1] : i;
            times[0][i] = operation(enqueues[present.get(sources[0][i])]).invocation();
            times[1][i] = enqueue.completion();
            times[2][i] = QueueOrder.NEVER;
            times[3][i] = QueueOrder.NEVER;
            if (dequeueOf(i) != NONE) {
                times[2][i] = Math.max(times[0][i], operation(dequeueOf(i)).invocation());
                times[3][i] = Math.min(operation(dequeueOf(i)).completion(), QueueOrder.NEVER - 1);
                times[1][i] = Math.min(times[1][i], times[3][i]);
            }
        }
        for (int i = present.size() - 1; i >= 0; i--) {
            boolean precedes = i + 1 < present.size() && isSameDrain(dequeueOf(i), dequeueOf(i + 1));
            sources[1][i] = precedes && times[1][i + 1] < times[1][i] ? sources[1][i + 1] : i;
            times[1][i] = times[1][sources[1][i]];
            if (times[1][i] < times[0][i]) {
                return contradiction(List.of(i), NONE);
            }
        }
        return null;
    }

    private int dequeueOf(int item) {
        return dequeues[present.get(item)];
    }

    private boolean isSameDrain(int one, int other) {
        return one != NONE
                && other != NONE
                && queue.drainOf(operation(one)).isPresent()
                && queue.drainOf(operation(one)).equals(queue.drainOf(operation(other)));
    }

    private PartitionResult findOrder() {
        int count = present.size();
        QueueOrder certain = new QueueOrder(
                Arrays.copyOf(times[0], count),
                Arrays.copyOf(times[1], count),
                Arrays.copyOf(times[2], count),
                Arrays.copyOf(times[3], count));
        long[][] occupied = empties.isEmpty() ? new long[0][] : certain.occupied();
        int last = NONE;
        for (int i = 0; i < empties.size(); i++) {
            Operation empty = operation(empties.get(i));
            while (last + 1 < count - lost.size() && dequeueOf(last + 1) < empties.get(i)) {
                last++;
            }
            boolean endsDrain = last != NONE && isSameDrain(dequeueOf(last), empties.get(i));
            long begin = endsDrain ? times[2][last] : empty.invocation();
            long moment = QueueOrder.emptyMoment(begin, empty.completion(), occupied);
            if (moment == QueueOrder.NEVER) {
                List<Integer> items = certain.occupants(begin, empty.completion());
                if (begin > empty.invocation()) {
                    items.add(last);
                }
                return contradiction(items, empties.get(i));
            }
            for (long[] time : times) {
                time[count + i] = moment;
            }
        }
        QueueOrder order = new QueueOrder(times[0], times[1], times[2], times[3]);
        return order.find()
                ? PartitionResult.linearizable(QueueDecider.NAME, linearization(order.order()), 0)
                : contradiction(List.of(order.first(), order.second()), NONE);
    }

    /** Refutes the history by items that have no order, and by an empty dequeue unless that is {@link #NONE}. */
    private PartitionResult contradiction(List<Integer> items, int empty) {
        TreeSet<Integer> places = new TreeSet<>(empty == NONE ? List.of() : List.of(empty));
        int firstLost = present.size() - lost.size();
        int lostCount = 0;
        for (int involved : items) {
            lostCount = Math.max(lostCount, involved - firstLost + 1);
            for (int item : new int[] {involved, sources[0][involved], sources[1][involved]}) {
                places.add(enqueues[present.get(item)]);
                if (item < firstLost) {
                    places.add(dequeueOf(item));
                }
            }
        }
        // Each dequeue of unknown outcome that came in time is needed for an earlier lost value.
        long until = places.stream()
                .map(this::operation)
                .filter(Operation::isOk)
                .mapToLong(Operation::completion)
                .max()
                .orElseThrow();
        for (int i = 0; i < Math.min(lostCount, unknown.size()); i++) {
            if (operation(unknown.get(i)).invocation() <= until) {
                places.addAll(List.of(unknown.get(i), enqueues[lost.get(i)]));
            }
        }
        return refuted(Rule.NO_ORDER, List.copyOf(places), List.of());
    }

    /**
     * Assigns each operation the earliest moment that its place in the queue's order allows, and sorts the operations
     * by these moments.
     *
     * @param order the order of the items: values by their position in {@code present}, followed by the dequeues that
     *     found the queue empty
     */
    private int[] linearization(int[] order) {
        int[] places = new int[partition.size()];
        long[] moments = new long[partition.size()];
        int count = 0;
        long enqueued = Long.MIN_VALUE;
        long dequeued = Long.MIN_VALUE;
        for (int item : order) {
            enqueued = Math.max(enqueued, times[0][item]);
            dequeued = Math.max(Math.max(dequeued, enqueued), times[2][item]);
            if (item >= present.size()) {
                int empty = empties.get(item - present.size());
                assert enqueued == times[0][item] && dequeued == enqueued : "the queue was not empty";
                places[count++] = empty;
                moments[empty] = enqueued;
                continue;
            }
            int enqueue = enqueues[present.get(item)];
            assert enqueued <= operation(enqueue).completion() : "too late to enqueue";
            places[count++] = enqueue;
            moments[enqueue] = enqueued;
            int dequeue = dequeues[present.get(item)];
            if (dequeue != NONE) {
                assert dequeued <= operation(dequeue).completion() : "too late to dequeue";
                places[count++] = dequeue;
                moments[dequeue] = dequeued;
            }
        }
        StableSort.sort(places, count, moments, new int[count]);
        return Arrays.stream(places, 0, count)
                .map(place -> operation(place).index())
                .toArray();
    }

    private PartitionResult refuted(Rule rule, List<Integer> one, List<Integer> other) {
        Refutation refutation = new Refutation(rule, operations(one), operations(other));
        List<Operation> all = new ArrayList<>(refutation.one());
        all.addAll(refutation.other());
        // A conflict lists a completed operation first.
        all.sort((a, b) -> Boolean.compare(b.isOk(), a.isOk()));
        String sentence = new ResultMessages(queue).of(refutation);
        return PartitionResult.notLinearizable(
                QueueDecider.NAME, new Conflict(partition.key(), all, sentence, refutation), 0);
    }

    private List<Operation> operations(List<Integer> places) {
        return places.stream().map(this::operation).toList();
    }

    private static PartitionResult undecided(String reason) {
        return PartitionResult.unknown(QueueDecider.NAME, reason, 0);
    }
}
