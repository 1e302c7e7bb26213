package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Keeps the timers of {@link Transaction#scheduleAt} on time, as one transaction sees them. The engine counts delays in
 * cluster time, which stands still without a leader. So while there are such timers, one more runs periodically, and
 * gives those that are due soon their delay again, from the wall clock.
 */
record WallClockTimers(OpenTransaction tx) {
    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final int STEP_TIMERS_MAX = 1_000;

    /** The ids of the timers that may still need a correction. */
    private static final TableFormat<Due, String> WAITING =
            new TableFormat<>(Table.of("#due", Due.class, String.class));

    private static final ServiceMethod ADJUST =
            Contract.of(BackgroundTimers.class).methods().get(BackgroundTimers.ADJUST_TIMERS);

    /** @param digest that of the id, which may already have the maximum length of a key */
    private record Due(long epochMillis, long digest) {}

    /** Adds a timer that has just been scheduled. */
    Void add(String timerId) {
        byte[] key = keyOf(timerId);
        tx.write(key, WAITING.values.encode(timerId, 1));
        head().onAdded(key);
        if (!tx.isScheduled(ADJUST.name())) {
            adjustAfter(PERIOD);
        }
        return null;
    }

    /** Called before a timer is replaced or cancelled. One that fires is removed by the next adjustment. */
    void remove(String timerId) {
        byte[] key = keyOf(timerId);
        if (key != null) {
            tx.write(key, null);
        }
    }

    /** Whether a pending timer still follows the wall clock. */
    boolean has(String timerId) {
        return tx.read(keyOf(timerId)) != null;
    }

    /** Null if the timer is not pending. */
    byte[] keyOf(String timerId) {
        byte[] key = TableFormat.TIMERS.encodeKey(timerId);
        byte[] row = tx.read(key);
        return row == null
                ? null
                : WAITING.encodeKey(new Due(
                        PendingTimer.decode(row).dueMillis(),
                        new Digest().add(key).low()));
    }

    void adjust() {
        long nowMillis = tx.now().toEpochMilli();
        Iterator<Map.Entry<Due, String>> waiting =
                head().scan(tx.sourceOf(WAITING)).entries().iterator();
        for (int left = STEP_TIMERS_MAX; waiting.hasNext(); left--) {
            Map.Entry<Due, String> timer = waiting.next();
            Due due = timer.getKey();
            if (left == 0 || due.epochMillis() > nowMillis + PERIOD.toMillis()) {
                // Cancelled timers are skipped, too. A later time would have to be lowered by most new timers.
                head().advanceTo(WAITING.encodePrefix(Math.min(due.epochMillis(), nowMillis)));
                adjustAfter(left == 0 ? Duration.ofNanos(STEP_TIMERS_MAX) : PERIOD);
                return;
            }
            if (Arrays.equals(WAITING.encodeKey(due), keyOf(timer.getValue()))) {
                // The nanoseconds keep the order of the timers that are overdue.
                Duration delay = Duration.ofMillis(Math.max(0, due.epochMillis() - nowMillis))
                        .plusNanos(STEP_TIMERS_MAX - left);
                tx.effects.add(new Effect.Schedule(timer.getValue(), delay));
            }
            tx.write(WAITING.encodeKey(due), null);
        }
        head().advanceTo(WAITING.encodePrefix(nowMillis));
    }

    private QueueHead head() {
        return QueueHead.of(tx, WAITING, "");
    }

    private void adjustAfter(Duration delay) {
        tx.schedule(ADJUST.name(), delay, adjustment());
    }

    /** The request of the periodic timer. */
    static byte[] adjustment() {
        return new Request(new Invocation(ADJUST, List.of())).encode(1).bytes();
    }
}
