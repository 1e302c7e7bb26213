package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.client.StateMachineException;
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
    static Json resultOf(CompletableFuture<JsonAnswer> call, boolean isForHosts) {
        JsonAnswer answer = call.join();
        if (answer.isOk()) {
            return new Json(answer.content());
        }
        String message = switch (answer.kind()) {
            case REJECTED -> answer.error() + ": " + answer.message();
            case UNAUTHENTICATED -> answer.message() + ClientOptions.LOG_IN;
            case OTHER_SERVER ->
                isForHosts
                        ? "these are the members of a single group: omit --group"
                        : "these are hosts of many groups: name the service's group with --group ID";
            default -> answer.message();
        };
        throw new ServiceFailure(exitCodeOf(answer.kind()), message);
    }

    private static int exitCodeOf(JsonAnswer.Kind kind) {
        return switch (kind) {
            case REJECTED, FAILED, CONFLICT -> ExitCode.FOUND;
            case UNKNOWN -> ExitCode.UNKNOWN;
            case UNAVAILABLE, TOO_MANY -> ExitCode.UNAVAILABLE;
            default -> ExitCode.BAD_INPUT;
        };
    }

    /** The result of a client's own request to hosts. */
    static <T> T await(CompletableFuture<T> request) {
        var _ = resultOf(request.handle((_, failure) -> answerTo(failure)), /* isForHosts= */ true);
        return request.join();
    }

    private static JsonAnswer answerTo(Throwable failure) {
        return switch (failure) {
            case null -> JsonAnswer.Kind.OK.because("");
            case CompletionException e -> answerTo(e.getCause());
            case CallFailedException e
            when e.getCause() instanceof StateMachineException handle && e.kind() == handle.kind() ->
                JsonAnswer.ofFailure(handle).kind().because(e.getMessage());
            case CallFailedException e ->
                JsonAnswer.Kind.valueOf(e.kind().name()).because(e.getMessage());
            default -> JsonAnswer.ofFailure(failure);
        };
    }
}
