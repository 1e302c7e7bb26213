package dev.seaworthy.engine.evaluation;

import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A call of a user's code that had no effect, and that an operator should know of.
 *
 * @param method its name in the service; never a client's text
 * @param timerId null unless a timer has made the call
 * @param description continues a sentence that begins with the method
 * @param thrown null if there is no stack to show
 */
public record CallFailure(String method, String timerId, Cause cause, String description, Throwable thrown) {
    /** The packages whose frames lie between the rules and an exception that they have caused. */
    private static final Pattern LIBRARY = Pattern.compile("(java|jdk|com\\.fasterxml|dev\\.seaworthy\\.typed)\\.");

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

    /**
     * Names the failure without any of the user's data. Exceptions of one class from one place in the user's code have
     * the same id, so a log that omits repetitions still has it.
     */
    public String id() {
        String kind = method + (thrown == null ? cause : thrown.getClass().getName() + placeOf(thrown));
        return HexFormat.of().toHexDigits(kind.hashCode());
    }

    private static String placeOf(Throwable thrown) {
        try {
            return Stream.of(thrown.getStackTrace())
                    .filter(it -> !LIBRARY.matcher(it.getClassName()).lookingAt())
                    .findFirst()
                    .map(it -> it.getClassName() + it.getLineNumber())
                    .orElse("");
        } catch (Throwable inItsMethods) {
            return "";
        }
    }
}
