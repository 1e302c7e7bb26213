package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.service.application.JsonAnswer;
import dev.seaworthy.typed.codec.Json;
import java.util.concurrent.CompletableFuture;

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
        throw new ServiceFailure(exitCodeOf(answer.kind()), message + ClientOptions.hint(message));
    }

    private static int exitCodeOf(JsonAnswer.Kind kind) {
        return switch (kind) {
            case REJECTED, FAILED, CONFLICT -> ExitCode.FOUND;
            case UNKNOWN -> ExitCode.UNKNOWN;
            case UNAVAILABLE, TOO_MANY -> ExitCode.UNAVAILABLE;
            default -> ExitCode.BAD_INPUT;
        };
    }
}
