package dev.seaworthy.sim.application;

/** Thrown by a state machine that checks itself, to name the property that it has violated. */
public final class ViolationException extends RuntimeException {
    private static final long serialVersionUID = 1;

    final String property;
    final String code;

    /** @param cause null if there is none */
    public ViolationException(String property, String code, String story, Throwable cause) {
        super(story, cause);
        this.property = property;
        this.code = code;
    }
}
