package dev.seaworthy.client;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseRevokeRequest;
import dev.seaworthy.etcd.SeaworthyRenewRequest;
import dev.seaworthy.etcd.election.CampaignRequest;
import dev.seaworthy.etcd.election.CampaignResponse;
import dev.seaworthy.etcd.election.ElectionGrpc;
import dev.seaworthy.etcd.machine.AwaitEventsRequest;
import dev.seaworthy.etcd.machine.AwaitEventsResponse;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.StoreCall;
import dev.seaworthy.retry.StoreReply;
import dev.seaworthy.retry.StoreReply.LeaseState;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * A gRPC call of the store: the payload that the core passes to {@link StoreAttempt}. Public for the service, not for
 * applications.
 *
 * @param requiresLeader whether the call is to fail when its member has no leader, and may thus be partitioned
 */
@ApiStatus.Internal
public record Rpc<Q, R>(MethodDescriptor<Q, R> method, Q request, boolean requiresLeader, Receiver<R> receiver) {
    /** Takes what the member sends, on a thread that must not block. */
    public interface Receiver<R> {
        /** Takes a response. The next one comes after {@link StoreAttempt#requestNext}. */
        void onMessage(R message, StoreAttempt attempt);

        /** Takes the end of the call. The attempt reports it to the core as a failure, unless it had its answer. */
        default void onClose(Status status, Metadata trailers) {}
    }

    /** A call whose outcome has the response as its value. */
    public static <Q, R> Rpc<Q, R> unary(MethodDescriptor<Q, R> method, Q request) {
        return withReplyMapper(method, request, response -> new StoreReply.Response(0, response));
    }

    /** The same call, which fails when its member has no leader. */
    public Rpc<Q, R> requiringLeader() {
        return new Rpc<>(method, request, true, receiver);
    }

    static Rpc<?, ?> of(StoreCall call) {
        return switch (call) {
            case StoreCall.Unary unary -> (Rpc<?, ?>) unary.request();
            case StoreCall.Watch watch -> ((WatchSubscription) watch.keys()).from(watch.startRevision());
            case StoreCall.AwaitEvents events ->
                awaitEvents(events, StateMachineGrpc.getAwaitEventsMethod(), request -> request);
            case StoreCall.Grant grant -> grant(grant.ttlSeconds());
            case StoreCall.Renew renew -> renew(renew.leaseId());
            case StoreCall.Revoke revoke -> revoke(revoke.leaseId());
            case StoreCall.Acquire acquire -> acquire(acquire);
        };
    }

    static <Q> Rpc<Q, ?> awaitEvents(
            StoreCall.AwaitEvents call,
            MethodDescriptor<Q, AwaitEventsResponse> method,
            Function<AwaitEventsRequest, Q> wrap) {
        AwaitEventsRequest request = AwaitEventsRequest.newBuilder()
                .setTopic(call.topic())
                .setFromSequence(call.from())
                .setWaitMillis(TimeUnit.NANOSECONDS.toMillis(call.waitNanos()))
                .build();
        Function<AwaitEventsResponse, MemberReply> toReply =
                page -> new StoreReply.EventPage(page.getHeader().getClusterId(), page.getNextSequence(), page);
        return withReplyMapper(method, wrap.apply(request), toReply).requiringLeader();
    }

    private static Rpc<?, ?> grant(long ttlSeconds) {
        return withReplyMapper(
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build(),
                lease -> new LeaseState(lease.getHeader().getClusterId(), lease.getID(), lease.getTTL()));
    }

    private static Rpc<?, ?> renew(long leaseId) {
        return withReplyMapper(
                LeaseGrpc.getSeaworthyRenewMethod(),
                SeaworthyRenewRequest.newBuilder().addIDs(leaseId).build(),
                renewed -> new LeaseState(renewed.getHeader().getClusterId(), leaseId, renewed.getTTLs(0)));
    }

    private static Rpc<?, ?> revoke(long leaseId) {
        return withReplyMapper(
                LeaseGrpc.getLeaseRevokeMethod(),
                LeaseRevokeRequest.newBuilder().setID(leaseId).build(),
                revoked -> new LeaseState(revoked.getHeader().getClusterId(), leaseId, 0));
    }

    /** Elections and locks share their queues, and only the response to a campaign has the fencing token. */
    private static Rpc<?, ?> acquire(StoreCall.Acquire lock) {
        CampaignRequest request = CampaignRequest.newBuilder()
                .setName((ByteString) lock.name())
                .setLease(lock.leaseId())
                .build();
        Function<CampaignResponse, MemberReply> toReply =
                won -> new StoreReply.Response(won.getHeader().getClusterId(), won.getLeader());
        return withReplyMapper(ElectionGrpc.getCampaignMethod(), request, toReply)
                .requiringLeader();
    }

    private static <Q, R> Rpc<Q, R> withReplyMapper(
            MethodDescriptor<Q, R> method, Q request, Function<R, MemberReply> toReply) {
        return new Rpc<>(method, request, false, (response, attempt) -> attempt.reply(toReply.apply(response)));
    }
}
