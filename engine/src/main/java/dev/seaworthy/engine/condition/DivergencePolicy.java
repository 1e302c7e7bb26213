package dev.seaworthy.engine.condition;

/** What a replica does when it differs from a majority of the voters. Every difference is reported in any case. */
public enum DivergencePolicy {
    /** Continues to serve. With this policy, a replica that has halted for a divergence starts again. */
    REPORT,
    /** Halts if its state differs. The default. */
    HALT_ON_STATE,
    /** Halts if its state, results, timers or events differ. */
    HALT_ON_ANY;

    /** Whether a replica halts for a difference of this kind. */
    public boolean haltsOn(Divergence.Kind kind) {
        return this == HALT_ON_ANY || this == HALT_ON_STATE && kind == Divergence.Kind.STATE;
    }
}
