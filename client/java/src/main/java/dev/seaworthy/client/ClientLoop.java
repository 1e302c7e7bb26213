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
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs a {@link ClientCore} on a thread, which the loops of several groups may share, with the real clock and real
 * connections. Public for the service, not for applications. Thread-safe.
 */
@ApiStatus.Internal
public final class ClientLoop {
    /** The timeout of a request that may take any time. */
    public static final Duration NO_TIMEOUT = Duration.ofNanos(Long.MAX_VALUE);

    /** Runs each task at once, however many others block: for listeners of watches, and for the loss of a lease. */
    public static final Executor LISTENER_THREADS =
            Executors.newCachedThreadPool(ElasticPool.daemons("seaworthy-client-listener"));

    /** Long enough for an election, during which members let requests wait. */
    static final long ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A command's first attempts open a session at any host, follow a redirect, and execute it. */
    private static final int USUAL_ATTEMPTS_MAX = 3;

    private final long originNanos = System.nanoTime();
    /** Null if the members are fixed. */
    private final HostChannels hosts;

    private final MemberProtocol protocol;
    private final ScheduledExecutorService thread;
    /** Null until {@link #close} is called. Guarded by this object's lock. */
    private CompletableFuture<Void> closed;

    private volatile String closeReason = ClientCore.CLOSED;
    private volatile int preferredMember;

    // Only the thread uses what follows.
    private final ClientCore core;
    private final Map<Long, RequestListener> listeners = new HashMap<>();
    /** The attempts at calls of the store whose replies the core still wants. */
    private final IdentityHashMap<Send, StoreAttempt> attempts = new IdentityHashMap<>(1);

    private HostChannels.View members;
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
        this(
                null,
                new HostChannels.View(List.copyOf(members), new BitSet()),
                new StateMachineProtocol(),
                ATTEMPT_NANOS);
        if (members.size() > 1) {
            ClusterGuard guard = new ClusterGuard(this.members::channels, thread);
            members.forEach(it -> it.guardWith(guard));
        }
    }

    /** Creates a loop for unary calls to hosts. The caller closes their channels. */
    public ClientLoop(HostChannels hosts) {
        this(hosts, new StateMachineProtocol(), ATTEMPT_NANOS);
    }

    ClientLoop(HostChannels hosts, MemberProtocol protocol, long attemptNanos) {
        this(hosts, hosts.view(), protocol, attemptNanos);
    }

    private ClientLoop(HostChannels hosts, HostChannels.View members, MemberProtocol protocol, long attemptNanos) {
        this.hosts = hosts;
        this.members = members;
        this.protocol = protocol;
        thread = hosts == null ? newThread() : hosts.thread();
        core = new ClientCore(members.channels().size(), attemptNanos);
        core.onMembers(0, members.channels().size(), members.unused());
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
            followHosts();
            event.run();
            carryOut();
        });
        return true;
    }

    private void followHosts() {
        if (hosts != null && !hosts.view().equals(members)) {
            members = hosts.view();
            core.onMembers(now(), members.channels().size(), members.unused());
        }
    }

    /** The address at this position. Only for {@link RequestListener#onAttempt}. */
    public String addressOf(int member) {
        return members.channels().get(member).address();
    }

    /** Called on the loop's thread. */
    void postAfter(long delayNanos, Runnable event) {
        ScheduledFuture<?> _ = thread.schedule(() -> post(event), delayNanos, TimeUnit.NANOSECONDS);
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
        MemberChannel member = members.channels().get(send.member());
        if (hosts != null) {
            hosts.onAttempt(send.attempt() > USUAL_ATTEMPTS_MAX);
        }
        if (send.call() instanceof StoreCall) {
            StoreAttempt attempt = new StoreAttempt(send, member, this);
            attempts.put(send, attempt);
            listenerOf(send).ifPresent(listener -> listener.onAttempt(send.member()));
            attempt.start();
        } else {
            CompletableFuture<Void> _ = member.attempt(send, protocol.sessionRpcOf(send.call()), protocol)
                    .thenAccept(response -> post(() -> onResponse(send, response)));
        }
    }

    /** Empty for a request that the core has begun by itself. */
    private Optional<RequestListener> listenerOf(Send attempt) {
        return Optional.ofNullable(listeners.get(attempt.request()));
    }

    private void onAlarm() {
        alarmNanos = Long.MAX_VALUE;
        followHosts();
        core.onTime(now());
        carryOut();
    }

    /** Whether the core still wants a reply to this attempt at a call of the store. Called on the loop's thread. */
    boolean isOpen(Send attempt) {
        return attempts.containsKey(attempt);
    }

    /** Called on the loop's thread. */
    void onFailure(Send attempt, MemberChannel member, StatusRuntimeException failure, MemberReply reply) {
        if (isOpen(attempt)) {
            GroupTrailers.identify(member, failure);
            String remedy = onNamed(GroupTrailers.nodeId(failure, GroupTrailers.LEADER), reply);
            Status status = failure.getStatus();
            StatusRuntimeException explained = remedy.isEmpty()
                    ? failure
                    : status.withDescription(status.getDescription() + remedy)
                            .asRuntimeException(failure.getTrailers());
            listenerOf(attempt).ifPresent(listener -> listener.onAttemptFailed(attempt.member(), explained));
            onReply(attempt, withRemedy(reply, remedy));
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
        String remedy = onNamed(response.leaderId(), response.reply());
        core.onReply(now(), attempt, withRemedy(response.reply(), remedy));
    }

    private static MemberReply withRemedy(MemberReply reply, String remedy) {
        return reply instanceof MemberReply.Failed failed
                ? new MemberReply.Failed(failed.notExecuted(), failed.reason() + remedy)
                : reply;
    }

    /**
     * Goes by node ids, because this client may know the members by other addresses than they know each other.
     *
     * @return the remedy if the named host has no address; otherwise empty
     */
    private String onNamed(long nodeId, MemberReply reply) {
        if (nodeId == 0) {
            return "";
        }
        List<MemberChannel> channels = members.channels();
        int named = hosts == null ? -1 : hosts.positionOf(nodeId);
        for (int member = 0; named < 0 && member < channels.size(); member++) {
            if (channels.get(member) != null && channels.get(member).nodeId() == nodeId) {
                named = member;
            }
        }
        if (named >= 0) {
            core.onNamed(named, reply);
            return "";
        }
        channels.stream().filter(Objects::nonNull).forEach(protocol::identify);
        return hosts == null ? "" : hosts.onUnknown(nodeId);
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
        followHosts();
        Optional<SessionId> session = core.close(reason);
        carryOut();
        if (alarm != null) {
            alarm.cancel(false);
        }
        return session.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : protocol.closeSession(members.channels().get(core.preferredMember(now())), session.get());
    }

    private void releaseThread() {
        if (hosts == null) {
            thread.shutdownNow();
        }
    }
}
