package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.application.ApplicationLimits;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The timers, events and versions of the state machine beside the store. The first four components are those of
 * {@link ApplicationLimits}.
 *
 * @param delayNanosMax the longest delay of a timer
 * @param subscribers how many of the clients subscribe to events
 * @param oldNodes the nodes that begin with version 1, and gain one with each restart. Ignored if members may be
 *     removed, because an old node that is added after an upgrade halts
 * @param durable whether it keeps its state in files; null for no
 * @param stamps whether leaders stamp its entries, if it is in memory; null for no
 */
@ApiStatus.Internal
public record ApplicationSpec(
        int eventsMax,
        long eventBytesMax,
        int timersPerEntryMax,
        long idleNanosMax,
        long delayNanosMax,
        int subscribers,
        List<Integer> oldNodes,
        Boolean durable,
        Boolean stamps) {
    /** The version of all other nodes. */
    public static final int NEWEST_VERSION = 3;

    public ApplicationSpec {
        oldNodes = List.copyOf(oldNodes);
    }

    /** The limits of every member. */
    public ApplicationLimits toLimits() {
        return new ApplicationLimits(
                ApplicationLimits.DEFAULT.sessions(), eventsMax, eventBytesMax, timersPerEntryMax, idleNanosMax);
    }
}
