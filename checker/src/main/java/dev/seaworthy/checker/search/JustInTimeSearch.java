package dev.seaworthy.checker.search;

import java.util.Arrays;

/**
 * Searches for an order of the operations that respects real time and the steps.
 *
 * <p>This is Wing and Gong's search with Lowe's memoization, in the variant that places operations just in time. The
 * search proceeds from completion to completion. Before each one, it places those of the operations under way that
 * must, or may as well, precede it. Only the operations under way distinguish configurations, however long the history
 * is; when nothing is under way, there is one configuration per state.
 *
 * <p>Three rules avoid useless attempts, in addition to those of {@link Candidates} and {@link VisitedConfigurations}.
 * Each preserves at least one linearization if there is any:
 *
 * <ul>
 *   <li>A read-only operation is placed as soon as it is possible: moving it to the front affects no other operation.
 *   <li>For a register, before a write is placed, all other writes under way whose values no operation can use are
 *       placed. They are overwritten unseen. The rule does not apply if some operation requires only that the value
 *       differs from a given one.
 *   <li>The search succeeds when all completing operations are placed; the others may never have taken effect.
 * </ul>
 *
 * <p>A search that stopped at a limit can be continued. Not thread-safe; an instance works on one problem.
 */
public final class JustInTimeSearch {
    /** How a run ended. */
    public enum End {
        /** An order was found. */
        FOUND,
        /** No order exists. */
        EXHAUSTED,
        /** The search entered as many configurations as allowed. */
        OUT_OF_VISITS,
        /** The states took more memory than allowed. */
        OUT_OF_MEMORY,
        /** The caller stopped the search. */
        INTERRUPTED
    }

    private static final int LIMIT_CHECK_INTERVAL = 16;
    private static final int FRAME = 4;
    /** In place of the next candidate, where the search has been in the same configuration before. */
    private static final int SEEN_BEFORE = Integer.MAX_VALUE;
    /** Memory of these arrays and the frontier per operation, slightly rounded up. */
    private static final int BYTES_PER_OPERATION = 48;

    private final TransitionFunction steps;
    private final RegisterSteps register;
    private final SearchLimits limits;
    private final long stepsMaxBytes;
    private final Frontier frontier;
    private final ValueDemand demand;
    private final Candidates candidates;
    private final VisitedConfigurations memo;
    private final PlacedUnknownCounts used = new PlacedUnknownCounts();
    private final PlacedUnknownCounts counted = new PlacedUnknownCounts();
    private final DeepestPoint deepest = new DeepestPoint();

    private int[] order;
    private int placed;
    private int state;
    /**
     * For each choice: the position, the state and the number of placed operations before it, and the rank of the next
     * alternative.
     */
    private int[] frames = new int[16 * FRAME];

    private int depth;
    private int nextCandidate;
    private boolean fresh = true;
    private long visited;

    /** A search that has not begun. */
    public JustInTimeSearch(SearchProblem problem, SearchLimits limits) {
        this(problem, limits, true);
    }

    /**
     * A search that has not begun.
     *
     * @param hasForesight whether the search backtracks as soon as some future operation has become impossible, rather
     *     than when it reaches that operation
     */
    JustInTimeSearch(SearchProblem problem, SearchLimits limits, boolean hasForesight) {
        this.limits = limits;
        steps = problem.steps();
        register = steps instanceof RegisterSteps ofRegister ? ofRegister : null;
        frontier = new Frontier(problem);
        demand = register == null ? null : new ValueDemand(problem, register, frontier);
        candidates = new Candidates(frontier, steps, register, demand, hasForesight);
        long memoryLeft = Math.max(0, limits.memoryMaxBytes() - memoryBytes(problem.size()));
        // The states of a register exist from the start; those of other models are created during the search.
        stepsMaxBytes = register == null ? memoryLeft / 2 : Long.MAX_VALUE;
        long memoMaxBytes = register == null ? memoryLeft / 2 : memoryLeft;
        memo = new VisitedConfigurations(frontier.open.length, problem.size(), limits.rememberedMax(), memoMaxBytes);
        order = new int[problem.size()];
        state = steps.initial();
        frontier.advance();
        settle();
    }

    /** The approximate memory of a search over this many operations before it remembers any configuration. */
    public static long memoryBytes(long operations) {
        return BYTES_PER_OPERATION * operations;
    }

    /**
     * Continues the search until the outcome is known, the total number of configurations entered reaches
     * {@code visitedMax}, or another limit is reached.
     */
    public End run(long visitedMax) {
        while (true) {
            if (fresh) {
                if (frontier.isDone()) {
                    return End.FOUND;
                }
                if (visited >= visitedMax) {
                    return End.OUT_OF_VISITS;
                }
                if (steps.memoryBytes() > stepsMaxBytes) {
                    return End.OUT_OF_MEMORY;
                }
                if (visited % LIMIT_CHECK_INTERVAL == LIMIT_CHECK_INTERVAL - 1
                        && limits.isOver().getAsBoolean()) {
                    return End.INTERRUPTED;
                }
                visited++;
                fresh = false;
                nextCandidate = 0;
                if (!memo.add(frontier.position(), state, frontier.placed, relevantUsed())) {
                    nextCandidate = SEEN_BEFORE;
                }
            }
            int candidate = nextCandidate == SEEN_BEFORE ? -1 : candidates.get(state, nextCandidate);
            if (candidate >= 0) {
                choose(candidate);
            } else {
                if (nextCandidate != SEEN_BEFORE) {
                    deepest.recordDeadEnd(frontier, steps, state, order, placed);
                }
                if (!turnBack()) {
                    return End.EXHAUSTED;
                }
            }
        }
    }

    private void choose(int operation) {
        if (frames.length < (depth + 1) * FRAME) {
            frames = Arrays.copyOf(frames, 2 * frames.length);
        }
        int frame = depth * FRAME;
        frames[frame] = frontier.position();
        frames[frame + 1] = state;
        frames[frame + 2] = placed;
        frames[frame + 3] = nextCandidate + 1;
        depth++;
        int kind = frontier.kind(operation);
        if (register != null && register.isBlind(kind) && !register.hasDiffers()) {
            hideDeadWrites(operation);
        }
        place(operation);
        state = steps.step(state, kind);
        settle();
        fresh = true;
    }

    private void hideDeadWrites(int write) {
        for (int word = 0; word < frontier.open.length; word++) {
            long bits = frontier.open[word] & ~frontier.placed[word];
            while (bits != 0) {
                int other = frontier.at(Long.SIZE * word + Long.numberOfTrailingZeros(bits));
                int kind = frontier.kind(other);
                if (other != write && register.isBlind(kind) && demand.isDead(register.leave(kind))) {
                    place(other);
                }
                bits &= bits - 1;
            }
        }
    }

    /**
     * Places all possible read-only operations and advances past placed completions, until neither changes anything.
     */
    private void settle() {
        int before;
        do {
            before = state;
            for (int word = 0; word < frontier.open.length; word++) {
                long bits = frontier.open[word] & ~frontier.placed[word];
                while (bits != 0) {
                    int operation = frontier.at(Long.SIZE * word + Long.numberOfTrailingZeros(bits));
                    int kind = frontier.kind(operation);
                    int next = steps.isReadOnly(kind) ? steps.step(state, kind) : TransitionFunction.IMPOSSIBLE;
                    if (next != TransitionFunction.IMPOSSIBLE) {
                        place(operation);
                        state = next;
                    }
                    bits &= bits - 1;
                }
            }
        } while (state != before || frontier.advance());
    }

    private void place(int operation) {
        order[placed++] = operation;
        frontier.place(operation);
        if (demand != null) {
            demand.place(operation);
        }
        if (frontier.isUnknown(operation)) {
            used.increment(frontier.kind(operation));
        }
    }

    private boolean turnBack() {
        if (depth == 0) {
            return false;
        }
        depth--;
        int frame = depth * FRAME;
        frontier.retreat(frames[frame]);
        state = frames[frame + 1];
        while (placed > frames[frame + 2]) {
            int operation = order[--placed];
            frontier.takeBack(operation);
            if (demand != null) {
                demand.takeBack(operation);
            }
            if (frontier.isUnknown(operation)) {
                used.decrement(frontier.kind(operation));
            }
        }
        nextCandidate = frames[frame + 3];
        return true;
    }

    /**
     * How many operations of unknown outcome were placed by kind; for a register, without kinds whose value no
     * operation can use any more.
     */
    private PlacedUnknownCounts relevantUsed() {
        if (register == null || register.hasDiffers() || used.size() == 0) {
            return used;
        }
        counted.clear();
        for (int i = 0; i < used.size(); i++) {
            if (!demand.isDead(register.leave(used.kind(i)))) {
                counted.append(used.kind(i), (int) used.get(i));
            }
        }
        return counted;
    }

    public long visited() {
        return visited;
    }

    /** Whether some configurations could not be remembered. */
    public boolean isMemoryFull() {
        return memo.isFull();
    }

    /** The operations in the order found; valid after FOUND. */
    public int[] order() {
        return Arrays.copyOf(order, placed);
    }

    /** The latest point in time at which the search had to backtrack. */
    public DeepestPoint deepest() {
        return deepest;
    }
}
