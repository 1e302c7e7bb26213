package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.CallTracer;
import dev.seaworthy.typed.TableAccess;
import dev.seaworthy.typed.store.Rows;
import java.time.Duration;

/**
 * The settings of a service that are no part of its schema, and may differ between its replicas. Immutable.
 *
 * @param outboxBytesMax 0 for the default, which depends on where the tables are
 * @param stateBytesMax 0 for the default, which depends on the heap
 */
public record RuntimeOptions(
        Duration callTimeout,
        KeyRetention keyRetention,
        long outboxBytesMax,
        long stateBytesMax,
        Tracing tracing,
        TableAccess tableAccess) {
    /** The timeout is above the time after which a database counts as hung, and below that for which a client waits. */
    static final RuntimeOptions DEFAULT = new RuntimeOptions(
            Duration.ofSeconds(8),
            new KeyRetention(Duration.ofDays(1).toMillis(), 0),
            0,
            0,
            Tracing.NONE,
            TableAccess.NONE);

    /** @param bytesMax 0 for the default, as above */
    public record KeyRetention(long millis, long bytesMax) {}

    /** A configured limit, or else the default for these rows. */
    static long bytesMax(long configured, Rows rows) {
        return configured > 0 ? configured : rows.base() == null ? 64L << 20 : 16L << 30;
    }

    public RuntimeOptions withCallTimeout(Duration timeout) {
        return new RuntimeOptions(timeout, keyRetention, outboxBytesMax, stateBytesMax, tracing, tableAccess);
    }

    public RuntimeOptions withKeyRetention(Duration time, long bytesMax) {
        return new RuntimeOptions(
                callTimeout,
                new KeyRetention(time.toMillis(), bytesMax),
                outboxBytesMax,
                stateBytesMax,
                tracing,
                tableAccess);
    }

    public RuntimeOptions withOutboxBytesMax(long bytesMax) {
        return new RuntimeOptions(callTimeout, keyRetention, bytesMax, stateBytesMax, tracing, tableAccess);
    }

    public RuntimeOptions withStateBytesMax(long bytesMax) {
        return new RuntimeOptions(callTimeout, keyRetention, outboxBytesMax, bytesMax, tracing, tableAccess);
    }

    public RuntimeOptions withTracer(CallTracer tracer) {
        return new RuntimeOptions(
                callTimeout, keyRetention, outboxBytesMax, stateBytesMax, new Tracing(tracer), tableAccess);
    }

    public RuntimeOptions withTableAccess(TableAccess access) {
        return new RuntimeOptions(callTimeout, keyRetention, outboxBytesMax, stateBytesMax, tracing, access);
    }
}
