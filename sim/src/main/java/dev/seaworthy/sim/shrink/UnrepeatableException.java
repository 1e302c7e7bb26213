package dev.seaworthy.sim.shrink;

import dev.seaworthy.sim.Violation;

/**
 * Thrown when a failed run does not fail the same way when repeated, so that something outside the scenario influences
 * it.
 */
public final class UnrepeatableException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** The usual causes. */
    public static final String CAUSES = "the state machine, the workload or the model is not a function of what it is"
            + " given. Look for a clock, chance, the order of a hash set or map, the identity of objects, static state,"
            + " threads";

    /** Creates the exception for the run of this seed. */
    public UnrepeatableException(long seed) {
        super(message(seed));
    }

    /** Creates the exception with the violation of the first run, which no replay can show. */
    public UnrepeatableException(long seed, Violation first) {
        super(
                message(seed) + ". The first run violated " + first.property() + ": " + first.story(),
                first.violated().thrown() == null
                        ? null
                        : first.violated().thrown().original());
    }

    private static String message(long seed) {
        return "seed " + seed + " failed and, run again, did not, or in another way: " + CAUSES;
    }
}
