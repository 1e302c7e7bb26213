package dev.seaworthy.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Sends commands and queries to your state machine in a cluster. Finds the leader and follows it, and sends a command
 * again until there is an answer or the time is over; a session makes sure that it is executed only once.
 *
 * <p>Commands that are pending together may be executed in any order: wait for an answer if the order matters. Arrays
 * are copied. Every future is completed, with the state machine's answer or with a {@link StateMachineException};
 * cancelling it does not withdraw the request. Callbacks run on a pool of this client, and may wait for other futures.
 *
 * <p>Thread-safe. One client is enough for a process. {@link SeaworthyClient} can do the same, and use the store.
 */
public final class StateMachineClient implements StateMachineHandle, AutoCloseable {
    /**
     * The size of the largest command or query that every server accepts: 1.5 MiB. The option {@code maxRequestBytes}
     * of the servers raises it; clients need no setting.
     */
    public static final int REQUEST_BYTES_MAX = 3 << 19;

    private final Duration defaultTimeout;
    private final ClientRuntime runtime;

    /**
     * Creates a client, which connects when it is first used.
     *
     * @throws IllegalArgumentException if a host name, the certificates or the key are malformed
     */
    public StateMachineClient(ConnectOptions options) {
        this(new ClientRuntime(options, StateMachineException::new), options.timeout());
    }

    StateMachineClient(ClientRuntime runtime, Duration defaultTimeout) {
        this.runtime = runtime;
        this.defaultTimeout = defaultTimeout;
    }

    /**
     * Executes a command: exactly once if the future succeeds, and at most once if it fails.
     *
     * @param command within the server's {@linkplain #REQUEST_BYTES_MAX limit}; a larger one is refused
     * @return the state machine's answer; fails with a {@link StateMachineException}
     */
    @Override
    public CompletableFuture<byte[]> execute(byte[] command) {
        return execute(command, defaultTimeout);
    }

    /**
     * Like {@link #execute(byte[])}, with a timeout for the whole request, including retries.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public CompletableFuture<byte[]> execute(byte[] command, Duration timeout) {
        return execute(command, 1, timeout);
    }

    /**
     * Like {@link #execute(byte[])}, for a command whose format has this version. It is refused until the state
     * machines of all members support that version.
     *
     * @throws IllegalArgumentException if the version is not positive
     */
    @Override
    public CompletableFuture<byte[]> execute(byte[] command, int version) {
        return execute(command, version, defaultTimeout);
    }

    /**
     * Like {@link #execute(byte[], int)}, with a timeout for the whole request, including retries.
     *
     * @throws IllegalArgumentException if the version or the timeout is not positive
     */
    public CompletableFuture<byte[]> execute(byte[] command, int version, Duration timeout) {
        return runtime.requests().execute(command, version, timeout);
    }

    /**
     * Subscribes to the events that the state machine publishes to a topic from now on. Wait for
     * {@link Subscription#started} before you query the state that they change.
     *
     * @param topic at most 1,024 characters; a longer one is refused
     * @param listener gets one event at a time, in order, on a thread of the client. It may block, which delays only
     *     this subscription
     */
    @Override
    public Subscription subscribe(String topic, Consumer<Subscription.Event> listener) {
        return runtime.requests().subscribe(topic, listener);
    }

    /**
     * Like {@link #subscribe(String, Consumer)}, beginning with retained events.
     *
     * @param fromSequence the first sequence number that is wanted, such as the {@link Subscription#nextSequence} of an
     *     earlier subscription to the same cluster
     * @throws IllegalArgumentException if it is not positive
     */
    @Override
    public Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener) {
        return runtime.requests().subscribe(topic, fromSequence, listener);
    }

    /**
     * Reads linearizably: the answer reflects every command that was answered before, to any client.
     *
     * @param query within the server's {@linkplain #REQUEST_BYTES_MAX limit}; a larger one is refused
     * @return the state machine's answer; fails with a {@link StateMachineException}
     */
    @Override
    public CompletableFuture<byte[]> query(byte[] query) {
        return query(query, defaultTimeout);
    }

    /**
     * Like {@link #query(byte[])}, with a timeout for the whole request, including retries.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public CompletableFuture<byte[]> query(byte[] query, Duration timeout) {
        return runtime.requests().query(query, false, timeout);
    }

    /**
     * Reads from the first member of the list that answers, which needs no leader. Its state may be of any age, even
     * older than what this client has written or read.
     *
     * @param query within the server's {@linkplain #REQUEST_BYTES_MAX limit}; a larger one is refused
     * @return the state machine's answer; fails with a {@link StateMachineException}
     */
    @Override
    public CompletableFuture<byte[]> queryNearest(byte[] query) {
        return queryNearest(query, defaultTimeout);
    }

    /**
     * Like {@link #queryNearest(byte[])}, with a timeout for the whole request, including retries.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public CompletableFuture<byte[]> queryNearest(byte[] query, Duration timeout) {
        return runtime.requests().query(query, true, timeout);
    }

    /**
     * Lets pending requests fail as if their time was over, and ends the session and the connections. Waits for the
     * cluster for a second at most. May be called again, and from a callback.
     */
    @Override
    public void close() {
        runtime.close();
    }
}
