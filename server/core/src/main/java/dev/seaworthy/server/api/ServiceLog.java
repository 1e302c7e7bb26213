package dev.seaworthy.server.api;

import dev.seaworthy.engine.application.HostedApplication;

/** What the log of a typed service carries, as far as a replica has applied it. */
public enum ServiceLog {
    /** The replica has no typed service. */
    NONE,
    /** The service has had no command yet. */
    UNDECIDED,
    /** Every replica runs the rules. */
    COMMANDS,
    /** Only the leader runs the rules. This never changes again. */
    OUTCOMES;

    /**
     * Called on the replica's thread.
     *
     * @param application null if there is none
     */
    public static ServiceLog of(HostedApplication application) {
        if (application == null || application.evaluator() == null) {
            return NONE;
        }
        if (application.view().hasOutcomes()) {
            return OUTCOMES;
        }
        return application.evaluator().hasCommands() ? COMMANDS : UNDECIDED;
    }
}
