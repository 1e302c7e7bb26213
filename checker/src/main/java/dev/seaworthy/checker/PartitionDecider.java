package dev.seaworthy.checker;

import dev.seaworthy.checker.search.SearchLimits;

/** An algorithm that judges one partition at a time. Stateless, because several threads may use it at once. */
interface PartitionDecider {
    /** The name of the algorithm, as results give it. */
    String name();

    /** Judges the partition, entering at most {@code visitedMax} configurations. */
    <S> PartitionResult decide(HistoryPart partition, Model<S> model, long visitedMax, SearchLimits limits);
}
