package dev.seaworthy.sim.group.scenario;

import java.util.Locale;

/**
 * One fault, operator action or burst of calls. A step that makes no sense when its time comes does nothing, so any
 * step can be dropped from a scenario.
 *
 * @param host the host that it strikes, or that the operator asks; {@link #LEADER} for the one that leads the group at
 *     that time
 * @param forNanos how long it lasts, or how long its host stays down
 * @param choice keys the draws for its details, such as the hosts of a move
 */
public record HostStep(long atNanos, Kind kind, int host, long groupId, long forNanos, long choice) {
    /** Stands for the host that leads the group. */
    public static final int LEADER = 0;

    /** What a step does. */
    public enum Kind {
        POWER_FAILURE,
        KILL,
        /** The host crashes just after it next creates, stops or removes a replica, or reports a deletion. */
        TRIGGERED_CRASH,
        PAUSE,
        /** The host transfers its leaderships, and stops in an orderly way. */
        DRAIN,
        /** Cuts the host off from all others. */
        PARTITION,
        /** Cuts some links, each in one direction. */
        ONE_WAY_PARTITION,
        LOSS,
        DUPLICATION,
        /** Reorders frames, and delivers some of them many election timeouts late. */
        DELAY,
        SLOW_DISK,
        STALLED_DISK,
        FULL_DISK,
        WRITE_ERROR,
        READ_ERROR,
        /** Flips a bit in the keys or the snapshot of one replica, or in the host's own records. */
        BIT_FLIP,
        /** At its end the power fails, and the shared log loses everything that it has committed since its start. */
        LOST_COMMITS,
        /** The host gets an empty disk, and joins again. */
        LOST_DISK,
        /** The group's state machine throws on one host. That replica stays halted until the host restarts. */
        THROWING_MACHINE,
        /** More clients call the group than the memory of a host admits. */
        FLOOD,
        /** A flood of commands, each of which blocks the host's thread. */
        SLOW_GROUP,
        CREATE,
        MOVE,
        /** Replaces the group's next move at the last moment: when the group has committed its target. */
        TRIGGERED_MOVE,
        DELETE,
        TRANSFER,
        SNAPSHOT,
        ADD_HOST,
        REMOVE_HOST,
        /** A client makes a few calls. Without such steps, a group is idle. */
        CALLS,
        /** Two operators each add or remove a member of the group, at the same time. */
        CHANGE_MEMBERS,
        /** The operator lists groups or hosts, or asks for a status. */
        INSPECT,
        /** A call that no host may execute. */
        INVALID_CALL;

        /** Its name in reports. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "at %,d ms for %,d ms: %s (g%d, %s)",
                atNanos / 1_000_000,
                forNanos / 1_000_000,
                kind.word().replace('_', ' '),
                groupId,
                host == LEADER ? "its leader" : "n" + host);
    }
}
