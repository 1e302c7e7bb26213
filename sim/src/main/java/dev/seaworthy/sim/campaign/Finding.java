package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.Violated;
import org.jetbrains.annotations.ApiStatus;

/**
 * A seed whose run broke a property.
 *
 * @param seed the seed
 * @param violation what it broke
 */
@ApiStatus.Internal
public record Finding(long seed, Violation violation) {
    /** Whether the run did not end, so that repeating it would not end either. */
    public boolean isEndless() {
        Violated violated = violation.violated();
        return violated.thrown() != null && violated.thrown().type().equals(EndlessRunException.class.getName());
    }
}
