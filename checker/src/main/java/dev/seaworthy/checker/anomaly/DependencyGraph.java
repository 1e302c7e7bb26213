package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.Dependency.Kind;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.time.StableSort;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The dependencies between operations, including real time. The first nodes are the operations. A <em>junction</em> is
 * a further node that connects m operations with n others by m + n edges. Each edge counts from some isolation level
 * on. Not thread-safe.
 */
final class DependencyGraph {
    static final int NONE = -1;

    final List<Operation> operations;
    int nodes;
    int edges;
    int[] sources = new int[16];
    int[] targets = new int[16];

    /** The number of the key that causes each edge; {@link #NONE} for real time and sessions. */
    int[] keys = new int[16];

    Kind[] kinds = new Kind[16];
    IsolationLevel[] levels = new IsolationLevel[16];

    /** @param operations in order of invocation */
    DependencyGraph(List<Operation> operations) {
        this.operations = operations;
        nodes = operations.size();
        long[] completions =
                operations.stream().mapToLong(Operation::completion).toArray();
        int[] byCompletion = StableSort.orderOf(completions);
        // One junction follows all that has completed so far.
        int past = NONE;
        int completed = 0;
        for (int i = 0; i < completions.length; i++) {
            long invocation = operations.get(i).invocation();
            if (completions[byCompletion[completed]] < invocation) {
                int junction = addJunction();
                add(past, junction, Kind.REALTIME, NONE);
                past = junction;
                while (completions[byCompletion[completed]] < invocation) {
                    add(byCompletion[completed++], past, Kind.REALTIME, NONE);
                }
            }
            add(past, i, Kind.REALTIME, NONE);
        }
    }

    /** Adds the order in which each process ran its operations. Junctions keep the cycles of long sessions short. */
    void addSessions() {
        Map<Long, Integer> pasts = new LinkedHashMap<>();
        for (int node = 0; node < operations.size(); node++) {
            long process = operations.get(node).process();
            int past = pasts.getOrDefault(process, NONE);
            add(past, node, Kind.PROCESS, NONE);
            if (operations.get(node).isOk()) {
                int junction = addJunction();
                add(past, junction, Kind.PROCESS, NONE);
                add(node, junction, Kind.PROCESS, NONE);
                pasts.put(process, junction);
            }
        }
    }

    int addJunction() {
        return nodes++;
    }

    /** Adds an edge that counts from the level of its kind. Those to and from a junction must have the same kind. */
    void add(int before, int after, Kind kind, int key) {
        IsolationLevel level = switch (kind) {
            case WW, WR -> IsolationLevel.READ_COMMITTED;
            case RW -> IsolationLevel.SNAPSHOT_ISOLATION;
            case PROCESS -> IsolationLevel.STRONG_SESSION_SERIALIZABLE;
            case REALTIME -> IsolationLevel.STRICT_SERIALIZABLE;
        };
        add(before, after, kind, key, level);
    }

    /** Does nothing if the nodes are equal, or the first is negative. */
    void add(int before, int after, Kind kind, int key, IsolationLevel level) {
        if (before < 0 || before == after) {
            return;
        }
        if (edges == sources.length) {
            sources = Arrays.copyOf(sources, 2 * edges);
            targets = Arrays.copyOf(targets, 2 * edges);
            keys = Arrays.copyOf(keys, 2 * edges);
            kinds = Arrays.copyOf(kinds, 2 * edges);
            levels = Arrays.copyOf(levels, 2 * edges);
        }
        sources[edges] = before;
        targets[edges] = after;
        keys[edges] = key;
        kinds[edges] = kind;
        levels[edges++] = level;
    }

    /** About when an operation took effect. A history without real time has only the order of its invocations. */
    long timeOf(int operation) {
        Operation it = operations.get(operation);
        return it.precedes(operations.get(operations.size() - 1)) ? it.completion() : it.invocation();
    }
}
