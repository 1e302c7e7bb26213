package dev.seaworthy.checker.consistency;

import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.search.IntGroups;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The known order in which values replaced each other, as a graph whose edges mean "before". Nodes are values, and
 * helpers that stand for everything a process had seen up to some point.
 */
final class ValueOrder {
    /**
     * An edge: one value came before another, or before a helper.
     *
     * @param number the number of the edge in its graph
     * @param witness the operation that proves it
     */
    record Edge(int number, int from, int to, Operation witness) {}

    private static final int TRIES_MAX = 10;

    private final ArrayList<List<Edge>> edges = new ArrayList<>();
    private int count;

    int addNode() {
        edges.add(new ArrayList<>(2));
        return edges.size() - 1;
    }

    void add(int from, int to, Operation witness) {
        edges.get(from).add(new Edge(count++, from, to, witness));
    }

    /**
     * Returns a cycle of the graph extended by these edges, whose numbers are ignored; empty if there is none. The
     * graph itself does not change.
     */
    List<Edge> cycleWith(List<Edge> more) {
        more.forEach(edge -> add(edge.from, edge.to, edge.witness));
        List<Edge> cycle = cycle();
        for (Edge edge : more) {
            List<Edge> there = edges.get(edge.from);
            there.remove(there.size() - 1);
        }
        count -= more.size();
        return cycle;
    }

    /** The edges of a cycle that involves few processes; empty if there is no cycle. */
    private List<Edge> cycle() {
        int[] before = peeled();
        BitSet between = between(before);
        List<Edge> best = List.of();
        int bestChanges = Integer.MAX_VALUE;
        int tries = 0;
        for (int node = onCycle(before); node >= 0 && tries < TRIES_MAX; tries++) {
            List<Edge> cycle = shortestThrough(node, between);
            int changes = changes(cycle);
            if (changes < bestChanges) {
                best = cycle;
                bestChanges = changes;
            }
            node = next(cycle, node);
        }
        return best;
    }

    /** A node of the cycle other than the given one, or -1. */
    private static int next(List<Edge> cycle, int node) {
        int at = cycle.get(cycle.size() / 2).to;
        return at == node ? -1 : at;
    }

    /** How many edges have a witness from another process than the previous edge. */
    private static int changes(List<Edge> cycle) {
        int changes = 0;
        Edge last = cycle.get(cycle.size() - 1);
        for (Edge edge : cycle) {
            changes += edge.witness.process() == last.witness.process() ? 0 : 1;
            last = edge;
        }
        return changes;
    }

    /**
     * Repeatedly removes nodes without predecessors, until only nodes on a cycle or reachable from one remain. Returns
     * the number of remaining incoming edges of each node.
     */
    private int[] peeled() {
        int[] before = new int[edges.size()];
        edges.forEach(list -> list.forEach(edge -> before[edge.to]++));
        ArrayDeque<Integer> free = new ArrayDeque<>();
        for (int node = 0; node < before.length; node++) {
            if (before[node] == 0) {
                free.add(node);
            }
        }
        while (!free.isEmpty()) {
            for (Edge edge : edges.get(free.remove())) {
                if (--before[edge.to] == 0) {
                    free.add(edge.to);
                }
            }
        }
        return before;
    }

    /**
     * Of the nodes with remaining predecessors, those that also have remaining successors: the nodes on cycles and on
     * paths between cycles.
     */
    private BitSet between(int[] before) {
        List<Edge> remaining = new ArrayList<>();
        int[] after = new int[before.length];
        BitSet left = new BitSet(before.length);
        for (int node = 0; node < before.length; node++) {
            if (before[node] > 0) {
                left.set(node);
                after[node] = edges.get(node).size();
                remaining.addAll(edges.get(node));
            }
        }
        IntGroups incoming = new IntGroups(remaining.size(), before.length, i -> remaining.get(i).to);
        ArrayDeque<Integer> ends = new ArrayDeque<>();
        left.stream().filter(node -> after[node] == 0).forEach(ends::add);
        while (!ends.isEmpty()) {
            int end = ends.remove();
            left.clear(end);
            for (int at = incoming.from(end); at < incoming.to(end); at++) {
                int predecessor = remaining.get(incoming.at(at)).from;
                if (--after[predecessor] == 0) {
                    ends.add(predecessor);
                }
            }
        }
        return left;
    }

    /**
     * A node on a cycle, or -1. Every remaining node has a remaining predecessor, so enough steps backwards end on a
     * cycle.
     */
    private int onCycle(int[] before) {
        int[] predecessor = new int[before.length];
        Arrays.fill(predecessor, -1);
        int at = -1;
        for (int node = 0; node < before.length; node++) {
            if (before[node] > 0) {
                for (Edge edge : edges.get(node)) {
                    predecessor[edge.to] = node;
                }
                at = node;
            }
        }
        for (int step = 0; at >= 0 && step < before.length; step++) {
            at = predecessor[at];
        }
        return at;
    }

    /** An edge reached by the search and the step before it, which is null for the first edge. */
    private record Reached(Edge edge, Reached by) {}

    /** The cycle through the node with the fewest changes of process; consecutive edges of one process cost nothing. */
    private List<Edge> shortestThrough(int node, BitSet between) {
        BitSet seen = new BitSet(count);
        ArrayDeque<Reached> pending = new ArrayDeque<>();
        edges.get(node).forEach(edge -> pending.add(new Reached(edge, null)));
        while (true) {
            Reached reached = pending.remove();
            if (seen.get(reached.edge.number) || !between.get(reached.edge.to)) {
                continue;
            }
            seen.set(reached.edge.number);
            if (reached.edge.to == node) {
                return path(reached);
            }
            for (Edge edge : edges.get(reached.edge.to)) {
                if (edge.witness.process() == reached.edge.witness.process()) {
                    pending.addFirst(new Reached(edge, reached));
                } else {
                    pending.addLast(new Reached(edge, reached));
                }
            }
        }
    }

    private static List<Edge> path(Reached end) {
        ArrayDeque<Edge> path = new ArrayDeque<>();
        for (Reached at = end; at != null; at = at.by) {
            path.addFirst(at.edge);
        }
        return List.copyOf(path);
    }
}
