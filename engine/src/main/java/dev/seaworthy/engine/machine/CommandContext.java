package dev.seaworthy.engine.machine;

import java.time.Duration;
import java.util.Optional;

/**
 * What a command or a timer may read and do besides changing the state. Timers and events are replicated and stored
 * atomically with that change. Valid only during the call that receives it, on its thread; afterwards, methods with an
 * effect throw {@link IllegalStateException}.
 */
public interface CommandContext {
    /** The index of the log entry. It grows with every command; timers that fire together share one. */
    long index();

    /** The cluster time of the entry in nanoseconds. It never decreases, and stands still while there is no leader. */
    long timeNanos();

    /** The version that all members support at this point of the log. New behavior must depend on it. */
    int clusterVersion();

    /** The version of the command's format, as stated by its proposer; 1 by default, and for a timer. */
    int commandVersion();

    /**
     * Schedules a call of {@link CommandHandler#onTimer}, in place of any timer with the same id. Timers fire in the
     * order of their deadlines, never early, and late if the leader changes.
     *
     * @param delay from {@link #timeNanos}; a negative one counts as zero
     */
    void schedule(String timerId, Duration delay);

    /** Cancels a timer, if there is one with this id. */
    void cancel(String timerId);

    /**
     * Publishes an event to the subscribers of a topic.
     *
     * @param payload is copied
     */
    void publish(String topic, byte[] payload);

    /** Empty unless the leader's state machine has {@linkplain CommandHandler#usesStamps asked for a stamp}. */
    default Optional<LeaderStamp> stamp() {
        return Optional.empty();
    }
}
