package dev.seaworthy.client;

import dev.seaworthy.client.StateMachineException.Kind;
import dev.seaworthy.retry.RequestOutcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * Sends commands and queries to your state machine in a cluster. Finds the leader and follows it, and sends a command
 * again until there is an answer or the time is over; a session makes sure that it is executed only once.
 *
 * <p>Commands that are pending together may be executed in any order: wait for an answer if the order matters. Arrays
 * are copied. Every future is completed, with the state machine's answer or with a {@link StateMachineException};
 * cancelling it does not withdraw the request. Callbacks run on a pool of this client, and may wait for other futures.
 *
 * <p>Thread-safe. One client is enough for a process.
 */
public final class StateMachineClient implements AutoCloseable {
    /** The size of the largest command or query: 1.5 MiB. */
    public static final int REQUEST_BYTES_MAX = 3 << 19;

    /** How much pending requests may occupy. */
    private static final int PENDING_BYTES_MAX = 64 << 20;

    /** What a request counts as at least, which bounds their number, too. */
    private static final int COUNTED_BYTES_MIN = 4 << 10;

    private final Duration defaultTimeout;
    private final ClientLoop loop;
    private final Semaphore room = new Semaphore(PENDING_BYTES_MAX);
    private final ExecutorService callbacks = Executors.newWorkStealingPool();

    /**
     * Creates a client, which connects when it is first used.
     *
     * @throws IllegalArgumentException if a host name, the certificates or the key are malformed
     */
    public StateMachineClient(ConnectOptions options) {
        defaultTimeout = options.timeout();
        loop = new ClientLoop(options);
    }

    /** Executes a command: exactly once if the future succeeds, and at most once if it fails. */
    public CompletableFuture<byte[]> execute(byte[] command) {
        return execute(command, defaultTimeout);
    }

    /** Like {@link #execute(byte[])}, with a timeout of its own, which must be positive. */
    public CompletableFuture<byte[]> execute(byte[] command, Duration timeout) {
        byte[] copy = command.clone();
        return submit(copy.length, timeout, (core, now, deadline) -> core.execute(now, copy, deadline));
    }

    /** Reads linearizably: the answer reflects every command that was answered before, to any client. */
    public CompletableFuture<byte[]> query(byte[] query) {
        return query(query, defaultTimeout);
    }

    /** Like {@link #query(byte[])}, with a timeout of its own, which must be positive. */
    public CompletableFuture<byte[]> query(byte[] query, Duration timeout) {
        return read(query.clone(), false, timeout);
    }

    /**
     * Reads from the first member of the list that answers, which needs no leader. Its state may be of any age, even
     * older than what this client has written or read.
     */
    public CompletableFuture<byte[]> queryNearest(byte[] query) {
        return queryNearest(query, defaultTimeout);
    }

    /** Like {@link #queryNearest(byte[])}, with a timeout of its own, which must be positive. */
    public CompletableFuture<byte[]> queryNearest(byte[] query, Duration timeout) {
        return read(query.clone(), true, timeout);
    }

    private CompletableFuture<byte[]> read(byte[] query, boolean stale, Duration timeout) {
        return submit(query.length, timeout, (core, now, deadline) -> core.query(now, query, stale, deadline));
    }

    private CompletableFuture<byte[]> submit(int bytes, Duration timeout, ClientLoop.Submission request) {
        ConnectOptions.requirePositive(timeout);
        if (bytes > REQUEST_BYTES_MAX) {
            return failed(Kind.REFUSED, "a request has at most " + REQUEST_BYTES_MAX + " bytes, not " + bytes);
        }
        int counted = Math.max(bytes, COUNTED_BYTES_MIN);
        if (!room.tryAcquire(counted)) {
            return failed(Kind.UNAVAILABLE, "too many requests are pending in this client: wait for answers");
        }
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        boolean taken = loop.submit(request, timeout, outcome -> {
            room.release(counted);
            callbacks.execute(() -> complete(answer, outcome));
        });
        if (!taken) {
            room.release(counted);
            return failed(Kind.REFUSED, "the client is closed");
        }
        return answer;
    }

    private static CompletableFuture<byte[]> failed(Kind kind, String reason) {
        return CompletableFuture.failedFuture(new StateMachineException(kind, reason));
    }

    private static void complete(CompletableFuture<byte[]> answer, RequestOutcome outcome) {
        if (outcome instanceof RequestOutcome.Done done) {
            answer.complete(done.result());
        } else if (outcome instanceof RequestOutcome.Refused refused) {
            answer.completeExceptionally(new StateMachineException(Kind.REFUSED, refused.reason()));
        } else if (outcome instanceof RequestOutcome.Unavailable unavailable) {
            answer.completeExceptionally(new StateMachineException(Kind.UNAVAILABLE, unavailable.reason()));
        } else if (outcome instanceof RequestOutcome.Unknown unknown) {
            answer.completeExceptionally(new StateMachineException(Kind.UNKNOWN, unknown.reason()));
        }
    }

    /**
     * Lets pending requests fail as if their time was over, and ends the session and the connections. Waits for the
     * cluster for a second at most. May be called again, and from a callback.
     */
    @Override
    public void close() {
        loop.close().join();
        callbacks.shutdown();
    }
}
