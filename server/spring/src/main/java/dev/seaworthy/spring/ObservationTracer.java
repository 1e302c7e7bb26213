package dev.seaworthy.spring;

import dev.seaworthy.typed.CallTracer;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.Map;

/** Makes each call an observation, whose handlers pass their headers from the client to the rules. Thread-safe. */
final class ObservationTracer implements CallTracer {
    private final ObservationRegistry registry;
    private final String service;

    ObservationTracer(ObservationRegistry registry, String service) {
        this.registry = registry;
        this.service = service;
    }

    @Override
    public Span begin(Side side, String method, Map<String, String> headers) {
        boolean atClient = side == Side.CLIENT;
        Observation observation = Observation.createNotStarted(
                        atClient ? "seaworthy.client" : "seaworthy.rules",
                        () -> atClient ? sender(headers) : receiver(headers),
                        registry)
                .contextualName(service + "." + method)
                .lowCardinalityKeyValue("service", service)
                .lowCardinalityKeyValue("method", method)
                .start();
        // Only the rules end on the thread on which they begin. The scope gives their log lines the trace id.
        Observation.Scope scope = atClient ? Observation.Scope.NOOP : observation.openScope();
        return failure -> {
            scope.close();
            if (failure != null) {
                observation.error(failure);
            }
            observation.stop();
        };
    }

    private static Observation.Context sender(Map<String, String> headers) {
        SenderContext<Map<String, String>> context = new SenderContext<>(Map::put, Kind.CLIENT);
        context.setCarrier(headers);
        return context;
    }

    private static Observation.Context receiver(Map<String, String> headers) {
        ReceiverContext<Map<String, String>> context = new ReceiverContext<>(Map::get, Kind.SERVER);
        context.setCarrier(headers);
        return context;
    }
}
