package dev.seaworthy.checker;

import dev.seaworthy.checker.search.SearchLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a history of list-append or register transactions has an {@link IsolationLevel}, and names its
 * anomalies.
 *
 * <p>The dependencies between the transactions show most violations in nearly linear time. A history passes only if an
 * order of its writes is found as well, which for registers, and for appends that were never read, takes a search. A
 * key that gets the same value twice shows no dependencies. Only a serial order then gives a pass.
 *
 * <p>Keeps no state between calls. Thread-safe if its {@code isOver} and its workers are.
 */
public final class IsolationChecker {
    /** Of a transaction with a few parts, with the graphs of all levels. */
    private static final long BYTES_PER_OPERATION = 1_000;

    private final Workers workers;
    private final BooleanSupplier isOver;

    /** A checker that works on the calling thread. */
    public IsolationChecker() {
        this(Workers.CALLER, () -> false);
    }

    /** For workers and isOver, see {@link Checker#Checker(Workers, BooleanSupplier)}. */
    public IsolationChecker(Workers workers, BooleanSupplier isOver) {
        this.workers = workers;
        this.isOver = isOver;
    }

    /** Whether a model is the built-in one of list-append or of register transactions. */
    public static boolean supports(Model<?> model) {
        return model instanceof Analysis.Transactional;
    }

    /**
     * Judges the history. All its keys are judged together, because the order of a session connects them.
     * {@link IsolationLevel#STRICT_SERIALIZABLE} takes the order of a session from real time, so the operations of a
     * process must not overlap.
     *
     * @throws IllegalArgumentException if the model is not {@linkplain #supports supported}, or does not know an
     *     operation
     */
    public IsolationResult check(History history, Model<?> model, IsolationLevel level, Budget budget) {
        if (!(model instanceof Analysis.Transactional transactional)) {
            throw new IllegalArgumentException("a " + model.name() + " has no transactions");
        }
        CheckResult strict = level == IsolationLevel.STRICT_SERIALIZABLE ? search(history, model, budget) : null;
        if (strict != null && strict.isLinearizable()) {
            return new IsolationResult(level, strict, List.of(), true);
        }
        HistoryPart all = new HistoryPart(
                "",
                history.operations().stream()
                        .filter(it -> HistoryPart.mayMatter(it, model))
                        .toList(),
                history);
        SearchLimits limits = new SearchLimits(budget.rememberedMax(), budget.memoryMaxBytes(), isOver);
        long neededBytes = BYTES_PER_OPERATION * all.size();
        if (neededBytes > budget.memoryMaxBytes()) {
            String why = ResultMessages.needsMemory(neededBytes, limits, all);
            return new IsolationResult(
                    level, strict != null ? strict : bySearch(history, model, level, budget, why), List.of(), false);
        }
        Analysis.Isolation analysis = transactional.analyzeIsolation(all.operations(), () -> failed(history, model));
        boolean isViolated = analysis.violationOf(level).isPresent();
        CheckResult result;
        if (strict != null && (strict.conflict().isPresent() || !isViolated)) {
            result = strict;
        } else if (analysis.skipped().isPresent() && !isViolated) {
            result = bySearch(history, model, level, budget, analysis.skipped().get());
        } else {
            result = byDependencies(history, model, level, analysis, budget);
        }
        return new IsolationResult(
                level, result, analysis.anomalies(), analysis.skipped().isEmpty());
    }

    private static List<Operation> failed(History history, Model<?> model) {
        return history.operations().stream()
                .filter(Operation::isFail)
                .filter(it -> model.objectionTo(it).isEmpty())
                .toList();
    }

    private CheckResult search(History history, Model<?> model, Budget budget) {
        return new Checker(workers, isOver).check(history, model, budget);
    }

    private CheckResult byDependencies(
            History history, Model<?> model, IsolationLevel level, Analysis.Isolation analysis, Budget budget) {
        Optional<List<Operation>> order = analysis.findOrder(level, model, budget.visitedMax(), isOver);
        if (order.isPresent()) {
            int[] indexes = order.get().stream().mapToInt(Operation::index).toArray();
            return CheckResult.linearizable(
                    history, AnalysisDecider.NAME, analysis.visited(), new Linearization(history, indexes));
        }
        Optional<Anomaly> violation = analysis.violationOf(level);
        if (violation.isPresent()) {
            List<Object> partitions = violation.get().operations().stream()
                    .map(model::partitionOf)
                    .distinct()
                    .toList();
            Object partition = partitions.size() == 1 ? partitions.get(0) : "";
            return CheckResult.notLinearizable(
                    history, AnalysisDecider.NAME, analysis.visited(), Conflict.of(partition, violation.get()));
        }
        // Real time narrows the choices, so this may succeed where the other search has not.
        CheckResult strict = search(history, model, budget);
        String limit = isOver.getAsBoolean() ? "the time limit was reached" : "the budget was used up";
        return proves(strict, level)
                ? strict
                : CheckResult.unknown(
                        history,
                        AnalysisDecider.NAME,
                        analysis.visited(),
                        limit + " in the search for an order of the writes; these checks passed: "
                                + Analysis.Isolation.conditionsOf(level));
    }

    /** A serial order proves the weaker levels, and its absence refutes the stronger ones. */
    private CheckResult bySearch(History history, Model<?> model, IsolationLevel level, Budget budget, String why) {
        CheckResult strict = search(history, model, budget);
        CheckResult result = strict.isLinearizable() ? strict : search(history.withoutRealTime(), model, budget);
        boolean isConclusive = proves(result, level)
                || level == IsolationLevel.SERIALIZABLE
                || level.includes(IsolationLevel.SERIALIZABLE)
                        && result.conflict().isPresent();
        return isConclusive
                ? result
                : CheckResult.unknown(
                        history, result.algorithm(), result.visited(), level.word() + " cannot be checked: " + why);
    }

    /** Whether a search has found a serial order that also has the sessions in order, if the level needs that. */
    private static boolean proves(CheckResult result, IsolationLevel level) {
        if (!result.isLinearizable() || !level.includes(IsolationLevel.STRONG_SESSION_SERIALIZABLE)) {
            return result.isLinearizable();
        }
        Map<Long, Integer> latestOfProcess = new LinkedHashMap<>();
        for (Operation it : result.linearization().orElseThrow().operations()) {
            if (latestOfProcess.merge(it.process(), it.index(), Math::max) > it.index() && it.isOk()) {
                return false;
            }
        }
        return true;
    }
}
