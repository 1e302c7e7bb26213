package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.RegisterAction;
import dev.seaworthy.checker.RegisterAction.Kind;
import dev.seaworthy.checker.consistency.ValueModels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Reductions of a part of a history. Each yields another history that is linearizable if the original was. If the
 * reduced history fails, so does the original.
 *
 * <ul>
 *   <li>{@link #without}: removes operations that never change a state.
 *   <li>{@link #withoutValue}: removes a value with all operations that wrote or saw it, and with all values derived
 *       from it by exchange. In a linearization of the original, the remaining operations see the same values as
 *       before, because no remaining value came from a removed one. Only refusals that do not say what they found may
 *       have depended on a removed value, so all of these are removed too.
 *   <li>{@link #withoutUnneeded}: removes writes of values that no operation requires, by the same argument.
 *   <li>{@link #withoutElements}: removes elements, as {@link Model#elementOf} permits.
 *   <li>{@link #from}: replaces the past by the states it may have left. Operations under way at that moment may belong
 *       to the past and become optional; those that certainly do are removed, because nothing takes effect twice.
 *   <li>{@link #until}: removes the future; operations under way at that moment become optional.
 *   <li>{@link #makeOptional}: makes an operation optional.
 *   <li>{@link #widenInterval}: lengthens the interval of an operation, which can then take effect wherever it could
 *       before.
 * </ul>
 *
 * <p>Removing only a write is not a reduction: it makes the reads of its value impossible, which proves nothing.
 */
final class Reductions<S> {
    /** Stands for any value that no operation mentions. */
    private static final Keyword ANOTHER = new Keyword("another");

    private final Model<S> model;
    private final boolean knowsValues;

    Reductions(Model<S> model) {
        this.model = model;
        knowsValues = ValueModels.supports(model);
    }

    /**
     * Whether the operations depend on values alone, so that values can be removed and any initial state can be
     * assumed.
     */
    boolean speaksOfValues(List<Operation> operations) {
        return knowsValues
                && operations.stream().noneMatch(o -> ValueModels.actionOf(o).kind() == Kind.OTHER);
    }

    /**
     * Removes the operations from position {@code from} (inclusive) to {@code to} (exclusive) that never change a
     * state.
     */
    SubHistory<S> without(SubHistory<S> part, int from, int to) {
        List<Operation> kept = new ArrayList<>();
        for (int i = 0; i < part.size(); i++) {
            Operation operation = part.operations().get(i);
            if (i < from || i >= to || !model.isReadOnly(operation)) {
                kept.add(operation);
            }
        }
        return part.with(kept);
    }

    /** Removes this value and all values derived from it. Only for operations that depend on values alone. */
    SubHistory<S> withoutValue(SubHistory<S> part, Object value) {
        return withoutValues(part, new LinkedHashSet<>(Collections.singleton(value)));
    }

    /** Removes these values and all values derived from them. Only for operations that depend on values alone. */
    SubHistory<S> withoutValues(SubHistory<S> part, LinkedHashSet<Object> gone) {
        boolean grew = true;
        while (grew) {
            grew = false;
            for (Operation operation : part.operations()) {
                RegisterAction action = ValueModels.actionOf(operation);
                grew |= action.kind() == Kind.REPLACE && gone.contains(action.expected()) && gone.add(action.value());
            }
        }
        return part.without(operation -> {
            RegisterAction action = ValueModels.actionOf(operation);
            return action.kind() == Kind.DIFFERS || gone.contains(action.expected()) || gone.contains(action.value());
        });
    }

    /**
     * Removes writes of values that no operation requires, and operations that may have had no effect anyway. Only for
     * operations that depend on values alone.
     */
    SubHistory<S> withoutUnneeded(SubHistory<S> part, boolean onlyOptional) {
        LinkedHashSet<Object> asked = new LinkedHashSet<>();
        for (Operation operation : part.operations()) {
            RegisterAction action = ValueModels.actionOf(operation);
            if (action.kind() == Kind.DIFFERS) {
                return part;
            }
            asked.add(action.expected());
        }
        return part.without(operation -> {
            RegisterAction action = ValueModels.actionOf(operation);
            boolean mayGo = operation.isInfo() || !onlyOptional;
            boolean changesNothing = operation.isInfo() && action.kind() == Kind.READ;
            return changesNothing || mayGo && action.kind() == Kind.WRITE && !asked.contains(action.value());
        });
    }

    /** Removes all operations about these elements. The part must start from the initial state. */
    SubHistory<S> withoutElements(SubHistory<S> part, LinkedHashSet<Object> gone) {
        return part.without(
                operation -> model.elementOf(operation).filter(gone::contains).isPresent());
    }

    /** Keeps what follows this moment, given the states that are possible then. */
    SubHistory<S> from(SubHistory<S> part, long time, PossibleStates.Moment<S> moment) {
        List<Operation> left = new ArrayList<>(part.operations());
        if (!knowsValues) {
            // Writes of values may stay: they show where values came from, and an additional one never weakens the
            // proof.
            left.removeAll(moment.settled());
        }
        return new SubHistory<>(leftAfter(left, time), InitialCondition.Kind.SOME, moment.states());
    }

    /** Keeps what follows this moment, whatever happened before. Only for operations that depend on values alone. */
    SubHistory<S> fromAny(SubHistory<S> part, long time) {
        SubHistory<S> later = part.with(leftAfter(part.operations(), time));
        return anyStart(withoutUnneeded(later, true));
    }

    /** Assumes nothing about the initial state. Only for operations that depend on values alone. */
    SubHistory<S> anyStart(SubHistory<S> part) {
        LinkedHashSet<Object> states = new LinkedHashSet<>();
        for (Operation operation : part.operations()) {
            states.add(ValueModels.actionOf(operation).expected());
        }
        states.remove(null);
        states.add(ANOTHER);
        return new SubHistory<>(part.operations(), InitialCondition.Kind.ANY, asStates(states));
    }

    /** The states of {@link ValueModels} are the value itself or ABSENT. */
    @SuppressWarnings("unchecked")
    private List<S> asStates(LinkedHashSet<Object> values) {
        return (List<S>) new ArrayList<>(values);
    }

    /** The state in words. */
    String describe(S state) {
        return ANOTHER.equals(state) ? "the value is another one" : model.describeState(state);
    }

    private List<Operation> leftAfter(List<Operation> operations, long time) {
        List<Operation> left = new ArrayList<>();
        for (Operation operation : operations) {
            if (operation.invocation() > time) {
                left.add(operation);
            } else if (operation.completion() > time && !model.isReadOnly(operation)) {
                left.add(SubHistory.withUnknownOutcome(operation));
            }
        }
        return left;
    }

    /** Keeps what was known at this moment. */
    SubHistory<S> until(SubHistory<S> part, long time) {
        List<Operation> known = new ArrayList<>();
        for (Operation operation : part.operations()) {
            if (operation.completion() <= time) {
                known.add(operation);
            } else if (operation.invocation() <= time && !model.isReadOnly(operation)) {
                known.add(SubHistory.withUnknownOutcome(operation));
            }
        }
        return part.with(known);
    }

    /** Makes the operation at this position optional. */
    SubHistory<S> makeOptional(SubHistory<S> part, int position) {
        List<Operation> operations = new ArrayList<>(part.operations());
        operations.set(position, SubHistory.withUnknownOutcome(operations.get(position)));
        return part.with(operations);
    }

    /**
     * Gives the operation at this position a new invocation, no later than the old one, and a new completion, no
     * earlier than the old one.
     */
    SubHistory<S> widenInterval(SubHistory<S> part, int position, long invocation, long completion) {
        List<Operation> operations = new ArrayList<>(part.operations());
        operations.set(position, operations.get(position).withTimes(invocation, completion));
        operations.sort((a, b) -> Long.compare(a.invocation(), b.invocation()));
        return part.with(operations);
    }
}
