package dev.seaworthy.checker;

import dev.seaworthy.checker.search.SearchLimits;
import java.util.Optional;

/**
 * Accepts a partition without concurrent operations by replaying its only possible order, which is much cheaper than
 * preparing a search. The result equals that of a search over {@link ModelSteps}, which enters one configuration per
 * operation that is not read-only. Refutations and reports of a reached limit are left to the search.
 */
final class SequentialReplay {
    /** Upper bounds for the memory that the search would count in addition to the states. */
    private static final long SEARCH_BYTES_FIXED = 4096;

    private static final long SEARCH_BYTES_PER_OPERATION = 128;
    private static final int LIMIT_CHECK_INTERVAL = 16;

    private SequentialReplay() {}

    /** The result LINEARIZABLE, or empty if a search is needed. */
    static <S> Optional<PartitionResult> accept(
            String algorithm, HistoryPart partition, Model<S> model, long visitedMax, SearchLimits limits) {
        if (!isSequential(partition)) {
            return Optional.empty();
        }
        int[] order = new int[partition.size()];
        long bytesLeft = limits.memoryMaxBytes() / 2 - SEARCH_BYTES_FIXED - SEARCH_BYTES_PER_OPERATION * order.length;
        long visited = 0;
        S state = model.initial();
        for (int i = 0; i < order.length; i++) {
            Operation operation = partition.operation(i);
            order[i] = operation.index();
            state = model.step(state, operation);
            if (state == null) {
                return Optional.empty();
            }
            if (!model.isReadOnly(operation)) {
                visited++;
                bytesLeft -= model.memoryBytes(state);
                boolean isOver =
                        visited % LIMIT_CHECK_INTERVAL == 0 && limits.isOver().getAsBoolean();
                if (visited > visitedMax || bytesLeft < 0 || isOver) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(PartitionResult.linearizable(algorithm, order, visited));
    }

    private static boolean isSequential(HistoryPart partition) {
        for (int i = 1; i < partition.size(); i++) {
            if (!partition.operation(i - 1).precedes(partition.operation(i))) {
                return false;
            }
        }
        return partition.operation(partition.size() - 1).isOk();
    }
}
