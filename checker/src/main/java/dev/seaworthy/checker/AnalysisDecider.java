package dev.seaworthy.checker;

import dev.seaworthy.checker.search.SearchLimits;
import java.util.List;
import java.util.Optional;

/** Decides by the model's own {@link Analysis} where that applies, and otherwise by search. */
record AnalysisDecider(PartitionDecider search) implements PartitionDecider {
    static final String NAME = "dependencies";

    /** Of a transaction with a few parts, rounded up. */
    private static final long BYTES_PER_OPERATION = 600;

    @Override
    public String name() {
        return search.name();
    }

    @Override
    public <S> PartitionResult decide(HistoryPart partition, Model<S> model, long visitedMax, SearchLimits limits) {
        if (!(model instanceof Analysis.Source source)) {
            return search.decide(partition, model, visitedMax, limits);
        }
        long needed = BYTES_PER_OPERATION * partition.size();
        Analysis analysis = needed > limits.memoryMaxBytes()
                ? new Analysis.Skipped(ResultMessages.needsMemory(needed, limits, partition))
                : source.analyze(partition.operations(), () -> partition.failed(model));
        return switch (analysis) {
            case Analysis.Refuted refuted ->
                PartitionResult.notLinearizable(NAME, Conflict.of(partition.key(), refuted.anomaly()), 0);
            case Analysis.Ordered ordered -> {
                int[] order =
                        ordered.order().stream().mapToInt(Operation::index).toArray();
                yield partition.verify(model, PartitionResult.linearizable(NAME, order, 0));
            }
            case Analysis.Reduced reduced -> searchReduced(partition, model, reduced, visitedMax, limits);
            case Analysis.Skipped skipped ->
                search.decide(partition, model, visitedMax, limits)
                        .withRemark("the faster algorithm was skipped: " + skipped.reason());
        };
    }

    private PartitionResult searchReduced(
            HistoryPart partition, Model<?> model, Analysis.Reduced reduced, long visitedMax, SearchLimits limits) {
        HistoryPart part = new HistoryPart(partition.key(), reduced.operations(), partition.history());
        PartitionResult result = part.size() == 0
                ? PartitionResult.linearizable(NAME, new int[0], 0)
                : search.decide(part, reduced.model(), visitedMax, limits);
        if (result.verdict() == Verdict.LINEARIZABLE) {
            return partition.verify(model, result);
        } else if (result.verdict() == Verdict.UNKNOWN || reduced.model().equals(model)) {
            return result.withRemark("these checks passed: " + reduced.passed());
        }
        // The states and the times of the reduced problem would mean nothing to the reader.
        Operation stuck = partition
                .history()
                .operation(result.conflict().operations().get(0).index());
        Operation completed = stuck.isOk()
                ? stuck
                : partition.operations().stream()
                        .filter(Operation::isOk)
                        .findFirst()
                        .orElseThrow();
        String sentence =
                "No order explains all results; the search ended at " + ResultMessages.timed(model, stuck) + '.';
        Conflict conflict = new Conflict(partition.key(), List.of(completed), sentence);
        return PartitionResult.notLinearizable(result.algorithm(), conflict, result.visited());
    }

    static Optional<String> passedConditions(History history, Model<?> model) {
        if (!(model instanceof Analysis.Source source)) {
            return Optional.empty();
        }
        Optional<String> passed = Optional.empty();
        for (HistoryPart partition : HistoryPart.allOf(history, model)) {
            Analysis analysis = source.analyze(partition.operations(), List::of);
            if (analysis instanceof Analysis.Reduced reduced) {
                passed = Optional.of(reduced.passed());
            } else if (!(analysis instanceof Analysis.Ordered)) {
                return Optional.empty();
            }
        }
        return passed;
    }
}
