package dev.seaworthy.retry;

import dev.seaworthy.retry.ClientEffect.Send;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Sends the attempts of all requests: the only place that decides on failover, backoff and giving up. What a request
 * sends, and what the answers mean, is up to its {@link Operation}.
 */
final class RetryScheduler {
    /** The pause after a round of failures is the time for an attempt, halved so often: at first, and at last. */
    private static final int FIRST_PAUSE_HALVINGS = 6;

    private static final int LAST_PAUSE_HALVINGS = 2;
    /** A write that cannot be hedged gets so many attempt times, so that the member's own timeout comes first. */
    private static final int WRITE_ATTEMPT_TIMES = 3;
    /** A write is not retried in this fraction of an attempt time before its deadline, where it would end unknown. */
    private static final int WRITE_MARGIN_DIVISOR = 5;

    private final long attemptNanos;
    private final MemberSelector choice;
    private final TreeMap<Long, PendingRequest> pending = new TreeMap<>();
    private final TreeSet<PendingRequest> alarms = new TreeSet<>(PendingRequest.BY_ALARM);
    private List<ClientEffect> effects = new ArrayList<>();
    private long nowNanos;
    private long lastRequest;

    RetryScheduler(MemberSelector choice, long attemptNanos) {
        this.choice = choice;
        this.attemptNanos = attemptNanos;
    }

    /** Sets the time of the current event. */
    void advanceTo(long eventNanos) {
        nowNanos = eventNanos;
    }

    long nowNanos() {
        return nowNanos;
    }

    /** Returns the request with this number; null if it has ended. */
    PendingRequest find(long request) {
        return pending.get(request);
    }

    /** Registers a request without sending it. */
    PendingRequest register(RetryPolicy policy, Operation operation, long deadlineNanos) {
        PendingRequest request = new PendingRequest(++lastRequest, policy, operation, deadlineNanos);
        request.attemptNanos = switch (policy) {
            case READ, STALE_READ, DEDUPLICATED_WRITE -> attemptNanos;
            case IDEMPOTENT_WRITE, WRITE -> WRITE_ATTEMPT_TIMES * attemptNanos;
            case WAIT, STREAM -> Long.MAX_VALUE;
        };
        if (policy == RetryPolicy.WRITE) {
            long marginNanos = Math.min(attemptNanos / WRITE_MARGIN_DIVISOR, (deadlineNanos - nowNanos) / 2);
            request.lastRetryNanos = deadlineNanos - marginNanos;
        }
        pending.put(request.id, request);
        return request;
    }

    /** Registers a request and sends its first attempt. */
    PendingRequest start(RetryPolicy policy, Operation operation, long deadlineNanos) {
        PendingRequest request = register(policy, operation, deadlineNanos);
        send(request);
        return request;
    }

    void setMembers(int positions, BitSet unused) {
        List<PendingRequest> withoutMember = pending.values().stream()
                .filter(it -> it.awaited == null && choice.areAllAmong(it.querying))
                .toList();
        choice.setMembers(positions, unused);
        withoutMember.forEach(it -> wakeAt(it, nowNanos));
    }

    void send(PendingRequest request) {
        if (choice.areAllAmong(request.querying)) {
            // Until one of them fails.
            request.awaited = null;
            wakeAt(request, Long.MAX_VALUE);
            return;
        }
        MemberCall call = request.operation.nextCall(request);
        int member = request.policy == RetryPolicy.STALE_READ
                ? choice.nearest(nowNanos, request.querying)
                : choice.leaderOrNearest(nowNanos, request.querying);
        request.querying.set(member, call instanceof MemberCall.Query);
        request.awaited = new Send(request.id, ++request.attempts, member, call, nowNanos, timeoutNanos(request));
        if (call instanceof StoreCall) {
            request.open.add(request.awaited);
        }
        effects.add(request.awaited);
        if (request.policy == RetryPolicy.STREAM) {
            alarms.remove(request);
        } else {
            wakeAt(request, request.policy.waits() ? Long.MAX_VALUE : nowNanos + request.attemptNanos);
        }
    }

    private long timeoutNanos(PendingRequest request) {
        long leftNanos = request.deadlineNanos == Long.MAX_VALUE
                ? Send.NO_TIMEOUT
                : Math.max(1, request.deadlineNanos - nowNanos);
        return switch (request.policy) {
            case IDEMPOTENT_WRITE, WRITE -> Math.min(leftNanos, request.attemptNanos);
            case STREAM -> Send.NO_TIMEOUT;
            default -> leftNanos;
        };
    }

    void onReply(Send attempt, MemberReply reply) {
        PendingRequest request = pending.get(attempt.request());
        boolean isCancelled = attempt.call() instanceof StoreCall
                && (request == null || request.open.stream().noneMatch(it -> it.attempt() == attempt.attempt()));
        if (isCancelled) {
            return;
        }
        rateMember(attempt, reply, request);
        if (request == null || request.notExecuted.get(attempt.attempt())) {
            return;
        }
        if (choice.areAllAmong(request.querying) && request.awaited == null) {
            request.awaited = attempt;
        }
        request.querying.clear(attempt.member());
        if (!(reply instanceof StoreReply.WatchUpdate)) {
            request.open.removeIf(it -> it.attempt() == attempt.attempt());
        }
        switch (reply) {
            case MemberReply.Failed failed -> {
                request.notExecuted.set(attempt.attempt(), failed.notExecuted());
                retry(request, attempt, failed.reason());
            }
            case MemberReply.TokenRejected rejected -> {
                request.notExecuted.set(attempt.attempt());
                onTokenRejected(request, attempt, rejected.reason());
            }
            case MemberReply.Refused refused -> {
                request.notExecuted.set(attempt.attempt());
                onRefused(request, attempt, refused.cause(), refused.reason());
            }
            case MemberReply.Aborted aborted -> onRefused(request, attempt, RefusalCause.OTHER, aborted.reason());
            default -> request.operation.onAnswer(request, attempt, reply);
        }
    }

    private void rateMember(Send attempt, MemberReply reply, PendingRequest request) {
        if (reply instanceof MemberReply.Failed) {
            choice.onFailed(nowNanos, attempt.member());
        } else {
            choice.onAnswered(attempt.member());
        }
        if (reply instanceof StoreReply && request.policy != RetryPolicy.STALE_READ) {
            choice.onServed(nowNanos, attempt.member());
        }
    }

    /** An expired token is no fault of the member. A member that rejects the new one, too, may lag behind. */
    private void onTokenRejected(PendingRequest request, Send attempt, String reason) {
        if (request.tokenRejected) {
            choice.onFailed(nowNanos, attempt.member());
        }
        request.tokenRejected = true;
        retry(request, attempt, reason);
    }

    private void onRefused(PendingRequest request, Send attempt, RefusalCause cause, String reason) {
        if (request.operation.endsOnRefusal()) {
            giveUp(request, it -> new RequestOutcome.Refused(cause, it), reason);
        } else {
            retry(request, attempt, reason);
        }
    }

    private void retry(PendingRequest request, Send failed, String reason) {
        request.reason = reason;
        if (!request.awaits(failed)) {
            return;
        }
        request.awaited = null;
        if (!mayRetry(request)) {
            giveUp(request, RequestOutcome.Unavailable::new, reason);
            return;
        }
        int failures = request.attempts - request.attemptsAtReset;
        int rounds = failures / choice.members();
        long pauseNanos = pauseNanos(rounds);
        wakeAt(request, failures % choice.members() == 0 ? nowNanos + pauseNanos : nowNanos);
    }

    /** The backoff after so many rounds of failures. */
    long pauseNanos(int rounds) {
        return 1 + (attemptNanos >> Math.max(LAST_PAUSE_HALVINGS, FIRST_PAUSE_HALVINGS + 1 - rounds));
    }

    private boolean mayRetry(PendingRequest request) {
        return nowNanos <= request.lastRetryNanos && !(request.policy == RetryPolicy.WRITE && request.isInDoubt());
    }

    /** Sends again, or gives up, whatever is due. */
    void onTime() {
        while (!alarms.isEmpty() && alarms.first().alarmNanos <= nowNanos) {
            PendingRequest request = alarms.first();
            if (!request.policy.waits()) {
                avoidAwaitedMember(request);
            }
            if (nowNanos < request.deadlineNanos && mayRetry(request)) {
                send(request);
            } else {
                giveUp(request, RequestOutcome.Unavailable::new, request.operation.timeoutReason(request));
            }
        }
    }

    void avoidAwaitedMember(PendingRequest request) {
        if (request.awaited != null) {
            choice.onFailed(nowNanos, request.awaited.member());
        }
    }

    long nextDeadlineNanos() {
        return alarms.isEmpty() ? Long.MAX_VALUE : alarms.first().alarmNanos;
    }

    /** Sets the time of the next attempt. If the deadline comes first, the request is given up then. */
    void wakeAt(PendingRequest request, long atNanos) {
        alarms.remove(request);
        request.alarmNanos = Math.min(atNanos, request.deadlineNanos);
        alarms.add(request);
    }

    /** For requests that go on after a success: the next failure counts as the first. */
    void resetBackoff(PendingRequest request) {
        request.attemptsAtReset = request.attempts;
        request.tokenRejected = false;
    }

    void cancelAttempts(PendingRequest request) {
        request.open.forEach(attempt -> effects.add(new ClientEffect.Cancel(attempt)));
        request.open.clear();
        request.awaited = null;
    }

    void giveUpAll(String reason) {
        while (!pending.isEmpty()) {
            giveUp(pending.firstEntry().getValue(), RequestOutcome.Unavailable::new, reason);
        }
    }

    /** Ends a request without an answer. Its outcome is unknown if it may have changed the state. */
    void giveUp(PendingRequest request, Function<String, RequestOutcome> ifNotExecuted, String reason) {
        complete(request, request.isInDoubt() ? new RequestOutcome.Unknown(reason) : ifNotExecuted.apply(reason));
    }

    void complete(PendingRequest request, RequestOutcome outcome) {
        discard(request);
        request.operation.onEnd(request, outcome);
    }

    /** Ends a request without notifying its operation. */
    void discard(PendingRequest request) {
        pending.remove(request.id);
        alarms.remove(request);
        cancelAttempts(request);
    }

    void emit(ClientEffect effect) {
        effects.add(effect);
    }

    List<ClientEffect> takeEffects() {
        List<ClientEffect> taken = effects;
        effects = new ArrayList<>();
        return taken;
    }
}
