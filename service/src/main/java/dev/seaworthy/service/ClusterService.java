package dev.seaworthy.service;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberAddResponse;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.MemberListResponse;
import dev.seaworthy.etcd.MemberPromoteRequest;
import dev.seaworthy.etcd.MemberPromoteResponse;
import dev.seaworthy.etcd.MemberRemoveRequest;
import dev.seaworthy.etcd.MemberRemoveResponse;
import dev.seaworthy.etcd.MemberUpdateRequest;
import dev.seaworthy.etcd.MemberUpdateResponse;
import dev.seaworthy.kv.Identity;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** etcd's Cluster service: lists the members with their addresses, and changes the membership. */
final class ClusterService extends ClusterGrpc.ClusterImplBase {
    private final Requests requests;
    private final Queries queries;
    private final MembershipChanges changes;
    private final MemberLists lists;

    ClusterService(Requests requests, Queries queries, MembershipChanges changes, MemberLists lists) {
        this.requests = requests;
        this.queries = queries;
        this.changes = changes;
        this.lists = lists;
    }

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> client) {
        CallResults.give(
                client,
                () -> lists.now(!request.getLinearizable())
                        .thenApply(list -> MemberListResponse.newBuilder()
                                .setHeader(list.header())
                                .addAllMembers(list.members())
                                .build()));
    }

    @Override
    public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> client) {
        CallResults.give(
                client,
                () -> carryOut(ClusterGrpc.getMemberAddMethod(), request, changes::add, MemberAddResponse.parser()));
    }

    @Override
    public void memberRemove(MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> client) {
        CallResults.give(
                client,
                () -> carryOut(
                        ClusterGrpc.getMemberRemoveMethod(), request, changes::remove, MemberRemoveResponse.parser()));
    }

    @Override
    public void memberUpdate(MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> client) {
        CallResults.give(
                client,
                () -> carryOut(
                        ClusterGrpc.getMemberUpdateMethod(), request, changes::update, MemberUpdateResponse.parser()));
    }

    @Override
    public void memberPromote(MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> client) {
        CallResults.give(
                client,
                () -> carryOut(
                        ClusterGrpc.getMemberPromoteMethod(),
                        request,
                        changes::promote,
                        MemberPromoteResponse.parser()));
    }

    private <Q extends Message, R extends Message> CompletableFuture<R> carryOut(
            MethodDescriptor<Q, R> method,
            Q request,
            Function<Q, CompletableFuture<ProposalOutcome>> change,
            Parser<R> response) {
        boolean wasForwarded = CallMarks.isForwarded();
        Identity caller = Callers.current();
        // A new leader may not yet have applied that the caller has lost the right to do this.
        Supplier<CompletionStage<ProposalOutcome>> ifPermitted =
                () -> queries.stateForRoot(caller, true).thenCompose(state -> change.apply(request));
        return requests.carryOut(new Mutation<>(
                method,
                request,
                () -> queries.stateForRoot(caller, true).thenCompose(state -> changes.whenCurrent(ifPermitted)),
                bytes -> parsed(response, bytes),
                wasForwarded));
    }

    static <R> R parsed(Parser<R> parser, byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("a response that was made here cannot be read", impossible);
        }
    }
}
