package dev.seaworthy.checker;

import dev.seaworthy.checker.search.JustInTimeSearch.End;
import dev.seaworthy.checker.search.SearchLimits;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides any history of any model with Wing and Gong's search and Lowe's memoization, one partition at a time. It is
 * slower than the checkers that are tested against it, and shares no search with them.
 */
public final class ReferenceChecker implements LinearizabilityChecker {
    private static final String NAME = "reference";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public <S> CheckResult check(History history, Model<S> model, Budget budget) {
        SearchLimits limits = new SearchLimits(budget.rememberedMax(), budget.memoryMaxBytes(), () -> false);
        long visited = 0;
        List<int[]> orders = new ArrayList<>();
        for (HistoryPart partition : HistoryPart.allOf(history, model)) {
            Search<S> search = new Search<>(partition.operations().toArray(new Operation[0]), model, limits);
            End end = search.run(budget.visitedMax() - visited);
            visited += search.visited();
            if (end == End.EXHAUSTED) {
                Conflict conflict = new Conflict(partition.key(), List.of(search.stuck()), "there is no order");
                return CheckResult.notLinearizable(history, NAME, visited, conflict);
            }
            if (end != End.FOUND) {
                return CheckResult.unknown(history, NAME, visited, end.toString());
            }
            orders.add(search.order());
        }
        return CheckResult.linearizable(history, NAME, visited, Linearization.ofPartitions(history, orders));
    }
}
