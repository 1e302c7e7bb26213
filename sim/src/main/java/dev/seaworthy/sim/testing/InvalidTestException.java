package dev.seaworthy.sim.testing;

/**
 * A mistake in a simulation's workload, model or decoding of answers, as opposed to a failure of the state machine. It
 * ends the simulation, so nothing is shrunk or saved.
 */
public final class InvalidTestException extends RuntimeException {
    /** @param cause may be null */
    InvalidTestException(String mistake, Throwable cause) {
        super("a mistake in the test, not in the state machine: " + mistake, cause);
    }
}
