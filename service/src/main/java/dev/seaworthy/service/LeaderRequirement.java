package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.etcd.AuthGrpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;

/**
 * Enforces the header {@code hasleader} as etcd does, so that clients move to another member. Such a call is rejected
 * at once while this member knows no leader. Open streams outlast an election, because reopening them costs much more.
 * Thread-safe.
 */
final class LeaderRequirement implements ServerInterceptor {
    private static final int GRACE_ELECTION_TIMEOUTS = 3;
    /** What etcd allows by default. Our default timeout is half of etcd's, and three do not cover a split vote. */
    private static final Duration GRACE_MIN = Duration.ofSeconds(3);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
    private static final String AUTHENTICATE = AuthGrpc.getAuthenticateMethod().getFullMethodName();

    private final Leadership leadership;
    private final BooleanSupplier caughtUp;
    private final long graceNanos;

    /** @param caughtUp whether this member has caught up with the cluster since its start */
    LeaderRequirement(Leadership leadership, BooleanSupplier caughtUp, Duration electionTimeout) {
        this.leadership = leadership;
        this.caughtUp = caughtUp;
        graceNanos = Math.max(GRACE_MIN.toNanos(), GRACE_ELECTION_TIMEOUTS * electionTimeout.toNanos());
    }

    /** @param endStreams ends the streams that require a leader; called repeatedly once their grace period is over */
    void start(ScheduledExecutorService timer, Runnable endStreams) {
        PeriodicTask.schedule(timer, "the check for a leader", CHECK_INTERVAL, () -> {
            if (leadership.leaderlessNanos() >= graceNanos) {
                endStreams.run();
            }
        });
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (CallMarks.requiresLeader(headers) && !leadership.hasLeader() && !resumesWatchAtStart(call)) {
            return CallResults.reject(call, Certainty.notExecuted(EtcdErrors.NO_LEADER));
        }
        return next.startCall(call, headers);
    }

    /**
     * etcd accepts clients only once it has found a leader; this member does so earlier. Go's client would end its
     * watches for good at every restart, so the calls that resume them wait for the first leader.
     */
    private boolean resumesWatchAtStart(ServerCall<?, ?> call) {
        return !caughtUp.getAsBoolean()
                && (WatchService.isWatch(call)
                        || AUTHENTICATE.equals(call.getMethodDescriptor().getFullMethodName()));
    }
}
