package dev.seaworthy.service.call;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.Backlog;
import dev.seaworthy.node.ServiceChannel;
import dev.seaworthy.server.ServerCore;
import dev.seaworthy.server.ServerUsage;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.CallHandle;
import dev.seaworthy.server.api.CallListener;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.RetryPolicy;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The hand-off between gRPC's threads and the {@link ServerCore}, which runs on the replica's thread. Every call gets
 * exactly one outcome, also when the node stops. Thread-safe.
 */
public final class CoreCalls {
    /** A call that was submitted. */
    public interface Submitted {
        /** Reports that the client has received the response, or has gone. */
        void close();
    }

    /** About what a call occupies besides its message. */
    private static final long CALL_BYTES = 512;

    private final ServerCore core;
    private final ServiceChannel channel;

    /** The calls that the core has not seen yet, and so cannot count: the replica's thread may be busy for long. */
    private final Backlog handOff;

    private final Supplier<Executor> returnToCaller;

    /** The streams and lock waits that require a leader, and have no outcome yet. */
    private final Set<InFlightCall<?>> requiringLeader = ConcurrentHashMap.newKeySet();

    private volatile boolean blocked;

    /**
     * Creates a hand-off that rejects calls while so many bytes wait for the replica's thread.
     *
     * @param returnToCaller called by the thread that submits a call; yields what runs that call's listener. The node
     *     runs its callbacks one at a time, so responses that were built there would be limited to one processor
     */
    public CoreCalls(ServerCore core, ServiceChannel channel, long handOffBytesMax, Supplier<Executor> returnToCaller) {
        this.returnToCaller = returnToCaller;
        this.core = core;
        this.channel = channel;
        handOff = new Backlog(Integer.MAX_VALUE, handOffBytesMax);
    }

    /** Submits a call. The listener is called by a thread for clients, or at once if the core cannot be reached. */
    public <R> Submitted submit(Call<R> call, CallListener<R> listener) {
        if (blocked && call.requiresLeader()) {
            listener.onOutcome(new Outcome.Rejected<>(Cause.NO_LEADER), false);
            return () -> {};
        }
        if (!handOff.enter(CALL_BYTES + call.bytes())) {
            boolean reconnects =
                    call.request() instanceof OpenStream || call.request() instanceof AuthRequest.Authenticate;
            Cause cause = reconnects ? RetryPolicy.forReconnect(Cause.TOO_MANY_REQUESTS) : Cause.TOO_MANY_REQUESTS;
            listener.onOutcome(new Outcome.Rejected<>(cause), false);
            return () -> {};
        }
        InFlightCall<R> transit = new InFlightCall<>(call, listener);
        if (transit.endsIfBlocked) {
            requiringLeader.add(transit);
        }
        if (!channel.post(transit::onArrival)) {
            handOff.leave(CALL_BYTES + call.bytes());
            transit.deliver(new Outcome.Rejected<>(Cause.STOPPED), false);
        }
        return transit;
    }

    /** While the replica's thread is blocked, ends the calls that require a leader, as the core does in a stall. */
    public void setBlocked(boolean isBlocked) {
        blocked = isBlocked;
        if (isBlocked) {
            requiringLeader.forEach(InFlightCall::abort);
        }
    }

    /** See {@link ServerCore#recordTokenUse}. */
    public void recordTokenUse(Credentials.Verified caller) {
        if (caller.token() != null) {
            channel.post(() -> core.recordTokenUse(caller));
        }
    }

    /** See {@link ServerCore#execute}. */
    public void execute(Runnable completion) {
        channel.post(() -> core.execute(completion));
    }

    /** See {@link ServerCore#beginShutdown}. */
    public void beginShutdown() {
        channel.post(core::beginShutdown);
    }

    /** See {@link ServerCore#onPeerConnected}. */
    public void onPeerConnected(Member peer) {
        channel.post(() -> core.onPeerConnected(peer));
    }

    /** Waits until this member has no proposal without an outcome, or the time is over. */
    public void awaitDrained(long nanos) throws InterruptedException {
        CountDownLatch drained = new CountDownLatch(1);
        if (channel.post(() -> core.whenDrained(drained::countDown))) {
            var _ = drained.await(nanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Waits until every outcome has been delivered, or the time is over. */
    public void awaitOutcomes(long nanos) throws InterruptedException {
        handOff.awaitAnswers(nanos);
    }

    /** What the core holds; null if it has stopped. */
    public CompletableFuture<ServerUsage> usage() {
        CompletableFuture<ServerUsage> usage = new CompletableFuture<>();
        if (!channel.post(() -> usage.complete(core.usage()))) {
            usage.complete(null);
        }
        return usage;
    }

    private final class InFlightCall<R> implements Submitted, CallListener<R> {
        private final Call<R> call;
        private final CallListener<R> listener;
        private final Executor caller = returnToCaller.get();
        private final long submittedNanos = System.nanoTime();
        private final boolean endsIfBlocked;

        /** Used only on the core's thread; null if the call has timed out on its way there. */
        private CallHandle handle;

        /** Whether the call has ended and holds nothing, which saves most calls a second hand-off. */
        private volatile boolean settled;

        InFlightCall(Call<R> call, CallListener<R> listener) {
            this.call = call;
            this.listener = listener;
            endsIfBlocked = call.requiresLeader()
                    && (call.request() instanceof OpenStream || call.request() instanceof LockRequest);
        }

        /** The call counts as reserved, because the core still has it. A lock may have been acquired. */
        void abort() {
            caller.execute(() -> deliver(
                    call.request() instanceof OpenStream
                            ? new Outcome.Rejected<>(Cause.NO_LEADER)
                            : new Outcome.Unknown<>(Cause.NO_LEADER),
                    true));
        }

        void onArrival() {
            handOff.leave(CALL_BYTES + call.bytes());
            long leftNanos = call.timeoutNanos() - (System.nanoTime() - submittedNanos);
            if (call.timeoutNanos() == Call.NO_TIMEOUT) {
                handle = core.submit(call, this);
            } else if (leftNanos > 0) {
                handle = core.submit(call.withTimeout(leftNanos), this);
            } else {
                onOutcome(new Outcome.Rejected<>(Cause.TIMED_OUT), false);
            }
        }

        @Override
        public void onStreamOpened(Credentials.Verified verified) {
            channel.callback(() -> caller.execute(() -> {
                if (!endsIfBlocked || requiringLeader.contains(this)) {
                    listener.onStreamOpened(verified);
                }
            }));
        }

        @Override
        public void onOutcome(Outcome<R> outcome, boolean reserved) {
            channel.callback(() -> caller.execute(() -> deliver(outcome, reserved)));
        }

        void deliver(Outcome<R> outcome, boolean reserved) {
            if (endsIfBlocked && !requiringLeader.remove(this)) {
                return;
            }
            settled = !reserved;
            try {
                listener.onOutcome(outcome, reserved);
            } finally {
                handOff.answered();
            }
        }

        @Override
        public void close() {
            if (!settled) {
                channel.post(() -> {
                    if (handle != null) {
                        core.close(handle);
                    }
                });
            }
        }
    }
}
