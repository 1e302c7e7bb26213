package dev.seaworthy.service.move;

import static dev.seaworthy.etcd.mvccpb.Event.EventType.DELETE;
import static dev.seaworthy.etcd.mvccpb.Event.EventType.PUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Revisions that only an etcd makes. A server that sends given responses to every watch stands for it. */
@Timeout(30)
class RevisionsTest {
    @Test
    void aRevisionThatDeletesAndPutsOneKeyIsRefused() {
        assertRefused(response(false, event(5, DELETE, "a"), event(5, PUT, "b"), event(5, PUT, "a")));
    }

    @Test
    void deleteAndPutOfOneKeyIsAlsoRefusedInReverseOrderAndInTwoFragments() {
        assertRefused(response(true, event(5, PUT, "a")), response(false, event(5, DELETE, "a")));
    }

    @Test
    void aRevisionMayDeleteOneKeyAndPutAnotherAndTheNextOneUndoThat() throws Exception {
        Event[] events = {event(5, DELETE, "a"), event(5, PUT, "b"), event(6, PUT, "a"), event(6, DELETE, "b")};
        assertEquals(new Revision(5, List.of(events[0], events[1])), first(response(false, events)));
    }

    @Test
    void revisionThatDeletesAndPutsOneKeyIsSkippedIfItIsInTheSnapshot() throws Exception {
        Event next = event(5, PUT, "c");
        assertEquals(
                new Revision(5, List.of(next)),
                first(response(false, event(4, PUT, "a"), event(4, DELETE, "a"), event(4, DELETE, "b"), next)));
    }

    private static void assertRefused(WatchResponse... responses) {
        String told = assertThrows(MoveException.class, () -> first(responses)).getMessage();
        assertTrue(told.startsWith("revision 5 both deletes and puts a key"), told);
        assertTrue(told.endsWith(MoveException.ANEW), told);
    }

    /** What a follower that has revision 4 makes of these responses. */
    private static Revision first(WatchResponse... responses) throws Exception {
        ServerServiceDefinition watches = ServerServiceDefinition.builder(WatchGrpc.SERVICE_NAME)
                .addMethod(
                        WatchGrpc.getWatchMethod(),
                        ServerCalls.asyncBidiStreamingCall(client -> new Watch(client, List.of(responses))))
                .build();
        Server etcd = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(watches)
                .build()
                .start();
        List<HostPort> addresses = List.of(new HostPort("127.0.0.1", etcd.getPort()));
        try (KvClient client = new KvClient(addresses, Optional.empty(), Duration.ofSeconds(20));
                RevisionStream revisions = new RevisionStream(client, 4)) {
            return revisions.next(Long.MAX_VALUE);
        } finally {
            etcd.shutdownNow();
        }
    }

    private static WatchResponse response(boolean isFragment, Event... events) {
        return WatchResponse.newBuilder()
                .setFragment(isFragment)
                .addAllEvents(List.of(events))
                .build();
    }

    private static Event event(long revision, Event.EventType type, String key) {
        return Event.newBuilder()
                .setType(type)
                .setKv(KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setModRevision(revision))
                .build();
    }

    private record Watch(StreamObserver<WatchResponse> client, List<WatchResponse> responses)
            implements StreamObserver<WatchRequest> {
        @Override
        public void onNext(WatchRequest request) {
            responses.forEach(client::onNext);
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
