package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.CallTracer;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Calls a {@link CallTracer}, whose failures must not affect the calls. Thread-safe. */
public final class Tracing {
    public static final Tracing NONE = new Tracing((side, method, headers) -> failure -> {});

    /** After release 0.5.0 has refused headers, so many calls are sent without them. */
    private static final int CALLS_WITHOUT_HEADERS = 1_000;

    private final CallTracer tracer;
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private final AtomicInteger callsWithoutHeaders = new AtomicInteger();

    public Tracing(CallTracer tracer) {
        this.tracer = Objects.requireNonNull(tracer, "tracer");
    }

    CallTracer.Span begin(CallTracer.Side side, ServiceMethod method, Map<String, String> headers) {
        try {
            CallTracer.Span span = tracer.begin(side, method.name(), headers);
            return failure -> {
                try {
                    span.end(failure);
                } catch (RuntimeException | LinkageError | AssertionError e) {
                    log(e);
                }
            };
        } catch (RuntimeException | LinkageError | AssertionError e) {
            log(e);
            return failure -> {};
        }
    }

    private void log(Throwable e) {
        System.getLogger(Tracing.class.getName())
                .log(
                        hasFailed.getAndSet(true) ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                        "the tracer has failed",
                        e);
    }

    /** Whether the next call may have headers. */
    boolean sendsHeaders() {
        return callsWithoutHeaders.getAndUpdate(left -> Math.max(0, left - 1)) == 0;
    }

    void onHeadersRefused() {
        callsWithoutHeaders.set(CALLS_WITHOUT_HEADERS);
    }
}
