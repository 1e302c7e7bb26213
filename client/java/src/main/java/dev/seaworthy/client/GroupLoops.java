package dev.seaworthy.client;

import dev.seaworthy.retry.GroupTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;

/** What a {@link GroupClient} runs on: a loop for each group in use, and what they all share. Thread-safe. */
final class GroupLoops {
    /** An evicted group costs a new session and a search for its leader when it is used again. */
    private static final int IDLE_GROUPS_MAX = 16_384;

    private final List<MemberChannel> hosts;
    private final ScheduledExecutorService thread = ClientLoop.newThread();
    private final ExecutorService callbacks = Executors.newWorkStealingPool();

    // Guarded by this object's lock.
    private final GroupTable<ClientLoop> loops;

    /** Null until {@link #close} is called; then a closed loop, which refuses every request. */
    private ClientLoop closedLoop;

    private CompletableFuture<Void> closed;

    GroupLoops(ConnectOptions options) {
        hosts = MemberChannel.connectAll(options);
        loops = new GroupTable<>(ClientRequests.PENDING_BYTES_MAX, IDLE_GROUPS_MAX, this::newLoop);
    }

    private ClientLoop newLoop(long groupId) {
        return new ClientLoop(hosts, new GroupProtocol(groupId), thread);
    }

    /** The requests to a group. The result holds no resources. */
    ClientRequests of(long groupId) {
        ClientRequests.Admission admission = new ClientRequests.Admission() {
            @Override
            public Optional<ClientLoop> acquire(int bytes) {
                return beginRequest(groupId, bytes);
            }

            @Override
            public void release(int bytes) {
                endRequest(groupId, bytes);
            }
        };
        return new ClientRequests(admission, callbacks, StateMachineException::new);
    }

    private synchronized Optional<ClientLoop> beginRequest(long groupId, int bytes) {
        return closedLoop == null ? loops.acquire(groupId, bytes) : Optional.of(closedLoop);
    }

    private synchronized void endRequest(long groupId, int bytes) {
        if (closedLoop == null) {
            Optional<CompletableFuture<Void>> unused =
                    loops.release(groupId, bytes).map(ClientLoop::close);
        }
    }

    /** Ends all requests and sessions, then the connections and the threads. */
    void close() {
        closeLoops().join();
        thread.shutdownNow();
        hosts.forEach(MemberChannel::close);
        callbacks.shutdown();
    }

    private synchronized CompletableFuture<Void> closeLoops() {
        if (closedLoop == null) {
            closedLoop = newLoop(0);
            closed = CompletableFuture.allOf(Stream.concat(Stream.of(closedLoop), loops.states().stream())
                    .map(ClientLoop::close)
                    .toArray(CompletableFuture<?>[]::new));
        }
        return closed;
    }
}
