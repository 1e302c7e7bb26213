package dev.seaworthy.kv;

import dev.seaworthy.kv.codec.KvCodec;
import java.util.List;

/**
 * Executes one of two lists of operations, chosen by conditions, atomically and in one revision.
 *
 * <p>All conditions, including those of nested transactions, refer to the store before the first operation. Each
 * operation sees the effects of earlier ones, except for ranges that name a revision. Operations that could be executed
 * together must not write the same key, except that deletions may overlap. If one operation cannot be executed, the
 * whole transaction is refused.
 *
 * @param conditions the first list is chosen if all of them hold
 * @param then the operations to execute if they hold
 * @param otherwise the operations to execute if they do not
 */
public record Transaction(List<Compare> conditions, List<KvOperation> then, List<KvOperation> otherwise)
        implements KvCommand, KvQuery, KvOperation {

    /** @throws IllegalArgumentException if the transaction exceeds the {@link KvLimits} of large transactions */
    public Transaction {
        conditions = List.copyOf(conditions);
        then = List.copyOf(then);
        otherwise = List.copyOf(otherwise);
        int depth = depth(then, otherwise);
        int operations = operations(conditions, then, otherwise);
        if (depth > KvLimits.LARGE_DEPTH_MAX || operations > KvLimits.LARGE_OPERATIONS_IN_ALL_MAX) {
            throw new IllegalArgumentException("a transaction " + depth + " deep with " + operations
                    + " operations; at most " + KvLimits.LARGE_DEPTH_MAX + " and "
                    + KvLimits.LARGE_OPERATIONS_IN_ALL_MAX);
        }
    }

    /**
     * Whether the transaction exceeds {@link KvLimits#OPERATIONS_MAX}, {@link KvLimits#OPERATIONS_IN_ALL_MAX} or
     * {@link KvLimits#DEPTH_MAX}. As a command, it is refused until large transactions are
     * {@linkplain KvCodec#encodeEnableLargeTransactions enabled}.
     */
    public boolean isLarge() {
        return longestList() > KvLimits.OPERATIONS_MAX
                || operations(conditions, then, otherwise) > KvLimits.OPERATIONS_IN_ALL_MAX
                || depth(then, otherwise) > KvLimits.DEPTH_MAX;
    }

    /** Whether the transaction cannot change anything, whichever list is chosen. */
    public boolean isReadOnly() {
        return isReadOnly(then) && isReadOnly(otherwise);
    }

    private static boolean isReadOnly(List<KvOperation> operations) {
        for (KvOperation operation : operations) {
            boolean reads = operation instanceof Transaction inner ? inner.isReadOnly() : operation instanceof Range;
            if (!reads) {
                return false;
            }
        }
        return true;
    }

    private int longestList() {
        return Math.max(conditions.size(), Math.max(longestList(then), longestList(otherwise)));
    }

    private static int longestList(List<KvOperation> operations) {
        int longest = operations.size();
        for (KvOperation operation : operations) {
            if (operation instanceof Transaction inner) {
                longest = Math.max(longest, inner.longestList());
            }
        }
        return longest;
    }

    private static int depth(List<KvOperation> then, List<KvOperation> otherwise) {
        return 1 + Math.max(depth(then), depth(otherwise));
    }

    private static int depth(List<KvOperation> operations) {
        int deepest = 0;
        for (KvOperation operation : operations) {
            if (operation instanceof Transaction inner) {
                deepest = Math.max(deepest, depth(inner.then, inner.otherwise));
            }
        }
        return deepest;
    }

    private static int operations(List<Compare> conditions, List<KvOperation> then, List<KvOperation> otherwise) {
        return conditions.size() + operations(then) + operations(otherwise);
    }

    private static int operations(List<KvOperation> operations) {
        int sum = operations.size();
        for (KvOperation operation : operations) {
            if (operation instanceof Transaction inner) {
                sum += operations(inner.conditions, inner.then, inner.otherwise);
            }
        }
        return sum;
    }
}
