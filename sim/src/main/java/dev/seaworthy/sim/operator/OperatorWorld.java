package dev.seaworthy.sim.operator;

import dev.seaworthy.sim.event.RunEvent;
import java.util.function.Supplier;

/** What the simulated world provides for the operator. */
public interface OperatorWorld extends Inventory {
    /** Delivers a request to a node at some later time, or loses it, but never delivers it twice. */
    void send(int node, OperatorRequest request);

    /**
     * Schedules a call of {@link Operator#onWake} with this token, at a virtual time in nanoseconds that has not
     * passed. Does not affect earlier requests.
     */
    void wakeAt(long atNanos, long token);

    /** Whether a replica has a wrong state that no snapshot corrects. */
    default boolean statesDiffer() {
        return false;
    }

    /** Notifies the run's listener, if there is one, of what the operator has done. */
    void emit(Supplier<RunEvent> event);
}
