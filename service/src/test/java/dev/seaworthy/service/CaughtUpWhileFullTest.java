package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.ops.Meters;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which calls wait for a member to catch up while its store is full. It cannot catch up while its peer is down. */
@Timeout(60)
class CaughtUpWhileFullTest {
    @TempDir
    Path home;

    @Test
    void whileTheStoreIsFullOnlyCallsThatAddDataWait() throws Exception {
        var timer = Executors.newSingleThreadScheduledExecutor();
        try (Servers servers = new Servers(home, 2, Duration.ofMinutes(5))) {
            servers.stop(1);
            try (RaftNode node = servers.startAnnouncing(1, Capabilities.STORE_LEASES)) {
                RequestLimits limits = new RequestLimits(Duration.ofMinutes(5), 100, 1 << 20);
                Requests requests = new Requests(node, null, null, () -> timer, limits, new Meters());
                AtomicBoolean full = new AtomicBoolean();
                CaughtUp caughtUp = new CaughtUp(new Queries(requests, () -> null, timer), full::get);
                begin(caughtUp, KVGrpc.getRangeMethod()).get();
                servers.stop(2);
                assertTrue(begin(caughtUp, KVGrpc.getPutMethod()).isDone());

                full.set(true);
                var adding = List.of(
                        begin(caughtUp, KVGrpc.getPutMethod()),
                        begin(caughtUp, KVGrpc.getTxnMethod()),
                        begin(caughtUp, LeaseGrpc.getLeaseGrantMethod()));
                assertTrue(begin(caughtUp, KVGrpc.getRangeMethod()).isDone());
                assertTrue(begin(caughtUp, KVGrpc.getDeleteRangeMethod()).isDone());
                assertTrue(begin(caughtUp, KVGrpc.getCompactMethod()).isDone());
                adding.forEach(call -> assertFalse(call.isDone()));

                servers.start(2);
                adding.forEach(CompletableFuture::join);
            }
        } finally {
            timer.shutdownNow();
        }
    }

    /** The result completes when the call reaches its service, and fails if it is rejected. */
    private static <Q, R> CompletableFuture<Void> begin(CaughtUp caughtUp, MethodDescriptor<Q, R> method) {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        ServerCall<Q, R> call = new ServerCall<>() {
            @Override
            public void request(int messages) {}

            @Override
            public void sendHeaders(Metadata headers) {}

            @Override
            public void sendMessage(R message) {}

            @Override
            public void close(Status status, Metadata trailers) {
                begun.completeExceptionally(status.asRuntimeException());
            }

            @Override
            public boolean isCancelled() {
                return false;
            }

            @Override
            public MethodDescriptor<Q, R> getMethodDescriptor() {
                return method;
            }
        };
        ServerCall.Listener<Q> unused = caughtUp.interceptCall(call, new Metadata(), (same, headers) -> {
            begun.complete(null);
            return new ServerCall.Listener<>() {};
        });
        return begun;
    }
}
