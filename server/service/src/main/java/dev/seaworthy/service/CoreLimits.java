package dev.seaworthy.service;

import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.service.call.ResponseLimits;
import dev.seaworthy.service.ops.StoreQuota;
import java.util.concurrent.TimeUnit;

/** The limits of the server core in production, from the member's options, its heap and its processors. */
final class CoreLimits {
    /** How many writes, and as many reads, may wait in one member. */
    static final int WAITING_MAX = 8192;

    private static final int GRACE_ELECTION_TIMEOUTS = 3;

    /** What etcd allows by default. Our default timeout is half of etcd's, and three do not cover a split vote. */
    private static final long GRACE_NANOS_MIN = seconds(3);

    private static final long PAUSE_NANOS = millis(50);
    private static final long CAPABILITY_WAIT_NANOS = seconds(1);
    private static final long FREE_RESPONSE_BYTES = 1L << 10;
    private static final int SHORT_PAIRS_MAX = 256;
    private static final int BACKUPS_MAX = 2;
    private static final long RESEND_NANOS = millis(100);
    private static final long WINDOW_BYTES = 4L << 20;
    private static final int CHUNK_BYTES = 1 << 20;

    /** As in etcd: a leader must have time to change. */
    private static final long TTL_SECONDS_MIN = 2;

    /** As in etcd. */
    private static final long LOCK_TTL_SECONDS = 60;

    private static final long LEASE_IDLE_NANOS_MAX = seconds(5);
    private static final long BATCH_INTERVAL_NANOS = millis(100);
    private static final int BATCH_BURST = 20;
    private static final int LOGINS_MAX = 16_384;

    private CoreLimits() {}

    static ServerLimits of(ServerSettings settings) {
        ApiOptions api = settings.api;
        // A sixteenth of the heap, but enough for one request of the maximum size and a few others.
        long waitingBytes = Math.max(
                api.maxRequestBytes() + 3L * ApiOptions.DEFAULT.maxRequestBytes(),
                Runtime.getRuntime().maxMemory() / 16);
        long graceNanos = Math.max(
                GRACE_NANOS_MIN,
                GRACE_ELECTION_TIMEOUTS * settings.effectiveElectionTimeout().toNanos());
        return new ServerLimits(
                new ServerLimits.Calls(
                        settings.attemptTimeout.toNanos(),
                        PAUSE_NANOS,
                        WAITING_MAX,
                        waitingBytes,
                        graceNanos,
                        CAPABILITY_WAIT_NANOS),
                // Two jobs for each thread, so that it has work while a result is handed back.
                new ServerLimits.Responses(
                        ResponseLimits.BYTES_MAX,
                        ResponseLimits.CONNECTION_BYTES_MAX,
                        ResponseLimits.SMALL_BYTES,
                        FREE_RESPONSE_BYTES,
                        SHORT_PAIRS_MAX,
                        2 * ServerThreads.QUERY_THREADS,
                        BACKUPS_MAX),
                new ServerLimits.Forwarding(RESEND_NANOS, WINDOW_BYTES, CHUNK_BYTES),
                new ServerLimits.Leases(
                        TTL_SECONDS_MIN,
                        LOCK_TTL_SECONDS,
                        LEASE_IDLE_NANOS_MAX,
                        BATCH_INTERVAL_NANOS,
                        BATCH_BURST,
                        KvLimits.RENEWALS_MAX),
                new ServerLimits.Users(api.authTokenTtl().toNanos(), ServerThreads.PASSWORD_THREADS, LOGINS_MAX),
                StoreQuota.BYTES_MAX);
    }

    private static long millis(long count) {
        return TimeUnit.MILLISECONDS.toNanos(count);
    }

    private static long seconds(long count) {
        return TimeUnit.SECONDS.toNanos(count);
    }
}
