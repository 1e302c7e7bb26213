package dev.seaworthy.service;

import com.google.protobuf.Message;
import dev.seaworthy.client.Certainty;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.CompactionResponse;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.DeleteRangeResponse;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.RangeStreamResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** etcd's KV service. */
final class KvService extends KVGrpc.KVImplBase {
    private final Requests requests;
    private final Queries queries;
    private final RangeReader ranges;
    private final CapabilityGate gate;
    private final StoreRoom room;
    private final Headers headers;
    private final ApiOptions api;

    KvService(
            Requests requests, Queries queries, CapabilityGate gate, StoreRoom room, Headers headers, ApiOptions api) {
        this.api = api;
        this.requests = requests;
        this.queries = queries;
        ranges = new RangeReader(queries, headers);
        this.gate = gate;
        this.room = room;
        this.headers = headers;
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
        CallResults.give(client, () -> {
            Range range = FromEtcd.range(checked(request));
            return ranges.answer(range, request.getSerializedSize(), request.getSerializable(), ToEtcd::range);
        });
    }

    @Override
    public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> client) {
        RangeStream stream = new RangeStream(client, queries.threads());
        try {
            Range range = FromEtcd.streamedRange(checked(request));
            CompletableFuture<?> unused = ranges.open(range, request.getSerializedSize(), request.getSerializable())
                    .whenComplete((source, failure) -> {
                        if (failure == null) {
                            stream.start(source);
                        } else {
                            stream.fail(failure);
                        }
                    });
        } catch (RuntimeException e) {
            stream.fail(e);
        }
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> client) {
        CallResults.give(
                client, () -> carryOut(KVGrpc.getPutMethod(), request, FromEtcd.put(checked(request)), ToEtcd::put));
    }

    @Override
    public void deleteRange(DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> client) {
        CallResults.give(
                client,
                () -> carryOut(
                        KVGrpc.getDeleteRangeMethod(), request, FromEtcd.delete(checked(request)), ToEtcd::delete));
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> client) {
        CallResults.give(client, () -> {
            Transaction transaction = transaction(request);
            return transaction.isReadOnly()
                    ? ranges.answer(
                            transaction,
                            request.getSerializedSize(),
                            FromEtcd.isSerializable(request),
                            ToEtcd::transaction)
                    : transact(request);
        });
    }

    private Transaction transaction(TxnRequest request) {
        return FromEtcd.transaction(checked(request), queries.latest().compacted(), api.maxTxnOps());
    }

    /** Executes a transaction that writes. */
    CompletableFuture<TxnResponse> transact(TxnRequest request) {
        return carryOut(KVGrpc.getTxnMethod(), request, transaction(request), ToEtcd::transaction);
    }

    @Override
    public void compact(CompactionRequest request, StreamObserver<CompactionResponse> client) {
        CallResults.give(
                client,
                () -> request.getRevision() == 0
                        ? compactNothing()
                        : carryOut(KVGrpc.getCompactMethod(), request, FromEtcd.compact(request), ToEtcd::compact));
    }

    /** etcd accepts revision 0 if it has never been compacted. That removes nothing, so it needs no command. */
    private CompletableFuture<CompactionResponse> compactNothing() {
        return queries.stateForRoot(Callers.current(), false).thenApply(state -> {
            if (state.compacted() > 0) {
                throw Certainty.notExecuted(EtcdErrors.COMPACTED);
            }
            return CompactionResponse.newBuilder()
                    .setHeader(headers.at(state.revision()))
                    .build();
        });
    }

    private <Q extends Message, R extends Message> CompletableFuture<R> carryOut(
            MethodDescriptor<Q, R> method, Q request, KvCommand command, BiFunction<KvReply, ResponseHeader, R> form) {
        room.require(command);
        byte[] bytes = KvCodec.encode(Callers.signed(command));
        boolean leases = LeaseCommand.isMentionedIn(command);
        boolean large = command instanceof Transaction transaction && transaction.isLarge();
        Supplier<CompletableFuture<ProposalOutcome>> propose =
                () -> leases ? gate.proposeWithLeases(bytes) : requests.propose(bytes);
        Function<KvReply, R> answer = answer(form);
        return requests.carryOut(new Mutation<>(
                method,
                request,
                () -> queries.aside(large ? gate.withLargeTransactions(propose) : propose.get()),
                result -> answer.apply(KvCodec.decodeReply(result)),
                CallMarks.isForwarded(),
                () -> command instanceof KvOperation operation
                        ? queries.answerBytes(operation)
                        : Mutation.SMALL_ANSWER.get()));
    }

    private <R> Function<KvReply, R> answer(BiFunction<KvReply, ResponseHeader, R> form) {
        return reply -> form.apply(reply, headers.at(reply.revision()));
    }

    private <Q extends Message> Q checked(Q request) {
        if (request.getSerializedSize() > api.maxRequestBytes()) {
            throw Certainty.notExecuted(EtcdErrors.TOO_LARGE);
        }
        return request;
    }
}
