package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Checker;
import dev.seaworthy.checker.Conflict;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.LinearizabilityChecker;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.checker.Workers;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Checks parts of a history and charges the cost to one budget. An undecided part counts as not failing, so whatever is
 * reported to fail does fail.
 */
final class PartialCheck<S> {
    /** The maximum cost of one check of a part, because such parts are meant to be small. */
    private static final long VISITED_PER_QUESTION = 300_000;
    /** Reading and preparing an operation costs less than entering a configuration, but not by much. */
    private static final int OPERATIONS_PER_COST = 4;

    private final Model<S> model;
    private final long costMax;
    private final int rememberedMax;
    private final long memoryMaxBytes;
    private final BooleanSupplier isOver;
    private final Checker whole;
    private final LinearizabilityChecker parts;
    private long cost;
    private boolean someUndecided;

    PartialCheck(Model<S> model, Budget budget, BooleanSupplier isOver) {
        this.model = model;
        this.isOver = isOver;
        whole = new Checker(Workers.CALLER, isOver);
        parts = Checker.justInTime(Workers.CALLER, isOver);
        memoryMaxBytes = budget.memoryMaxBytes();
        costMax = budget.visitedMax();
        rememberedMax = budget.rememberedMax();
    }

    Model<S> model() {
        return model;
    }

    /** Judges the operations, starting from the initial state. */
    CheckResult check(List<Operation> operations) {
        History history = SubHistory.toHistory(operations);
        long left = Math.max(0, costMax - cost);
        CheckResult result = whole.check(history, model, new Budget(left, rememberedMax, memoryMaxBytes));
        chargeBudget(history, result);
        return result;
    }

    /** The conflict of a history if it is an anomaly. Finding that needs no search, and so no budget. */
    Optional<Conflict> refute(List<Operation> operations) {
        return new Checker()
                .check(History.of(operations), model, new Budget(0, 0))
                .conflict()
                .filter(it -> it.anomaly().isPresent());
    }

    /** Another instance, with half of the remaining budget. The caller charges its cost to this one. */
    PartialCheck<S> half() {
        return new PartialCheck<>(
                model, new Budget(Math.max(0, costMax - cost) / 2, rememberedMax, memoryMaxBytes), isOver);
    }

    /** Whether the part has no order from any of its assumed states. */
    boolean fails(SubHistory<S> part) {
        if (part.size() == 0 || isSpent()) {
            return false;
        }
        if (part.size() > VISITED_PER_QUESTION) {
            // The contradiction shows only at the end, after the search has placed all earlier operations: more than
            // the limit.
            someUndecided = true;
            return false;
        }
        History history = SubHistory.toHistory(part.operations());
        for (S state : part.states()) {
            long visitedMax = Math.min(VISITED_PER_QUESTION, Math.max(0, costMax - cost));
            Budget budget = new Budget(visitedMax, rememberedMax, memoryMaxBytes);
            CheckResult result = parts.check(history, new InitialStateModel<>(model, state), budget);
            chargeBudget(history, result);
            if (result.verdict() != Verdict.NOT_LINEARIZABLE) {
                return false;
            }
        }
        return !part.states().isEmpty();
    }

    private void chargeBudget(History history, CheckResult result) {
        spend(1 + history.size() / OPERATIONS_PER_COST + result.visited());
        someUndecided |= result.verdict() == Verdict.UNKNOWN;
    }

    void spend(long more) {
        cost += more;
    }

    boolean isSpent() {
        return cost >= costMax || isOver();
    }

    /** Whether the caller stopped the explanation. */
    boolean isOver() {
        return isOver.getAsBoolean();
    }

    /** Whether some check was undecided, so that a smaller part than the one found may fail. */
    boolean someUndecided() {
        return someUndecided;
    }

    long cost() {
        return cost;
    }
}
