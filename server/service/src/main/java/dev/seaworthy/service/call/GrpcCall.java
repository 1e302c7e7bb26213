package dev.seaworthy.service.call;

import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.CallListener;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.service.http.IncrementalResponse;
import io.grpc.Context;
import io.grpc.Deadline;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** A client's call as gRPC presents it, which becomes a {@link Call} for the core. Thread-safe. */
public final class GrpcCall {
    static final Context.Key<GrpcCall> CURRENT = Context.key("call");

    private final CoreCalls core;
    private final Origin origin;
    private final Deadline deadline = Context.current().getDeadline();
    private final IntFunction<IncrementalResponse> incremental;
    private final Runnable reset;

    // This object's lock guards everything below.
    private CoreCalls.Submitted submitted;
    private boolean closed;
    private boolean retained;

    /** What the connection and the headers say about a call. */
    public record Origin(long connection, Credentials credentials, boolean requiresLeader, boolean hasTokenHeader) {}

    GrpcCall(CoreCalls core, Origin origin, IntFunction<IncrementalResponse> incremental, Runnable reset) {
        this.reset = reset;
        this.core = core;
        this.origin = origin;
        this.incremental = incremental;
    }

    /** The call whose service method is running. */
    public static GrpcCall current() {
        return CURRENT.get();
    }

    /** The hand-off to the core, for the messages of a stream. */
    public CoreCalls core() {
        return core;
    }

    /** What the connection and the headers say about this call. */
    public Origin origin() {
        return origin;
    }

    /** Opens a response of so many bytes that is sent in parts. The message that the service then sends is ignored. */
    public IncrementalResponse openIncrementalResponse(int bytes) {
        return incremental.apply(bytes);
    }

    /** Cancels a watch call, and discards the responses that its client has not read. */
    public void reset() {
        reset.run();
    }

    /** Submits this call's one request to the core. */
    public <R> void submit(Request<R> request, long bytes, CallListener<R> listener) {
        long timeoutNanos =
                deadline == null ? Call.NO_TIMEOUT : Math.max(0, deadline.timeRemaining(TimeUnit.NANOSECONDS));
        Call<R> call = new Call<>(
                request, origin.credentials(), origin.connection(), bytes, timeoutNanos, origin.requiresLeader());
        CoreCalls.Submitted started = core.submit(call, listener);
        synchronized (this) {
            submitted = started;
            if (!closed) {
                return;
            }
        }
        started.close();
    }

    /**
     * Keeps the call open in the core until {@link #release}, for work that goes on when its client has gone.
     *
     * @return false if the call is closed already
     */
    public synchronized boolean retain() {
        retained = !closed;
        return retained;
    }

    /** Closes a call that was retained. */
    public void release() {
        synchronized (this) {
            retained = false;
        }
        close();
    }

    /** Called when the client has received the response, or has gone. */
    public void close() {
        CoreCalls.Submitted started;
        synchronized (this) {
            closed = true;
            started = retained ? null : submitted;
        }
        if (started != null) {
            started.close();
        }
    }
}
