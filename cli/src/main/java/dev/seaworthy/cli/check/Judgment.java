package dev.seaworthy.cli.check;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.IsolationResult;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.checker.explain.HtmlPage;
import java.util.Optional;

/**
 * The verdict on one history.
 *
 * @param level what it is about; strict serializability stands for linearizability
 * @param isolation present for transactions
 * @param acceptedConditions the necessary conditions that count as a pass, although the result is UNKNOWN
 */
record Judgment(
        CheckResult result,
        IsolationLevel level,
        Optional<IsolationResult> isolation,
        Optional<String> acceptedConditions) {
    /** Applies the rules for a pass without coverage, and for necessary conditions. */
    Judgment under(CheckRules rules, CheckGrounds grounds) {
        CheckInput input = grounds.input();
        Optional<String> accepted = rules.acceptsNecessary() && result.verdict() == Verdict.UNKNOWN
                ? passedConditions(input)
                : Optional.empty();
        Judgment judged = new Judgment(result, level, isolation, accepted);
        boolean isEmpty = !grounds.hasSuccess() && !rules.acceptsNoSuccess();
        if (!judged.passes()
                || !isEmpty && !rules.requiresCoverage()
                || grounds.gap().isEmpty()) {
            return judged;
        }
        String reason = "no violation was found, but " + grounds.gap().get()
                + (rules.requiresCoverage() ? "" : "; 'check --accept-no-success' makes that a pass");
        return new Judgment(
                CheckResult.unknown(input.history(), result.algorithm(), result.visited(), reason),
                level,
                isolation,
                Optional.empty());
    }

    private Optional<String> passedConditions(CheckInput input) {
        if (level == IsolationLevel.STRICT_SERIALIZABLE) {
            return Analysis.passedConditions(input.history(), input.model());
        } else if (isolation.isEmpty()) {
            return Analysis.passedConditions(input.history().withoutRealTime(), input.model());
        }
        return isolation.filter(IsolationResult::isComplete).map(it -> Analysis.Isolation.conditionsOf(level));
    }

    boolean passes() {
        return result.isLinearizable() || acceptedConditions.isPresent();
    }

    String verdictName() {
        return HtmlPage.verdictName(result, level);
    }
}
