package dev.seaworthy.typed.runtime;

import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the threads that one method occupies in a process. An endless loop can begin in all groups of a host before
 * the first of these calls has timed out. Further calls wait for their turn. Thread-safe.
 */
final class ConcurrencyLimit {
    /** Never so low that one method could not use all processors. */
    private static final int PER_METHOD_MAX = Math.max(64, Runtime.getRuntime().availableProcessors());

    private static final long WAIT_MILLIS = 20;

    private final Map<String, Semaphore> permits = new ConcurrentHashMap<>();

    /**
     * Waits until a call may begin, and returns the permit to release after it; null if the method is refused.
     *
     * @throws CancellationException if the call is cancelled meanwhile
     */
    Semaphore admit(String method, StuckCalls stuck, CallControl control) {
        Semaphore permit = permits.computeIfAbsent(method, any -> new Semaphore(PER_METHOD_MAX));
        while (!stuck.refuses(method)) {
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
}
