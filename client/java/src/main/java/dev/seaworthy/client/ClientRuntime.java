package dev.seaworthy.client;

import dev.seaworthy.client.concurrent.ElasticPool;
import dev.seaworthy.retry.RequestOutcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** What a public client runs on: connections, the loop, a bound on pending requests, and a pool for callbacks. */
final class ClientRuntime implements ClientRequests.Admission {
    private final List<MemberChannel> members;
    private final ClientLoop loop;
    private final Semaphore budget = new Semaphore(ClientRequests.PENDING_BYTES_MAX);
    private final ElasticPool callbacks = ElasticPool.forCallbacks();
    private final ClientRequests requests;

    ClientRuntime(ConnectOptions options, Function<RequestOutcome.Failure, Exception> toException) {
        this(MemberChannel.connectAll(options), toException);
    }

    /** Uses these channels, and closes them at the end. */
    ClientRuntime(List<MemberChannel> members, Function<RequestOutcome.Failure, Exception> toException) {
        this.members = members;
        loop = new ClientLoop(members);
        requests = new ClientRequests(this, callbacks, toException);
    }

    ClientLoop loop() {
        return loop;
    }

    ClientRequests requests() {
        return requests;
    }

    @Override
    public Optional<ClientLoop> acquire(int bytes) {
        return budget.tryAcquire(bytes) ? Optional.of(loop) : Optional.empty();
    }

    @Override
    public void release(int bytes) {
        budget.release(bytes);
    }

    void close() {
        loop.close().join();
        members.forEach(MemberChannel::close);
        callbacks.shutdown();
    }
}
