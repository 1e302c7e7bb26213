package dev.seaworthy.service.range;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.ResponseOp;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.service.http.IncrementalResponse;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.ToEtcd;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/**
 * The answer to a range or read-only transaction that is too large to be built. It is measured first, because protobuf
 * puts sizes in front of messages. It is then encoded from the store in batches, each when the previous one has been
 * sent. One thread at a time may use it.
 */
final class LargeResponse {
    private static final Status TOO_LARGE = Status.RESOURCE_EXHAUSTED.withDescription(
            "etcdserver: the answer is too large: one message has at most 2 GiB;"
                    + " ask for fewer keys, set a limit, or use RangeStream");

    private static final FieldDescriptor RESPONSES =
            TxnResponse.getDescriptor().findFieldByNumber(TxnResponse.RESPONSES_FIELD_NUMBER);
    private static final FieldDescriptor RESPONSE_RANGE =
            ResponseOp.getDescriptor().findFieldByNumber(ResponseOp.RESPONSE_RANGE_FIELD_NUMBER);
    private static final FieldDescriptor RESPONSE_TXN =
            ResponseOp.getDescriptor().findFieldByNumber(ResponseOp.RESPONSE_TXN_FIELD_NUMBER);

    /** A step of the encoding. */
    private sealed interface Part {}

    private record Fields(Message message) implements Part {}

    private record Pairs(RangeCursor cursor) implements Part {}

    private record Begin(FieldDescriptor field, int bytes) implements Part {}

    private record End() implements Part {}

    /** The parts of a message, and its size in protobuf's encoding. */
    private static final class Layout {
        private final List<Part> parts = new ArrayList<>();
        private int bytes;

        Layout add(Part part, long partBytes) {
            if (bytes + partBytes > Integer.MAX_VALUE) {
                throw ExecutionTracker.notExecuted(TOO_LARGE);
            }
            parts.add(part);
            bytes += (int) partBytes;
            return this;
        }

        Layout add(Message fields) {
            return add(new Fields(fields), fields.getSerializedSize());
        }

        Layout add(FieldDescriptor field, Layout nested) {
            long prefixBytes = CodedOutputStream.computeUInt32Size(field.getNumber(), nested.bytes);
            add(new Begin(field, nested.bytes), prefixBytes + nested.bytes);
            parts.addAll(nested.parts);
            return add(new End(), 0);
        }
    }

    private final Queue<Part> parts;
    private final int bytes;

    /**
     * Measures the answer to a query.
     *
     * @param counts the reply to the {@linkplain #countOnly counting form} of the query; not a refusal
     * @param cursors opens the cursor of a range that has this many keys
     * @throws io.grpc.StatusRuntimeException if the answer exceeds the size of a protobuf message
     */
    LargeResponse(
            KvOperation query, KvReply counts, ResponseHeader header, BiFunction<Range, Long, RangeCursor> cursors) {
        Layout layout = layout(query, counts, header, cursors).add(new End(), 0);
        parts = new ArrayDeque<>(layout.parts);
        bytes = layout.bytes;
    }

    /** Returns a query with the same conditions and refusals, whose ranges only count their keys. */
    static KvOperation countOnly(KvOperation query) {
        if (query instanceof Transaction transaction) {
            return new Transaction(
                    transaction.conditions(),
                    transaction.then().stream().map(LargeResponse::countOnly).toList(),
                    transaction.otherwise().stream()
                            .map(LargeResponse::countOnly)
                            .toList());
        }
        Range range = (Range) query;
        return new Range(range.keys(), range.revision(), 0, Range.Form.COUNT, Range.Filter.NONE, Range.Order.BY_KEY);
    }

    private static Layout layout(
            KvOperation query, KvReply counts, ResponseHeader header, BiFunction<Range, Long, RangeCursor> cursors) {
        if (query instanceof Range range) {
            RangeCursor cursor = cursors.apply(range, ((KvReply.RangeReply) counts).count());
            return new Layout()
                    .add(RangeResponse.newBuilder().setHeader(header).build())
                    .add(new Pairs(cursor), cursor.encodedBytes())
                    .add(cursor.totals());
        }
        Transaction transaction = (Transaction) query;
        KvReply.TransactionReply reply = (KvReply.TransactionReply) counts;
        List<KvOperation> chosen = reply.succeeded() ? transaction.then() : transaction.otherwise();
        Layout layout = new Layout()
                .add(TxnResponse.newBuilder()
                        .setHeader(header)
                        .setSucceeded(reply.succeeded())
                        .build());
        for (int i = 0; i < chosen.size(); i++) {
            KvReply inner = reply.replies().get(i);
            Layout response = layout(chosen.get(i), inner, ToEtcd.nestedHeader(inner), cursors);
            FieldDescriptor kind = chosen.get(i) instanceof Range ? RESPONSE_RANGE : RESPONSE_TXN;
            layout.add(RESPONSES, new Layout().add(kind, response));
        }
        return layout;
    }

    /** About how many bytes of memory sending takes at a time. */
    long memoryBytes() {
        return parts.stream()
                .mapToLong(part -> part instanceof Pairs pairs ? pairs.cursor().memoryBytes() : 0)
                .max()
                .orElse(0);
    }

    /**
     * Sends the answer. The result fails with a status if the client has gone or the revision can no longer be read.
     *
     * @param open opens a response of this size
     * @param threads encode the batches
     */
    CompletableFuture<Void> send(IntFunction<IncrementalResponse> open, Executor threads) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        schedule(open.apply(bytes), threads, done);
        return done;
    }

    private void schedule(IncrementalResponse response, Executor threads, CompletableFuture<Void> done) {
        try {
            threads.execute(() -> sendBatch(response, threads, done));
        } catch (RejectedExecutionException stopping) {
            done.completeExceptionally(EtcdErrors.STOPPED.asRuntimeException());
        }
    }

    private void sendBatch(IncrementalResponse response, Executor threads, CompletableFuture<Void> done) {
        try {
            encodeBatch(response);
            CompletableFuture<Void> _ = response.flush().whenComplete((sent, failure) -> {
                if (failure != null) {
                    done.completeExceptionally(
                            Status.CANCELLED.withCause(failure).asRuntimeException());
                } else if (parts.isEmpty()) {
                    done.complete(null);
                } else {
                    schedule(response, threads, done);
                }
            });
        } catch (RejectedExecutionException stopping) {
            done.completeExceptionally(EtcdErrors.STOPPED.asRuntimeException());
        } catch (RuntimeException e) {
            done.completeExceptionally(e);
        }
    }

    /** Encodes the parts up to and including the next batch of pairs. */
    private void encodeBatch(IncrementalResponse response) {
        for (; !parts.isEmpty(); parts.remove()) {
            Part part = parts.element();
            if (part instanceof Pairs pairs && pairs.cursor().hasNext()) {
                response.append(pairs.cursor().next());
                return;
            } else if (part instanceof Fields fields) {
                response.append(fields.message());
            } else if (part instanceof Begin begin) {
                response.beginMessage(begin.field(), begin.bytes());
            } else if (part instanceof End) {
                response.endMessage();
            }
        }
    }
}
