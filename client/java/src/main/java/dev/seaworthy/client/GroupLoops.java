package dev.seaworthy.client;

import dev.seaworthy.client.concurrent.ElasticPool;
import dev.seaworthy.retry.GroupTable;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What a {@link GroupClient} runs on: a loop for each group in use, and what they all share. Thread-safe. */
final class GroupLoops {
    /** The group that records the others. */
    static final long CATALOG = 0;

    /** An evicted group costs a new session and a search for its leader when it is used again. */
    private static final int IDLE_GROUPS_MAX = 16_384;

    /**
     * A change of the catalog gets three attempt times, and is not repeated. They have to exceed the 10 s after which a
     * host gives up, or a burst of changes would end as unknown although the host is about to answer.
     */
    private static final long CATALOG_ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final HostChannels hosts;
    private final ElasticPool callbacks = ElasticPool.forCallbacks();

    // Guarded by this object's lock.
    private final GroupTable<ClientLoop> loops;

    /** Null until {@link #close} is called; then a closed loop, which refuses every request. */
    private ClientLoop closedLoop;

    private CompletableFuture<Void> closed;

    /** Uses these channels, and closes them at the end. */
    GroupLoops(HostChannels hosts) {
        this.hosts = hosts;
        loops = new GroupTable<>(ClientRequests.PENDING_BYTES_MAX, IDLE_GROUPS_MAX, this::newLoop);
    }

    private ClientLoop newLoop(long groupId) {
        long attemptNanos = groupId == CATALOG ? CATALOG_ATTEMPT_NANOS : ClientLoop.ATTEMPT_NANOS;
        return new ClientLoop(hosts, new GroupProtocol(groupId), attemptNanos);
    }

    /** The requests to a group. The result holds no resources. */
    ClientRequests of(long groupId) {
        ClientRequests.Admission admission = new ClientRequests.Admission() {
            @Override
            public Optional<ClientLoop> acquire(int bytes) {
                return beginRequest(groupId, Math.max(1, bytes));
            }

            @Override
            public void release(int bytes) {
                endRequest(groupId, Math.max(1, bytes));
            }
        };
        return new ClientRequests(admission, callbacks, StateMachineException::new);
    }

    private synchronized Optional<ClientLoop> beginRequest(long groupId, int bytes) {
        return closedLoop == null ? loops.acquire(groupId, bytes) : Optional.of(closedLoop);
    }

    private synchronized void endRequest(long groupId, int bytes) {
        if (closedLoop == null) {
            Optional<CompletableFuture<Void>> _ = loops.release(groupId, bytes).map(ClientLoop::close);
        }
    }

    /** Ends all requests and sessions, then the connections and the threads. */
    void close() {
        closeLoops().join();
        hosts.close();
        callbacks.shutdown();
    }

    private synchronized CompletableFuture<Void> closeLoops() {
        if (closedLoop == null) {
            closedLoop = newLoop(CATALOG);
            closed = CompletableFuture.allOf(Stream.concat(Stream.of(closedLoop), loops.states().stream())
                    .map(ClientLoop::close)
                    .toArray(CompletableFuture<?>[]::new));
        }
        return closed;
    }
}
