package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.event.Violated;
import java.util.SortedMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * How a run in another class loader ended.
 *
 * @param violated the property that was broken; null if all held
 * @param atNanos when, in virtual nanoseconds
 * @param faults how often each kind of fault struck, by name; empty if the run crashed
 */
@ApiStatus.Internal
public record ScenarioVerdict(Violated violated, long atNanos, SortedMap<String, Long> faults) {

    /** Whether every property held. */
    public boolean isClean() {
        return violated == null;
    }
}
