package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.Identity;
import dev.seaworthy.node.transport.NettyTransport;
import dev.seaworthy.node.transport.TransportOptions;
import dev.seaworthy.node.transport.TransportSecurity;
import dev.seaworthy.storage.DataDirectory;
import io.grpc.Channel;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Release 0.1.0 skips commands that it does not know, so it must never get to apply a log that has some. */
@Timeout(60)
class FirstReleaseTest {
    @TempDir
    Path home;

    @Test
    void theFirstLeaseIsFollowedByASnapshotAndTheRefusalOfOlderMembers() throws Exception {
        LeaseGrantRequest minute = LeaseGrantRequest.newBuilder().setTTL(60).build();
        assertOutgrows(null, member -> LeaseGrpc.newBlockingStub(member).leaseGrant(minute));
    }

    @Test
    void firstRoleIsFollowedByASnapshotAndTheRefusalOfOlderMembers() throws Exception {
        AuthRoleAddRequest role = AuthRoleAddRequest.newBuilder().setName("web").build();
        assertOutgrows(null, member -> AuthGrpc.newBlockingStub(member).roleAdd(role));
    }

    @Test
    void firstStateMachineCommandIsFollowedByASnapshotAndTheRefusalOfOlderMembers() throws Exception {
        OpenRequest open = OpenRequest.getDefaultInstance();
        assertOutgrows(
                () -> new NoOpStateMachine(() -> {}),
                member -> StateMachineGrpc.newBlockingStub(member).open(open));
    }

    /** @param application the state machine beside the store; null for none */
    private void assertOutgrows(Supplier<StateMachine> application, Consumer<Channel> call) throws Exception {
        try (Servers servers = new Servers(home, 1, Duration.ofSeconds(20), Optional.empty(), false, application)) {
            servers.awaitLeader();
            File snapshots = servers.data(1).resolve("snapshots").toFile();
            servers.kv(1)
                    .put(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k"))
                            .build());
            assertEquals("", refusalOfAnOlderMember(servers), "every release knows a put");
            assertEquals(0, snapshots.list((in, name) -> !name.endsWith(".owner")).length);

            call.accept(servers.channel(1));
            assertEquals("upgrade it", refusalOfAnOlderMember(servers).replaceFirst(".*: ", ""));
            while (snapshots.list((in, name) -> !name.endsWith(".owner")).length == 0) {
                Servers.pause();
            }
        }
    }

    /** Connects with the capabilities of release 0.1.0. Returns why that is refused; empty if it is not. */
    private static String refusalOfAnOlderMember(Servers servers) throws Exception {
        try (NettyTransport older = new NettyTransport(
                new Identity(Servers.CLUSTER, new Member(2, 2), Capabilities.ALL),
                HostPort.anyLoopback(),
                TransportSecurity.LOOPBACK,
                TransportOptions.DEFAULT,
                frame -> true)) {
            older.addresses(Map.of(1L, servers.peer(1)));
            older.stayConnected(
                    List.of(DataDirectory.identityOf(servers.data(1)).member()));
            while (older.status().connected() == 0) {
                for (var peer : older.status().peers()) {
                    if (!peer.trouble().isEmpty()) {
                        return peer.trouble();
                    }
                }
                Servers.pause();
            }
            return "";
        }
    }
}
