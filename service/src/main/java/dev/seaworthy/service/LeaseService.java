package dev.seaworthy.service;

import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.client.Certainty;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrantResponse;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseKeepAliveRequest;
import dev.seaworthy.etcd.LeaseKeepAliveResponse;
import dev.seaworthy.etcd.LeaseLeasesRequest;
import dev.seaworthy.etcd.LeaseLeasesResponse;
import dev.seaworthy.etcd.LeaseRevokeRequest;
import dev.seaworthy.etcd.LeaseRevokeResponse;
import dev.seaworthy.etcd.LeaseStatus;
import dev.seaworthy.etcd.LeaseTimeToLiveRequest;
import dev.seaworthy.etcd.LeaseTimeToLiveResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.SeaworthyRenewRequest;
import dev.seaworthy.etcd.SeaworthyRenewResponse;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvReply.LeaseReply;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseAccess;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.service.ops.MeteredStateMachine;
import dev.seaworthy.service.ops.Meters;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** etcd's Lease service. */
final class LeaseService extends LeaseGrpc.LeaseImplBase {
    /** The shortest time to live, as in etcd: a leader must have time to change. */
    private static final long TTL_SECONDS_MIN = 2;

    private final Requests requests;
    private final Queries queries;
    private final CapabilityGate gate;
    private final StoreRoom room;
    private final Headers headers;
    private final MeteredStateMachine store;
    private final Meters meters;
    private final Renewals renewals;
    private final Set<KeepAliveStream> requiringLeader = ConcurrentHashMap.newKeySet();

    LeaseService(
            Requests requests,
            Queries queries,
            CapabilityGate gate,
            StoreRoom room,
            Headers headers,
            MeteredStateMachine store,
            ScheduledExecutorService timer,
            Meters meters) {
        this.requests = requests;
        this.queries = queries;
        this.gate = gate;
        this.room = room;
        this.headers = headers;
        this.store = store;
        this.meters = meters;
        renewals = new Renewals(this::renewAsMember, timer, requests.timeoutNanos());
    }

    @Override
    public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> client) {
        CallResults.give(client, () -> grant(request));
    }

    /** Grants a lease. */
    CompletableFuture<LeaseGrantResponse> grant(LeaseGrantRequest request) {
        if (request.getTTL() > Lease.TTL_SECONDS_MAX) {
            throw Certainty.notExecuted(EtcdErrors.TTL_TOO_LARGE);
        }
        long ttl = Math.max(TTL_SECONDS_MIN, request.getTTL());
        // Chosen here, so that the leader gets the same id however often it is asked.
        long id = request.getID() == 0 ? ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE) : request.getID();
        LeaseGrantRequest complete = request.toBuilder().setID(id).build();
        CompletableFuture<LeaseGrantResponse> granted = carryOut(
                LeaseGrpc.getLeaseGrantMethod(),
                complete,
                new LeaseCommand.Grant(id, ttl),
                (header, reply) -> LeaseGrantResponse.newBuilder()
                        .setHeader(header)
                        .setID(id)
                        .setTTL(reply.ttlSeconds().get(0))
                        .build());
        // A lease whose id nobody has learned holds no key, and expires: the client may just ask for another.
        return request.getID() != 0
                ? granted
                : granted.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        EtcdErrors.isUnknown(failure) ? EtcdErrors.toRepeat(failure) : failure));
    }

    @Override
    public void leaseRevoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> client) {
        CallResults.give(
                client,
                () -> carryOut(
                        LeaseGrpc.getLeaseRevokeMethod(),
                        request,
                        new LeaseCommand.Revoke(request.getID()),
                        (header, reply) -> LeaseRevokeResponse.newBuilder()
                                .setHeader(header)
                                .build()));
    }

    /** Renews a lease for this member itself. Returns its time to live in seconds, or 0 if it does not exist. */
    CompletableFuture<Long> renew(long lease) {
        return renewals.renew(lease);
    }

    /** Adds an entry that changes nothing, from which this member learns the cluster time. */
    void learnTime() {
        CompletableFuture<SeaworthyRenewResponse> unused = renewAsMember(SeaworthyRenewRequest.getDefaultInstance());
    }

    /** Renews leases for another member, or for a client of ours. */
    @Override
    public void seaworthyRenew(SeaworthyRenewRequest request, StreamObserver<SeaworthyRenewResponse> client) {
        CallResults.give(client, () -> {
            if (request.getIDsCount() > KvLimits.RENEWALS_MAX) {
                throw Certainty.notExecuted(EtcdErrors.TOO_LARGE);
            }
            Identity caller = Callers.current();
            if (caller == null && CallMarks.isForwarded() && store.view().auth().enabled()) {
                Executor inCall = Context.current().fixedContextExecutor(Runnable::run);
                return gate.admitAnonymousRenewal().thenComposeAsync(admitted -> renew(request), inCall);
            }
            require(LeaseAccess.objectionToRenewing(store.view(), caller, request.getIDsList()));
            return renew(request);
        });
    }

    private static void require(KvReply.Reason objection) {
        if (objection != null) {
            throw EtcdErrors.of(objection);
        }
    }

    /** Renews the leases of many users, whose permissions this member has checked. */
    private CompletableFuture<SeaworthyRenewResponse> renewAsMember(SeaworthyRenewRequest request) {
        return Callers.as(Callers.root(store.view().auth()), () -> renew(request));
    }

    private CompletableFuture<SeaworthyRenewResponse> renew(SeaworthyRenewRequest request) {
        return carryOut(
                LeaseGrpc.getSeaworthyRenewMethod(),
                request,
                new LeaseCommand.Renew(request.getIDsList()),
                (header, reply) -> SeaworthyRenewResponse.newBuilder()
                        .setHeader(header)
                        .addAllTTLs(reply.ttlSeconds())
                        .build());
    }

    private <Q extends Message, R extends Message> CompletableFuture<R> carryOut(
            MethodDescriptor<Q, R> method,
            Q request,
            LeaseCommand command,
            BiFunction<ResponseHeader, LeaseReply, R> form) {
        room.require(command);
        // Members renew the leases of many users at once.
        byte[] bytes = KvCodec.encode(command instanceof LeaseCommand.Renew ? command : Callers.signed(command));
        return requests.carryOut(new Mutation<>(
                method,
                request,
                () -> gate.proposeWithLeases(bytes),
                result -> {
                    LeaseReply reply = ToEtcd.as(LeaseReply.class, KvCodec.decodeReply(result));
                    meters.committed(command, reply);
                    return form.apply(headers.at(reply.revision()), reply);
                },
                CallMarks.isForwarded()));
    }

    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(StreamObserver<LeaseKeepAliveResponse> client) {
        Identity caller = Callers.current();
        KeepAliveStream stream = new KeepAliveStream(lease -> keepAlive(caller, lease), queries, headers, client);
        Context call = Context.current();
        if (CallMarks.requiresLeader(call)) {
            requiringLeader.add(stream);
            // The context is cancelled however the call ends.
            call.addListener(ended -> requiringLeader.remove(stream), Runnable::run);
        }
        return stream;
    }

    /** Ends the keep-alive streams that require a leader, so that their clients renew at another member in time. */
    void endStreamsThatRequireLeader() {
        requiringLeader.forEach(stream -> stream.fail(EtcdErrors.NO_LEADER.asRuntimeException()));
    }

    private CompletableFuture<Long> keepAlive(Identity caller, long lease) {
        KvReply.Reason objection = LeaseAccess.objectionToRenewing(store.view(), caller, List.of(lease));
        return objection == null ? renewals.renew(lease) : CompletableFuture.failedFuture(EtcdErrors.of(objection));
    }

    @Override
    public void leaseTimeToLive(LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> client) {
        Identity caller = Callers.current();
        CallResults.give(client, () -> queries.state(false).thenApply(state -> timeToLive(request, state, caller)));
    }

    private LeaseTimeToLiveResponse timeToLive(LeaseTimeToLiveRequest request, StoreView state, Identity caller) {
        Lease lease = state.lease(request.getID());
        LeaseTimeToLiveResponse.Builder response = LeaseTimeToLiveResponse.newBuilder()
                .setHeader(headers.at(state.revision()))
                .setID(request.getID());
        if (lease == null) {
            return response.setTTL(-1).build();
        }
        long leftSeconds = TimeUnit.NANOSECONDS.toSeconds(lease.leftNanos(store.clusterNanos()));
        response.setTTL(leftSeconds).setGrantedTTL(lease.ttlSeconds());
        if (request.getKeys()) {
            for (byte[] key : state.keysOf(lease.id())) {
                if (!state.mayRead(caller, KeyRange.single(key))) {
                    throw Certainty.notExecuted(EtcdErrors.PERMISSION_DENIED);
                }
                response.addKeys(UnsafeByteOperations.unsafeWrap(key));
            }
        }
        return response.build();
    }

    @Override
    public void leaseLeases(LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> client) {
        Identity caller = Callers.current();
        CallResults.give(
                client,
                () -> queries.state(false).thenApply(state -> {
                    require(LeaseAccess.objectionToListing(state, caller));
                    LeaseLeasesResponse.Builder response =
                            LeaseLeasesResponse.newBuilder().setHeader(headers.at(state.revision()));
                    state.leases().stream()
                            .filter(lease -> !TokenLeases.isOfToken(lease))
                            .forEach(lease ->
                                    response.addLeases(LeaseStatus.newBuilder().setID(lease.id())));
                    return response.build();
                }));
    }
}
