package dev.seaworthy.sim.group;

import dev.seaworthy.engine.group.HostBudget;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.world.HostSettings;

/** Limits the runs of a host by counts, and by the time for which slow state machines have blocked its thread. */
final class TurnBudget implements HostBudget {
    /** Real turns are timed, so the replay of a log is sliced differently each time. */
    private static final int EARLY_END_PERCENT = 20;

    private final HostSettings spec;
    private final DrawSequence draws;
    private long spentNanos;

    TurnBudget(HostSettings spec, DrawSequence draws) {
        this.spec = spec;
        this.draws = draws;
    }

    void spend(long nanos) {
        spentNanos += nanos;
    }

    /** Returns how long the run that has just ended has taken. */
    long takeSpentNanos() {
        long nanos = spentNanos;
        spentNanos = 0;
        return nanos;
    }

    @Override
    public boolean mayRunGroup(int done) {
        return done == 0 || done < spec.hosts().groupsPerRunMax() && spentNanos == 0;
    }

    @Override
    public boolean mayApply(int done) {
        return done == 0
                || done < spec.hosts().appliesPerTurnMax() && spentNanos == 0 && !draws.percent(EARLY_END_PERCENT);
    }

    @Override
    public boolean mayAnswer(int done) {
        return done < spec.hosts().appliesPerTurnMax();
    }
}
