package dev.seaworthy.sim.application;

import java.util.EnumSet;
import java.util.Set;

/** The methods of a user's state machine that a run may fail to reach. They are counted as probes. */
public enum Callback {
    APPLY("apply"),
    QUERY("query"),
    ON_TIMER("onTimer"),
    RESTORE("restore"),
    COMMIT("commit"),
    SYNC("sync"),
    CHECKPOINT("checkpoint"),
    VERIFY_CHECKPOINT("verifyCheckpoint");

    private final String method;

    Callback(String method) {
        this.method = method;
    }

    public String method() {
        return method;
    }

    /** Those that a state machine has; {@code code} is null for a plain one. */
    public static Set<Callback> of(ApplicationCode code) {
        if (code instanceof ApplicationCode.Durable) {
            return EnumSet.complementOf(EnumSet.of(RESTORE));
        }
        return code == null ? EnumSet.of(APPLY, QUERY, RESTORE) : EnumSet.of(APPLY, QUERY, ON_TIMER, RESTORE);
    }
}
