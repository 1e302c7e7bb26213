package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.Dependency.Kind;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.search.IntGroups;
import dev.seaworthy.checker.time.StableSort;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The dependencies between operations, including real time. The first nodes are the operations. A <em>junction</em> is
 * a further node that connects m operations with n others by m + n edges. Not thread-safe.
 */
final class DependencyGraph {
    private static final int NONE = -1;

    /** How many operations of a cycle are tried as the start of a shorter one. */
    private static final int STARTS_MAX = 16;

    /**
     * A path between two operations that has only junctions in between.
     *
     * @param key the number of the key that causes it; undefined for real time
     */
    record Step(int before, int after, Kind kind, int key) {}

    private final int operations;
    private int nodes;
    private int edges;
    private int[] sources = new int[16];
    private int[] targets = new int[16];
    private int[] keys = new int[16];
    private Kind[] kinds = new Kind[16];

    // Set by sort().
    private IntGroups outgoing;
    private int[] waiting;

    /** @param operations in order of invocation */
    DependencyGraph(List<Operation> operations) {
        this.operations = operations.size();
        nodes = this.operations;
        long[] completions =
                operations.stream().mapToLong(Operation::completion).toArray();
        int[] byCompletion = StableSort.orderOf(completions);
        // One junction follows all that has completed so far.
        int past = NONE;
        int completed = 0;
        for (int i = 0; i < this.operations; i++) {
            long invocation = operations.get(i).invocation();
            if (completions[byCompletion[completed]] < invocation) {
                past = addJunctionAfter(past);
                while (completions[byCompletion[completed]] < invocation) {
                    add(byCompletion[completed++], past, Kind.REALTIME, NONE);
                }
            }
            add(past, i, Kind.REALTIME, NONE);
        }
    }

    /** Adds a junction that follows another one, unless that is negative. */
    int addJunctionAfter(int junction) {
        add(junction, nodes, null, NONE);
        return nodes++;
    }

    /** Does nothing if the nodes are equal, or the first is negative. Only an edge from an operation needs a kind. */
    void add(int before, int after, Kind kind, int key) {
        if (before < 0 || before == after) {
            return;
        }
        if (edges == sources.length) {
            sources = Arrays.copyOf(sources, 2 * edges);
            targets = Arrays.copyOf(targets, 2 * edges);
            keys = Arrays.copyOf(keys, 2 * edges);
            kinds = Arrays.copyOf(kinds, 2 * edges);
        }
        sources[edges] = before;
        targets[edges] = after;
        keys[edges] = key;
        kinds[edges++] = kind;
    }

    /** The operations in an order that satisfies all dependencies; null if there is a cycle. */
    int[] sort() {
        outgoing = new IntGroups(edges, nodes, edge -> sources[edge]);
        waiting = new int[nodes];
        for (int edge = 0; edge < edges; edge++) {
            waiting[targets[edge]]++;
        }
        int[] order = new int[nodes];
        int count = 0;
        for (int node = 0; node < nodes; node++) {
            if (waiting[node] == 0) {
                order[count++] = node;
            }
        }
        for (int next = 0; next < count; next++) {
            for (int at = outgoing.from(order[next]); at < outgoing.to(order[next]); at++) {
                int target = targets[outgoing.at(at)];
                if (--waiting[target] == 0) {
                    order[count++] = target;
                }
            }
        }
        return count < nodes
                ? null
                : Arrays.stream(order).filter(node -> node < operations).toArray();
    }

    /** A short cycle, after {@link #sort} has failed. One without real time proves more, and may be a step longer. */
    List<Step> cycle() {
        List<Step> any = shortCycle(true);
        List<Step> timeless = shortCycle(false);
        return !timeless.isEmpty() && timeless.size() <= any.size() + 1 ? timeless : any;
    }

    /** Empty if there is none. */
    private List<Step> shortCycle(boolean withRealTime) {
        int start = operationOnCycle(withRealTime);
        List<Step> best = start == NONE ? List.of() : shortestCycle(start, withRealTime);
        for (Step step : best.subList(0, Math.min(best.size(), STARTS_MAX))) {
            List<Step> other = best.size() == 2 ? best : shortestCycle(step.after(), withRealTime);
            best = other.size() < best.size() ? other : best;
        }
        return best;
    }

    private boolean isUsable(int edge, boolean withRealTime) {
        return waiting[targets[edge]] > 0 && (withRealTime || kinds[edge] != Kind.REALTIME);
    }

    /** A depth-first search among the nodes that could not be sorted. */
    private int operationOnCycle(boolean withRealTime) {
        int[] nextEdge = new int[nodes];
        boolean[] onPath = new boolean[nodes];
        int[] path = new int[nodes];
        for (int root = 0; root < operations; root++) {
            int depth = waiting[root] > 0 ? 0 : NONE;
            path[0] = root;
            while (depth >= 0) {
                int node = path[depth];
                onPath[node] = nextEdge[node] < outgoing.size(node);
                if (!onPath[node]) {
                    depth--;
                    continue;
                }
                int edge = outgoing.at(outgoing.from(node) + nextEdge[node]++);
                if (isUsable(edge, withRealTime) && onPath[targets[edge]]) {
                    while (path[depth] >= operations) {
                        depth--;
                    }
                    return path[depth];
                } else if (isUsable(edge, withRealTime)) {
                    path[++depth] = targets[edge];
                }
            }
        }
        return NONE;
    }

    /** A breadth-first search in which junctions cost nothing. The operation must be on a cycle. */
    private List<Step> shortestCycle(int start, boolean withRealTime) {
        int[] reachedBy = new int[nodes];
        Arrays.fill(reachedBy, NONE);
        ArrayDeque<Integer> queue = new ArrayDeque<>(List.of(start));
        while (reachedBy[start] == NONE) {
            int node = queue.remove();
            for (int at = outgoing.to(node) - 1; at >= outgoing.from(node); at--) {
                int edge = outgoing.at(at);
                if (isUsable(edge, withRealTime) && reachedBy[targets[edge]] == NONE) {
                    reachedBy[targets[edge]] = edge;
                    if (targets[edge] < operations) {
                        queue.addLast(targets[edge]);
                    } else {
                        queue.addFirst(targets[edge]);
                    }
                }
            }
        }
        List<Step> cycle = new ArrayList<>();
        int after = start;
        do {
            int edge = reachedBy[after];
            while (sources[edge] >= operations) {
                edge = reachedBy[sources[edge]];
            }
            cycle.add(new Step(sources[edge], after, kinds[edge], keys[edge]));
            after = sources[edge];
        } while (after != start);
        Collections.reverse(cycle);
        return cycle;
    }
}
