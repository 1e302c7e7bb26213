package dev.seaworthy.client;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.etcd.groups.GroupQueryRequest;
import dev.seaworthy.etcd.groups.GroupQueryResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class UnknownHostTest {
    /** Like a follower of release 0.5.0, it has no list of hosts. */
    private static final class OldFollower extends GroupsGrpc.GroupsImplBase {
        @Override
        public void query(GroupQueryRequest request, StreamObserver<GroupQueryResponse> client) {
            Metadata trailers = new Metadata();
            trailers.put(GroupTrailers.NODE, "1");
            trailers.put(GroupTrailers.LEADER, "2");
            client.onError(Status.UNAVAILABLE.withDescription("not the leader").asRuntimeException(trailers));
        }
    }

    @Test
    void aRedirectToAHostWithoutAnAddressNamesTheRemedy() throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new OldFollower())
                .build()
                .start();
        try (GroupClient client = new GroupClient(ConnectOptions.of("127.0.0.1:" + server.getPort()))) {
            String message;
            do {
                // The first attempts of a cold JVM may end before the host has been asked for its list.
                message = assertThrows(
                                CompletionException.class,
                                client.group(7).query(new byte[0], Duration.ofMillis(300))::join)
                        .getMessage();
            } while (!message.contains("address of host 2 is unknown") && !Thread.interrupted());
            assertTrue(message.contains("clientAddresses"), message);
        } finally {
            server.shutdownNow().awaitTermination();
        }
    }
}
