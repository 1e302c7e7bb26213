package dev.seaworthy.service.remote;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.client.ClientLoop;
import dev.seaworthy.client.Rpc;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.election.CampaignRequest;
import dev.seaworthy.etcd.election.ElectionGrpc;
import dev.seaworthy.etcd.election.LeaderKey;
import dev.seaworthy.etcd.election.ResignRequest;
import dev.seaworthy.etcd.lock.LockGrpc;
import dev.seaworthy.etcd.lock.LockRequest;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.RetryPolicy;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A lease that is kept alive in the background, and what is held with it: locks and leaderships. All of them end when
 * the session is closed, when another cluster answers, as after a restore, or when it could not be kept alive for its
 * time to live, even if this process hangs or dies.
 *
 * <p>Made by {@link KvClient#session}. Thread-safe.
 */
public final class KvSession implements AutoCloseable {
    private final KvClient client;
    private final BlockingRequest keepAlive;
    private final Duration timeout;
    private final ClientEffect.LeaseGranted granted;
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    /** Waits for the grant. */
    KvSession(KvClient client, BlockingRequest keepAlive, Duration timeout) {
        this.client = client;
        this.keepAlive = keepAlive;
        this.timeout = timeout;
        granted = (ClientEffect.LeaseGranted) keepAlive.await(LeaseGrantRequest.getDefaultInstance(), true);
        // Not on a shared pool, which the application may keep busy just then.
        CompletableFuture<Void> _ = keepAlive
                .outcome()
                .thenAcceptAsync(
                        lost -> end.completeExceptionally(
                                KvClientException.lost(((RequestOutcome.Failure) lost).reason())),
                        ClientLoop.LISTENER_THREADS);
    }

    /** The id of the lease, to attach other keys to it. */
    public long lease() {
        return granted.leaseId();
    }

    /**
     * Completes when the session has ended: normally if it was closed, with a {@link KvClientException} if it was lost.
     * From then on, nothing that was held with it may be relied on.
     */
    public CompletableFuture<Void> end() {
        return end;
    }

    /**
     * Ends the session if another cluster has answered. A restored cluster may have a lease with the same id, but gives
     * the locks to the clients that held them when the backup was made.
     *
     * @throws KvClientException if the session has ended for that reason
     */
    private <R extends Message> R fromSameCluster(R response) {
        var header = (ResponseHeader)
                response.getField(response.getDescriptorForType().findFieldByName("header"));
        long own = granted.clusterId();
        if (header.getClusterId() != 0 && header.getClusterId() != own) {
            KvClientException lost = KvClientException.lost(
                    KvClientException.clusterReplaced(own, header.getClusterId()) + ", so the session has ended");
            end.completeExceptionally(lost);
            keepAlive.request().cancel();
            throw lost;
        }
        return response;
    }

    /**
     * Waits until this session has the lock of that name. A second call returns at once.
     *
     * @throws KvClientException if the session ends before that, or the thread is interrupted. It may have been its
     *     turn just then: close the session, or call again and release
     */
    public Held lock(ByteString name) {
        LockRequest request =
                LockRequest.newBuilder().setName(name).setLease(lease()).build();
        ByteString key = await(LockGrpc.getLockMethod(), request).getKey();
        RangeResponse own = read(key);
        if (own.getKvsCount() == 0) {
            throw KvClientException.lost("the lock was lost again at once");
        }
        return new Held(name, key, own.getKvs(0).getCreateRevision());
    }

    /**
     * Does not give up while the session lasts, not even at a deadline of the caller's, because the caller could not
     * release what it has.
     */
    private RangeResponse read(ByteString key) {
        Context lasting = Context.current().fork();
        Context before = lasting.attach();
        try {
            RangeRequest request = RangeRequest.newBuilder().setKey(key).build();
            return whileOpen(Rpc.unary(KVGrpc.getRangeMethod(), request), RetryPolicy.READ);
        } finally {
            lasting.detach(before);
        }
    }

    /**
     * Waits until this session leads the election of that name.
     *
     * @param value the value that observers of the election see for this leader
     * @throws KvClientException if the session ends before that, or the thread is interrupted. It may have been its
     *     turn just then: close the session, or call again and release
     */
    public Held campaign(ByteString name, ByteString value) {
        CampaignRequest request = CampaignRequest.newBuilder()
                .setName(name)
                .setLease(lease())
                .setValue(value)
                .build();
        LeaderKey leader = await(ElectionGrpc.getCampaignMethod(), request).getLeader();
        return new Held(name, leader.getKey(), leader.getRev());
    }

    private <Q extends Message, R extends Message> R await(MethodDescriptor<Q, R> method, Q request) {
        return whileOpen(Rpc.unary(method, request).requiringLeader(), RetryPolicy.WAIT);
    }

    private <Q extends Message, R extends Message> R whileOpen(Rpc<Q, R> rpc, RetryPolicy policy) {
        BlockingRequest call = client.submit(rpc, policy, ClientLoop.NO_TIMEOUT);
        // Unlike a stage of its own, this one is removed from the session when there is an answer.
        CompletableFuture<Object> _ =
                CompletableFuture.anyOf(end, call.outcome()).whenComplete((closed, failure) -> call.cancel());
        try {
            return fromSameCluster(call.awaitResponse(rpc.method(), rpc.request(), true));
        } catch (KvClientException e) {
            // The end of the session cancels the call, and is the reason to report.
            Throwable lost = end.handle((closed, failure) -> failure).getNow(null);
            throw lost instanceof KvClientException reason ? reason : e;
        }
    }

    /**
     * A lock or a leadership, which lasts until it is released or the session ends.
     *
     * @param name the name of the lock or election
     * @param key the key that stands for it. A transaction that compares its create revision with {@code revision}
     *     changes something only as long as it is held
     * @param revision larger than that of every earlier holder: a fencing token that distinguishes late writes from
     *     current ones
     */
    public record Held(ByteString name, ByteString key, long revision) {}

    /** Releases a lock or a leadership. Does nothing if it is no longer held. */
    public void release(Held held) {
        LeaderKey place = LeaderKey.newBuilder()
                .setName(held.name)
                .setKey(held.key)
                .setRev(held.revision)
                .build();
        client.callIdempotent(
                ElectionGrpc.getResignMethod(),
                ResignRequest.newBuilder().setLeader(place).build());
    }

    /** Ends the session and everything held with it, at once if a member can be reached. */
    @Override
    public synchronized void close() {
        if (end.complete(null)) {
            keepAlive.request().release(timeout).join();
        }
    }
}
