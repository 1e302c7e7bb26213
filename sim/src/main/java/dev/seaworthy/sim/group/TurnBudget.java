package dev.seaworthy.sim.group;

import dev.seaworthy.engine.group.HostBudget;
import dev.seaworthy.sim.group.scenario.HostSpec;

/** Limits the runs of a host by counts, and by the time for which slow state machines have blocked its thread. */
final class TurnBudget implements HostBudget {
    private final HostSpec spec;
    private long spentNanos;

    TurnBudget(HostSpec spec) {
        this.spec = spec;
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
        return done == 0 || done < spec.groupsPerRunMax() && spentNanos == 0;
    }

    @Override
    public boolean mayApply(int done) {
        return done == 0 || done < spec.appliesPerTurnMax() && spentNanos == 0;
    }

    @Override
    public boolean mayAnswer(int done) {
        return done < spec.appliesPerTurnMax();
    }
}
