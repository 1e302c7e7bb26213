package dev.seaworthy.service;

import static dev.seaworthy.service.BuilderChecks.require;

import dev.seaworthy.service.protocol.Passwords;
import java.time.Duration;
import java.util.Objects;

/**
 * Options of the client API. Each corresponds to the flag of etcd with the same name. Start from {@link #DEFAULT}, use
 * the {@code with...} methods, and pass the result to {@link RaftServerBuilder#keyValueStore}. Immutable.
 *
 * @param watchProgressNotifyInterval how often an idle watch that asks for progress notifications gets one; from 100 ms
 *     to 365 days
 * @param authTokenTtl how long a token stays valid without being used; from 1 second to 365 days. Should be the same on
 *     all members
 * @param maxRequestBytes the size of the largest request for keys that this member accepts; from 1 to
 *     {@link #REQUEST_BYTES_CEILING}. Above the default, a member starts only with a heap of 32 times this size, and
 *     the limit also applies to the commands and queries of its state machine
 * @param maxTxnOps the maximum number of comparisons, and of operations in either branch, of a transaction that this
 *     member accepts; from 1 to {@link #TXN_OPS_CEILING}. A nested transaction may have as many as the enclosing ones
 *     leave. Above the default, a member starts only with 8 KiB of heap for each
 * @param autoCompaction which history this member compacts while it leads. Should be the same on all members
 * @param bcryptCost the cost with which this member hashes new passwords; from 10 to 31. Each step doubles the time of
 *     a login. Should be the same on all members
 */
public record ApiOptions(
        Duration watchProgressNotifyInterval,
        Duration authTokenTtl,
        int maxRequestBytes,
        int maxTxnOps,
        AutoCompaction autoCompaction,
        int bcryptCost) {
    /** The highest {@link #maxRequestBytes}: 32 MiB. */
    public static final int REQUEST_BYTES_CEILING = 32 << 20;

    /** The highest {@link #maxTxnOps}. */
    public static final int TXN_OPS_CEILING = 65_536;

    /** A request is copied several times on its way into the store, which itself takes up to 60 % of the heap. */
    private static final long HEAP_BYTES_PER_REQUEST_BYTE = 32;

    private static final long HEAP_BYTES_PER_OPERATION = 8 << 10;
    private static final Duration DURATION_MAX = Duration.ofDays(365);

    /**
     * Progress notifications every 10 minutes; tokens expire after an hour without use; requests of 1.5 MiB; 128
     * operations; {@link AutoCompaction#DEFAULT}.
     */
    public static final ApiOptions DEFAULT = new ApiOptions(
            Duration.ofMinutes(10), Duration.ofHours(1), 3 << 19, 128, AutoCompaction.DEFAULT, Passwords.COST_MIN);

    /** @throws IllegalArgumentException if a value is out of range; the message names the option */
    public ApiOptions {
        requireInRange("watch-progress-notify-interval", watchProgressNotifyInterval, Duration.ofMillis(100));
        requireInRange("auth-token-ttl", authTokenTtl, Duration.ofSeconds(1));
        requireInRange("max-request-bytes", maxRequestBytes, 1, REQUEST_BYTES_CEILING);
        requireInRange("max-txn-ops", maxTxnOps, 1, TXN_OPS_CEILING);
        Objects.requireNonNull(autoCompaction, "autoCompaction");
        requireInRange("bcrypt-cost", bcryptCost, Passwords.COST_MIN, Passwords.COST_MAX);
    }

    private static void requireInRange(String option, int value, int min, int max) {
        require(value >= min && value <= max, option + " must be from " + min + " to " + max + ", not " + value);
    }

    private static void requireInRange(String option, Duration value, Duration min) {
        require(value.compareTo(min) >= 0, option + " must be at least " + min.toMillis() + " ms");
        require(value.compareTo(DURATION_MAX) <= 0, option + " must be at most " + DURATION_MAX.toDays() + " days");
    }

    /** Returns a copy with another interval between progress notifications. */
    public ApiOptions withWatchProgressNotifyInterval(Duration interval) {
        return new ApiOptions(interval, authTokenTtl, maxRequestBytes, maxTxnOps, autoCompaction, bcryptCost);
    }

    /** Returns a copy with another lifetime of unused tokens. */
    public ApiOptions withAuthTokenTtl(Duration ttl) {
        return new ApiOptions(watchProgressNotifyInterval, ttl, maxRequestBytes, maxTxnOps, autoCompaction, bcryptCost);
    }

    /** Returns a copy with another maximum size of a request, in bytes. */
    public ApiOptions withMaxRequestBytes(int bytes) {
        return new ApiOptions(watchProgressNotifyInterval, authTokenTtl, bytes, maxTxnOps, autoCompaction, bcryptCost);
    }

    /** Returns a copy with another maximum number of operations in a transaction. */
    public ApiOptions withMaxTxnOps(int operations) {
        return new ApiOptions(
                watchProgressNotifyInterval, authTokenTtl, maxRequestBytes, operations, autoCompaction, bcryptCost);
    }

    /** Returns a copy with another automatic compaction. */
    public ApiOptions withAutoCompaction(AutoCompaction compaction) {
        return new ApiOptions(
                watchProgressNotifyInterval, authTokenTtl, maxRequestBytes, maxTxnOps, compaction, bcryptCost);
    }

    /** Returns a copy with another cost of password hashes. */
    public ApiOptions withBcryptCost(int cost) {
        return new ApiOptions(
                watchProgressNotifyInterval, authTokenTtl, maxRequestBytes, maxTxnOps, autoCompaction, cost);
    }

    /** @throws IllegalArgumentException if a raised limit needs a larger heap; the message names the option */
    void requireHeap(long heapBytes) {
        if (maxRequestBytes > DEFAULT.maxRequestBytes) {
            requireHeap("max-request-bytes", maxRequestBytes, HEAP_BYTES_PER_REQUEST_BYTE, heapBytes);
        }
        if (maxTxnOps > DEFAULT.maxTxnOps) {
            requireHeap("max-txn-ops", maxTxnOps, HEAP_BYTES_PER_OPERATION, heapBytes);
        }
    }

    private static void requireHeap(String option, int value, long bytesEach, long heapBytes) {
        long needed = value * bytesEach;
        // Some collectors report up to a ninth less than -Xmx, because they keep a survivor space empty.
        if (heapBytes < needed - needed / 8) {
            long mebibytes = (needed + (1 << 20) - 1) >> 20;
            throw new IllegalArgumentException(option + " " + value + " needs a heap of " + mebibytes
                    + " MiB, but this JVM has " + (heapBytes >> 20)
                    + " MiB: lower the option, or start the JVM with -Xmx"
                    + mebibytes + "m or more (for 'seaworthy node', in SEAWORTHY_JAVA_OPTS)");
        }
    }
}
