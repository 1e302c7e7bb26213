package dev.seaworthy.service.remote;

import dev.seaworthy.client.ClientLoop;
import dev.seaworthy.client.WatchSubscription;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.node.transport.HostPort;
import io.grpc.ManagedChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * A watch that outlives members: when one fails or loses the leader, it goes on at the next, from the event after the
 * last one, so that none is lost or comes twice. Thread-safe.
 */
public final class KvWatch implements AutoCloseable {
    private final CompletableFuture<Void> end;

    KvWatch(
            List<Map.Entry<HostPort, ManagedChannel>> members,
            WatchCreateRequest what,
            Predicate<WatchResponse> listener) {
        ClientLoop loop = KvClient.loopFor(members);
        end = new WatchSubscription(what, listener, failure -> KvClientException.lost(failure.reason())).start(loop);
        CompletableFuture<Void> _ = end.whenComplete((closed, failure) -> {
            CompletableFuture<Void> ignored = loop.close();
        });
    }

    /**
     * Completes when the watch has ended: normally if it was closed, with a {@link KvClientException} if a member has
     * refused it, the revision from which it has to go on has been compacted, or another cluster answers, as after a
     * restore, or with what the listener has thrown. Unreachable members do not end it.
     */
    public CompletableFuture<Void> end() {
        return end;
    }

    @Override
    public void close() {
        end.complete(null);
    }
}
