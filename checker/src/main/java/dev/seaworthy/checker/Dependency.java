package dev.seaworthy.checker;

import java.util.Locale;

/**
 * Why one operation takes effect before another in every valid order. Immutable.
 *
 * @param reason in words, naming operations by their index, without a full stop
 */
public record Dependency(Operation before, Operation after, Kind kind, String reason) {
    /** The kinds of dependencies in Adya's serialization graph, real time, and the order of a session. */
    public enum Kind {
        /** The second wrote a later version. */
        WW,
        /** The second read what the first wrote. */
        WR,
        /** The first did not see what the second wrote: an anti-dependency. */
        RW,
        /** The first completed before the second was invoked. */
        REALTIME,
        /** One process ran the first, which succeeded, and then the second. */
        PROCESS;

        /** Its name in explanations. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The dependency of two operations that do not overlap. */
    public static Dependency inRealTime(Operation before, Operation after) {
        String reason = "#" + before.index() + " completed before #" + after.index() + " was invoked";
        return new Dependency(before, after, Kind.REALTIME, reason);
    }
}
