package dev.seaworthy.service.range;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeStreamResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.service.call.GrpcCall;
import dev.seaworthy.service.call.ResponseLimits;
import dev.seaworthy.service.call.UnaryCalls;
import dev.seaworthy.service.protocol.CallResults;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Answers ranges and read-only transactions of any size. A response up to {@link ResponseLimits#BUILT_BYTES_MAX} is
 * built as a message; a larger one is sent as a {@link LargeResponse}. Thread-safe.
 *
 * @param latest returns the store's latest state
 */
public record RangeReader(UnaryCalls calls, Supplier<StoreView> latest) {
    /**
     * An evaluated query.
     *
     * @param reply the whole reply; only its counts if there is a large answer or a failure
     * @param large null unless the response is too large to be built
     * @param failure null unless it is too large to be sent
     */
    record Evaluated(KvReply reply, LargeResponse large, StatusRuntimeException failure) {}

    /** Answers the current unary call. */
    public <Q extends KvQuery & KvOperation, M extends Message> void answer(
            MessageLite message,
            StreamObserver<M> client,
            Supplier<Q> convert,
            boolean serializable,
            UnaryCalls.ResponseMapper<KvReply, M> form) {
        GrpcCall call = GrpcCall.current();
        Supplier<Request<Evaluated>> request = () -> {
            Q query = convert.get();
            return new KvRequest.Read<>(query, serializable, (state, by) -> evaluate(query, state, by));
        };
        calls.of(message, client, request).submit(done -> {
            Evaluated read = done.value();
            if (read.failure() != null) {
                client.onError(read.failure());
            } else if (read.large() != null) {
                ResponseHeader header = calls.headers().at(done.revision());
                sendInParts(
                        read.large(),
                        call,
                        client,
                        () -> CallResults.send(client, () -> form.apply(read.reply(), header)));
            } else {
                calls.respond(client, read.reply(), done.revision(), form);
            }
        });
    }

    /** @param end ends the call with a message, which the call then ignores */
    private void sendInParts(LargeResponse large, GrpcCall call, StreamObserver<?> client, Runnable end) {
        CompletableFuture<Void> _ = large.send(call::openIncrementalResponse, calls.builders())
                .whenComplete((sent, failure) -> {
                    if (failure == null) {
                        end.run();
                    } else {
                        client.onError(CallResults.toClientStatus(failure));
                    }
                });
    }

    private <Q extends KvQuery & KvOperation> KvRequest.Result<Evaluated> evaluate(
            Q query, StoreView state, Identity by) {
        KvReply reply = state.answer(by, query, ResponseLimits.BUILT_BYTES_MAX);
        if (!(reply instanceof KvReply.Refusal refusal && refusal.reason() == KvReply.Reason.REPLY_TOO_LARGE)) {
            return new KvRequest.Result<>(reply, reply.footprint(), new Evaluated(reply, null, null));
        }
        KvReply counts = count(query, state, by);
        if (counts instanceof KvReply.Refusal) {
            return new KvRequest.Result<>(counts, 0, null);
        }
        try {
            LargeResponse large = new LargeResponse(
                    query,
                    counts,
                    calls.headers().at(counts.revision()),
                    (range, count) -> new RangeCursor(range, state, count, latest));
            return new KvRequest.Result<>(counts, large.memoryBytes(), new Evaluated(counts, large, null));
        } catch (StatusRuntimeException tooLarge) {
            return new KvRequest.Result<>(counts, 0, new Evaluated(counts, null, tooLarge));
        }
    }

    /** Answers the current call of RangeStream. */
    public void stream(RangeRequest message, StreamObserver<RangeStreamResponse> client, Supplier<Range> convert) {
        RangeStream stream = new RangeStream(client, calls.builders());
        Supplier<Request<RangeCursor>> request = () -> {
            Range range = convert.get();
            return new KvRequest.Read<>(range, message.getSerializable(), (state, by) -> open(range, state, by));
        };
        calls.of(message, client, request)
                .submit(done -> stream.start(
                        new RangeStream.Source(done.value(), calls.headers().at(done.revision()))));
    }

    private KvRequest.Result<RangeCursor> open(Range range, StoreView state, Identity by) {
        KvReply reply = count(range, state, by);
        if (!(reply instanceof KvReply.RangeReply counts)) {
            return new KvRequest.Result<>(reply, 0, null);
        }
        RangeCursor cursor = new RangeCursor(range, state, counts.count(), latest);
        return new KvRequest.Result<>(counts, cursor.memoryBytes(), cursor);
    }

    private static KvReply count(KvOperation query, StoreView state, Identity by) {
        return state.answer(by, (KvQuery) LargeResponse.countOnly(query));
    }
}
