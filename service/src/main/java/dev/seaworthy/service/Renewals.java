package dev.seaworthy.service;

import dev.seaworthy.etcd.SeaworthyRenewRequest;
import dev.seaworthy.etcd.SeaworthyRenewResponse;
import dev.seaworthy.kv.KvLimits;
import io.grpc.Context;
import io.grpc.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Renews leases in groups, so that however many are kept alive at this member, only a few entries per second are added
 * to the log. Renewals are delayed only if there have been many groups lately. Thread-safe.
 *
 * <p>A group is repeated if its outcome is unknown, or there is no room for it. etcd renews leases outside its log, so
 * its clients expect neither failure.
 */
final class Renewals {
    /** The time between the beginnings of two groups in the long run. */
    private static final long GROUP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long a group holds up the next one: its leader may hang, and have a successor long before it fails. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How many groups may begin at once after a quiet time. */
    private static final int BURST = 20;

    private final Function<SeaworthyRenewRequest, CompletableFuture<SeaworthyRenewResponse>> renew;
    private final ScheduledExecutorService timer;
    private final Executor later;
    private final long timeoutNanos;
    /** The leases of the next group, each with the answer for those who keep it alive. */
    private Map<Long, CompletableFuture<Long>> waiting = new LinkedHashMap<>();

    private boolean busy;
    /** When the last group would have begun at an even pace; may lie in the future by {@link #BURST} groups. */
    private long paceNanos = System.nanoTime();

    /**
     * @param renew renews leases on the leader, wherever it is
     * @param timeoutNanos for how long after its first failure a group is repeated
     */
    Renewals(
            Function<SeaworthyRenewRequest, CompletableFuture<SeaworthyRenewResponse>> renew,
            ScheduledExecutorService timer,
            long timeoutNanos) {
        this.renew = renew;
        this.timer = timer;
        this.timeoutNanos = timeoutNanos;
        later = CompletableFuture.delayedExecutor(GROUP_NANOS, TimeUnit.NANOSECONDS, timer);
    }

    /** Renews a lease. Returns its time to live in seconds, which is 0 if there is no such lease. */
    CompletableFuture<Long> renew(long lease) {
        CompletableFuture<Long> answer;
        synchronized (this) {
            answer = waiting.computeIfAbsent(lease, first -> new CompletableFuture<>());
        }
        begin();
        return answer;
    }

    private void begin() {
        Map<Long, CompletableFuture<Long>> group = new LinkedHashMap<>();
        synchronized (this) {
            if (busy || waiting.isEmpty()) {
                return;
            }
            busy = true;
            long now = System.nanoTime();
            long early = paceNanos - now - BURST * GROUP_NANOS;
            if (early > 0) {
                ScheduledFuture<?> unused = timer.schedule(this::resume, early, TimeUnit.NANOSECONDS);
                return;
            }
            paceNanos = Math.max(paceNanos - now, 0) + now + GROUP_NANOS;
            if (waiting.size() <= KvLimits.RENEWALS_MAX) {
                group = waiting;
                waiting = new LinkedHashMap<>();
            } else {
                for (Long lease : List.copyOf(waiting.keySet()).subList(0, KvLimits.RENEWALS_MAX)) {
                    group.put(lease, waiting.remove(lease));
                }
            }
        }
        renew(group);
    }

    private void resume() {
        synchronized (this) {
            busy = false;
        }
        begin();
    }

    private void renew(Map<Long, CompletableFuture<Long>> group) {
        SeaworthyRenewRequest request =
                SeaworthyRenewRequest.newBuilder().addAllIDs(group.keySet()).build();
        CompletableFuture<SeaworthyRenewResponse> renewed = send(request)
                .exceptionallyCompose(failure -> repeat(request, failure, System.nanoTime() + timeoutNanos));
        CompletableFuture<SeaworthyRenewResponse> unusedToo = renewed.copy()
                .completeOnTimeout(null, PATIENCE_NANOS, TimeUnit.NANOSECONDS)
                .whenComplete((response, failure) -> resume());
        CompletableFuture<SeaworthyRenewResponse> unused = renewed.whenComplete((response, failure) -> {
            int i = 0;
            for (CompletableFuture<Long> answer : group.values()) {
                if (failure == null) {
                    answer.complete(response.getTTLs(i++));
                } else {
                    answer.completeExceptionally(failure);
                }
            }
        });
    }

    private CompletableFuture<SeaworthyRenewResponse> repeat(
            SeaworthyRenewRequest request, Throwable failure, long untilNanos) {
        if (!isTransient(failure)) {
            return CompletableFuture.failedFuture(failure);
        }
        if (System.nanoTime() - untilNanos >= 0) {
            return CompletableFuture.failedFuture(EtcdErrors.toRepeat(failure));
        }
        return CompletableFuture.runAsync(() -> {}, later)
                .thenCompose(paused -> send(request))
                // A refusal says that nothing was executed, which an earlier attempt may have been.
                .exceptionallyCompose(next -> has(Status.Code.UNAVAILABLE, next)
                        ? CompletableFuture.failedFuture(EtcdErrors.toRepeat(next))
                        : repeat(request, next, untilNanos));
    }

    /** The leader rejects this member's credentials until the member has applied the latest change of root. */
    private static boolean isTransient(Throwable failure) {
        return EtcdErrors.isUnknown(failure)
                || has(Status.Code.RESOURCE_EXHAUSTED, failure)
                || has(Status.Code.UNAUTHENTICATED, failure)
                || EtcdErrors.says(Status.fromThrowable(failure), EtcdErrors.USER_EMPTY);
    }

    private static boolean has(Status.Code code, Throwable failure) {
        return Status.fromThrowable(failure).getCode() == code;
    }

    private CompletableFuture<SeaworthyRenewResponse> send(SeaworthyRenewRequest request) {
        try {
            // The group must go on when the client that began it leaves.
            return Context.ROOT.call(() -> renew.apply(request));
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
