package dev.seaworthy.engine.evaluation;

/**
 * A call of a user's code that had no effect, and that an operator should know of.
 *
 * @param method its name in the service; never a client's text
 * @param timerId null unless a timer has made the call
 * @param description continues a sentence that begins with the method
 * @param thrown null if there is no stack to show
 */
public record CallFailure(String method, String timerId, Cause cause, String description, Throwable thrown) {
    /** Why a call has failed. */
    public enum Cause {
        /** It has thrown something unforeseen, or used an invalid value. */
        EXCEPTION,
        /** It has run for too long. */
        TIMEOUT,
        /** It has written or held too much. */
        LIMIT,
        /** A timer has thrown a business error, which no caller gets. */
        REJECTED
    }
}
