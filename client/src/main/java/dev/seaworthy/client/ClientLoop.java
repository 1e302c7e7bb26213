package dev.seaworthy.client;

import dev.seaworthy.retry.ClientCore;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.SessionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs a {@link ClientCore} on a thread of its own, with the real clock and real connections. Thread-safe. */
final class ClientLoop {
    /** Long enough for an election, during which members let requests wait. */
    private static final long ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** How often to look for the leader's address at most; it may not be among those that this client has. */
    private static final long IDENTIFY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long originNanos = System.nanoTime();
    private final List<MemberChannel> members = new ArrayList<>();
    private final ScheduledThreadPoolExecutor thread;
    /** Null until {@link #close} is called. Guarded by this object's lock. */
    private CompletableFuture<Void> closed;

    // Only the thread uses what follows.
    private final ClientCore core;
    private final Map<Long, Consumer<RequestOutcome>> listeners = new HashMap<>();
    private ScheduledFuture<?> alarm;
    private long alarmNanos = Long.MAX_VALUE;
    private long nextIdentifyNanos;

    /** Hands a request to the core, and returns its number. */
    interface Submission {
        long submit(ClientCore core, long nowNanos, long deadlineNanos);
    }

    ClientLoop(ConnectOptions options) {
        Optional<Login> login = options.user().map(Login::new);
        try {
            options.members().forEach(address -> members.add(new MemberChannel(address, options.security(), login)));
        } catch (RuntimeException e) {
            members.forEach(MemberChannel::close);
            throw e;
        }
        core = new ClientCore(members.size(), ATTEMPT_NANOS);
        thread = new ScheduledThreadPoolExecutor(1, work -> {
            Thread own = new Thread(work, "seaworthy-client");
            own.setDaemon(true);
            return own;
        });
        thread.setRemoveOnCancelPolicy(true);
    }

    /**
     * Begins a request.
     *
     * @param listener called once, on the loop's thread
     * @return false if the loop is closed; the listener is not called then
     */
    boolean submit(Submission request, Duration timeout, Consumer<RequestOutcome> listener) {
        long deadlineNanos = now() + Math.min(Long.MAX_VALUE / 2, TimeUnit.NANOSECONDS.convert(timeout));
        return post(() -> listeners.put(request.submit(core, now(), deadlineNanos), listener));
    }

    private long now() {
        return System.nanoTime() - originNanos;
    }

    private synchronized boolean post(Runnable event) {
        if (closed != null) {
            return false;
        }
        thread.execute(() -> {
            event.run();
            carryOut();
        });
        return true;
    }

    private void carryOut() {
        for (ClientEffect effect : core.takeEffects()) {
            if (effect instanceof ClientEffect.Send send) {
                CompletableFuture<Void> unused = members.get(send.member())
                        .send(send.call())
                        .thenAccept(response -> post(() -> onResponse(send, response)));
            } else if (effect instanceof ClientEffect.Complete complete) {
                listeners.remove(complete.request()).accept(complete.outcome());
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

    private void onAlarm() {
        alarmNanos = Long.MAX_VALUE;
        core.onTime(now());
        carryOut();
    }

    private void onResponse(ClientEffect.Send attempt, MemberChannel.Response response) {
        if (response.leaderId() != 0) {
            follow(response.leaderId());
        }
        core.onReply(now(), attempt, response.reply());
    }

    /** Goes by node ids, because this client may know the members by other addresses than they know each other. */
    private void follow(long leaderId) {
        for (int member = 0; member < members.size(); member++) {
            if (members.get(member).nodeId() == leaderId) {
                core.onLeader(member);
                return;
            }
        }
        if (now() >= nextIdentifyNanos) {
            nextIdentifyNanos = now() + IDENTIFY_NANOS;
            members.forEach(MemberChannel::identify);
        }
    }

    /** Ends all requests, then the session, the connections and the thread. */
    synchronized CompletableFuture<Void> close() {
        if (closed == null) {
            closed = CompletableFuture.runAsync(this::end, thread);
        }
        return closed;
    }

    private void end() {
        Optional<SessionId> session = core.close();
        carryOut();
        session.ifPresent(members.get(core.preferredMember(now()))::end);
        members.forEach(MemberChannel::close);
        thread.shutdownNow();
    }
}
