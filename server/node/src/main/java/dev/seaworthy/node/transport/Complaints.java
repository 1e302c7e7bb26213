package dev.seaworthy.node.transport;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Limits repeated warnings: the first is logged immediately, later ones at most once a minute, with the number
 * suppressed in between. Memory is bounded, because strangers can cause warnings: if too many different ones occur at
 * once, new ones share one entry. Thread-safe.
 */
@ApiStatus.Internal
public final class Complaints {
    static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    static final int KEYS_MAX = 256;

    private static final String OTHERS = "others";

    private static final class Said {
        private long lastLoggedNanos;
        private long lastCameNanos;
        private long suppressed;
    }

    private final LongSupplier nanos;
    private final Consumer<String> log;
    private final Map<String, Said> logged = new HashMap<>();

    /**
     * @param nanos the monotonic time
     * @param log takes the warnings
     */
    public Complaints(LongSupplier nanos, Consumer<String> log) {
        this.nanos = nanos;
        this.log = log;
    }

    /**
     * Logs a warning, unless one with the same key was logged within the last minute.
     *
     * @param key identifies equal warnings: whom they concern, and why
     * @param words the text of this warning
     */
    public void say(String key, String words) {
        say(key, words, log);
    }

    /** Like {@link #say(String, String)}, but logs to {@code target}, which can add a stack trace, for example. */
    public void say(String key, String words, Consumer<String> target) {
        String more;
        synchronized (this) {
            long now = nanos.getAsLong();
            Said entry = entryFor(key, now);
            entry.lastCameNanos = now;
            if (now - entry.lastLoggedNanos < PAUSE_NANOS) {
                entry.suppressed++;
                return;
            }
            more = entry.suppressed == 0 ? "" : " (and " + entry.suppressed + " similar messages suppressed)";
            entry.lastLoggedNanos = now;
            entry.suppressed = 0;
        }
        // A slow log must not hold up other threads.
        target.accept(words + more);
    }

    private Said entryFor(String key, long now) {
        Said entry = logged.get(key);
        if (entry != null) {
            return entry;
        }
        evictStale(now);
        String its = logged.size() >= KEYS_MAX ? OTHERS : key;
        return logged.computeIfAbsent(its, any -> {
            Said never = new Said();
            never.lastLoggedNanos = now - PAUSE_NANOS;
            return never;
        });
    }

    /** Forgets warnings that have not occurred for a minute, if the map is full. */
    private void evictStale(long now) {
        if (logged.size() >= KEYS_MAX) {
            logged.values().removeIf(it -> now - it.lastCameNanos >= PAUSE_NANOS);
        }
    }
}
