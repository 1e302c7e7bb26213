package dev.seaworthy.spring;

import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;

/**
 * The application's availability, which is also bad while that of its member is. Boot's probes read it, so they need no
 * configuration. The member is asked each time, because events would be late, and Boot's own would overwrite them.
 */
final class MemberAvailability implements ApplicationAvailability {
    private final ApplicationAvailability application;
    private final Supplier<ServerProbes> server;

    MemberAvailability(ApplicationAvailability application, Supplier<ServerProbes> server) {
        this.application = application;
        this.server = server;
    }

    @Override
    public <S extends AvailabilityState> S getState(Class<S> type, S defaultState) {
        return Objects.requireNonNullElse(getState(type), defaultState);
    }

    @Override
    public <S extends AvailabilityState> S getState(Class<S> type) {
        AvailabilityChangeEvent<S> event = getLastChangeEvent(type);
        return event == null ? null : event.getState();
    }

    @Override
    public <S extends AvailabilityState> AvailabilityChangeEvent<S> getLastChangeEvent(Class<S> type) {
        AvailabilityChangeEvent<S> event = application.getLastChangeEvent(type);
        AvailabilityState state = event == null ? null : event.getState();
        if (state == LivenessState.CORRECT) {
            return unlessFailed(event, server.get().liveness().get(), type.cast(LivenessState.BROKEN));
        } else if (state == ReadinessState.ACCEPTING_TRAFFIC) {
            return unlessFailed(event, server.get().readiness().get(), type.cast(ReadinessState.REFUSING_TRAFFIC));
        }
        return event;
    }

    private static <S extends AvailabilityState> AvailabilityChangeEvent<S> unlessFailed(
            AvailabilityChangeEvent<S> event, Map<String, String> failures, S failed) {
        return failures.isEmpty() ? event : new AvailabilityChangeEvent<>(failures, failed);
    }
}
