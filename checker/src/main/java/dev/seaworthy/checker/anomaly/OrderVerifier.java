package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.anomaly.Transactions.KeyHistory;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Executes transactions on their model in an order that was found, so that no pass depends on the graph alone. */
record OrderVerifier(Transactions transactions, LevelGraph graph, IsolationLevel level) {
    /**
     * @param vertices the starts and commits in order, for a level above read committed
     * @throws IllegalStateException if the order violates the level: the algorithm has a bug
     */
    <S> void verify(int[] vertices, Model<S> model) {
        Map<Object, S> states = new LinkedHashMap<>();
        Map<Long, Integer> latestOfProcess = new LinkedHashMap<>();
        int[] places = new int[vertices.length];
        for (int place = 0; place < vertices.length; place++) {
            places[vertices[place]] = place;
            int node = graph.operationOf(vertices[place]);
            if (node < 0 || !transactions.tookEffect(node)) {
                continue;
            }
            Operation transaction = transactions.operations.get(node);
            Object partition = model.partitionOf(transaction);
            // A commit of its own only writes, as a transaction of unknown outcome does.
            S after = model.step(
                    states.getOrDefault(partition, model.initial()),
                    vertices[place] == node ? transaction : transaction.withEnd(null, Operation.NEVER, Outcome.INFO));
            require(after != null, transaction);
            if (vertices[place] == graph.commitOf(node)) {
                states.put(partition, after);
            }
            if (level.includes(IsolationLevel.STRONG_SESSION_SERIALIZABLE)) {
                int latest = latestOfProcess.merge(transaction.process(), node, Math::max);
                require(latest == node || transaction.isInfo(), transaction);
            }
        }
        if (level == IsolationLevel.SNAPSHOT_ISOLATION) {
            transactions.keys.forEach(key -> requireNoConcurrentWriters(key, places));
        }
    }

    private void requireNoConcurrentWriters(KeyHistory key, int[] places) {
        List<Access> writers = key.accesses().stream()
                .filter(it -> !it.written.isEmpty() && transactions.tookEffect(it.node))
                .sorted(Comparator.comparingInt(it -> places[it.node]))
                .toList();
        for (int i = 1; i < writers.size(); i++) {
            require(
                    places[graph.commitOf(writers.get(i - 1).node)] < places[writers.get(i).node],
                    writers.get(i).transaction);
        }
    }

    private void require(boolean holds, Operation transaction) {
        if (!holds) {
            throw new IllegalStateException(
                    "the order for " + level.word() + " has misplaced operation " + transaction.index());
        }
    }
}
