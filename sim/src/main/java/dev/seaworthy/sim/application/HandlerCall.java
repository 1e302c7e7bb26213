package dev.seaworthy.sim.application;

import dev.seaworthy.sim.oracle.ghost.EntryFormatter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/**
 * What one call of {@code apply} or {@code onTimer} did, apart from changing the state.
 *
 * @param timerId null for a command
 * @param timers by id, the last delay that was scheduled, or {@link #CANCELLED}
 */
public record HandlerCall(String timerId, ByteBuffer result, SortedMap<String, String> timers, List<Event> events) {
    /** In place of the delay of a timer. */
    public static final String CANCELLED = "cancelled";

    /** A published event. */
    public record Event(String topic, ByteBuffer payload) {
        @Override
        public String toString() {
            return topic + ": " + EntryFormatter.answer(bytes(payload));
        }
    }

    /** The method that was called. */
    public Callback callback() {
        return timerId == null ? Callback.APPLY : Callback.ON_TIMER;
    }

    /** Returns a copy of a result or a payload. */
    public static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    /** The first difference between the calls of two executions of an entry; empty if there is none. */
    public static String difference(List<HandlerCall> actual, List<HandlerCall> expected) {
        for (int i = 0; i < Math.min(actual.size(), expected.size()); i++) {
            if (!actual.get(i).equals(expected.get(i))) {
                return ", in " + actual.get(i).callback().method() + ","
                        + actual.get(i).insteadOf(expected.get(i));
            }
        }
        return actual.size() == expected.size()
                ? ""
                : " made " + actual.size() + " calls instead of " + expected.size();
    }

    private String insteadOf(HandlerCall other) {
        if (!result.equals(other.result)) {
            return " answered " + EntryFormatter.answer(bytes(result)) + " instead of "
                    + EntryFormatter.answer(bytes(other.result));
        } else if (!Objects.equals(timerId, other.timerId)) {
            return " fired the timer " + timerId + " instead of " + other.timerId;
        }
        return timers.equals(other.timers)
                ? " published the events " + events + " instead of " + other.events
                : " set the timers " + timers + " instead of " + other.timers;
    }
}
