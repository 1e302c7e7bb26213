package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.CallFailedException.Reason;
import dev.seaworthy.typed.CallTracer;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.codec.Encoder;
import dev.seaworthy.typed.codec.LimitExceededException;
import dev.seaworthy.typed.store.State;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * One call with all that it depends on. Running it changes nothing.
 *
 * @param seed of its random values; null for a query
 * @param isReplicated whether the log has the command, and not its outcome. Every replica and every later release must
 *     then compute the same, so nothing is postponed, and what the cluster's version cannot store is omitted
 */
public record Execution(
        Definition definition,
        State state,
        StateDigest seed,
        Invocation invocation,
        Origin origin,
        boolean isReplicated) {
    /**
     * @param changes the rows that it has written, by key; null for one that it has removed
     * @param bytes about the memory that the changes take
     * @param thrown the business error, or the limit that was exceeded; null if the call has returned
     * @param postponement the reason if the call was refused, but may succeed later; otherwise null
     */
    public record Result(
            State state,
            byte[] reply,
            List<Effect> effects,
            Map<byte[], byte[]> changes,
            long bytes,
            Exception thrown,
            String postponement) {
        static Result without(State state, byte[] reply, Exception thrown) {
            return new Result(state, reply, List.of(), Collections.emptyMap(), 0, thrown, null);
        }

        static Result postponed(State state, String reason) {
            byte[] reply = Reply.ofRefusal(state.position(), Reply.TEMPORARY, reason);
            return new Result(state, reply, List.of(), Collections.emptyMap(), 0, null, reason);
        }

        public boolean isPostponed() {
            return postponement != null;
        }

        /** What it has sent to outboxes, in order, each with its outbox and its group. */
        public List<String> messages() {
            return changes.entrySet().stream()
                    .filter(it -> it.getValue() != null && OutboxFormat.isRowOfAny(it.getKey()))
                    .flatMap(it -> OutboxFormat.describeMessage(it.getKey(), it.getValue()).stream())
                    .toList();
        }

        /** When a timer is due after this call, and what it calls; empty if it is not scheduled. */
        public Optional<String> timer(String timerId) {
            return Optional.ofNullable(state.rows().get(TableFormat.TIMERS.encodeKey(timerId)))
                    .map(row -> new String(row, StandardCharsets.UTF_8));
        }
    }

    /** @throws RuntimeException if the rules or the database have failed */
    public Result run(Function<Transaction, ?> rules) {
        return run(rules, CallControl.NONE);
    }

    /** Runs the service's own rules, within a span of its tracer. */
    Result runTraced(Map<String, String> headers, CallControl control) {
        Tracing tracing = definition.declares(invocation.method()) ? definition.options.tracing() : Tracing.NONE;
        CallTracer.Span span = tracing.begin(CallTracer.Side.SERVER, invocation.method(), Route.without(headers));
        Throwable failure = null;
        try {
            Result result = run(definition.rules, control);
            failure = result.isPostponed()
                    ? new CallFailedException(Reason.POSTPONED, result.postponement(), null)
                    : result.thrown();
            return result;
        } catch (RuntimeException | Error e) {
            failure = e instanceof RulesFailedException ? e.getCause() : e;
            throw e;
        } finally {
            span.end(failure);
        }
    }

    private Result run(Function<Transaction, ?> rules, CallControl control) {
        OpenTransaction transaction = new OpenTransaction(definition, state, seed, control);
        transaction.origin = origin;
        transaction.isReplicated = isReplicated;
        Result result = null;
        try {
            result = runWithinLimits(rules, transaction);
        } catch (LimitExceededException e) {
            result = Result.without(state, Reply.ofRefusal(state.position(), Reply.REFUSED, e.getMessage()), e);
        } catch (RuntimeException e) {
            if (transaction.postponement().isEmpty()) {
                throw e;
            }
        }
        return transaction.postponement().map(it -> Result.postponed(state, it)).orElse(result);
    }

    private Result runWithinLimits(Function<Transaction, ?> rules, OpenTransaction transaction) {
        ServiceMethod method = invocation.method();
        // The answers of queries are not stored, so they need not wait for the cluster's version.
        Encoder encoder = new Encoder(seed == null ? definition.contract.version() : transaction.encodingVersion());
        Object result;
        try {
            if (definition.declares(method)) {
                transaction.keys.begin(invocation, origin.route(), seed != null);
            }
            result = invocation.on(definition.targetOf(method, state, transaction, rules));
        } catch (Exception thrown) {
            transaction.guard.close();
            ErrorType error = method.errorOf(thrown).orElseThrow(() -> new RulesFailedException(invocation, thrown));
            byte[] reply = Reply.ofError(state.position(), encoder, error, thrown);
            requireVersionOfReply(encoder, transaction);
            return Result.without(state, reply, thrown);
        }
        transaction.guard.close();
        transaction.keys.record();
        byte[] reply = Reply.ofResult(state.position(), encoder, method, result);
        requireVersionOfReply(encoder, transaction);
        return new Result(
                state.with(transaction.rows()),
                reply,
                transaction.effects,
                transaction.changes,
                transaction.bytes(),
                null,
                null);
    }

    private void requireVersionOfReply(Encoder encoder, OpenTransaction transaction) {
        if (seed != null) {
            var _ = transaction.requireVersion(encoder.versionUsed(), "a part of ", "its answer");
        }
    }

    /** Reads a state as a query does. */
    public <T> T read(State other, Function<Transaction, T> reader) {
        OpenTransaction transaction = new OpenTransaction(definition, other, null, CallControl.NONE);
        T result = reader.apply(transaction);
        transaction.guard.close();
        return result;
    }
}
