package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.Member;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberRemoveRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a removed member stops serving. */
@Timeout(120)
@Tag("e2e")
class RemovedMemberTest {
    @TempDir
    Path home;

    private static void remove(Servers servers, long through, long node) {
        assertEquals(
                2,
                servers.cluster(through)
                        .memberRemove(
                                MemberRemoveRequest.newBuilder().setID(node).build())
                        .getMembersCount());
    }

    @Test
    void memberAnswersItsOwnRemovalAndThenServesNoMoreEvenAfterARestart() throws Exception {
        try (Servers servers = new Servers(home, 3, Duration.ofSeconds(30))) {
            long node = servers.awaitFollower();
            BlockingClientCall<WatchRequest, WatchResponse> watch = ClientCalls.blockingBidiStreamingCall(
                    servers.channel(node), WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
            ByteString key = ByteString.copyFromUtf8("k");
            watch.write(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                    .build());
            assertTrue(watch.read().getCreated());

            remove(servers, node, node);
            servers.server(node).removal().get();
            assertEquals(
                    Status.Code.UNAVAILABLE,
                    assertThrows(StatusException.class, watch::read).getStatus().getCode());
            RangeRequest stale =
                    RangeRequest.newBuilder().setKey(key).setSerializable(true).build();
            assertThrows(StatusRuntimeException.class, () -> servers.kv(node).range(stale));

            servers.stop(node);
            servers.start(node);
            servers.server(node).removal().get();
        }
    }

    @Test
    void memberThatWasDownLearnsOfItsRemoval() throws Exception {
        try (Servers servers = new Servers(home, 3, Duration.ofSeconds(30))) {
            servers.stop(3);
            remove(servers, servers.awaitLeader(), 3);
            servers.start(3);
            servers.server(3).removal().get();
            assertFalse(servers.server(1).removal().isDone());
        }
    }

    @Test
    void embeddedMemberFailsItsOwnRequests() throws Exception {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.start(home, 3, (id, builder) -> builder.stateMachine(new NoOpStateMachine(() -> {})))) {
            RaftServer server = cluster.server(1);
            for (RaftServer each : cluster.servers()) {
                each.execute(new byte[1]).get();
            }
            server.removeMember(server.nodeId()).get();
            server.removal().get();
            String failure = assertThrows(
                            ExecutionException.class,
                            () -> server.queryNearest(new byte[1]).get())
                    .getMessage();
            assertTrue(failure.contains("has been removed"), failure);
        }
    }

    @Test
    void nodeThatNeverHeardFromALeaderLearnsOfItsRemoval() throws Exception {
        try (Servers servers = new Servers(home, 2, Duration.ofSeconds(30))) {
            Member added = servers.cluster(servers.awaitLeader())
                    .memberAdd(MemberAddRequest.newBuilder()
                            .addPeerURLs("http://" + servers.freePeer(3))
                            .build())
                    .getMember();
            remove(servers, 1, added.getID());
            // A restart ends the leader's attempts to reach the node.
            for (long node = 1; node <= 2; node++) {
                servers.stop(node);
                servers.start(node);
            }

            servers.join(added);

            servers.server(3).removal().get();
        }
    }

    @Test
    void memberStopsWhenItStartsAloneFromASnapshotThatItTookAfterItsRemoval() throws Exception {
        try (Servers servers = new Servers(home, 3, Duration.ofSeconds(30))) {
            long node = servers.awaitFollower();
            remove(servers, node, node);
            servers.server(node).removal().get();
            servers.server(node).takeSnapshot().get();
            for (long each = 1; each <= 3; each++) {
                servers.stop(each);
            }

            servers.start(node);

            servers.server(node).removal().get();
        }
    }
}
