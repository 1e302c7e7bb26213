package dev.seaworthy.service.ops;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Counts clients' calls and measures their duration, by method. All unknown methods share one label, so that callers
 * cannot create metrics. Thread-safe.
 */
final class CallMeter implements ServerInterceptor {
    private static final double NANOS = 1e9;
    private static final Method OTHER = new Method("unary", "other", "other");

    private record Method(String type, String service, String name) {}

    /**
     * The metrics of one method. Its counter for a status code is created when first needed, because most codes never
     * occur.
     */
    private final class Points {
        private final Method method;
        private final CounterDataPoint started;
        private final DistributionDataPoint seconds;
        private final AtomicReferenceArray<CounterDataPoint> handled =
                new AtomicReferenceArray<>(Status.Code.values().length);

        Points(Method method) {
            this.method = method;
            started = allStarted.labelValues(method.type(), method.service(), method.name());
            seconds = allSeconds.labelValues(method.type(), method.service(), method.name());
        }

        void recordEnd(Status.Code code, long nanos) {
            seconds.observe(nanos / NANOS);
            CounterDataPoint counter = handled.get(code.value());
            if (counter == null) {
                counter = allHandled.labelValues(method.type(), method.service(), method.name(), nameOf(code));
                handled.set(code.value(), counter);
            }
            counter.inc();
        }
    }

    private final Counter allStarted;
    private final Histogram allSeconds;
    private final Counter allHandled;
    private final Map<String, Method> methods = new HashMap<>();
    private final Map<Method, Points> points = new ConcurrentHashMap<>();

    CallMeter(List<ServiceDescriptor> services, Meters meters) {
        String[] labels = {"grpc_type", "grpc_service", "grpc_method"};
        String[] andCode = {"grpc_type", "grpc_service", "grpc_method", "grpc_code"};
        allStarted = meters.counter("grpc_server_started_total", "Calls started.", labels);
        allSeconds = meters.latencies(
                "grpc_server_handling_seconds",
                "Duration of calls from start to end, including the time spent waiting for a leader.",
                labels);
        allHandled = meters.counter("grpc_server_handled_total", "Completed calls, by status code.", andCode);
        for (ServiceDescriptor service : services) {
            for (MethodDescriptor<?, ?> method : service.getMethods()) {
                String type = method.getType().name().toLowerCase(Locale.ROOT).replace("_streaming", "_stream");
                methods.put(
                        method.getFullMethodName(), new Method(type, service.getName(), method.getBareMethodName()));
            }
        }
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Method method = methods.getOrDefault(call.getMethodDescriptor().getFullMethodName(), OTHER);
        Points its = points.computeIfAbsent(method, Points::new);
        its.started.inc();
        long begun = System.nanoTime();
        return next.startCall(
                new SimpleForwardingServerCall<Q, R>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        its.recordEnd(status.getCode(), System.nanoTime() - begun);
                        super.close(status, trailers);
                    }
                },
                headers);
    }

    /** The name that gRPC dashboards use, such as {@code InvalidArgument}. */
    private static String nameOf(Status.Code code) {
        if (code == Status.Code.OK) {
            return "OK";
        }
        if (code == Status.Code.CANCELLED) {
            return "Canceled";
        }
        StringBuilder name = new StringBuilder();
        for (String word : code.name().split("_")) {
            name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return name.toString();
    }
}
