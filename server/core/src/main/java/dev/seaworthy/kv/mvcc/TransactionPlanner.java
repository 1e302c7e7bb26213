package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Evaluates the conditions of a transaction and of those in its chosen branches, in steps. Not thread safe. */
final class TransactionPlanner {
    /** @param siblings the list that gets the plan of this transaction */
    private record Pending(Transaction transaction, List<TransactionPlan> siblings) {}

    private final CountedTree<StoredPair> live;
    private final List<TransactionPlan> result = new ArrayList<>(1);
    private final ArrayDeque<Pending> pending = new ArrayDeque<>(1);

    /** How many conditions of the first pending transaction are known to hold. */
    private int held;

    /** The pairs that the next condition has yet to be compared with; null if it has not begun. */
    private Iterator<StoredPair> pairs;

    TransactionPlanner(Transaction transaction, CountedTree<StoredPair> live) {
        this.live = live;
        pending.add(new Pending(transaction, result));
    }

    /** Returns the plan, or null if the budget has ended first. */
    TransactionPlan step(ScanBudget budget) {
        while (!pending.isEmpty()) {
            List<Compare> conditions = pending.element().transaction().conditions();
            if (held == conditions.size()) {
                choose(true);
            } else if (!evaluate(conditions.get(held), budget)) {
                return null;
            }
        }
        return result.get(0);
    }

    /** Returns false if the budget has ended first. */
    private boolean evaluate(Compare condition, ScanBudget budget) {
        boolean holds = true;
        if (pairs == null) {
            pairs = LivePairs.iterator(live, condition.keys());
            holds = pairs.hasNext() || condition.holdsWithoutKeys();
        }
        while (holds && pairs.hasNext()) {
            if (!condition.keys().isSingle() && !budget.tryTake(1)) {
                return false;
            }
            holds = condition.holds(pairs.next());
        }
        pairs = null;
        held++;
        if (!holds) {
            choose(false);
        }
        return true;
    }

    private void choose(boolean succeeded) {
        Pending decided = pending.remove();
        List<KvOperation> chosen =
                succeeded ? decided.transaction().then() : decided.transaction().otherwise();
        List<TransactionPlan> inner = new ArrayList<>();
        decided.siblings().add(new TransactionPlan(succeeded, chosen, inner));
        held = 0;
        for (KvOperation operation : chosen) {
            if (operation instanceof Transaction nested) {
                pending.add(new Pending(nested, inner));
            }
        }
    }
}
