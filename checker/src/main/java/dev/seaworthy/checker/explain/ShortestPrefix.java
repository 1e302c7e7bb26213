package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Conflict;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.Refutation;
import dev.seaworthy.checker.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Finds the first completion at which a partition's history fails.
 *
 * <p>Every prefix of a linearizable history is linearizable, so binary search finds it. If the checker names an
 * operation that it could not place, that completion is tried first.
 */
final class ShortestPrefix<S> {
    private final PartialCheck<S> trial;
    private final List<Operation> operations;
    /** The distinct completion times, ascending. */
    private final long[] completions;

    private List<Operation> failing;
    private List<Operation> longest = List.of();
    private int fails;
    private int holds = -1;

    private final Conflict ofWhole;
    private Conflict conflict;
    private boolean isDecided = true;

    /** A search in these operations, which belong to one partition and have this conflict. */
    ShortestPrefix(PartialCheck<S> trial, List<Operation> operations, Conflict conflict) {
        this.trial = trial;
        this.operations = operations;
        this.conflict = conflict;
        ofWhole = conflict;
        completions = SubHistory.completions(operations);
        fails = completions.length - 1;
        failing = until(completions[fails]);
    }

    /** Whether a prefix fails that ends before this time. */
    boolean endsBefore(long time) {
        int at = Arrays.binarySearch(completions, time);
        at = (at < 0 ? -at - 1 : at) - 1;
        return at >= fails || isBetween(at) && checkPrefix(at) && fails == at;
    }

    void find() {
        List<Operation> suspects = conflict.operations();
        if (conflict.refutation().rule() == Refutation.Rule.NO_ORDER) {
            // They contradict each other, so the last completion is the only one worth a guess.
            suspects =
                    suspects.stream()
                            .filter(Operation::isOk)
                            .max(Comparator.comparingLong(Operation::completion))
                            .stream()
                            .toList();
        }
        for (Operation suspect : suspects) {
            if (suspect.isOk()) {
                int at = Arrays.binarySearch(completions, suspect.completion());
                boolean decided =
                        (at == fails || isBetween(at) && checkPrefix(at)) && isBetween(at - 1) && checkPrefix(at - 1);
                if (decided && fails - holds == 1) {
                    break;
                }
            }
        }
        while (fails - holds > 1 && !trial.isSpent()) {
            if (!checkPrefix((fails + holds) >>> 1)) {
                return;
            }
        }
    }

    /** Whether every check of a prefix has had a verdict. */
    boolean isDecided() {
        return isDecided;
    }

    /** The conflict of a check of these operations, which has numbered them anew, with their own indexes. */
    static Conflict inHistory(CheckResult result, List<Operation> checked) {
        Conflict found = result.conflict().orElseThrow();
        Refutation old = found.refutation();
        return new Conflict(
                found.partition(),
                originals(checked, found.operations()),
                found.sentence(),
                new Refutation(old.rule(), originals(checked, old.one()), originals(checked, old.other())),
                found.anomaly());
    }

    /** The conflict of the failing prefix. An anomaly is found again, because its words have indexes. */
    Conflict conflict(History history) {
        if (conflict.anomaly().isEmpty()) {
            // Later answers can rule out operations that are under way at the end of the prefix.
            int last = last().index();
            boolean suffices = ofWhole.anomaly().isEmpty()
                    && ofWhole.refutation().rule() == Refutation.Rule.NO_ORDER
                    && ofWhole.operations().stream().anyMatch(it -> it.index() == last);
            return suffices ? ofWhole : conflict;
        }
        // Later writes cannot help, but tell a value that was read too early from one that was never written.
        return trial.refute(known(history, Long.MAX_VALUE))
                .or(() -> trial.refute(known(history, completions[fails])))
                .orElseThrow();
    }

    /** The history up to an invocation, with the answers of the failing prefix, and without other partitions. */
    private List<Operation> known(History history, long invokedUntil) {
        List<Operation> known = new ArrayList<>();
        int next = 0;
        for (Operation it : history.operations()) {
            boolean isOwn = next < operations.size() && operations.get(next).index() == it.index();
            next += isOwn ? 1 : 0;
            if (it.invocation() > invokedUntil) {
                break;
            } else if (isOwn) {
                known.add(it.completion() <= completions[fails] ? it : SubHistory.withUnknownOutcome(it));
            } else {
                // A failed operation without a function keeps the indexes, and matters to no model.
                long time = it.invocation();
                known.add(
                        it.isFail()
                                ? it
                                : new Operation(it.index(), 0, "", null, null, null, time, time, Outcome.FAIL));
            }
        }
        return known;
    }

    private boolean isBetween(int at) {
        return at > holds && at < fails;
    }

    /** Checks the prefix that ends with this completion. Returns false if the checker does not decide. */
    private boolean checkPrefix(int at) {
        List<Operation> prefix = until(completions[at]);
        CheckResult result = trial.check(prefix);
        if (result.verdict() == Verdict.UNKNOWN) {
            isDecided = false;
            return false;
        }
        if (result.isLinearizable()) {
            holds = at;
            longest = originals(prefix, result.linearization().orElseThrow().operations());
        } else {
            fails = at;
            failing = prefix;
            conflict = inHistory(result, prefix);
        }
        return true;
    }

    private static List<Operation> originals(List<Operation> checked, List<Operation> renumbered) {
        return renumbered.stream().map(it -> checked.get(it.index())).toList();
    }

    /** The operations invoked by this time. Those that had not completed are open; reads among them are omitted. */
    private List<Operation> until(long time) {
        List<Operation> prefix = new ArrayList<>();
        for (Operation operation : operations) {
            if (operation.invocation() > time) {
                break;
            }
            if (operation.completion() <= time) {
                prefix.add(operation);
            } else if (!trial.model().isReadOnly(SubHistory.withUnknownOutcome(operation))) {
                prefix.add(SubHistory.withUnknownOutcome(operation));
            }
        }
        return prefix;
    }

    /** The operations of the failing prefix; those that had not completed in it have an unknown outcome. */
    List<Operation> failing() {
        return failing;
    }

    boolean isShortest() {
        return fails - holds == 1;
    }

    /**
     * The operation whose completion ends the failing prefix; if several completed at that time, the one invoked last.
     */
    Operation last() {
        return failing.stream()
                .filter(it -> it.completion() == completions[fails])
                .reduce(null, (earlier, later) -> later);
    }

    /** A linearization of the prefix up to the previous completion; empty if none was found. */
    List<Operation> longest() {
        return isShortest() ? longest : List.of();
    }
}
