package dev.seaworthy.service;

import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.service.http.IncrementalResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Answers ranges and read-only transactions of any size. An answer up to {@link AnswerMemory#BUILT_BYTES_MAX} is built
 * as a message; a larger one is sent as a {@link LargeAnswer}. Thread-safe.
 */
final class RangeReader {
    private final Queries queries;
    private final Headers headers;

    RangeReader(Queries queries, Headers headers) {
        this.queries = queries;
        this.headers = headers;
    }

    /**
     * Answers the current unary call.
     *
     * @param bytes the size of the client's request
     * @param form converts the reply to the client's answer; throws if the reply is a refusal
     * @return the answer; or, after a large answer has been sent, a placeholder that the call ignores
     */
    <Q extends KvQuery & KvOperation, R> CompletableFuture<R> answer(
            Q query, long bytes, boolean serializable, BiFunction<KvReply, ResponseHeader, R> form) {
        Identity caller = Callers.current();
        IntFunction<IncrementalResponse> response = UnreadAnswers.incrementalResponse();
        // Sending begins only if the read has not timed out meanwhile, so its result is a supplier.
        CompletableFuture<Supplier<CompletableFuture<R>>> read = queries.read(query, bytes, serializable, state -> {
            KvReply reply = state.answer(caller, query, AnswerMemory.BUILT_BYTES_MAX);
            if (!(reply instanceof KvReply.Refusal refusal && refusal.reason() == KvReply.Reason.REPLY_TOO_LARGE)) {
                return new Queries.Prepared<>(reply.footprint(), () -> {
                    R answer = form.apply(reply, headers.at(reply.revision()));
                    return () -> CompletableFuture.completedFuture(answer);
                });
            }
            KvReply counts = count(state, caller, query);
            ResponseHeader header = headers.at(counts.revision());
            LargeAnswer large = new LargeAnswer(
                    query, counts, header, (range, count) -> new RangeCursor(range, state, count, queries::latest));
            R placeholder = form.apply(counts, header);
            return new Queries.Prepared<>(
                    large.memoryBytes(),
                    () -> () -> large.send(response, queries.threads()).thenApply(sent -> placeholder));
        });
        return read.thenCompose(Supplier::get);
    }

    /** Accepts the range of the current call of RangeStream, when there is memory for a batch. */
    CompletableFuture<RangeStream.Source> open(Range range, long bytes, boolean serializable) {
        Identity caller = Callers.current();
        return queries.read(range, bytes, serializable, state -> {
            KvReply.RangeReply counts = (KvReply.RangeReply) count(state, caller, range);
            RangeCursor cursor = new RangeCursor(range, state, counts.count(), queries::latest);
            ResponseHeader header = headers.at(counts.revision());
            return new Queries.Prepared<>(cursor.memoryBytes(), () -> new RangeStream.Source(cursor, header));
        });
    }

    /** Counts the keys of a query's ranges. Throws if the query is refused. */
    private static KvReply count(StoreView state, Identity caller, KvOperation query) {
        return ToEtcd.as(KvReply.class, state.answer(caller, (KvQuery) LargeAnswer.counting(query)));
    }
}
