package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.CallTracer;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/** Calls a {@link CallTracer}, whose failures must not affect the calls. Thread-safe. */
public final class Tracing {
    public static final Tracing NONE = new Tracing((side, method, headers) -> failure -> {});

    private final CallTracer tracer;
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    final HeaderSupport headers = new HeaderSupport();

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
}
