package dev.seaworthy.client;

import dev.seaworthy.retry.RefusalCause;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jetbrains.annotations.ApiStatus;

/**
 * Determines whether a failed call was certainly not executed: because it never left this process, because the member
 * that refused it says so in a trailer, or because its status code is used only for refusals. Any other failed call may
 * have been executed.
 *
 * <p>Use one instance per call. Thread-safe.
 */
@ApiStatus.Internal
public final class ExecutionTracker {
    /** Set by a member that refuses a request and certainly has not executed it and never will. */
    public static final Metadata.Key<String> NOT_EXECUTED =
            Metadata.Key.of("seaworthy-not-executed", Metadata.ASCII_STRING_MARSHALLER);

    /** The name of a {@link RefusalCause} that no status code of gRPC or error of etcd stands for. */
    private static final Metadata.Key<String> CAUSE =
            Metadata.Key.of("seaworthy-cause", Metadata.ASCII_STRING_MARSHALLER);

    /** What etcd says of a request that exceeds the member's limit. */
    public static final Status TOO_LARGE = Status.INVALID_ARGUMENT.withDescription("etcdserver: request is too large");

    private static final Set<Status.Code> REFUSALS = Set.of(
            Status.Code.INVALID_ARGUMENT,
            Status.Code.OUT_OF_RANGE,
            Status.Code.NOT_FOUND,
            Status.Code.FAILED_PRECONDITION,
            Status.Code.UNIMPLEMENTED,
            Status.Code.UNAUTHENTICATED,
            Status.Code.PERMISSION_DENIED);

    /** The status codes with which this side abandons a call. */
    private static final Set<Status.Code> GIVEN_UP = Set.of(Status.Code.DEADLINE_EXCEEDED, Status.Code.CANCELLED);

    private final AtomicBoolean queued = new AtomicBoolean();
    private final AtomicBoolean sent = new AtomicBoolean();

    /** Adds a tracer to the options, so that the call reports its progress to this object. */
    public CallOptions withTracer(CallOptions options) {
        return options.withStreamTracerFactory(new ClientStreamTracer.Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
                return new ClientStreamTracer() {
                    @Override
                    public void streamCreated(Attributes connection, Metadata same) {
                        queued.set(true);
                    }

                    @Override
                    public void outboundHeaders() {
                        sent.set(true);
                    }
                };
            }
        });
    }

    /** Whether the call that ended with this failure was certainly not executed. */
    public boolean isNotExecuted(StatusRuntimeException failure) {
        Status.Code code = failure.getStatus().getCode();
        // The connection still sends what it has queued, even after this side has given up.
        return !sent.get() && !(queued.get() && GIVEN_UP.contains(code))
                || REFUSALS.contains(code)
                || failure.getTrailers() != null && failure.getTrailers().containsKey(NOT_EXECUTED);
    }

    /**
     * Converts gRPC's refusal of an oversized message to {@link #TOO_LARGE}, and returns other failures as they are.
     * Only for channels that accept responses of any size: then it was the request, and it was not executed.
     */
    public static StatusRuntimeException translateOversized(StatusRuntimeException failure) {
        Status status = failure.getStatus();
        boolean oversized = status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                && String.valueOf(status.getDescription()).contains("exceeds maximum size");
        return oversized ? notExecuted(TOO_LARGE) : failure;
    }

    /** A failure whose trailer says that the request was not executed. */
    public static StatusRuntimeException notExecuted(Status status) {
        Metadata trailers = new Metadata();
        trailers.put(NOT_EXECUTED, "true");
        return status.asRuntimeException(trailers);
    }

    /** The same for a request above the server's limit. */
    public static StatusRuntimeException tooLarge(Status status) {
        return status.asRuntimeException(withCause(notExecuted(status).getTrailers(), RefusalCause.TOO_LARGE));
    }

    /** Adds the cause of a refusal to its trailers, and returns those. */
    public static Metadata withCause(Metadata trailers, RefusalCause cause) {
        trailers.put(CAUSE, cause.name());
        return trailers;
    }

    /** Whether the trailers of a failure name this cause. */
    static boolean hasCause(Throwable failure, RefusalCause cause) {
        Metadata trailers = Status.trailersFromThrowable(failure);
        return trailers != null && cause.name().equals(trailers.get(CAUSE));
    }
}
