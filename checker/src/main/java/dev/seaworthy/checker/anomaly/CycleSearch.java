package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.DependencyGraph.NONE;

import dev.seaworthy.checker.Dependency.Kind;
import dev.seaworthy.checker.time.StableSort;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds short cycles that share no transaction, in the graph of one level. Not thread-safe.
 *
 * <p>It finds a cycle whenever there is one. The search for further ones in the same component is limited, so that the
 * time stays linear.
 */
final class CycleSearch {
    /** How many edges of a cycle are tried as the start of a shorter one. */
    private static final int RETRIES_MAX = 16;

    private static final int EDGES_PER_SEARCH = 2_000;
    private static final int VISITS_PER_EDGE = 8;

    private final LevelGraph level;
    private final DependencyGraph graph;

    /** The operations that are left out, or on a cycle already. */
    private final BitSet used;

    private final int[] components;
    private final int[] reachedBy;
    private final int[] reachedIn;
    private int searches;
    private long visitsLeft;

    CycleSearch(LevelGraph level, BitSet leftOut) {
        this.level = level;
        used = (BitSet) leftOut.clone();
        graph = level.graph;
        components = level.components(this::isUsed);
        reachedBy = new int[level.vertices];
        reachedIn = new int[level.vertices];
        visitsLeft = (long) VISITS_PER_EDGE * level.edges + (long) EDGES_PER_SEARCH * EDGES_PER_SEARCH / 10;
    }

    private boolean isUsed(int vertex) {
        return level.operationOf(vertex) != NONE && used.get(level.operationOf(vertex));
    }

    /** Each cycle as the edges that leave its operations, in order. */
    List<List<Integer>> find(int cyclesMax) {
        List<List<Integer>> cycles = new ArrayList<>();
        BitSet searched = new BitSet();
        for (int edge : backwardEdges()) {
            int component = components[level.source(edge)];
            if (cycles.size() == cyclesMax || isUsed(level.source(edge)) || isUsed(level.target(edge))) {
                continue;
            }
            List<Integer> cycle = cycleThrough(edge, !searched.get(component));
            searched.set(component);
            for (int other : cycle.subList(0, Math.min(cycle.size(), RETRIES_MAX))) {
                List<Integer> shorter =
                        cycle.size() == 2 || other == edge ? cycle : cycleThrough(other, cycles.isEmpty());
                cycle = !shorter.isEmpty() && shorter.size() < cycle.size() ? shorter : cycle;
            }
            if (!cycle.isEmpty()) {
                cycles.add(cycle);
                cycle.forEach(it -> used.set(graph.sources[it]));
            }
        }
        return cycles;
    }

    /** Every cycle has an edge that does not lead forward in time. Those that lead back the furthest come first. */
    private int[] backwardEdges() {
        int[] edges = IntStream.range(0, level.outgoing.from(level.vertices))
                .map(level.outgoing::at)
                .filter(it -> components[level.source(it)] == components[level.target(it)])
                .filter(it -> leavesOperation(it) && graph.kinds[it] != Kind.REALTIME && advanceOf(it) <= 0)
                .toArray();
        long[] advances = Arrays.stream(edges).mapToLong(this::advanceOf).toArray();
        return Arrays.stream(StableSort.orderOf(advances)).map(it -> edges[it]).toArray();
    }

    private boolean leavesOperation(int edge) {
        return edge < graph.edges && graph.sources[edge] < graph.operations.size();
    }

    /** What follows a junction is not known here. */
    private long advanceOf(int edge) {
        if (graph.targets[edge] >= graph.operations.size()) {
            return 0;
        }
        // As a double, the difference cannot overflow.
        return (long) ((double) graph.timeOf(graph.targets[edge]) - graph.timeOf(graph.sources[edge]));
    }

    /** A breadth-first search in which only further operations count as steps. Empty if it finds no cycle. */
    private List<Integer> cycleThrough(int first, boolean isUnlimited) {
        int goal = level.source(first);
        long visitsMax = isUnlimited ? Long.MAX_VALUE : Math.min(EDGES_PER_SEARCH, visitsLeft);
        long visits = 0;
        ArrayDeque<Integer> queue = new ArrayDeque<>();
        searches++;
        reach(first, queue);
        while (reachedIn[goal] != searches && !queue.isEmpty() && visits < visitsMax) {
            int vertex = queue.remove();
            for (int at = level.outgoing.to(vertex) - 1; at >= level.outgoing.from(vertex); at--, visits++) {
                int target = level.target(level.outgoing.at(at));
                if (reachedIn[target] != searches && components[target] == components[goal] && !isUsed(target)) {
                    reach(level.outgoing.at(at), queue);
                }
            }
        }
        visitsLeft -= isUnlimited ? 0 : visits;
        return reachedIn[goal] == searches ? withoutRepetition(pathFrom(first)) : List.of();
    }

    private void reach(int edge, ArrayDeque<Integer> queue) {
        int target = level.target(edge);
        reachedIn[target] = searches;
        reachedBy[target] = edge;
        if (edge < graph.edges && level.operationOf(target) != NONE) {
            queue.addLast(target);
        } else {
            queue.addFirst(target);
        }
    }

    private List<Integer> pathFrom(int first) {
        List<Integer> cycle = new ArrayList<>();
        int edge = first;
        do {
            edge = reachedBy[level.source(edge)];
            if (leavesOperation(edge)) {
                cycle.add(edge);
            }
        } while (edge != first);
        Collections.reverse(cycle);
        return cycle;
    }

    /**
     * A cycle may pass the start of a transaction and its commit apart. Its part from the commit on is a cycle, too.
     */
    private List<Integer> withoutRepetition(List<Integer> cycle) {
        Map<Integer, Integer> places = new LinkedHashMap<>();
        for (int place = 0; place < cycle.size(); place++) {
            Integer earlier = places.put(graph.sources[cycle.get(place)], place);
            if (earlier != null) {
                List<Integer> between = cycle.subList(earlier, place);
                if (graph.kinds[cycle.get(earlier)] != Kind.RW) {
                    return between;
                }
                between.clear();
                return withoutRepetition(cycle);
            }
        }
        return cycle;
    }
}
