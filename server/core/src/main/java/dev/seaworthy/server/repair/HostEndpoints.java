package dev.seaworthy.server.repair;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The hosts that a procedure is given, and how it waits for them.
 *
 * @param clock monotonic nanoseconds
 * @param sleeper waits for so many nanoseconds
 */
public record HostEndpoints(
        List<HostConnection> hosts,
        long timeoutNanos,
        LongSupplier clock,
        LongConsumer sleeper,
        ServiceCommands services) {
    private static final long RETRY_NANOS = 200_000_000;

    /** For hosts without typed services, or a procedure that neither saves nor restores. */
    public HostEndpoints(List<HostConnection> hosts, long timeoutNanos, LongSupplier clock, LongConsumer sleeper) {
        this(hosts, timeoutNanos, clock, sleeper, ServiceCommands.NONE);
    }

    /** Begins a timeout. The result pauses before a further attempt, or returns false if the timeout has passed. */
    BooleanSupplier retries() {
        long deadline = clock.getAsLong() + timeoutNanos;
        return () -> {
            boolean hasTime = clock.getAsLong() - deadline < 0;
            sleeper.accept(hasTime ? RETRY_NANOS : 0);
            return hasTime;
        };
    }

    /** Returns when a condition holds, or the timeout has passed. */
    void await(BooleanSupplier condition) {
        BooleanSupplier retries = retries();
        while (!condition.getAsBoolean()) {
            if (!retries.getAsBoolean()) {
                return;
            }
        }
    }
}
