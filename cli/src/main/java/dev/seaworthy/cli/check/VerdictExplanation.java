package dev.seaworthy.cli.check;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Conflict;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.checker.consistency.ConsistencyChecker;
import dev.seaworthy.checker.explain.Explainer;
import dev.seaworthy.checker.explain.Explanation;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The explanation of a negative verdict.
 *
 * @param explanation why it is bad; empty of any other verdict, and if there was no memory for it
 * @param remarks additional notes, a sentence or two each
 */
public record VerdictExplanation(Optional<Explanation> explanation, List<String> remarks) {
    /** Of a verdict that needs none. */
    static final VerdictExplanation NONE = new VerdictExplanation(Optional.empty(), List.of());

    /** An explanation may take about ten seconds of one core; the result reached by then is reported. */
    private static final Budget EXPLANATION = new Budget(5_000_000, 1_000_000);

    /** A remark is not worth waiting for, nor much memory: where it would take more, it is left out. */
    private static final Budget REMARK = new Budget(500_000, 500_000, 1L << 27);

    private static final String TOO_LARGE =
            "The heap is too small to find the fewest operations that contradict each other; "
                    + "SEAWORTHY_JAVA_OPTS=-Xmx8g provides more.";

    /**
     * Finds out.
     *
     * @param memoryMaxBytes how much memory that may take; roughly
     * @param isOver whether the time is over
     */
    static VerdictExplanation of(CheckReport verdict, long memoryMaxBytes, BooleanSupplier isOver) {
        CheckInput input = verdict.input().orElseThrow();
        CheckResult result = verdict.result();
        if (result.verdict() != Verdict.NOT_LINEARIZABLE) {
            return NONE;
        }
        boolean hasRealTime = verdict.judgment().level() == IsolationLevel.STRICT_SERIALIZABLE;
        Conflict conflict = result.conflict().orElseThrow();
        if (!hasRealTime
                && verdict.judgment().isolation().isPresent()
                && conflict.anomaly().isPresent()) {
            return new VerdictExplanation(
                    Optional.of(Explainer.explainAnomaly(input.history(), input.model(), conflict)), List.of());
        }
        Budget budget = EXPLANATION.withMemoryMaxBytes(memoryMaxBytes);
        Explanation explanation;
        try {
            History checked = hasRealTime ? input.history() : input.history().withoutRealTime();
            explanation = new Explainer(isOver).explain(checked, input.model(), result, budget);
        } catch (OutOfMemoryError tooLarge) {
            return new VerdictExplanation(Optional.empty(), List.of(TOO_LARGE));
        }
        if (!hasRealTime) {
            return new VerdictExplanation(Optional.of(explanation.forSerializability(input.history())), List.of());
        }
        // A search for a weaker guarantee would not get far in a history that needed the dependencies.
        List<String> remarks = explanation.anomaly().isPresent() ? List.of() : remarks(input, memoryMaxBytes, isOver);
        return new VerdictExplanation(Optional.of(explanation), remarks);
    }

    /** What the history keeps all the same, as far as that is found out. */
    private static List<String> remarks(CheckInput input, long memoryMaxBytes, BooleanSupplier isOver) {
        Budget budget = REMARK.withMemoryMaxBytes(Math.min(REMARK.memoryMaxBytes(), memoryMaxBytes));
        try {
            String still = ConsistencyChecker.summary(
                    ConsistencyChecker.check(input.history(), input.model(), budget, isOver));
            return still.isEmpty() ? List.of() : List.of(still);
        } catch (OutOfMemoryError notWorthIt) {
            return List.of();
        }
    }
}
