package dev.seaworthy.sim.kernel;

import java.util.PriorityQueue;
import java.util.function.Predicate;

/**
 * The scheduled events of a run, in order of virtual time; events of the same instant happen in the order in which they
 * were scheduled. Times are nanoseconds from 0. Not thread safe.
 */
public final class EventQueue<E> {
    private record Scheduled<E>(long atNanos, long sequence, E event) implements Comparable<Scheduled<E>> {
        @Override
        public int compareTo(Scheduled<E> other) {
            return atNanos != other.atNanos
                    ? Long.compare(atNanos, other.atNanos)
                    : Long.compare(sequence, other.sequence);
        }
    }

    private final PriorityQueue<Scheduled<E>> heap = new PriorityQueue<>();
    private long scheduled;
    private long nowNanos;

    /** @throws IllegalArgumentException if that time has passed */
    public void schedule(long atNanos, E event) {
        if (atNanos < nowNanos) {
            throw new IllegalArgumentException(
                    "cannot schedule an event at " + atNanos + " ns: it is " + nowNanos + " ns already");
        }
        heap.add(new Scheduled<>(atNanos, scheduled++, event));
    }

    public void cancel(Predicate<E> events) {
        heap.removeIf(it -> events.test(it.event()));
    }

    /** Advances the time to the next event, which must exist, and returns that. */
    public E next() {
        Scheduled<E> next = heap.remove();
        nowNanos = next.atNanos();
        return next.event();
    }

    /** The current time. */
    public long atNanos() {
        return nowNanos;
    }

    /** When the next event will happen; {@link Long#MAX_VALUE} if there is none. */
    public long nextAtNanos() {
        return heap.isEmpty() ? Long.MAX_VALUE : heap.element().atNanos();
    }
}
