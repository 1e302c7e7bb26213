package dev.seaworthy.sim;

import dev.seaworthy.checker.History;
import dev.seaworthy.sim.event.RunEvent;
import org.jetbrains.annotations.ApiStatus;

/**
 * Receives the events of a run, in the order in which they happen, on the run's thread. Listening changes neither the
 * run nor its hash.
 *
 * <p>Shared by simulators in different class loaders: its signatures use only types of the JDK and the checker, and
 * events.
 */
@ApiStatus.Internal
public interface RunSink {
    /** @param atNanos virtual time */
    void event(long atNanos, RunEvent event);

    /**
     * The run is over, and the clients' history has been judged.
     *
     * @param history the judged history
     * @param numbers for each operation of the history, by index, its number in the events of the run
     */
    default void onHistoryChecked(History history, int[] numbers) {}
}
