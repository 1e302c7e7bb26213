package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.LimitExceededException;
import java.nio.charset.StandardCharsets;

/** Puts the failures of calls into words, for their callers and the log. Stateless. */
final class Failures {
    private static final int TEXT_LENGTH_MAX = 1_000;

    private Failures() {}

    static CallFailure thrown(String method, String timerId, Throwable thrown) {
        if (thrown instanceof LimitExceededException) {
            return new CallFailure(method, timerId, CallFailure.Cause.LIMIT, thrown.getMessage(), thrown);
        }
        CallFailure.Cause cause =
                thrown instanceof OutOfMemoryError ? CallFailure.Cause.LIMIT : CallFailure.Cause.EXCEPTION;
        return new CallFailure(method, timerId, cause, "it threw " + describe(thrown), thrown);
    }

    /** @param reply what a caller would have got, which unlike a message is the same in every JVM */
    static CallFailure rejected(String method, String timerId, byte[] reply) {
        String answer = new String(Reply.withoutPosition(reply), StandardCharsets.UTF_8);
        return new CallFailure(
                method,
                timerId,
                CallFailure.Cause.REJECTED,
                "it threw " + abbreviate(answer.substring(1, answer.length() - 1)),
                null);
    }

    static CallFailure timeout(Definition definition, String method, String timerId) {
        return new CallFailure(
                method,
                timerId,
                CallFailure.Cause.TIMEOUT,
                "it ran for too long, with a call timeout of "
                        + definition.options.callTimeout().toMillis() + " ms",
                null);
    }

    static CallFailure stuck(String method, String timerId) {
        return new CallFailure(
                method,
                timerId,
                CallFailure.Cause.TIMEOUT,
                StuckCalls.PER_METHOD_MAX + " earlier calls of it have timed out and still run:"
                        + " correct it, and restart the process",
                null);
    }

    /** What a caller who is no administrator may learn of an exception, whose message can contain any row. */
    static String withoutMessage(CallFailure failure) {
        return "it threw " + failure.thrown().getClass().getName() + ", which the server has logged as failure "
                + failure.id();
    }

    static String needsVersion(String subject, int needed, int version) {
        return subject + " needs version " + needed + ", but the cluster has version " + version
                + ": try again when all members are upgraded";
    }

    /** An exception's own methods are the user's code, too. */
    static String describe(Throwable thrown) {
        try {
            boolean isWrapper = thrown instanceof InvalidValueException && thrown.getCause() != null;
            return abbreviate(isWrapper ? thrown + ": " + thrown.getCause() : thrown.toString());
        } catch (Throwable e) {
            return thrown.getClass().getName();
        }
    }

    static String abbreviate(String text) {
        return text.length() <= TEXT_LENGTH_MAX ? text : text.substring(0, TEXT_LENGTH_MAX) + "...";
    }
}
