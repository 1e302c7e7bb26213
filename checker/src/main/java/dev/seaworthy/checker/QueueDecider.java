package dev.seaworthy.checker;

import dev.seaworthy.checker.search.SearchLimits;

/** Decides queues by the order of their values, if no value is enqueued twice. */
final class QueueDecider implements PartitionDecider {
    static final String NAME = "queue-order";

    /**
     * Memory of the arrays, the numbering of values and the order's working space per operation, slightly rounded up.
     */
    private static final long BYTES_PER_OPERATION = 200;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public <S> PartitionResult decide(HistoryPart partition, Model<S> model, long visitedMax, SearchLimits limits) {
        if (!(model instanceof QueueLike<S> queue)) {
            return PartitionResult.unknown(NAME, "a " + model.name() + " is not a queue", 0);
        }
        long needed = BYTES_PER_OPERATION * partition.size();
        if (needed > limits.memoryMaxBytes()) {
            return PartitionResult.unknown(NAME, ResultMessages.needsMemory(needed, limits, partition), 0);
        }
        PartitionResult result = new QueuePartition<>(partition, queue).decide();
        return result.verdict() == Verdict.LINEARIZABLE ? partition.verify(model, result) : result;
    }
}
