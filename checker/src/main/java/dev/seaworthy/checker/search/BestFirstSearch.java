package dev.seaworthy.checker.search;

import dev.seaworthy.checker.time.Intervals;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * Looks for an order in which few operations of unknown outcome take effect. Not thread-safe.
 *
 * <p>In a counter or a bank, such an operation can hide almost any wrong choice. A depth-first search therefore uses
 * them up, and then has to try all their combinations. This search continues from the configuration that has come the
 * furthest, less a penalty for each of them that it has placed. It only finds orders: refuting is left to the other.
 */
public final class BestFirstSearch {
    /** In events. An operation of unknown outcome is placed only if this many could not be passed without it. */
    private static final int PENALTY = 40;

    /** Many selections of operations have the same sum. Only the first few, which are the smallest, are continued. */
    private static final int WAYS_PER_POINT_MAX = 2;

    private static final int BYTES_PER_CONFIGURATION = 300;
    private static final int LIMIT_CHECK_INTERVAL = 1 << 10;

    /**
     * @param position the rank of the first completion of an unplaced operation
     * @param pending the completing operations that are invoked and not placed, ascending
     */
    private record Point(int position, int state, List<Integer> pending) {}

    /**
     * @param operation the one that it has placed after those of its parent
     * @param unknown the operations of unknown outcome that are placed, ascending
     */
    private record Configuration(Configuration parent, int operation, Point point, int[] unknown) {}

    /** The operations of one sort that may follow in a configuration. */
    private record Choice(Configuration from, boolean ofUnknown, int merit, long number) {}

    private final SearchProblem problem;
    private final Intervals intervals;
    private final SearchLimits limits;
    private final IntGroups unknownByKind;
    private final int[] unknownKinds;
    private final Map<Point, List<int[]>> seen = new LinkedHashMap<>();
    private final PriorityQueue<Choice> choices = new PriorityQueue<>(Comparator.comparingInt(Choice::merit)
            .thenComparingLong(Choice::number)
            .reversed());
    private long visited;
    private long remembered;
    private Configuration found;

    /** A search that has not begun. */
    public BestFirstSearch(SearchProblem problem, SearchLimits limits) {
        this.problem = problem;
        this.limits = limits;
        intervals = problem.intervals();
        int kinds = problem.steps().kinds();
        unknownByKind = new IntGroups(problem.size(), kinds, it -> intervals.completes(it) ? -1 : problem.kinds()[it]);
        unknownKinds = IntStream.range(0, kinds)
                .filter(it -> unknownByKind.size(it) > 0)
                .toArray();
    }

    /** The operations in a valid order; empty if it has found none. */
    public Optional<int[]> run(long visitedMax) {
        enter(null, -1, advance(0, problem.steps().initial(), new ArrayList<>()), new int[0]);
        for (long round = 1; found == null && !choices.isEmpty() && visited < visitedMax && hasMemory(); round++) {
            if (round % LIMIT_CHECK_INTERVAL == 0 && limits.isOver().getAsBoolean()) {
                break;
            }
            Choice choice = choices.remove();
            if (choice.ofUnknown()) {
                placeUnknown(choice.from());
            } else {
                placePending(choice.from());
            }
        }
        ArrayDeque<Integer> order = new ArrayDeque<>();
        for (Configuration at = found; at != null && at.parent() != null; at = at.parent()) {
            order.addFirst(at.operation());
        }
        return Optional.ofNullable(found)
                .map(it -> order.stream().mapToInt(Integer::intValue).toArray());
    }

    /** How many configurations were entered. */
    public long visited() {
        return visited;
    }

    private boolean hasMemory() {
        return remembered < limits.rememberedMax()
                && remembered * BYTES_PER_CONFIGURATION + problem.steps().memoryBytes() < limits.memoryMaxBytes();
    }

    private void placePending(Configuration from) {
        for (int operation : from.point().pending()) {
            // As in the other search, a read-only operation is placed as soon as it is possible.
            if (problem.steps().isReadOnly(problem.kinds()[operation]) && place(from, operation, from.unknown())) {
                return;
            }
        }
        for (int operation : from.point().pending()) {
            place(from, operation, from.unknown());
        }
        int unknown = from.unknown().length + 1;
        choices.add(new Choice(from, true, from.point().position() - PENALTY * unknown, visited));
    }

    /** Of several operations of one kind, the first that is not placed stands for all. */
    private void placeUnknown(Configuration from) {
        for (int kind : unknownKinds) {
            int at = unknownByKind.from(kind);
            while (at < unknownByKind.to(kind) && Arrays.binarySearch(from.unknown(), unknownByKind.at(at)) >= 0) {
                at++;
            }
            if (at < unknownByKind.to(kind)
                    && intervals.invocation(unknownByKind.at(at)) < from.point().position()) {
                int[] unknown = Arrays.copyOf(from.unknown(), from.unknown().length + 1);
                unknown[unknown.length - 1] = unknownByKind.at(at);
                Arrays.sort(unknown);
                place(from, unknownByKind.at(at), unknown);
            }
        }
    }

    /** Returns whether the step is possible. */
    private boolean place(Configuration from, int operation, int[] unknown) {
        int state = problem.steps().step(from.point().state(), problem.kinds()[operation]);
        if (state != TransitionFunction.IMPOSSIBLE) {
            List<Integer> pending = new ArrayList<>(from.point().pending());
            pending.remove(Integer.valueOf(operation));
            enter(from, operation, advance(from.point().position(), state, pending), unknown);
        }
        return state != TransitionFunction.IMPOSSIBLE;
    }

    private Point advance(int from, int state, List<Integer> pending) {
        int position = from;
        for (; position < intervals.events(); position++) {
            int event = intervals.event(position);
            if (event < 0 && pending.contains(~event)) {
                break;
            } else if (event >= 0 && intervals.completes(event)) {
                pending.add(event);
            }
        }
        return new Point(position, state, pending);
    }

    private void enter(Configuration parent, int operation, Point point, int[] unknown) {
        visited++;
        List<int[]> others = seen.computeIfAbsent(point, it -> new ArrayList<>(1));
        if (others.size() == WAYS_PER_POINT_MAX || others.stream().anyMatch(it -> includes(unknown, it))) {
            return;
        }
        others.add(unknown);
        remembered++;
        Configuration configuration = new Configuration(parent, operation, point, unknown);
        found = point.position() == intervals.events() ? configuration : found;
        choices.add(new Choice(configuration, false, point.position() - PENALTY * unknown.length, visited));
    }

    private static boolean includes(int[] all, int[] some) {
        int matched = 0;
        for (int i = 0; i < all.length && matched < some.length && all[i] <= some[matched]; i++) {
            matched += all[i] == some[matched] ? 1 : 0;
        }
        return matched == some.length;
    }
}
