package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Conflict;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Refutation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Explains why a history is not linearizable. Keeps no state between calls. Thread-safe if its {@code isOver} is. */
public final class Explainer {
    private final BooleanSupplier isOver;

    /** An explainer that stops only when nothing more can be removed or the budget is spent. */
    public Explainer() {
        this(() -> false);
    }

    /**
     * An explainer that the caller can stop.
     *
     * @param isOver polled from time to time; once it returns true, the operations left at that point are the
     *     explanation
     */
    public Explainer(BooleanSupplier isOver) {
        this.isOver = isOver;
    }

    /**
     * Explains the earliest violation of the history, in whichever partition. The same arguments always give the same
     * explanation.
     *
     * @param result the checker's verdict on this history and model
     * @param budget limits the total cost of all checks made for the explanation: the configurations entered, plus a
     *     little for each operation read
     * @throws IllegalArgumentException if the verdict is not NOT_LINEARIZABLE
     */
    public <S> Explanation explain(History history, Model<S> model, CheckResult result, Budget budget) {
        Conflict refuted = result.conflict()
                .orElseThrow(() -> new IllegalArgumentException("nothing to explain: " + result.verdict()));
        PartialCheck<S> trial = new PartialCheck<>(model, budget, isOver);
        EarliestViolation<S> violation = EarliestViolation.find(history, trial, refuted);
        ShortestPrefix<S> prefix = violation.prefix();
        FailingPrefix failing = new FailingPrefix(
                prefix.failing().size(),
                history.operation(prefix.last().index()),
                prefix.isShortest(),
                prefix.longest());
        if (violation.conflict().anomaly().isPresent()) {
            return ofAnomaly(
                    history, model, violation.conflict(), prefix.failing(), failing, trial.cost(), violation.scope());
        }
        Reductions<S> reductions = new Reductions<>(model);
        SubHistory<S> least = shrink(history, trial, violation, reductions);
        Optional<String> stoppedEarly = stoppedEarly(trial, budget);

        List<AttemptedOrder> attempts = new OrderEnumerator<>(least, model, reductions).find(history.operations());
        List<Precedence> order = order(least, history);
        ContradictionFormatter<S> wording =
                new ContradictionFormatter<>(history, violation.operations(), model, least, order, attempts);
        return new Explanation(
                violation.conflict().partition(),
                wording.rule(),
                wording.sentence(),
                failing,
                new InitialCondition(
                        least.start(),
                        least.states().stream().map(reductions::describe).toList()),
                culprits(least.operations(), history, model),
                order,
                wording.related(),
                attempts,
                stoppedEarly,
                trial.cost(),
                Optional.empty(),
                violation.scope());
    }

    /**
     * Explains the anomaly that a check of an isolation level has found, without regard to real time.
     *
     * @throws NoSuchElementException if the conflict has no anomaly
     */
    public static <S> Explanation explainAnomaly(History history, Model<S> model, Conflict conflict) {
        Map<Object, List<Operation>> partitions = EarliestViolation.partitions(history, model);
        List<Operation> all = partitions.getOrDefault(conflict.partition(), history.operations());
        return ofAnomaly(
                history,
                model,
                conflict,
                all,
                new FailingPrefix(all.size(), conflict.operations().get(0), false, List.of()),
                0,
                new Scope(partitions.size(), 1, false, false));
    }

    private static <S> SubHistory<S> shrink(
            History history, PartialCheck<S> trial, EarliestViolation<S> violation, Reductions<S> reductions) {
        Conflict conflict = violation.conflict();
        ShortestPrefix<S> prefix = violation.prefix();
        if (conflict.refutation().rule() == Refutation.Rule.NO_ORDER) {
            // These operations contradict each other without the rest of the history, however long it is.
            List<Operation> failing = new ArrayList<>(conflict.refutation().one());
            failing.sort((a, b) -> Integer.compare(a.index(), b.index()));
            return new HistoryShrinker<>(trial, reductions, failing).shrinkStepByStep();
        }
        return fromNowhere(trial.model(), prefix.failing()).orElseGet(() -> {
            List<Operation> suspects = new ArrayList<>(conflict.operations());
            suspects.add(prefix.last());
            return new HistoryShrinker<>(trial, reductions, answered(history, trial.model(), prefix.failing()))
                    .shrink(suspects);
        });
    }

    /** An anomaly is its own proof. */
    private static <S> Explanation ofAnomaly(
            History history,
            Model<S> model,
            Conflict conflict,
            List<Operation> failing,
            FailingPrefix prefix,
            long cost,
            Scope scope) {
        Anomaly anomaly = conflict.anomaly().orElseThrow();
        List<Operation> operations = anomaly.operations().stream()
                .map(it -> history.operation(it.index()))
                .toList();
        return new Explanation(
                conflict.partition(),
                operations.size() == 1 && model.fromNowhere(failing).isPresent() ? Rule.NEVER_WRITTEN : Rule.NO_ORDER,
                anomaly.sentence(),
                prefix,
                new InitialCondition(InitialCondition.Kind.INITIAL, List.of(model.describeState(model.initial()))),
                culprits(operations, history, model),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                cost,
                Optional.of(anomaly),
                scope);
    }

    /**
     * Finds an operation that is impossible on its own. For models that are about values alone, shrinking would find it
     * too.
     */
    private static <S> Optional<SubHistory<S>> fromNowhere(Model<S> model, List<Operation> failing) {
        return model.fromNowhere(failing)
                .map(only -> new SubHistory<>(List.of(only), InitialCondition.Kind.INITIAL, List.of(model.initial())));
    }

    /** Restores answers that arrived after the failure if they identify the element that an operation is about. */
    private static List<Operation> answered(History history, Model<?> model, List<Operation> failing) {
        List<Operation> answered = new ArrayList<>();
        for (Operation operation : failing) {
            Operation original = history.operation(operation.index());
            answered.add(model.elementOf(original).isPresent() ? original : operation);
        }
        return answered;
    }

    private static Optional<String> stoppedEarly(PartialCheck<?> trial, Budget budget) {
        if (trial.isOver()) {
            return Optional.of("the time limit was reached before every operation had been tested");
        }
        if (trial.isSpent()) {
            return Optional.of(
                    "the budget of " + budget.visitedMax() + " was used up before every operation had been tested");
        }
        return trial.someUndecided()
                ? Optional.of("for some smaller selections, the checker reached no verdict")
                : Optional.empty();
    }

    private static List<Culprit> culprits(List<Operation> operations, History history, Model<?> model) {
        List<Culprit> culprits = new ArrayList<>();
        for (Operation operation : operations) {
            Operation original = history.operation(operation.index());
            culprits.add(new Culprit(original, model.describe(original), operation.isInfo()));
        }
        culprits.sort(Comparator.comparingInt(it -> it.operation().index()));
        return culprits;
    }

    /** The remaining real-time order, without the pairs that follow from others. */
    private static List<Precedence> order(SubHistory<?> least, History history) {
        List<Precedence> order = new ArrayList<>();
        if (!least.isFew()) {
            return order;
        }
        for (Operation before : least.operations()) {
            for (Operation after : least.operations()) {
                boolean direct = before.precedes(after)
                        && least.operations().stream()
                                .noneMatch(between -> before.precedes(between) && between.precedes(after));
                if (direct) {
                    order.add(new Precedence(history.operation(before.index()), history.operation(after.index())));
                }
            }
        }
        return order;
    }
}
