package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.service.application.JsonAnswer;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.codec.Json;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A call of a service had no result. Its message is for the user. */
final class ServiceFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    final int exitCode;

    ServiceFailure(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Waits for the result of a call. */
    static Json resultOf(CompletableFuture<JsonAnswer> call) {
        JsonAnswer answer = call.join();
        if (answer.isOk()) {
            return new Json(answer.content());
        }
        String message =
                answer.kind() == JsonAnswer.Kind.REJECTED ? answer.error() + ": " + answer.message() : answer.message();
        throw new ServiceFailure(exitCodeOf(answer.kind()), inOperatorsWords(message) + ClientOptions.hint(message));
    }

    /** The client library writes for programmers. */
    private static String inOperatorsWords(String message) {
        if (message.contains("this is a GroupServer")) {
            return "these are hosts of many groups: name the service's group with --group ID";
        } else if (message.contains("is no GroupServer")) {
            return "these are the members of a single group: omit --group";
        }
        return message.replaceFirst(
                "^(\\S+): io exception: .*Connection refused.*",
                "no server answers at --endpoints; the last one, $1, has refused the connection");
    }

    private static int exitCodeOf(JsonAnswer.Kind kind) {
        return switch (kind) {
            case REJECTED, FAILED, CONFLICT -> ExitCode.FOUND;
            case UNKNOWN -> ExitCode.UNKNOWN;
            case UNAVAILABLE, TOO_MANY -> ExitCode.UNAVAILABLE;
            default -> ExitCode.BAD_INPUT;
        };
    }

    /** The result of a client's own request. */
    static <T> T await(CompletableFuture<T> request) {
        var _ = resultOf(request.handle((_, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            return cause instanceof CallFailedException e
                    ? JsonAnswer.Kind.valueOf(e.kind().name()).because(e.getMessage())
                    : cause == null ? JsonAnswer.Kind.OK.because("") : JsonAnswer.ofFailure(cause);
        }));
        return request.join();
    }
}
