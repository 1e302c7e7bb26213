package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Computes the states in which an object can be after each completion, as long as they are few.
 *
 * <p>The operations are followed through time with a set of configurations. Each configuration is a state and the set
 * of operations under way that have taken effect. When an operation completes, each configuration in which it has not
 * taken effect is extended until it has (Lowe's just-in-time linearization). Each configuration thus belongs to some
 * order in which every completed operation has its place, at the earliest moment at which that is so.
 */
final class PossibleStates<S> {
    private static final int CONFIGURATIONS_MAX = 1_000;

    /** {@code placed} has a bit for each slot: the number of an operation while it is under way. */
    private record Configuration<S>(S state, BitSet placed) {}

    /**
     * What is known about a moment.
     *
     * @param states the possible states of the object; empty if unknown, or too many to follow
     * @param settled the operations still under way that have taken effect in every possible configuration
     */
    record Moment<S>(List<S> states, List<Operation> settled) {}

    private final Model<S> model;
    private final List<Operation> operations;
    private final long workMax;
    private final TreeMap<Long, Moment<S>> moments = new TreeMap<>();
    private final ArrayList<Operation> underWay = new ArrayList<>();
    private LinkedHashSet<Configuration<S>> now = new LinkedHashSet<>();
    private int invoked;
    private long work;

    PossibleStates(Model<S> model, List<Operation> operations, long workMax) {
        this.model = model;
        this.operations = operations;
        this.workMax = workMax;
    }

    /** Follows the operations until no configuration is left, there are too many, or the caller stops it. */
    void follow(BooleanSupplier isOver) {
        now.add(new Configuration<>(model.initial(), new BitSet()));
        List<Operation> completing = new ArrayList<>(operations);
        completing.removeIf(operation -> !operation.isOk());
        completing.sort((a, b) -> Long.compare(a.completion(), b.completion()));
        for (Operation operation : completing) {
            invokeUntil(operation.completion());
            int slot = underWay.indexOf(operation);
            now = after(slot);
            if (now.isEmpty() || isOver.getAsBoolean()) {
                return;
            }
            underWay.set(slot, null);
            moments.put(operation.completion(), new Moment<>(distinctStates(), settled()));
        }
    }

    private void invokeUntil(long time) {
        while (invoked < operations.size() && operations.get(invoked).invocation() <= time) {
            int free = underWay.indexOf(null);
            if (free < 0) {
                underWay.add(operations.get(invoked));
            } else {
                underWay.set(free, operations.get(invoked));
            }
            invoked++;
        }
    }

    /** The configurations after the completion of the operation in this slot; empty if there are none or too many. */
    private LinkedHashSet<Configuration<S>> after(int completing) {
        LinkedHashSet<Configuration<S>> seen = new LinkedHashSet<>(now);
        LinkedHashSet<Configuration<S>> after = new LinkedHashSet<>();
        ArrayDeque<Configuration<S>> pending = new ArrayDeque<>(now);
        while (!pending.isEmpty()) {
            Configuration<S> from = pending.remove();
            if (from.placed.get(completing)) {
                BitSet placed = (BitSet) from.placed.clone();
                placed.clear(completing);
                after.add(new Configuration<>(from.state, placed));
                continue;
            }
            for (int slot = 0; slot < underWay.size(); slot++) {
                S state = underWay.get(slot) == null || from.placed.get(slot) ? null : step(from.state, slot);
                if (state != null) {
                    BitSet placed = (BitSet) from.placed.clone();
                    placed.set(slot);
                    Configuration<S> to = new Configuration<>(state, placed);
                    if (seen.add(to)) {
                        pending.add(to);
                    }
                }
            }
            if (seen.size() > CONFIGURATIONS_MAX || work > workMax) {
                return new LinkedHashSet<>();
            }
        }
        return after;
    }

    private S step(S state, int slot) {
        work++;
        S after = model.step(state, underWay.get(slot));
        boolean useless = underWay.get(slot).isInfo() && state.equals(after);
        return useless ? null : after;
    }

    private List<S> distinctStates() {
        return now.stream().map(Configuration::state).distinct().toList();
    }

    private List<Operation> settled() {
        List<Operation> settled = new ArrayList<>();
        for (int slot = 0; slot < underWay.size(); slot++) {
            int each = slot;
            if (underWay.get(slot) != null && now.stream().allMatch(configuration -> configuration.placed.get(each))) {
                settled.add(underWay.get(slot));
            }
        }
        return settled;
    }

    /** What is known about the moment right after the completion at this time. */
    Moment<S> after(long completion) {
        return moments.getOrDefault(completion, new Moment<>(List.of(), List.of()));
    }

    long work() {
        return work;
    }
}
