package dev.seaworthy.sim.scenario;

import java.util.Locale;
import org.jetbrains.annotations.ApiStatus;

/**
 * An operator action, a burst of calls, or a fault that only hosts of many groups have. A step that makes no sense when
 * its time comes does nothing, so any step can be dropped from a scenario.
 *
 * @param host the host that it strikes, or that the operator asks; {@link #LEADER} for the one that leads the group at
 *     that time
 * @param forNanos how long it lasts, or how long its host stays down
 * @param choice keys the draws for its details, such as the hosts of a move
 */
@ApiStatus.Internal
public record HostStep(long atNanos, Kind kind, int host, long groupId, long forNanos, long choice) {
    /** Stands for the host that leads the group. */
    public static final int LEADER = 0;

    public HostStep {
        if (atNanos < 0 || host < 0 || groupId < 1 || forNanos < 0) {
            throw new IllegalArgumentException("a step needs groupId >= 1, and no negative time or host");
        }
    }

    /** What a step does. */
    public enum Kind {

        /** The host crashes just after it next creates, stops or removes a replica, or reports a deletion. */
        TRIGGERED_CRASH,

        /** The host transfers its leaderships, and stops in an orderly way. */
        DRAIN,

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
        INVALID_CALL,
        /** The operator restarts one host after the other, each when all are ready. */
        ROLLING_RESTART,
        /**
         * Whatever its time, any number of hosts are lost after the heal. The operator recovers the catalog and the
         * groups.
         */
        DISASTER,
        /**
         * A client subscribes to the events of the group. If that runs the store, each of its commands publishes one.
         */
        SUBSCRIBE,

        /** Hosts of the group are lost while clients call it. The operator recovers it, or restores a backup. */
        LOSE_HOSTS,

        /** The operator saves all groups of a service that is divided by key. */
        SAVE_ALL,

        /** The same, and a little later, the operator restores them in place. */
        RESTORE_ALL;

        /** Its name in reports. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public String toString() {
        return kind.word().replace('_', ' ') + ", group " + groupId;
    }
}
