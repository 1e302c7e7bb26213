package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Tries all orders of a few operations and remembers those that placed the most completed operations. An operation of
 * unknown outcome is not placed where it would leave the state unchanged.
 */
final class OrderEnumerator<S> {
    private static final int ATTEMPTS_MAX = 6;
    private static final int TRIED_MAX = 20_000;

    private record Node<S>(S state, BitSet placed) {}

    private record Tried<S>(S start, List<Integer> order, List<S> states, int completed) {}

    private final SubHistory<S> part;
    private final Model<S> model;
    private final Reductions<S> words;
    private final List<Tried<S>> furthest = new ArrayList<>();
    private final LinkedHashSet<Node<S>> seen = new LinkedHashSet<>();
    private final ArrayDeque<Integer> order = new ArrayDeque<>();
    private final ArrayDeque<S> states = new ArrayDeque<>();
    private int tried;

    OrderEnumerator(SubHistory<S> part, Model<S> model, Reductions<S> words) {
        this.part = part;
        this.model = model;
        this.words = words;
    }

    /** The best orders, best first. Operations are taken from {@code originals} by index. */
    List<AttemptedOrder> find(List<Operation> originals) {
        if (!part.isFew()) {
            return List.of();
        }
        for (S start : part.states()) {
            seen.clear();
            explore(start, start, new BitSet());
        }
        return furthest.stream().map(end -> toAttempt(end, originals)).toList();
    }

    private void explore(S start, S state, BitSet placed) {
        if (tried > TRIED_MAX || !seen.add(new Node<>(state, (BitSet) placed.clone()))) {
            return;
        }
        tried++;
        boolean stuck = true;
        for (int i : eligibleOperations(placed)) {
            S next = step(state, i);
            if (next != null) {
                stuck = false;
                placed.set(i);
                order.addLast(i);
                states.addLast(next);
                explore(start, next, placed);
                placed.clear(i);
                order.removeLast();
                states.removeLast();
            }
        }
        if (stuck) {
            remember(start, placed);
        }
    }

    private S step(S state, int i) {
        Operation operation = part.operations().get(i);
        S next = model.step(state, operation);
        return operation.isInfo() && state.equals(next) ? null : next;
    }

    /** The unplaced operations that no other unplaced operation precedes. */
    private List<Integer> eligibleOperations(BitSet placed) {
        List<Operation> operations = part.operations();
        List<Integer> eligibleOperations = new ArrayList<>();
        for (int i = placed.nextClearBit(0); i < operations.size(); i = placed.nextClearBit(i + 1)) {
            boolean waits = false;
            for (int j = placed.nextClearBit(0); j < operations.size(); j = placed.nextClearBit(j + 1)) {
                waits |= operations.get(j).precedes(operations.get(i));
            }
            if (!waits) {
                eligibleOperations.add(i);
            }
        }
        return eligibleOperations;
    }

    private void remember(S start, BitSet placed) {
        int completed = (int)
                placed.stream().filter(i -> part.operations().get(i).isOk()).count();
        List<Integer> now = new ArrayList<>(order);
        for (Tried<S> other : furthest) {
            if (other.order.equals(now) && (!now.isEmpty() || other.start.equals(start))) {
                return;
            }
        }
        int at = furthest.size();
        while (at > 0 && furthest.get(at - 1).completed < completed) {
            at--;
        }
        furthest.add(at, new Tried<>(start, now, new ArrayList<>(states), completed));
        if (furthest.size() > ATTEMPTS_MAX) {
            furthest.remove(ATTEMPTS_MAX);
        }
    }

    private AttemptedOrder toAttempt(Tried<S> end, List<Operation> originals) {
        BitSet placed = new BitSet();
        List<AttemptedOrder.Step> steps = new ArrayList<>();
        for (int i = 0; i < end.order.size(); i++) {
            placed.set(end.order.get(i));
            Operation operation = part.operations().get(end.order.get(i));
            steps.add(new AttemptedOrder.Step(originals.get(operation.index()), words.describe(end.states.get(i))));
        }
        List<Operation> blocked = new ArrayList<>();
        Operation stuck = null;
        for (int i : eligibleOperations(placed)) {
            Operation operation = part.operations().get(i);
            if (operation.isOk()) {
                blocked.add(originals.get(operation.index()));
                stuck = stuck == null || operation.completion() < stuck.completion() ? operation : stuck;
            }
        }
        return new AttemptedOrder(words.describe(end.start), steps, originals.get(stuck.index()), blocked);
    }
}
