package dev.seaworthy.checker;

import dev.seaworthy.checker.time.StableSort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A sequential order that explains a history: every completed operation once, and those operations of unknown outcome
 * that took effect. Immutable. It is a certificate: {@link WitnessChecker} accepts {@link #toWitness()}.
 */
public final class Linearization {
    private final History history;
    private final int[] order;

    /** Takes ownership of the array, which the caller must not change afterwards. */
    Linearization(History history, int[] order) {
        this.history = history;
        this.order = order;
    }

    /**
     * Merges one order per partition into an order of the whole history. Every operation is assigned a moment: the
     * latest invocation among itself and its predecessors in its partition. That moment never lies after the
     * operation's own completion, so ordering by moments respects real time across partitions as well.
     */
    static Linearization ofPartitions(History history, List<int[]> orders) {
        if (orders.size() == 1) {
            return new Linearization(history, orders.get(0));
        }
        int count = orders.stream().mapToInt(order -> order.length).sum();
        int[] joined = new int[count];
        long[] moments = new long[history.size()];
        int place = 0;
        for (int[] order : orders) {
            long moment = Long.MIN_VALUE;
            for (int index : order) {
                moment = Math.max(moment, history.operation(index).invocation());
                moments[index] = moment;
                joined[place++] = index;
            }
        }
        StableSort.sort(joined, count, moments, new int[count]);
        return new Linearization(history, joined);
    }

    /** The number of operations in the order, which can be fewer than the history has. */
    public int size() {
        return order.length;
    }

    /** The history index of the operation at this place of the order, from 0. */
    public int indexAt(int place) {
        return order[place];
    }

    /** The operations in the order in which they took effect. */
    public List<Operation> operations() {
        return Arrays.stream(order).mapToObj(history::operation).collect(Collectors.toCollection(ArrayList::new));
    }

    /** This order as a witness, which {@link WitnessChecker} can verify without a search. */
    public Witness toWitness() {
        long[] positions = new long[history.size()];
        Arrays.fill(positions, Witness.ABSENT);
        for (int place = 0; place < order.length; place++) {
            positions[order[place]] = place;
        }
        return new Witness(positions);
    }

    @Override
    public String toString() {
        return operations().toString();
    }
}
