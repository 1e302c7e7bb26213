package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.DependencyGraph.NONE;

import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.anomaly.Inference.Run;
import dev.seaworthy.checker.time.StableSort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Searches for an order of the versions of each key that adds no cycle to the graph of a level. Not thread-safe.
 *
 * <p>It begins with the order that the recorded times suggest, which is nearly right for a real database. Wherever two
 * runs of a key overlap in the current order, it decides which comes first, and adds the edges that follow from that.
 * If both choices close a cycle, it reverses the latest decision with an edge on those cycles. All other decisions
 * stay, because most are about other times of the history. Each such combination of decisions is remembered and never
 * tried again, so the search is complete.
 */
final class VersionSearch {
    /** Decisions that cannot all hold, and the operations on the cycles that show it. */
    private record Conflict(Set<Decision> decisions, Set<Integer> operations) {
        Conflict() {
            this(new LinkedHashSet<>(), new TreeSet<>());
        }
    }

    /** That one run of a key precedes another. */
    private static final class Decision {
        final Run before;
        final Run after;

        /** The remembered ones that it is part of. */
        final List<Conflict> conflicts = new ArrayList<>(0);

        /** The numbers of its edges, without the end. The first is negative unless it holds. */
        int firstEdge = NONE;

        int endEdge;

        Decision(Run before, Run after) {
            this.before = before;
            this.after = after;
        }
    }

    private final LevelGraph level;
    private final DynamicOrder order;

    private final Map<RunNeighbors.Overlap, Decision> decisions = new LinkedHashMap<>();

    /** The decisions that hold. */
    private final TreeMap<Integer, Decision> byFirstEdge = new TreeMap<>();

    private final long visitedMax;
    private final BooleanSupplier isOver;
    private long steps;
    private Conflict refutation;

    /** @param level must have no cycle */
    VersionSearch(LevelGraph level, long visitedMax, BooleanSupplier isOver) {
        this.level = level;
        this.visitedMax = visitedMax;
        this.isOver = isOver;
        order = new DynamicOrder(level, orderByDeadline(level));
    }

    /** A transaction took effect before it completed, and before all that depends on it. */
    private static int[] orderByDeadline(LevelGraph level) {
        int[] sorted = level.sort();
        long[] deadlines = new long[level.vertices];
        for (int i = sorted.length - 1; i >= 0; i--) {
            int operation = level.operationOf(sorted[i]);
            boolean hasCompleted =
                    operation != NONE && level.graph.operations.get(operation).isOk();
            long deadline = hasCompleted ? level.graph.timeOf(operation) : Operation.NEVER;
            for (int at = level.outgoing.from(sorted[i]); at < level.outgoing.to(sorted[i]); at++) {
                deadline = Math.min(deadline, deadlines[level.target(level.outgoing.at(at))]);
            }
            deadlines[sorted[i]] = deadline;
        }
        StableSort.sort(sorted, sorted.length, deadlines, new int[sorted.length]);
        return sorted;
    }

    /** Returns the vertices in a valid order; null if there is none, or a limit was reached. */
    int[] run(List<List<Run>> runsByKey) {
        RunNeighbors neighbors = new RunNeighbors(runsByKey, level, order);
        while (neighbors.findOverlaps()) {
            steps += neighbors.size();
            for (RunNeighbors.Overlap pair = neighbors.nextOverlap(); pair != null; pair = neighbors.nextOverlap()) {
                // The current order may have drifted, so the recorded times choose what is tried first.
                boolean isReversed = timeOf(pair.before()) > timeOf(pair.after());
                if (!decide(isReversed ? pair.after() : pair.before(), isReversed ? pair.before() : pair.after())) {
                    return null;
                }
            }
        }
        return order.toArray();
    }

    private long timeOf(Run run) {
        return run.first() < 0 ? Long.MIN_VALUE : level.graph.timeOf(run.first());
    }

    long visited() {
        return steps + order.visited();
    }

    /** The operations that show that there is no order; empty unless the search has proven that. */
    Set<Integer> refutation() {
        return refutation == null ? Collections.emptySet() : refutation.operations();
    }

    /** Returns false if the search has ended. */
    private boolean decide(Run before, Run after) {
        Conflict conflict = add(before, after);
        conflict = conflict == null ? null : merge(conflict, addOpposite(before, after));
        while (conflict != null && !conflict.decisions().isEmpty() && !isSpent()) {
            for (Decision decision : conflict.decisions()) {
                decision.conflicts.add(conflict);
            }
            Decision latest = Collections.max(conflict.decisions(), Comparator.comparingInt(it -> it.firstEdge));
            byFirstEdge.remove(latest.firstEdge);
            order.remove(latest.firstEdge, latest.endEdge);
            latest.firstEdge = NONE;
            conflict = merge(conflict, addOpposite(latest.before, latest.after));
        }
        refutation = conflict != null && conflict.decisions().isEmpty() ? conflict : null;
        return conflict == null && !isSpent();
    }

    private Conflict addOpposite(Run one, Run other) {
        return add(other, one);
    }

    /** What rules out both orders of two runs, without the decision about them; null if the second conflict is. */
    private Conflict merge(Conflict first, Conflict second) {
        if (second == null) {
            return null;
        }
        Conflict both = new Conflict();
        for (Conflict one : List.of(first, second)) {
            steps += one.decisions().size() + one.operations().size();
            both.decisions().addAll(one.decisions());
            both.operations().addAll(one.operations());
        }
        both.decisions().removeIf(it -> it.firstEdge < 0);
        return both;
    }

    private boolean isSpent() {
        return visited() > visitedMax || isOver.getAsBoolean();
    }

    /** Adds a decision and its edges, and returns null. If that is impossible, adds nothing, and returns why. */
    private Conflict add(Run before, Run after) {
        if (after.first() < 0) {
            // Nothing precedes the initial version.
            return new Conflict();
        }
        Decision decision =
                decisions.computeIfAbsent(new RunNeighbors.Overlap(before, after), it -> new Decision(before, after));
        steps += 1 + decision.conflicts.size();
        Conflict conflict = decision.conflicts.stream()
                .filter(known -> known.decisions().stream().allMatch(it -> it.firstEdge >= 0 || it.equals(decision)))
                .findFirst()
                .orElse(null);
        int firstEdge = order.edges();
        if (conflict == null && before.last() >= 0) {
            conflict = add(level.commitOf(before.last()), after.first());
        }
        for (int i = 0; i < before.readers().size() && conflict == null; i++) {
            conflict = add(before.readers().get(i), level.commitOf(after.first()));
        }
        if (conflict == null) {
            decision.firstEdge = firstEdge;
            decision.endEdge = order.edges();
            byFirstEdge.put(firstEdge, decision);
        } else {
            order.remove(firstEdge, order.edges());
        }
        return conflict;
    }

    private Conflict add(int source, int target) {
        List<Integer> cycle = order.add(source, target);
        if (cycle.isEmpty()) {
            return null;
        }
        Conflict conflict = new Conflict();
        conflict.operations().add(level.operationOf(target));
        for (int edge : cycle) {
            conflict.operations().add(level.operationOf(order.targetOf(edge)));
            Map.Entry<Integer, Decision> owner = byFirstEdge.floorEntry(edge);
            if (owner != null && edge < owner.getValue().endEdge) {
                conflict.decisions().add(owner.getValue());
            }
        }
        conflict.operations().remove(NONE);
        return conflict;
    }
}
