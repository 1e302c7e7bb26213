package dev.seaworthy.service;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.Certainty;
import dev.seaworthy.etcd.election.CampaignRequest;
import dev.seaworthy.etcd.election.CampaignResponse;
import dev.seaworthy.etcd.election.ElectionGrpc;
import dev.seaworthy.etcd.election.LeaderKey;
import dev.seaworthy.etcd.election.LeaderRequest;
import dev.seaworthy.etcd.election.LeaderResponse;
import dev.seaworthy.etcd.election.ProclaimRequest;
import dev.seaworthy.etcd.election.ProclaimResponse;
import dev.seaworthy.etcd.election.ResignRequest;
import dev.seaworthy.etcd.election.ResignResponse;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvReply.RangeReply;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.service.WaitingLine.Place;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** etcd's Election service: whoever is first in the {@link WaitingLine} behind a name leads. */
final class ElectionService extends ElectionGrpc.ElectionImplBase {
    private final WaitingLine line;
    private final Queries queries;
    private final Watching watching;
    private final Headers headers;

    ElectionService(WaitingLine line, Queries queries, Watching watching, Headers headers) {
        this.line = line;
        this.queries = queries;
        this.watching = watching;
        this.headers = headers;
    }

    @Override
    public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> client) {
        CallResults.give(
                client,
                () -> line.await(request.getName(), request.getLease(), request.getValue())
                        .thenApply(turn -> CampaignResponse.newBuilder()
                                .setHeader(headers.at(turn.revision()))
                                .setLeader(LeaderKey.newBuilder()
                                        .setName(turn.place().name())
                                        .setKey(turn.place().key())
                                        .setRev(turn.place().revision())
                                        .setLease(turn.place().lease()))
                                .build()));
    }

    @Override
    public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> client) {
        CallResults.give(
                client,
                () -> line.say(place(request.hasLeader(), request.getLeader()), request.getValue())
                        .thenApply(header ->
                                ProclaimResponse.newBuilder().setHeader(header).build()));
    }

    @Override
    public void resign(ResignRequest request, StreamObserver<ResignResponse> client) {
        CallResults.give(
                client,
                () -> line.leave(place(request.hasLeader(), request.getLeader()))
                        .thenApply(header ->
                                ResignResponse.newBuilder().setHeader(header).build()));
    }

    private static Place place(boolean given, LeaderKey leader) {
        if (!given || leader.getKey().isEmpty()) {
            throw Certainty.notExecuted(EtcdErrors.LEADER_KEY_MISSING);
        }
        return new Place(leader.getName(), leader.getKey(), leader.getLease(), leader.getRev(), 0, Callers.current());
    }

    @Override
    public void leader(LeaderRequest request, StreamObserver<LeaderResponse> client) {
        Identity caller = Callers.current();
        CallResults.give(
                client,
                () -> queries.state(false).thenApply(state -> {
                    KeyValue leader = leader(state, caller, request.getName());
                    if (leader == null) {
                        throw EtcdErrors.NO_ELECTED_LEADER.asRuntimeException();
                    }
                    return response(state, leader);
                }));
    }

    private static KeyValue leader(StoreView state, Identity by, ByteString name) {
        Range.Order oldestFirst = new Range.Order(Range.Target.CREATE_REVISION, false);
        Range first = new Range(WaitingLine.keys(name), 0, 1, Range.Form.PAIRS, Range.Filter.NONE, oldestFirst);
        RangeReply reply = ToEtcd.as(RangeReply.class, state.answer(by, first));
        return reply.pairs().isEmpty() ? null : reply.pairs().get(0);
    }

    private LeaderResponse response(StoreView state, KeyValue leader) {
        return LeaderResponse.newBuilder()
                .setHeader(headers.at(state.revision()))
                .setKv(ToEtcd.pair(leader))
                .build();
    }

    /**
     * Sends the leader, and again whenever there is another one or it says something else. A client that reads slowly
     * misses what is no longer true.
     */
    @Override
    public void observe(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        ServerCallStreamObserver<LeaderResponse> client = (ServerCallStreamObserver<LeaderResponse>) observer;
        client.setOnCancelHandler(() -> {}); // otherwise sending to a client that has gone would throw
        AtomicReference<CompletableFuture<Void>> ready = new AtomicReference<>(new CompletableFuture<>());
        client.setOnReadyHandler(() -> ready.get().complete(null));
        observe(request.getName(), 0, client, ready, Context.current());
    }

    /** @param ready completed when the client has taken what was sent */
    private void observe(
            ByteString name,
            long seen,
            ServerCallStreamObserver<LeaderResponse> client,
            AtomicReference<CompletableFuture<Void>> ready,
            Context call) {
        CompletableFuture<Void> next = new CompletableFuture<>();
        ready.set(next);
        if (client.isReady()) {
            next.complete(null);
        }
        CompletableFuture<Void> unused = next.thenCompose(taken -> queries.state(false))
                .thenCompose(state -> {
                    KeyValue leader = leader(state, Callers.of(call), name);
                    long told = leader == null ? seen : leader.modRevision();
                    if (told != seen) {
                        client.onNext(response(state, leader));
                    }
                    return watching.next(Watch.of(WaitingLine.keys(name), state.revision() + 1), call)
                            .thenAccept(changed -> observe(name, told, client, ready, call));
                })
                .exceptionally(failure -> {
                    client.onError(CallResults.visible(failure));
                    return null;
                });
    }
}
