package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.DependencyGraph.NONE;

import dev.seaworthy.checker.Dependency;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.search.IntGroups;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The dependencies that one isolation level must respect, as a graph in which every cycle is a violation. Immutable.
 *
 * <p>Snapshot isolation allows a cycle with two anti-dependencies in a row. For it, a transaction therefore has two
 * vertices, its start and its commit. An anti-dependency leads from a start to a commit, and any other dependency from
 * a commit to a start. The edges from the starts to their own commits follow those of the dependency graph.
 */
final class LevelGraph {
    final DependencyGraph graph;
    final int vertices;
    final int edges;
    final IntGroups outgoing;

    /** What is added to the number of an operation for its commit. */
    private final int commitOffset;

    LevelGraph(DependencyGraph graph, IsolationLevel level) {
        this.graph = graph;
        int commits = level == IsolationLevel.SNAPSHOT_ISOLATION ? graph.operations.size() : 0;
        commitOffset = commits == 0 ? 0 : graph.nodes;
        vertices = graph.nodes + commits;
        edges = graph.edges + commits;
        outgoing = new IntGroups(
                edges,
                vertices,
                edge -> edge >= graph.edges || level.includes(graph.levels[edge]) ? source(edge) : NONE);
    }

    /** The vertex of a start has the number of its operation. */
    int commitOf(int operation) {
        return commitOffset + operation;
    }

    /** The operation of a start or a commit; {@link DependencyGraph#NONE} for a junction. */
    int operationOf(int vertex) {
        return vertex < graph.operations.size() ? vertex : vertex < graph.nodes ? NONE : vertex - graph.nodes;
    }

    int source(int edge) {
        return edge >= graph.edges ? edge - graph.edges : vertex(graph.sources[edge], !isAntiDependency(edge));
    }

    int target(int edge) {
        return edge >= graph.edges ? commitOf(edge - graph.edges) : vertex(graph.targets[edge], isAntiDependency(edge));
    }

    private boolean isAntiDependency(int edge) {
        return graph.kinds[edge] == Dependency.Kind.RW;
    }

    private int vertex(int node, boolean isCommit) {
        return isCommit && node < graph.operations.size() ? commitOf(node) : node;
    }

    /** The vertices in an order that respects all edges; null if there is a cycle. */
    int[] sort() {
        int[] waiting = new int[vertices];
        for (int at = 0; at < outgoing.from(vertices); at++) {
            waiting[target(outgoing.at(at))]++;
        }
        int[] order = new int[vertices];
        int count = 0;
        for (int vertex = 0; vertex < vertices; vertex++) {
            if (waiting[vertex] == 0) {
                order[count++] = vertex;
            }
        }
        for (int next = 0; next < count; next++) {
            for (int at = outgoing.from(order[next]); at < outgoing.to(order[next]); at++) {
                int target = target(outgoing.at(at));
                if (--waiting[target] == 0) {
                    order[count++] = target;
                }
            }
        }
        return count < vertices ? null : order;
    }

    /**
     * By vertex, a number that only those of one strongly connected component share. This is Tarjan's algorithm.
     *
     * @param isLeftOut selects vertices that are components of their own
     */
    int[] components(IntPredicate isLeftOut) {
        int[] component = new int[vertices];
        Arrays.setAll(component, vertex -> isLeftOut.test(vertex) ? vertex : NONE);
        int[] number = new int[vertices];
        int[] lowest = new int[vertices];
        int[] nextEdge = new int[vertices];
        int[] path = new int[vertices];
        int[] open = new int[vertices];
        int opened = 0;
        int numbered = 0;
        for (int root = 0; root < vertices; root++) {
            path[0] = root;
            for (int depth = component[root] == NONE ? 0 : NONE; depth >= 0; ) {
                int vertex = path[depth];
                if (number[vertex] == 0) {
                    number[vertex] = ++numbered;
                    lowest[vertex] = numbered;
                    open[opened++] = vertex;
                }
                if (nextEdge[vertex] == outgoing.size(vertex)) {
                    while (lowest[vertex] == number[vertex] && component[vertex] == NONE) {
                        component[open[--opened]] = vertex;
                    }
                    depth--;
                    continue;
                }
                int target = target(outgoing.at(outgoing.from(vertex) + nextEdge[vertex]));
                if (component[target] == NONE && number[target] == 0) {
                    path[++depth] = target;
                    continue;
                }
                if (component[target] == NONE) {
                    lowest[vertex] = Math.min(lowest[vertex], lowest[target]);
                }
                nextEdge[vertex]++;
            }
        }
        return component;
    }
}
