package dev.seaworthy.service;

import java.time.Duration;

/**
 * Options of the client API. Each corresponds to the flag of etcd with the same name. Start from {@link #DEFAULT}, use
 * the {@code with...} methods, and pass the result to {@link ServiceTuning#withApi}. Immutable.
 *
 * @param watchProgressNotifyInterval how often an idle watch that asks for progress notifications gets one; from 100 ms
 *     to 365 days
 * @param authTokenTtl how long a token stays valid without being used; from 1 second to 365 days. Should be the same on
 *     all members
 */
public record ApiOptions(Duration watchProgressNotifyInterval, Duration authTokenTtl) {
    private static final Duration DURATION_MAX = Duration.ofDays(365);

    /** Progress notifications every 10 minutes; tokens expire after an hour without use. */
    public static final ApiOptions DEFAULT = new ApiOptions(Duration.ofMinutes(10), Duration.ofHours(1));

    /** @throws IllegalArgumentException if a value is out of range; the message names the option */
    public ApiOptions {
        requireInRange("watch-progress-notify-interval", watchProgressNotifyInterval, Duration.ofMillis(100));
        requireInRange("auth-token-ttl", authTokenTtl, Duration.ofSeconds(1));
    }

    private static void requireInRange(String option, Duration value, Duration min) {
        if (value.compareTo(min) < 0) {
            throw new IllegalArgumentException(option + " must be at least " + min.toMillis() + " ms");
        }
        if (value.compareTo(DURATION_MAX) > 0) {
            throw new IllegalArgumentException(option + " must be at most " + DURATION_MAX.toDays() + " days");
        }
    }

    /** Returns a copy with another interval between progress notifications. */
    public ApiOptions withWatchProgressNotifyInterval(Duration interval) {
        return new ApiOptions(interval, authTokenTtl);
    }

    /** Returns a copy with another lifetime of unused tokens. */
    public ApiOptions withAuthTokenTtl(Duration ttl) {
        return new ApiOptions(watchProgressNotifyInterval, ttl);
    }
}
