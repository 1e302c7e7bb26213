package dev.seaworthy.checker;

import dev.seaworthy.checker.search.BestFirstSearch;
import dev.seaworthy.checker.search.SearchLimits;
import java.util.Arrays;
import java.util.Optional;

/** Gives half of the budget to a {@link BestFirstSearch} if the model and the operations suit it. */
record BestFirstDecider(PartitionDecider search) implements PartitionDecider {
    @Override
    public String name() {
        return search.name();
    }

    @Override
    public <S> PartitionResult decide(HistoryPart partition, Model<S> model, long visitedMax, SearchLimits limits) {
        if (!(model instanceof Analysis.Commutative)
                || partition.operations().stream().noneMatch(Operation::isInfo)) {
            return search.decide(partition, model, visitedMax, limits);
        }
        PartitionResult first = findOrder(partition, model, visitedMax / 2, limits);
        if (first.verdict() == Verdict.LINEARIZABLE) {
            return first;
        }
        PartitionResult result = search.decide(partition, model, visitedMax - first.visited(), limits);
        return result.withVisited(first.visited() + result.visited());
    }

    /** In a method of its own, so that its memory is free for the other search. */
    private <S> PartitionResult findOrder(HistoryPart partition, Model<S> model, long visitedMax, SearchLimits limits) {
        BestFirstSearch first = new BestFirstSearch(new ModelSteps<>(model).problemOf(partition), limits);
        Optional<int[]> order = first.run(visitedMax)
                .map(places -> Arrays.stream(places)
                        .map(it -> partition.operation(it).index())
                        .toArray());
        long visited = Math.min(visitedMax, first.visited());
        return order.map(it -> PartitionResult.linearizable(name(), it, visited))
                .orElse(PartitionResult.unknown(name(), "no order was found", visited));
    }
}
