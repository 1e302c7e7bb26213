package dev.seaworthy.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.client.store.Delete;
import dev.seaworthy.client.store.Get;
import dev.seaworthy.client.store.KeyRange;
import dev.seaworthy.client.store.KeyValue;
import dev.seaworthy.client.store.Put;
import dev.seaworthy.client.store.Transaction;
import dev.seaworthy.client.store.WatchEvent;
import dev.seaworthy.client.store.WatchOptions;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.election.LeaderKey;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.RetryPolicy;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A client for a cluster: its key-value store with watches, leases and locks, and your own state machine.
 *
 * <p>The client fails over between members until a request's timeout. Reads are retried. A write is retried only while
 * it was certainly not executed, so it is executed at most once. Requests that are pending together may be executed in
 * any order: wait for an answer if the order matters.
 *
 * <p>Every future is completed, with a result or with a {@link SeaworthyException} that says whether the request may
 * have been executed. Cancelling a future withdraws only a request for a lease or a lock. Callbacks run on threads of
 * the client, and may wait for other futures.
 *
 * <p>Thread-safe. One client is enough for a process.
 */
public final class SeaworthyClient implements AutoCloseable {
    private final ClientRuntime runtime;
    private final Duration timeout;

    /**
     * Creates a client, which connects when it is first used.
     *
     * @throws IllegalArgumentException if a host name, the certificates or the key are malformed
     */
    public SeaworthyClient(ConnectOptions options) {
        this(new ClientRuntime(options, SeaworthyException::new), options.timeout());
    }

    private SeaworthyClient(ClientRuntime runtime, Duration timeout) {
        this.runtime = runtime;
        this.timeout = timeout;
    }

    /**
     * Returns a view of this client whose requests have another timeout. Closing either closes both.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public SeaworthyClient withTimeout(Duration each) {
        ConnectOptions.requirePositive(each);
        return new SeaworthyClient(runtime, each);
    }

    /** Sets the value of a key. */
    public CompletableFuture<Put.Result> put(Put put) {
        return call(KVGrpc.getPutMethod(), StoreMessages.encode(put), RetryPolicy.WRITE, StoreMessages::decode);
    }

    /** Sets the value of a key, both in UTF-8. */
    public CompletableFuture<Put.Result> put(String key, String value) {
        return put(Put.of(key, value));
    }

    /** Reads keys. */
    public CompletableFuture<Get.Result> get(Get get) {
        RetryPolicy policy = get.serializable() ? RetryPolicy.STALE_READ : RetryPolicy.READ;
        return call(KVGrpc.getRangeMethod(), StoreMessages.encode(get), policy, StoreMessages::decode);
    }

    /** Reads one key, given in UTF-8, linearizably. The result is empty if the key does not exist. */
    public CompletableFuture<Optional<KeyValue>> get(String key) {
        RangeRequest request = StoreMessages.encode(Get.of(KeyRange.key(key)));
        return call(
                KVGrpc.getRangeMethod(),
                request,
                RetryPolicy.READ,
                found -> StoreMessages.decode(found).keyValues().stream().findFirst());
    }

    /** Deletes keys. */
    public CompletableFuture<Delete.Result> delete(Delete delete) {
        return call(
                KVGrpc.getDeleteRangeMethod(), StoreMessages.encode(delete), RetryPolicy.WRITE, StoreMessages::decode);
    }

    /** Executes a transaction. A condition that does not hold is a result, not a failure. */
    public CompletableFuture<Transaction.Result> transact(Transaction transaction) {
        RetryPolicy policy = transaction.isReadOnly() ? RetryPolicy.READ : RetryPolicy.WRITE;
        return call(KVGrpc.getTxnMethod(), StoreMessages.encode(transaction), policy, StoreMessages::decode);
    }

    private <Q extends Message, R, T> CompletableFuture<T> call(
            MethodDescriptor<Q, R> method, Q request, RetryPolicy policy, Function<R, T> decode) {
        return runtime.requests().call(method, request, policy, timeout, decode);
    }

    /**
     * Watches keys in the background, until the watch is closed.
     *
     * @param listener takes the events of one or more whole revisions, in order, one call at a time. It may block,
     *     which delays only this watch. An exception ends the watch
     */
    public Watch watch(WatchOptions options, Consumer<List<WatchEvent>> listener) {
        Objects.requireNonNull(listener, "listener");
        Predicate<WatchResponse> decoding = response -> {
            listener.accept(StoreMessages.decode(response));
            return true;
        };
        return new Watch(
                new WatchSubscription(StoreMessages.encode(options), decoding, SeaworthyException::new),
                runtime.loop());
    }

    /**
     * Gets a lease, and keeps it alive until it is closed.
     *
     * @param ttl how long the lease outlasts its last renewal; rounded up to whole seconds and to the cluster's minimum
     * @throws IllegalArgumentException if the time to live is not positive
     */
    public CompletableFuture<Lease> lease(Duration ttl) {
        long seconds = ttlSeconds(ttl);
        LeaseRequest<Lease> request = new LeaseRequest<>(
                (news, own) -> Optional.of(new Lease(((ClientEffect.LeaseGranted) news).leaseId(), own)), timeout);
        return request.start(runtime.loop(), (core, now, deadline) -> core.lease(now, seconds, deadline), timeout);
    }

    /**
     * Waits for the lock with this name. Locks are not reentrant: each call waits for all earlier ones, of any client,
     * including etcd's. A call whose member fails may lose its position in the queue.
     *
     * @param ttl how long the lock outlasts its last renewal, as for a {@link #lease}
     * @param maxWait how long to wait at most, in place of the client's timeout
     * @throws IllegalArgumentException if a duration is not positive
     */
    public CompletableFuture<Lock> lock(String name, Duration ttl, Duration maxWait) {
        long seconds = ttlSeconds(ttl);
        ConnectOptions.requirePositive(maxWait);
        ByteString encoded = ByteString.copyFromUtf8(name);
        LeaseRequest<Lock> request = new LeaseRequest<>(
                (news, own) -> news instanceof ClientEffect.LockAcquired acquired
                        ? Optional.of(new Lock((LeaderKey) acquired.entry(), own))
                        : Optional.empty(),
                timeout);
        return request.start(
                runtime.loop(), (core, now, deadline) -> core.lock(now, encoded, seconds, deadline), maxWait);
    }

    private static long ttlSeconds(Duration ttl) {
        if (ttl.isNegative() || ttl.isZero()) {
            throw new IllegalArgumentException("a time to live must be positive, not " + ttl);
        }
        return ttl.minusNanos(1).toSeconds() + 1;
    }

    /** Executes a command of your state machine, like {@link StateMachineClient#execute(byte[])}. */
    public CompletableFuture<byte[]> execute(byte[] command) {
        return execute(command, 1);
    }

    /** Executes a command of a later version, like {@link StateMachineClient#execute(byte[], int)}. */
    public CompletableFuture<byte[]> execute(byte[] command, int version) {
        return runtime.requests().execute(command, version, timeout);
    }

    /** Subscribes to your state machine's events, like {@link StateMachineClient#subscribe(String, Consumer)}. */
    public Subscription subscribe(String topic, Consumer<Subscription.Event> listener) {
        return runtime.requests().subscribe(topic, listener);
    }

    /** Resumes a subscription, like {@link StateMachineClient#subscribe(String, long, Consumer)}. */
    public Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener) {
        return runtime.requests().subscribe(topic, fromSequence, listener);
    }

    /** Reads your state machine linearizably, like {@link StateMachineClient#query(byte[])}. */
    public CompletableFuture<byte[]> query(byte[] query) {
        return runtime.requests().query(query, false, timeout);
    }

    /** Reads the state of the nearest member, however old, like {@link StateMachineClient#queryNearest(byte[])}. */
    public CompletableFuture<byte[]> queryNearest(byte[] query) {
        return runtime.requests().query(query, true, timeout);
    }

    /**
     * Fails all pending requests and all watches, and closes the connections. Leases and locks that are still open end
     * here at once, and in the cluster when they expire. May be called again, and from a callback.
     */
    @Override
    public void close() {
        runtime.close();
    }
}
