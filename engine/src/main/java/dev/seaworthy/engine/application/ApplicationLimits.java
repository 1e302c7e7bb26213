package dev.seaworthy.engine.application;

import dev.seaworthy.engine.session.SessionLimits;

/**
 * The bounds of an application. The first three affect the replicated state, so production always uses
 * {@link #DEFAULT}; the simulator lowers them on all replicas alike.
 *
 * @param eventsMax how many events are retained for subscribers
 * @param eventBytesMax the same in bytes; the newest event may exceed it
 * @param timersPerEntryMax how many timers one log entry fires
 * @param idleNanosMax how long the log may be idle while timers wait, which is the cluster time that a change of the
 *     leader can lose
 */
public record ApplicationLimits(
        SessionLimits sessions, int eventsMax, long eventBytesMax, int timersPerEntryMax, long idleNanosMax) {
    /** Part of the stored state, so it must not follow {@link SessionLimits#DEFAULT} if that changes. */
    public static final ApplicationLimits DEFAULT = new ApplicationLimits(
            new SessionLimits(10_000, 64, 64L << 20, 3_600_000_000_000L), 65_536, 8L << 20, 256, 1_000_000_000L);

    public ApplicationLimits {
        if (eventsMax < 1 || Math.min(eventBytesMax, Math.min(timersPerEntryMax, idleNanosMax)) < 1) {
            throw new IllegalArgumentException("the limits of an application must be positive");
        }
    }
}
