package dev.seaworthy.client;

import dev.seaworthy.client.concurrent.ElasticPool;
import dev.seaworthy.retry.ClientCore;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.ClientEffect.Send;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.SessionId;
import dev.seaworthy.retry.StoreCall;
import dev.seaworthy.retry.StoreReply;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs a {@link ClientCore} on a thread, which the loops of several groups may share, with the real clock and real
 * connections. Public for the service, not for applications. Thread-safe.
 */
public final class ClientLoop {
    /** The timeout of a request that may take any time. */
    public static final Duration NO_TIMEOUT = Duration.ofNanos(Long.MAX_VALUE);

    /** Runs each task at once, however many others block: for listeners of watches, and for the loss of a lease. */
    public static final Executor LISTENER_THREADS =
            Executors.newCachedThreadPool(ElasticPool.daemons("seaworthy-client-listener"));

    /** Long enough for an election, during which members let requests wait. */
    static final long ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final long originNanos = System.nanoTime();
    private final List<MemberChannel> members;
    private final MemberProtocol protocol;
    private final ScheduledExecutorService thread;
    private final boolean ownsThread;
    /** Null until {@link #close} is called. Guarded by this object's lock. */
    private CompletableFuture<Void> closed;

    private volatile String closeReason = ClientCore.CLOSED;
    private volatile int preferredMember;

    // Only the thread uses what follows.
    private final ClientCore core;
    private final Map<Long, RequestListener> listeners = new HashMap<>();
    /** The attempts at calls of the store whose replies the core still wants. */
    private final IdentityHashMap<Send, StoreAttempt> attempts = new IdentityHashMap<>(1);

    private ScheduledFuture<?> alarm;
    private long alarmNanos = Long.MAX_VALUE;

    /** Hands a request to the core, and returns its number. */
    public interface Submission {
        long submit(ClientCore core, long nowNanos, long deadlineNanos);
    }

    /** A request that was submitted. */
    public final class Request {
        /** Only the loop's thread uses it. */
        private long number;

        private Request() {}

        /** See {@link ClientCore#cancel}. */
        public void cancel() {
            post(() -> core.cancel(now(), number));
        }

        /**
         * See {@link ClientCore#release}.
         *
         * @return completed on the loop's thread, when the revocation has an outcome or there is nothing to revoke
         */
        public CompletableFuture<Void> release(Duration timeout) {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            boolean posted = post(() -> core.release(now(), number, deadlineAfter(timeout))
                    .ifPresentOrElse(
                            revocation -> listeners.put(revocation, outcome -> ended.complete(null)),
                            () -> ended.complete(null)));
            return posted ? ended : CompletableFuture.completedFuture(null);
        }
    }

    /** Creates a loop for these members, the nearest one first. The caller closes their channels. */
    public ClientLoop(List<MemberChannel> members) {
        this(members, new StateMachineProtocol(), ATTEMPT_NANOS, null);
    }

    /** @param shared a {@linkplain #newThread thread} that the caller ends; null for one of this loop's own */
    ClientLoop(
            List<MemberChannel> members, MemberProtocol protocol, long attemptNanos, ScheduledExecutorService shared) {
        this.members = List.copyOf(members);
        this.protocol = protocol;
        ownsThread = shared == null;
        thread = ownsThread ? newThread() : shared;
        core = new ClientCore(members.size(), attemptNanos);
    }

    static ScheduledExecutorService newThread() {
        ScheduledThreadPoolExecutor thread =
                new ScheduledThreadPoolExecutor(1, ElasticPool.daemons("seaworthy-client"));
        thread.setRemoveOnCancelPolicy(true);
        return thread;
    }

    /** Begins a request. If the loop is closed, the listener gets the refusal on the calling thread. */
    public Request submit(Submission submission, Duration timeout, RequestListener listener) {
        long deadlineNanos = deadlineAfter(timeout);
        Request request = new Request();
        boolean posted = post(() -> {
            request.number = submission.submit(core, now(), deadlineNanos);
            listeners.put(request.number, listener);
        });
        if (!posted) {
            listener.onNotification(new ClientEffect.Complete(0, new RequestOutcome.Refused(closeReason)));
        }
        return request;
    }

    /** The position of the member that the core preferred after its last event. */
    public int preferredMember() {
        return preferredMember;
    }

    MemberProtocol protocol() {
        return protocol;
    }

    private long deadlineAfter(Duration timeout) {
        long nanos = TimeUnit.NANOSECONDS.convert(timeout);
        return nanos > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : now() + nanos;
    }

    private long now() {
        return System.nanoTime() - originNanos;
    }

    /** Runs an event on the loop's thread, and carries out its effects. Returns false if the loop is closed. */
    synchronized boolean post(Runnable event) {
        if (closed != null) {
            return false;
        }
        thread.execute(() -> {
            event.run();
            carryOut();
        });
        return true;
    }

    /** Called on the loop's thread. */
    void postAfter(long delayNanos, Runnable event) {
        ScheduledFuture<?> unused = thread.schedule(() -> post(event), delayNanos, TimeUnit.NANOSECONDS);
    }

    private void carryOut() {
        preferredMember = core.preferredMember(now());
        for (ClientEffect effect : core.takeEffects()) {
            if (effect instanceof Send send) {
                send(send);
            } else if (effect instanceof ClientEffect.Cancel cancel) {
                attempts.remove(cancel.attempt()).cancelOnLoop();
            } else if (effect instanceof ClientEffect.Complete complete) {
                listeners.remove(complete.request()).onNotification(complete);
            } else if (effect instanceof ClientEffect.Notification news) {
                listeners.get(news.request()).onNotification(news);
            }
        }
        if (core.nextDeadlineNanos() < alarmNanos) {
            if (alarm != null) {
                alarm.cancel(false);
            }
            alarmNanos = core.nextDeadlineNanos();
            alarm = thread.schedule(this::onAlarm, alarmNanos - now(), TimeUnit.NANOSECONDS);
        }
    }

    private void send(Send send) {
        MemberChannel member = members.get(send.member());
        if (send.call() instanceof StoreCall) {
            StoreAttempt attempt = new StoreAttempt(send, member, this);
            attempts.put(send, attempt);
            listenerOf(send).ifPresent(listener -> listener.onAttempt(send.member()));
            attempt.start();
        } else {
            CompletableFuture<Void> unused = member.attempt(send, protocol.sessionRpcOf(send.call()), protocol)
                    .thenAccept(response -> post(() -> onResponse(send, response)));
        }
    }

    /** Empty for a request that the core has begun by itself. */
    private Optional<RequestListener> listenerOf(Send attempt) {
        return Optional.ofNullable(listeners.get(attempt.request()));
    }

    private void onAlarm() {
        alarmNanos = Long.MAX_VALUE;
        core.onTime(now());
        carryOut();
    }

    /** Whether the core still wants a reply to this attempt at a call of the store. Called on the loop's thread. */
    boolean isOpen(Send attempt) {
        return attempts.containsKey(attempt);
    }

    /** Called on the loop's thread. */
    void onFailure(Send attempt, StatusRuntimeException failure, MemberReply reply) {
        if (isOpen(attempt)) {
            listenerOf(attempt).ifPresent(listener -> listener.onAttemptFailed(attempt.member(), failure));
            GroupTrailers.identify(members.get(attempt.member()), failure);
            onNamed(GroupTrailers.nodeId(failure, GroupTrailers.LEADER), reply);
            onReply(attempt, reply);
        }
    }

    /** Called on the loop's thread. */
    void onReply(Send attempt, MemberReply reply) {
        if (!(reply instanceof StoreReply.WatchUpdate)) {
            attempts.remove(attempt);
        }
        core.onReply(now(), attempt, reply);
    }

    private void onResponse(Send attempt, MemberProtocol.Response response) {
        onNamed(response.leaderId(), response.reply());
        core.onReply(now(), attempt, response.reply());
    }

    /** Goes by node ids, because this client may know the members by other addresses than they know each other. */
    private void onNamed(long nodeId, MemberReply reply) {
        if (nodeId == 0) {
            return;
        }
        for (int member = 0; member < members.size(); member++) {
            if (members.get(member).nodeId() == nodeId) {
                core.onNamed(member, reply);
                return;
            }
        }
        members.forEach(protocol::identify);
    }

    /** Ends all requests, then the session, and the thread unless it is shared. */
    public CompletableFuture<Void> close() {
        return close(ClientCore.CLOSED);
    }

    /** The same, with another reason in the failures of pending and later requests. */
    synchronized CompletableFuture<Void> close(String reason) {
        if (closed == null) {
            closeReason = reason;
            closed = CompletableFuture.completedFuture(reason)
                    .thenComposeAsync(this::end, thread)
                    .thenRun(this::releaseThread);
        }
        return closed;
    }

    private CompletableFuture<Void> end(String reason) {
        Optional<SessionId> session = core.close(reason);
        carryOut();
        if (alarm != null) {
            alarm.cancel(false);
        }
        return session.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : protocol.closeSession(members.get(core.preferredMember(now())), session.get());
    }

    private void releaseThread() {
        if (ownsThread) {
            thread.shutdownNow();
        }
    }
}
