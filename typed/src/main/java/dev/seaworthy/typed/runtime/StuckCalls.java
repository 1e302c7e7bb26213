package dev.seaworthy.typed.runtime;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts, by method, the calls of a process that have timed out but have not returned. Java cannot stop a thread, so an
 * endless loop keeps its processor until the process ends. Thread-safe.
 */
final class StuckCalls {
    /** Further calls of such a method are refused, so that the others keep working. */
    static final int PER_METHOD_MAX = 8;

    private final Map<String, Integer> counts = new ConcurrentHashMap<>();

    /** Returns what to run when the call has returned. */
    Runnable add(String method) {
        counts.merge(method, 1, Integer::sum);
        return () -> counts.merge(method, -1, Integer::sum);
    }

    boolean refuses(String method) {
        return counts.getOrDefault(method, 0) >= PER_METHOD_MAX;
    }
}
