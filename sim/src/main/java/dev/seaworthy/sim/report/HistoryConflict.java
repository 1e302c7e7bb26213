package dev.seaworthy.sim.report;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Checker;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.explain.Explainer;
import dev.seaworthy.checker.explain.Explanation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains why the clients' history is not linearizable.
 *
 * @param sentence the contradiction in words
 * @param operations the numbers of the contradicting operations in the recording
 */
record HistoryConflict(String sentence, List<Integer> operations) {
    /** The contradiction in a recording's history under this model, if there is one. */
    static Optional<HistoryConflict> in(Recording recording, Model<?> model) {
        try {
            return recording.history().flatMap(history -> in(history, recording.operationIndexes(), model));
        } catch (RuntimeException modelFailed) {
            // The search gives a user's model operations that the run never did, such as those without an answer.
            // The conflict is only an addition to the report, which must show the violation in any case.
            return Optional.empty();
        }
    }

    private static <S> Optional<HistoryConflict> in(History history, int[] numbers, Model<S> model) {
        CheckResult result = new Checker().check(history, model, Budget.SMALL);
        if (result.conflict().isEmpty()) {
            return Optional.empty();
        }
        Explanation explanation = new Explainer().explain(history, model, result, Budget.SMALL);
        List<Integer> operations = new ArrayList<>();
        explanation
                .operations()
                .forEach(culprit -> operations.add(numbers[culprit.operation().index()]));
        // A timer is in the history, but is no client's operation.
        operations.removeIf(number -> number < 0);
        return Optional.of(new HistoryConflict(explanation.title() + ". " + explanation.sentence(), operations));
    }
}
