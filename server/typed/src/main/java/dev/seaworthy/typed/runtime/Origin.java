package dev.seaworthy.typed.runtime;

import java.util.function.Supplier;

/**
 * Who has sent a call, and to which replica.
 *
 * @param caller gives the authenticated sender, or an empty name
 * @param isRestricted whether the methods of operators must refuse it
 * @param indexes checks the indexes that it uses
 */
record Origin(
        Supplier<String> caller,
        boolean isRestricted,
        RecentCalls recentCalls,
        IndexVerifier.Check indexes,
        Route route) {
    static final String NO_ADMINISTRATOR = "only a user with the role root, or on hosts an administrator, may do this."
            + " The server must also get the service without a wrapper";

    static final Origin NONE = unverified("");

    /** For a call that no server has authenticated. */
    static Origin unverified(String caller) {
        return new Origin(() -> caller, true, null, IndexVerifier.Check.NONE, Route.NONE);
    }
}
