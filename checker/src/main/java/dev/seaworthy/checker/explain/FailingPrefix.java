package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Operation;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The prefix of a partition's history that ends with a completion at which no order is possible any more. Operations
 * not yet completed at that point count as having an unknown outcome.
 *
 * @param operations how many operations of the partition it contains
 * @param last the operation whose completion ends the prefix
 * @param isShortest whether the prefix up to the previous completion is known to be linearizable
 * @param longest a linearization of that shorter prefix, if one was found; operations not yet completed there count as
 *     having an unknown outcome
 */
@ApiStatus.Internal
public record FailingPrefix(int operations, Operation last, boolean isShortest, List<Operation> longest) {
    public FailingPrefix {
        longest = List.copyOf(longest);
    }
}
