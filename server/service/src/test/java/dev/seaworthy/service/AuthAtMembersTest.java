package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.etcd.AuthEnableRequest;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.etcd.AuthUserRevokeRoleRequest;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.Member;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.QueryRequest;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Authentication at members that join, move, lag or are away. The user ann may use the state machine. */
@Timeout(40)
@Tag("e2e")
class AuthAtMembersTest {
    private static final String ROLE = "state-machine";
    private static final AuthEnableRequest ENABLE = AuthEnableRequest.getDefaultInstance();
    private static final AuthUserRevokeRoleRequest REVOKE =
            AuthUserRevokeRoleRequest.newBuilder().setName("ann").setRole(ROLE).build();

    @TempDir
    Path home;

    private final CompletableFuture<Void> stuck = new CompletableFuture<>();
    private final CompletableFuture<Void> freed = new CompletableFuture<>();
    private Servers servers;
    private long leader;
    private long follower;

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(
                home, 3, Duration.ofSeconds(20), Optional.empty(), false, () -> new NoOpStateMachine(() -> {}));
        follower = servers.awaitFollower();
        leader = servers.awaitLeader();
        var auth = AuthGrpc.newBlockingStub(servers.channel(leader));
        auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(ROLE).build());
        Map.of("root", "root", "ann", ROLE).forEach((user, role) -> {
            auth.userAdd(AuthUserAddRequest.newBuilder()
                    .setName(user)
                    .setPassword("pw")
                    .build());
            auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                    .setUser(user)
                    .setRole(role)
                    .build());
        });
    }

    @AfterEach
    void stop() {
        freed.complete(null);
        servers.close();
    }

    @Test
    void membersThatJoinOrMoveAnnounceThemselvesAndAreHealthy() throws Exception {
        enable();
        MemberAddRequest add = MemberAddRequest.newBuilder()
                .addPeerURLs("http://" + servers.freePeer(4))
                .build();
        servers.join(ClusterGrpc.newBlockingStub(servers.as("root", leader))
                .memberAdd(add)
                .getMember());
        awaitVoterAtItsAddresses(4);
        servers.stop(follower);
        servers.move(follower);
        servers.start(follower);
        awaitVoterAtItsAddresses(follower);

        assertEquals(HealthCheckResponse.ServingStatus.SERVING, health(4));
        try (InputStream in = URI.create("http://" + servers.opsAddress(4) + "/health")
                .toURL()
                .openStream()) {
            String said = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(said.contains("\"true\""), said);
        }
    }

    private void awaitVoterAtItsAddresses(long node) throws InterruptedException {
        var cluster = ClusterGrpc.newBlockingStub(servers.as("root", leader));
        while (cluster.memberList(MemberListRequest.getDefaultInstance()).getMembersList().stream()
                .noneMatch(it -> it.getID() == node && isVoterAtItsAddresses(it))) {
            Servers.pause();
        }
    }

    private boolean isVoterAtItsAddresses(Member member) {
        return !member.getIsLearner()
                && !member.getName().isEmpty()
                && member.getPeerURLsList().equals(List.of("http://" + servers.peer(member.getID())))
                && member.getClientURLsList().equals(List.of("http://" + servers.address(member.getID())));
    }

    @Test
    void aRoleIsRevokedAndTheFirstLeaseGrantedWhileTheLeaderHasNeverHeardFromOneMember() throws Exception {
        enable();
        for (long node = 1; node <= 3; node++) {
            servers.stop(node);
        }
        servers.start(1);
        servers.start(2);
        Channel root = servers.as("root", servers.awaitFollower());
        AuthGrpc.newBlockingStub(root).userRevokeRole(REVOKE);
        LeaseGrantRequest minute = LeaseGrantRequest.newBuilder().setTTL(60).build();
        assertEquals(60, LeaseGrpc.newBlockingStub(root).leaseGrant(minute).getTTL());
    }

    @Test
    void queryAtALaggingFollowerIsCheckedAgainstThePermissionsItWaitedFor() throws Exception {
        restartFollowerToGetStuck();
        enable();
        var ann = StateMachineGrpc.newFutureStub(servers.as("ann", follower));
        ann.query(QueryRequest.getDefaultInstance()).get();
        Channel root = servers.as("root", leader);
        makeFollowerLag(root);
        AuthGrpc.newBlockingStub(root).userRevokeRole(REVOKE);

        var answer = ann.query(QueryRequest.getDefaultInstance());
        var _ = health(follower); // on the same connection, so the query has been admitted
        freed.complete(null);
        Throwable refusal = assertThrows(ExecutionException.class, answer::get);
        assertEquals(
                Status.Code.PERMISSION_DENIED, Status.fromThrowable(refusal).getCode());
    }

    private void enable() {
        AuthGrpc.newBlockingStub(servers.channel(leader)).authEnable(ENABLE);
    }

    private HealthCheckResponse.ServingStatus health(long node) {
        return HealthGrpc.newBlockingStub(servers.channel(node))
                .check(HealthCheckRequest.getDefaultInstance())
                .getStatus();
    }

    /** With a long election timeout, so that it does not come to lead on a busy machine. */
    private void restartFollowerToGetStuck() throws Exception {
        Consumer<ServerSettings> tuning = it -> it.electionTimeout = Duration.ofMinutes(1);
        servers.stop(follower);
        servers.start(
                follower,
                tuning,
                () -> new NoOpStateMachine(() -> {
                    stuck.complete(null);
                    freed.join();
                }));
    }

    private void makeFollowerLag(Channel atLeader) {
        var machine = StateMachineGrpc.newBlockingStub(atLeader);
        machine.execute(ExecuteRequest.newBuilder()
                .setClusterId(Servers.CLUSTER)
                .setSession(machine.open(OpenRequest.getDefaultInstance()).getSession())
                .setSequence(1)
                .setFirstUnanswered(1)
                .build());
        stuck.join();
    }
}
