package dev.seaworthy.checker;

import dev.seaworthy.checker.search.JustInTimeSearch.End;
import dev.seaworthy.checker.search.RefutingSearch;
import dev.seaworthy.checker.search.SearchLimits;
import dev.seaworthy.checker.search.SearchProblem;
import java.util.Optional;

/**
 * Decides by search. Operations of a register are searched in columns; for any other model, the search asks the model.
 *
 * @param name the name of the algorithm, as results give it
 * @param hasShortcuts whether {@link SequentialReplay} and {@link OriginDecider} are used. A refutation by origins
 *     takes precedence over the result of the search. It cannot exist if there is an order, so a short search comes
 *     first.
 */
record JustInTimeDecider(String name, boolean hasShortcuts) implements PartitionDecider {
    private static final PartitionDecider ORIGINS = new OriginDecider();
    /** Less than a {@link RefutingSearch} enters before its first window, so that the pause does not affect it. */
    private static final long SHORT_SEARCH_VISITS_MAX = 1_000;
    /** Ends the short search early where states are large or many operations are concurrent. */
    private static final long SHORT_SEARCH_STATES_MAX_BYTES = 1 << 18;
    /** The memory limit from which the check of origins fits beside a paused search. */
    private static final long SHORT_SEARCH_MEMORY_MIN_BYTES = 1 << 24;

    /** The plain search. */
    JustInTimeDecider(String name) {
        this(name, false);
    }

    @Override
    public <S> PartitionResult decide(HistoryPart partition, Model<S> model, long visitedMax, SearchLimits limits) {
        if (hasShortcuts && !startsWithShortSearch(partition, limits)) {
            PartitionResult origins = ORIGINS.decide(partition, model, 0, limits);
            if (origins.verdict() == Verdict.NOT_LINEARIZABLE) {
                return origins;
            }
        }
        long needed = RefutingSearch.memoryBytes(partition.size()) + RegisterColumns.memoryBytes(partition.size());
        if (needed > limits.memoryMaxBytes()) {
            return PartitionResult.unknown(name, ResultMessages.needsMemory(needed, limits, partition), 0);
        }
        Optional<RegisterColumns> columns =
                model instanceof RegisterLike<S> register ? RegisterColumns.of(partition, register) : Optional.empty();
        if (columns.isPresent()) {
            SearchProblem problem = columns.get().operations().toProblem();
            FindingTranslator<S> findings = FindingTranslator.ofColumns(partition, model, columns.get());
            return run(problem, findings, visitedMax, limits);
        }
        if (hasShortcuts) {
            Optional<PartitionResult> replayed = SequentialReplay.accept(name, partition, model, visitedMax, limits);
            if (replayed.isPresent()) {
                return replayed.get();
            }
        }
        ModelSteps<S> steps = new ModelSteps<>(model);
        SearchProblem problem = steps.problemOf(partition);
        FindingTranslator<S> findings = FindingTranslator.ofModel(partition, model, steps);
        return run(problem, findings, visitedMax, limits);
    }

    private boolean startsWithShortSearch(HistoryPart partition, SearchLimits limits) {
        return hasShortcuts
                && partition.size() <= SHORT_SEARCH_VISITS_MAX
                && limits.memoryMaxBytes() >= SHORT_SEARCH_MEMORY_MIN_BYTES;
    }

    private static End runShort(RefutingSearch search, SearchProblem problem, long visitedMax) {
        End end = End.OUT_OF_VISITS;
        while (end == End.OUT_OF_VISITS
                && search.visited() < Math.min(visitedMax, SHORT_SEARCH_VISITS_MAX)
                && problem.steps().memoryBytes() <= SHORT_SEARCH_STATES_MAX_BYTES) {
            end = search.run(search.visited() + 1);
        }
        return end;
    }

    private PartitionResult run(
            SearchProblem problem, FindingTranslator<?> findings, long visitedMax, SearchLimits limits) {
        RefutingSearch search = new RefutingSearch(problem, limits);
        boolean isShort = startsWithShortSearch(findings.partition(), limits);
        End end = isShort ? runShort(search, problem, visitedMax) : search.run(visitedMax);
        if (isShort && end != End.FOUND) {
            PartitionResult origins = ORIGINS.decide(findings.partition(), findings.model(), 0, limits);
            if (origins.verdict() == Verdict.NOT_LINEARIZABLE) {
                return origins;
            }
            if (end == End.OUT_OF_VISITS) {
                end = search.run(visitedMax);
            }
        }
        return switch (end) {
            case FOUND -> PartitionResult.linearizable(name, findings.indexes(search.order()), search.visited());
            case EXHAUSTED -> PartitionResult.notLinearizable(name, findings.ofSearch(search), search.visited());
            default -> {
                String reason =
                        ResultMessages.gaveUp(end, visitedMax, limits, search.isMemoryFull(), findings.partition());
                yield PartitionResult.unknown(name, reason, search.visited());
            }
        };
    }
}
