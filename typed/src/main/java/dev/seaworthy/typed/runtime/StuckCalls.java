package dev.seaworthy.typed.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Keeps, by method, the calls of a process that were cancelled but have not returned. Java cannot stop a thread, so an
 * endless loop keeps its processor until the process ends. Thread-safe.
 */
final class StuckCalls {
    /** Further calls of such a method are refused, so that the others keep working. */
    static final int PER_METHOD_MAX = 8;

    /** A loop can begin in all groups of a host before the first of these calls has timed out. */
    private static final int RUNNING_PER_METHOD_MAX = 64;

    private static final long WAIT_MILLIS = 20;

    private record Cancelled(String method, long sinceNanos, Duration grace) {}

    private final Map<Object, Cancelled> calls = new ConcurrentHashMap<>();
    private final Map<String, Semaphore> permits = new ConcurrentHashMap<>();

    /**
     * Waits until a call may begin, and returns the permit to release after it; null if the method is refused.
     *
     * @throws CancellationException if the call is cancelled meanwhile
     */
    Semaphore admit(String method, CallControl control) {
        Semaphore permit = permits.computeIfAbsent(method, any -> new Semaphore(RUNNING_PER_METHOD_MAX));
        while (!refuses(method)) {
            if (permit.tryAcquire() || await(permit)) {
                return permit;
            }
            control.requireWanted();
            // The wait is not the fault of this call.
            control.onProgress();
        }
        return null;
    }

    private static boolean await(Semaphore permit) {
        try {
            return permit.tryAcquire(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException cancelled) {
            return false;
        }
    }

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

    private boolean refuses(String method) {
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
