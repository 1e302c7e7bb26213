package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Conflict;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The partition that stops being linearizable first.
 *
 * @param operations those of the partition that may have taken effect
 * @param conflict the contradiction at the end of the prefix, with the indexes of the history
 */
record EarliestViolation<S>(List<Operation> operations, ShortestPrefix<S> prefix, Conflict conflict, Scope scope) {
    /** @param refuted what the checker has found in any partition */
    static <S> EarliestViolation<S> find(History history, PartialCheck<S> trial, Conflict refuted) {
        Map<Object, List<Operation>> partitions = partitions(history, trial.model());
        Object key = refuted.partition();
        ShortestPrefix<S> best = new ShortestPrefix<>(trial, partitions.get(key), refuted);
        best.find();
        // A partition that is hard to decide must leave some of the budget for shrinking.
        PartialCheck<S> others = trial.half();
        int failing = 1;
        boolean isEarliest = best.isDecided();
        for (Map.Entry<Object, List<Operation>> other : partitions.entrySet()) {
            if (other.getKey().equals(refuted.partition())) {
                continue;
            }
            CheckResult whole = others.isSpent() ? null : others.check(other.getValue());
            if (whole == null || whole.verdict() == Verdict.UNKNOWN) {
                isEarliest = false;
            } else if (whole.conflict().isPresent()) {
                failing++;
                ShortestPrefix<S> prefix = new ShortestPrefix<>(
                        others, other.getValue(), ShortestPrefix.inHistory(whole, other.getValue()));
                if (prefix.endsBefore(best.last().completion())) {
                    prefix.find();
                    best = prefix;
                    key = other.getKey();
                }
                isEarliest &= prefix.isDecided();
            }
        }
        trial.spend(others.cost());
        Scope scope = new Scope(partitions.size(), failing, isEarliest, true);
        return new EarliestViolation<>(partitions.get(key), best, best.conflict(history), scope);
    }

    static Map<Object, List<Operation>> partitions(History history, Model<?> model) {
        return history.operations().stream()
                .filter(it -> it.isOk() || it.isInfo() && !model.isReadOnly(it))
                .collect(Collectors.groupingBy(model::partitionOf, LinkedHashMap::new, Collectors.toList()));
    }
}
