package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.DependencyGraph.NONE;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * A topological order of a graph to which edges are added, by the algorithm of Pearce and Kelly. Removing an edge
 * leaves the order valid. Not thread-safe.
 */
final class DynamicOrder {
    private static final int FORWARD = 0;
    private static final int BACKWARD = 1;

    private final int[] places;

    /** By direction and vertex, its newest edge. */
    private final int[][] newest;

    /** By direction and edge, the next older edge of the same vertex. */
    private final int[][] older = {new int[16], new int[16]};

    /** By direction and edge, the vertex to which it leads. */
    private final int[][] ends = {new int[16], new int[16]};

    private final BitSet removed = new BitSet();
    private final ArrayDeque<Integer> moved = new ArrayDeque<>();
    private final int[] reachedBy;
    private final int[] reachedIn;
    private int searches;
    private int edges;
    private long visited;

    /** @param order all vertices of the graph, in a topological order */
    DynamicOrder(LevelGraph graph, int[] order) {
        places = new int[order.length];
        for (int place = 0; place < order.length; place++) {
            places[order[place]] = place;
        }
        newest = new int[2][order.length];
        Arrays.fill(newest[FORWARD], NONE);
        Arrays.fill(newest[BACKWARD], NONE);
        reachedBy = new int[order.length];
        reachedIn = new int[order.length];
        for (int at = 0; at < graph.outgoing.from(graph.vertices); at++) {
            link(graph.source(graph.outgoing.at(at)), graph.target(graph.outgoing.at(at)));
        }
    }

    int placeOf(int vertex) {
        return places[vertex];
    }

    /** The number that the next edge will have. */
    int edges() {
        return edges;
    }

    int targetOf(int edge) {
        return ends[FORWARD][edge];
    }

    /** How many vertices its searches have entered. */
    long visited() {
        return visited;
    }

    /** Adds an edge between two vertices, and returns nothing. If it would close a cycle, returns the other edges. */
    List<Integer> add(int source, int target) {
        if (places[source] > places[target]) {
            List<Integer> later = reach(FORWARD, target, source);
            if (reachedIn[source] == searches) {
                List<Integer> path = new ArrayList<>();
                for (int vertex = source; vertex != target; vertex = ends[BACKWARD][reachedBy[vertex]]) {
                    path.add(reachedBy[vertex]);
                }
                return List.copyOf(path);
            }
            reorder(reach(BACKWARD, source, target), later);
        }
        link(source, target);
        return List.of();
    }

    private void link(int source, int target) {
        link(FORWARD, source, target);
        link(BACKWARD, target, source);
        edges++;
    }

    private void link(int direction, int from, int to) {
        if (edges == ends[direction].length) {
            ends[direction] = Arrays.copyOf(ends[direction], 2 * edges);
            older[direction] = Arrays.copyOf(older[direction], 2 * edges);
        }
        ends[direction][edges] = to;
        older[direction][edges] = newest[direction][from];
        newest[direction][from] = edges;
    }

    /** The vertices that one leads to, as far as the place of another. Ends early if it reaches that other one. */
    private List<Integer> reach(int direction, int from, int limit) {
        List<Integer> reached = new ArrayList<>(List.of(from));
        reachedIn[from] = ++searches;
        for (int i = 0; i < reached.size() && reachedIn[limit] != searches; i++, visited++) {
            for (int edge = newest[direction][reached.get(i)]; edge != NONE; edge = older[direction][edge]) {
                int next = ends[direction][edge];
                boolean isBetween =
                        direction == FORWARD ? places[next] <= places[limit] : places[next] >= places[limit];
                if (isBetween && !removed.get(edge) && reachedIn[next] != searches) {
                    reachedIn[next] = searches;
                    reachedBy[next] = edge;
                    reached.add(next);
                }
            }
        }
        return reached;
    }

    /** Gives two groups of vertices the places that they have together, so that one precedes the other. */
    private void reorder(List<Integer> earlier, List<Integer> later) {
        earlier.sort(Comparator.comparingInt(this::placeOf));
        later.sort(Comparator.comparingInt(this::placeOf));
        earlier.addAll(later);
        moved.addAll(earlier);
        int[] free = earlier.stream().mapToInt(this::placeOf).sorted().toArray();
        for (int i = 0; i < free.length; i++) {
            places[earlier.get(i)] = free[i];
        }
    }

    /** Passes on the vertices that have moved since the last call. */
    void drainMoved(IntConsumer receiver) {
        while (!moved.isEmpty()) {
            receiver.accept(moved.remove());
        }
    }

    /** Removes the edges with these numbers, of which the last is excluded. */
    void remove(int from, int to) {
        removed.set(from, to);
    }

    /** All vertices, in the current order. */
    int[] toArray() {
        int[] order = new int[places.length];
        for (int vertex = 0; vertex < places.length; vertex++) {
            order[places[vertex]] = vertex;
        }
        return order;
    }
}
