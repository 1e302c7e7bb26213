package dev.seaworthy.service.relay;

import com.google.protobuf.Message;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.port.Relay;
import dev.seaworthy.service.protocol.CallResults;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.Headers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Sends writes to the client port of a leader that runs release 0.2.0 or earlier. Thread-safe.
 *
 * @param threads convert and send the requests, which must not take the replica's time
 * @param core passes work to the core
 */
public record GrpcRelay(RelayChannels channels, Executor threads, Executor core) implements Relay {

    @Override
    public <R> void send(
            long leaderId,
            Request<R> request,
            Credentials.Token token,
            long timeoutNanos,
            Consumer<Outcome<R>> listener) {
        CompletableFuture<Outcome<R>> _ = CompletableFuture.supplyAsync(() -> RelayedCall.of(request), threads)
                .thenCompose(call -> send(leaderId, call, token, timeoutNanos))
                .exceptionally(failure -> EtcdErrors.outcome(CallResults.toClientStatus(failure)))
                .whenComplete((outcome, none) -> core.execute(() -> listener.accept(outcome)));
    }

    private <Q extends Message, M extends Message, R> CompletableFuture<Outcome<R>> send(
            long leaderId, RelayedCall<Q, M, R> call, Credentials.Token token, long timeoutNanos) {
        return channels.send(leaderId, call.method(), call.request(), token == null ? null : token.text(), timeoutNanos)
                .thenApply(response -> new Outcome.Done<>(call.value().apply(response), Headers.revision(response), 0));
    }
}
