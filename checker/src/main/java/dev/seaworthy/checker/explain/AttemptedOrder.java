package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Operation;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * An order of operations that could not be extended any further.
 *
 * @param start the state before the first operation, in words
 * @param steps the operations placed, in this order
 * @param stuck the operation that must come next but does not fit; if there are several, the one that completed first
 * @param blocked all operations that must come next but do not fit
 */
@ApiStatus.Internal
public record AttemptedOrder(String start, List<Step> steps, Operation stuck, List<Operation> blocked) {
    /**
     * An operation in the order.
     *
     * @param operation the operation
     * @param state the state after it, in words
     */
    public record Step(Operation operation, String state) {}

    public AttemptedOrder {
        steps = List.copyOf(steps);
        blocked = List.copyOf(blocked);
    }

    /** The state after the last step, in words. */
    public String end() {
        return steps.isEmpty() ? start : steps.get(steps.size() - 1).state();
    }
}
