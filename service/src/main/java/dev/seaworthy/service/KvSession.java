package dev.seaworthy.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrantResponse;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseRevokeRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.SeaworthyRenewRequest;
import dev.seaworthy.etcd.election.CampaignRequest;
import dev.seaworthy.etcd.election.ElectionGrpc;
import dev.seaworthy.etcd.election.LeaderKey;
import dev.seaworthy.etcd.election.ResignRequest;
import dev.seaworthy.etcd.lock.LockGrpc;
import dev.seaworthy.etcd.lock.LockRequest;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A lease that is kept alive in the background, and what is held with it: locks and leaderships. All of them end when
 * the session is closed, when another cluster answers, as after a restore, or when it could not be kept alive for its
 * time to live, even if this process hangs or dies.
 *
 * <p>Made by {@link KvClient#session}. Thread-safe.
 */
public final class KvSession implements AutoCloseable {
    /** How often the lease is renewed within its time to live. */
    private static final int RENEWALS = 3;

    /** How long a member has for the grant at least, before the next one is asked. */
    private static final long GRANT_NANOS_MIN = TimeUnit.SECONDS.toNanos(2);

    private final KvClient client;
    private final LeaseGrantResponse granted;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    /**
     * When the last successful renewal was sent, or else the request for the lease: its time to live counts from then.
     */
    private volatile long renewedNanos = System.nanoTime();

    KvSession(KvClient client, Duration ttl) {
        this.client = client;
        // A lease that is granted in vain expires.
        granted = client.ask(
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder()
                        .setTTL(ttl.plusNanos(999_999_999).toSeconds())
                        .build(),
                Math.max(TimeUnit.NANOSECONDS.convert(ttl) / RENEWALS, GRANT_NANOS_MIN));
        start(this::keepAlive, "renews");
        // Not on a shared pool, which the application may keep busy just then.
        start(this::endInTime, "ends");
    }

    private void start(Runnable work, String what) {
        Thread thread = new Thread(work, "seaworthy-session-" + Long.toHexString(lease()) + "-" + what);
        thread.setDaemon(true);
        thread.start();
        CompletableFuture<Void> unused = end.whenComplete((closed, failure) -> LockSupport.unpark(thread));
    }

    /** The id of the lease, to attach other keys to it. */
    public long lease() {
        return granted.getID();
    }

    /**
     * Completes when the session has ended: normally if it was closed, with a {@link KvClientException} if it was lost.
     * From then on, nothing that was held with it may be relied on.
     */
    public CompletableFuture<Void> end() {
        return end;
    }

    private long ttlNanos() {
        return TimeUnit.SECONDS.toNanos(granted.getTTL());
    }

    /** Ends the session when its time is over, even while a renewal still waits for an answer. */
    private void endInTime() {
        while (lastsUntil(renewedNanos + ttlNanos())) {
            if (renewedNanos + ttlNanos() - System.nanoTime() <= 0) {
                end.completeExceptionally(
                        KvClientException.lost("the session's lease could not be renewed for its time to live"));
            }
        }
    }

    /** Waits until that time, or the end of the session. */
    private boolean lastsUntil(long nanos) {
        while (!end.isDone() && nanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
        return !end.isDone();
    }

    private void keepAlive() {
        long sentNanos = renewedNanos;
        while (lastsUntil(sentNanos + ttlNanos() / RENEWALS)) {
            sentNanos = System.nanoTime();
            try {
                if (!renew()) {
                    end.completeExceptionally(KvClientException.lost("the session's lease has ended"));
                }
                renewedNanos = sentNanos;
            } catch (KvClientException unreachable) {
                // There may be time for another attempt.
            }
        }
    }

    private boolean renew() {
        SeaworthyRenewRequest request =
                SeaworthyRenewRequest.newBuilder().addIDs(lease()).build();
        // A member that is silent must leave time to ask another.
        var renewed = client.ask(LeaseGrpc.getSeaworthyRenewMethod(), request, ttlNanos() / RENEWALS);
        return fromSameCluster(renewed).getTTLs(0) > 0;
    }

    /**
     * Ends the session if another cluster has answered. A restored cluster may have a lease with the same id, but gives
     * the locks to those who held them when the backup was made.
     *
     * @throws KvClientException if the session has ended for that reason
     */
    private <R extends Message> R fromSameCluster(R response) {
        var header = (ResponseHeader)
                response.getField(response.getDescriptorForType().findFieldByName("header"));
        long own = granted.getHeader().getClusterId();
        if (header.getClusterId() != 0 && header.getClusterId() != own) {
            KvClientException lost = KvClientException.lost(
                    KvClientException.clusterReplaced(own, header.getClusterId()) + ", so the session has ended");
            end.completeExceptionally(lost);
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
        RangeResponse own = fromSameCluster(read(key));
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
        while (true) {
            Context before = lasting.attach();
            try {
                return client.ask(
                        KVGrpc.getRangeMethod(),
                        RangeRequest.newBuilder().setKey(key).build());
            } catch (KvClientException failure) {
                if (failure.kind() == KvClientException.Kind.REFUSED
                        || end.isDone()
                        || Thread.currentThread().isInterrupted()) {
                    throw failure;
                }
            } finally {
                lasting.detach(before);
            }
        }
    }

    /**
     * Waits until this session leads the election of that name.
     *
     * @param value what others are told of the leader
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
        Context.CancellableContext waiting = Context.current().withCancellation();
        // Unlike a stage of its own, this one is removed from the session when there is an answer.
        CompletableFuture<Void> answered = new CompletableFuture<>();
        CompletableFuture<Object> unused =
                CompletableFuture.anyOf(end, answered).whenComplete((closed, failure) -> waiting.cancel(failure));
        try {
            return fromSameCluster(
                    waiting.wrap(() -> client.await(method, request)).call());
        } catch (KvClientException e) {
            // The end of the session cancels the call, and is the reason to report.
            Throwable lost = end.handle((closed, failure) -> failure).getNow(null);
            throw lost instanceof KvClientException reason ? reason : e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        } finally {
            answered.complete(null);
        }
    }

    /**
     * A lock or a leadership, which lasts until it is released or the session ends.
     *
     * @param name the name of the lock or election
     * @param key the key that stands for it. A transaction that compares its create revision with {@code revision}
     *     changes something only as long as it is held
     * @param revision larger than that of everyone who held it before, to tell late writes from current ones
     */
    public record Held(ByteString name, ByteString key, long revision) {}

    /** Releases a lock or a leadership. Does nothing if it is no longer held. */
    public void release(Held held) {
        LeaderKey place = LeaderKey.newBuilder()
                .setName(held.name)
                .setKey(held.key)
                .setRev(held.revision)
                .build();
        client.ask(
                ElectionGrpc.getResignMethod(),
                ResignRequest.newBuilder().setLeader(place).build());
    }

    /** Ends the session and everything held with it, at once if a member can be reached. */
    @Override
    public synchronized void close() {
        if (!end.complete(null)) {
            return;
        }
        try {
            client.ask(
                    LeaseGrpc.getLeaseRevokeMethod(),
                    LeaseRevokeRequest.newBuilder().setID(lease()).build());
        } catch (KvClientException gone) {
            // The lease has ended already, or will do so by itself.
        }
    }
}
