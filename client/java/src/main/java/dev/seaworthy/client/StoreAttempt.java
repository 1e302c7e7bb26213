package dev.seaworthy.client;

import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.StoreCall;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/** One attempt at a call of the store, over gRPC. Public for the service, not for applications. Thread-safe. */
@ApiStatus.Internal
public final class StoreAttempt {
    /** A member that hangs neither accepts nor refuses a connection. The channel goes on connecting after this time. */
    private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private final ClientEffect.Send send;
    private final MemberChannel member;
    private final ClientLoop loop;
    private final ExecutionTracker executionTracker = new ExecutionTracker();
    private final CallOptions options;
    /** Null until the member is connected. */
    private volatile ClientCall<?, ?> call;

    /** Begins to count the timeout. */
    StoreAttempt(ClientEffect.Send send, MemberChannel member, ClientLoop loop) {
        this.send = send;
        this.member = member;
        this.loop = loop;
        options = executionTracker.withTracer(MemberChannel.withTimeoutOf(send));
    }

    /** Called on the loop's thread. */
    void start() {
        // After a failure, gRPC would wait for up to two minutes before it connects again.
        member.channel().resetConnectBackoff();
        if (send.call() instanceof StoreCall.Watch) {
            // The core leaves a member that does not create the watch in time.
            begin(loop.protocol().rpcOf((StoreCall) send.call()));
        } else if (!beginIfConnected()) {
            // A call that gRPC has queued may still be sent later. One that was not begun is certainly not executed.
            loop.postAfter(Math.min(CONNECT_NANOS, send.timeoutNanos() / 2), () -> {
                if (call == null) {
                    fail(Status.DEADLINE_EXCEEDED.asRuntimeException());
                }
            });
        }
    }

    /** Begins the call once the connection is ready or has failed. Returns false if that is still open. */
    private boolean beginIfConnected() {
        ConnectivityState state = member.channel().getState(true);
        if (state != ConnectivityState.IDLE && state != ConnectivityState.CONNECTING) {
            begin(loop.protocol().rpcOf((StoreCall) send.call()));
            return true;
        }
        member.channel()
                .notifyWhenStateChanged(
                        state,
                        () -> loop.post(() -> {
                            if (loop.isOpen(send)) {
                                beginIfConnected();
                            }
                        }));
        return false;
    }

    private <Q, R> void begin(Rpc<Q, R> rpc) {
        ClientCall<Q, R> begun = member.guarded().newCall(rpc.method(), options);
        call = begun;
        Metadata headers = new Metadata();
        if (rpc.requiresLeader()) {
            headers.put(HAS_LEADER, "true");
        }
        begun.start(new Responses<>(rpc.receiver()), headers);
        begun.sendMessage(rpc.request());
        if (rpc.method().getType().clientSendsOneMessage()) {
            begun.halfClose();
        }
        begun.request(1);
    }

    /** The position of the member that is asked. */
    public int member() {
        return send.member();
    }

    /** Passes a reply to the core. */
    public void reply(MemberReply reply) {
        loop.post(() -> loop.onReply(send, reply));
    }

    /** Runs a task on the loop's thread, after the effects of the earlier replies. */
    void afterReplies(Runnable task) {
        loop.post(task);
    }

    /** Allows the member to send another message. */
    public void requestNext() {
        call.request(1);
    }

    /** Cancels the call from any thread. */
    public void cancel() {
        loop.post(this::cancelOnLoop);
    }

    /** A {@link ClientCall} is not thread-safe, except for requesting messages. */
    void cancelOnLoop() {
        if (call != null) {
            call.cancel("cancelled by the client", null);
        }
    }

    private void fail(StatusRuntimeException received) {
        StatusRuntimeException failure = ExecutionTracker.translateOversized(received);
        boolean notExecuted = executionTracker.isNotExecuted(failure);
        loop.onFailure(
                send,
                member,
                failure,
                loop.protocol().replyToFailed(send.call(), member.address(), failure.getStatus(), notExecuted));
    }

    private final class Responses<R> extends ClientCall.Listener<R> {
        private final Rpc.Receiver<R> receiver;

        Responses(Rpc.Receiver<R> receiver) {
            this.receiver = receiver;
        }

        @Override
        public void onMessage(R message) {
            receiver.onMessage(message, StoreAttempt.this);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            receiver.onClose(status, trailers);
            loop.post(() -> {
                if (loop.isOpen(send)) {
                    Status failure = status.isOk() ? Status.INTERNAL.withDescription("no response") : status;
                    fail(failure.asRuntimeException(trailers));
                }
            });
        }
    }
}
