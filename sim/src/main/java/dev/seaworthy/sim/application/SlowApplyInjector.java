package dev.seaworthy.sim.application;

import dev.seaworthy.engine.host.WorkBudget;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import java.util.function.BooleanSupplier;

/**
 * The turns of a state machine that is slow now and then: the replica applies or answers only a few operations, and has
 * to hear the network before it goes on with the rest. Not thread safe.
 */
public final class SlowApplyInjector implements WorkBudget {
    private static final int SLOW = 0;
    private static final int MOST = 1;
    private static final int REST = 2;
    private static final int OPERATIONS_MAX = 4;
    private static final long REST_NANOS_MAX = 1_000_000;

    private final KeyedRandom draws;
    private final int node;
    private final int slowPpm;
    private final BooleanSupplier isInStep;
    private long appliedIndex;
    private int most;
    private boolean interrupted;

    /**
     * @param slowPpm how many turns are slow, in parts per million
     * @param isInStep whether a slow step of a large command has yet to end
     */
    public SlowApplyInjector(int node, int slowPpm, KeyedRandom draws, BooleanSupplier isInStep) {
        this.isInStep = isInStep;
        this.node = node;
        this.slowPpm = slowPpm;
        this.draws = draws;
    }

    /** Begins the turn of a replica that has applied the log up to this index, which determines how slow it is. */
    public WorkBudget begin(long applied) {
        appliedIndex = applied;
        interrupted = false;
        most = slowPpm > 0 && draws.chance(slowPpm, RandomStream.PACE, node, applied, SLOW)
                ? 1 + (int) draws.below(OPERATIONS_MAX, RandomStream.PACE, node, applied, MOST)
                : Integer.MAX_VALUE;
        return this;
    }

    /** How long the last turn kept the replica busy, in nanoseconds; 0 if it left nothing for the next one. */
    public long busyNanos() {
        return interrupted ? 1 + draws.below(REST_NANOS_MAX, RandomStream.PACE, node, appliedIndex, REST) : 0;
    }

    @Override
    public boolean mayApply(int done) {
        return mayContinue(done) && !isInStep.getAsBoolean();
    }

    @Override
    public boolean mayAnswer(int done) {
        return mayContinue(done);
    }

    private boolean mayContinue(int done) {
        interrupted |= done >= most;
        return done < most;
    }
}
