package dev.seaworthy.typed.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps, by method, the calls of a process that were cancelled but have not returned. Java cannot stop a thread, so an
 * endless loop keeps its processor until the process ends. Thread-safe.
 */
final class StuckCalls {
    /** Further calls of such a method are refused, so that the others keep working. */
    static final int PER_METHOD_MAX = 8;

    private record Cancelled(String method, long sinceNanos, Duration grace) {}

    private final Map<Object, Cancelled> calls = new ConcurrentHashMap<>();

    /**
     * Returns what to run when the call has returned.
     *
     * @param grace for how long it does not count, because it has not timed out yet
     */
    Runnable add(String method, Duration grace) {
        Object call = new Object();
        calls.put(call, new Cancelled(method, System.nanoTime(), grace));
        return () -> calls.remove(call);
    }

    boolean refuses(String method) {
        return calls.size() >= PER_METHOD_MAX
                && calls.values().stream()
                                .filter(it -> it.method().equals(method))
                                .filter(it -> Duration.ofNanos(System.nanoTime() - it.sinceNanos())
                                                .compareTo(it.grace())
                                        >= 0)
                                .count()
                        >= PER_METHOD_MAX;
    }
}
