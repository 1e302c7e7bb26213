package dev.seaworthy.checker.search;

import dev.seaworthy.checker.time.Intervals;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Proves that a few operations on a register contradict each other, whatever came before them.
 *
 * <p>The proof considers a window of time that ends where a search got stuck. Operations within the window must be
 * placed. Writes that began before it or complete after it may take effect outside it and become optional; reads of
 * that sort prove nothing and are omitted. If the remaining operations have no order from any state of the register,
 * neither has the whole history, because each of these changes can only make an order easier to find.
 */
public final class WindowRefutation {
    private static final int COMPLETIONS_MIN = 8;
    private static final int COMPLETIONS_MAX = 1 << 9;
    private static final long VISITS_MIN = 2_000;
    private static final long VISITS_PER_COMPLETION = 16;
    private static final int NONE = RegisterSteps.NONE;

    private final SearchProblem problem;
    private final Intervals intervals;
    private final RegisterSteps steps;
    private final SearchLimits limits;
    private final int completionsMin;
    private long visited;
    private int positionTried = -1;
    private int[] contradiction = new int[0];

    /** For a problem whose steps are {@link RegisterSteps}. */
    public WindowRefutation(SearchProblem problem, SearchLimits limits) {
        this(problem, limits, COMPLETIONS_MIN);
    }

    /** Starts with windows of this many completions. */
    WindowRefutation(SearchProblem problem, SearchLimits limits, int completionsMin) {
        this.completionsMin = completionsMin;
        this.problem = problem;
        this.limits = limits;
        intervals = problem.intervals();
        steps = (RegisterSteps) problem.steps();
    }

    /**
     * Tries windows that end with the completion of this rank, small ones first. Returns true if one has no order.
     *
     * @param visitsMax how many configurations it may enter
     */
    public boolean refutes(int position, long visitsMax) {
        if (position < 0 || position == positionTried) {
            return false;
        }
        positionTried = position;
        long visitedMax = visited + visitsMax;
        int cut = position;
        int completions = 1;
        for (int size = completionsMin; size <= COMPLETIONS_MAX; size *= 2) {
            while (cut > 0 && completions < size) {
                cut--;
                completions += intervals.event(cut) < 0 ? 1 : 0;
            }
            if (isContradiction(cut, position, VISITS_MIN + VISITS_PER_COMPLETION * size, visitedMax)) {
                return true;
            }
            if (cut == 0) {
                return false;
            }
        }
        return false;
    }

    /** The operations that completed within the window that had no order. */
    public int[] contradiction() {
        return contradiction;
    }

    /** How many configurations were entered for all windows. */
    public long visited() {
        return visited;
    }

    private boolean isContradiction(int cut, int position, long visitsMax, long visitedMax) {
        Selection selection = new Selection(cut, position);
        SearchProblem window = selection.problem(selection.values.size());
        for (int start = 0; start <= selection.values.size(); start++) {
            RegisterSteps from = ((RegisterSteps) window.steps()).startingWith(start);
            SearchProblem fromHere = new SearchProblem(window.intervals(), window.kinds(), from);
            JustInTimeSearch search = new JustInTimeSearch(fromHere, limits);
            JustInTimeSearch.End end = search.run(Math.min(visitsMax, visitedMax - visited));
            visited += search.visited();
            if (end != JustInTimeSearch.End.EXHAUSTED) {
                return false;
            }
        }
        contradiction = selection.required();
        return true;
    }

    /**
     * The operations of one window. Values are renumbered; the number after the last one stands for all other values.
     */
    private final class Selection {
        private final int cut;
        private final int position;
        private final int[] chosen;
        private final TreeMap<Integer, Integer> values = new TreeMap<>();
        private final TreeMap<Integer, Integer> wanted = new TreeMap<>();
        private boolean someDiffer;

        Selection(int cut, int position) {
            this.cut = cut;
            this.position = position;
            for (int rank = cut; rank <= position; rank++) {
                if (intervals.event(rank) < 0) {
                    noteRequired(~intervals.event(rank));
                }
            }
            boolean grown = !someDiffer;
            while (grown) {
                grown = false;
                for (int i = 0; i < problem.size() && intervals.invocation(i) < position; i++) {
                    grown |= isOptional(i) && wantOnwards(problem.kinds()[i]);
                }
            }
            chosen = IntStream.range(0, problem.size())
                    .takeWhile(i -> intervals.invocation(i) < position)
                    .filter(this::isChosen)
                    .toArray();
            for (int operation : chosen) {
                int kind = problem.kinds()[operation];
                for (int value : new int[] {steps.need(kind), steps.leave(kind), steps.differ(kind)}) {
                    if (value != NONE) {
                        values.putIfAbsent(value, values.size());
                    }
                }
            }
        }

        private boolean isChosen(int operation) {
            int leave = steps.leave(problem.kinds()[operation]);
            return isRequired(operation) || isOptional(operation) && (someDiffer || wanted.containsKey(leave));
        }

        private boolean isRequired(int operation) {
            return intervals.invocation(operation) >= cut && intervals.completion(operation) <= position;
        }

        private boolean isOptional(int operation) {
            return !isRequired(operation)
                    && intervals.completion(operation) >= cut
                    && !steps.isReadOnly(problem.kinds()[operation]);
        }

        private void noteRequired(int operation) {
            int kind = problem.kinds()[operation];
            if (isRequired(operation)) {
                someDiffer |= steps.differ(kind) != NONE;
                if (steps.need(kind) != NONE) {
                    wanted.putIfAbsent(steps.need(kind), 0);
                }
            }
        }

        /**
         * If an optional operation of this kind leaves a wanted value, the value it needs is wanted as well. Returns
         * true if that value was not wanted before.
         */
        private boolean wantOnwards(int kind) {
            return wanted.containsKey(steps.leave(kind))
                    && steps.need(kind) != NONE
                    && wanted.putIfAbsent(steps.need(kind), 0) == null;
        }

        private int local(int value) {
            return value == NONE ? NONE : values.get(value);
        }

        SearchProblem problem(int others) {
            long[] invokedAt = new long[chosen.length];
            long[] completedAt = new long[chosen.length];
            int[] kinds = new int[chosen.length];
            RegisterSteps local = new RegisterSteps(others + 1, others);
            TreeMap<Integer, Integer> localKinds = new TreeMap<>();
            for (int i = 0; i < chosen.length; i++) {
                int kind = problem.kinds()[chosen[i]];
                kinds[i] = localKinds.computeIfAbsent(
                        kind, it -> local.add(local(steps.need(it)), local(steps.leave(it)), local(steps.differ(it))));
                invokedAt[i] = intervals.invocation(chosen[i]);
                completedAt[i] = isRequired(chosen[i]) ? intervals.completion(chosen[i]) : Intervals.NEVER_TIME;
            }
            return new SearchProblem(new Intervals(invokedAt, completedAt), kinds, local);
        }

        int[] required() {
            return IntStream.of(chosen).filter(this::isRequired).toArray();
        }
    }
}
