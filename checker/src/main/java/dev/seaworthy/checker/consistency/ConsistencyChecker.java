package dev.seaworthy.checker.consistency;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.consistency.LevelResult.Answer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Determines which weaker guarantees a history satisfies; mostly of use when it is not linearizable. Stateless. */
public final class ConsistencyChecker {
    static final String NO_MEMORY = "it needs more memory than allowed";

    private static final List<ConsistencyLevel> SESSION_LEVELS = List.of(
            ConsistencyLevel.MONOTONIC_READS, ConsistencyLevel.READ_YOUR_WRITES, ConsistencyLevel.WRITES_FOLLOW_READS);

    private ConsistencyChecker() {}

    /**
     * Judges every level, in the order of {@link ConsistencyLevel}. For models other than {@link ValueModels}, only
     * {@link ConsistencyLevel#SEQUENTIAL} is judged.
     *
     * @param budget limits the configurations that the search for a sequential order may enter and remember, where
     *     those of a long history count for more, and the memory for each level; a level that would need more is
     *     UNKNOWN
     */
    public static <S> List<LevelResult> check(History history, Model<S> model, Budget budget) {
        return check(history, model, budget, () -> false);
    }

    /**
     * Like {@link #check(History, Model, Budget)}, but can be stopped.
     *
     * @param isOver polled from time to time; once it returns true, the search for a sequential order gives up
     */
    public static <S> List<LevelResult> check(History history, Model<S> model, Budget budget, BooleanSupplier isOver) {
        List<LevelResult> sessions = new ArrayList<>();
        boolean isUnderstood = ValueModels.supports(model);
        if (isUnderstood && SessionGuarantees.memoryBytes(history.size()) > budget.memoryMaxBytes()) {
            SESSION_LEVELS.forEach(level -> sessions.add(LevelResult.unknown(level, NO_MEMORY)));
        } else if (isUnderstood) {
            SessionGuarantees orders = new SessionGuarantees(history, model);
            SESSION_LEVELS.forEach(level -> sessions.add(orders.check(level)));
        }
        List<LevelResult> results = new ArrayList<>();
        results.add(sequential(history, model, budget, isOver, sessions));
        results.addAll(sessions);
        return results;
    }

    /** If a session guarantee is broken, no sequential order can exist. */
    private static <S> LevelResult sequential(
            History history, Model<S> model, Budget budget, BooleanSupplier isOver, List<LevelResult> sessions) {
        for (LevelResult session : sessions) {
            if (session.answer() == Answer.NO) {
                return LevelResult.no(ConsistencyLevel.SEQUENTIAL, session.sentence(), session.operations());
            }
        }
        return SequentialSearch.memoryBytes(history.size()) > budget.memoryMaxBytes()
                ? LevelResult.unknown(ConsistencyLevel.SEQUENTIAL, NO_MEMORY)
                : new SequentialSearch<>(history, model, budget, isOver).check();
    }

    /**
     * Summarizes the results in a sentence or two that can follow "It is not linearizable."; empty if nothing is known.
     *
     * @param results the results of {@link #check}
     */
    public static String summary(List<LevelResult> results) {
        LevelResult sequential = results.get(0);
        if (sequential.answer() == Answer.YES) {
            return "It is still sequentially consistent: one order explains all results if real time is ignored and"
                    + " only the order within each process counts.";
        }
        List<String> kept = new ArrayList<>();
        LinkedHashMap<String, List<String>> broken = new LinkedHashMap<>();
        for (LevelResult result : results.subList(1, results.size())) {
            String title = result.level().title();
            if (result.answer() == Answer.YES) {
                kept.add(title);
            } else if (result.answer() == Answer.NO) {
                broken.computeIfAbsent(result.sentence(), how -> new ArrayList<>())
                        .add(title);
            }
        }
        List<String> sentences = new ArrayList<>();
        broken.forEach((how, titles) -> sentences.add("It violates " + String.join(", ", titles) + ": " + how));
        if (broken.isEmpty() && sequential.answer() == Answer.NO) {
            sentences.add("It is not sequentially consistent either.");
        }
        if (!kept.isEmpty()) {
            sentences.add("It satisfies " + String.join(" and ", kept) + '.');
        }
        return String.join(" ", sentences);
    }
}
