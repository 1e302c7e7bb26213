package dev.seaworthy.typed.codec;

/**
 * Something is too large. A client can cause that, so it halts no replica. The limits are part of the stored format.
 */
public final class LimitExceededException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public LimitExceededException(String what, long limit, String unit) {
        super(what + " exceeds the limit of " + limit + " " + unit);
    }
}
