package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.etcd.AuthEnableRequest;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.etcd.AuthUserRevokeRoleRequest;
import dev.seaworthy.etcd.machine.CloseRequest;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.QueryRequest;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands for the state machine need a role at the time when they are proposed. The user ann has it at first. */
@Timeout(60)
@Tag("slow")
class StateMachineRoleTest {
    private static final String ROLE = "state-machine";
    private static final OpenRequest OPEN = OpenRequest.getDefaultInstance();

    @TempDir
    Path home;

    private Servers servers;
    private long leader;

    @AfterEach
    void stop() {
        servers.close();
    }

    @Test
    void anOpenSessionIsOfNoUseWithoutTheRoleWhichRootDoesNotNeed() throws Exception {
        start(1);
        var ann = StateMachineGrpc.newFutureStub(servers.as("ann", leader));
        long session = ann.open(OPEN).get().getSession();
        ExecuteRequest.Builder command = ExecuteRequest.newBuilder()
                .setClusterId(Servers.CLUSTER)
                .setSession(session)
                .setFirstUnanswered(1);
        assertEquals(
                1, ann.execute(command.setSequence(1).build()).get().getResult().byteAt(0));

        revoke();
        assertDenied(ann.open(OPEN));
        assertDenied(ann.execute(command.setSequence(2).build()));
        assertDenied(ann.close(CloseRequest.newBuilder()
                .setClusterId(Servers.CLUSTER)
                .setSession(session)
                .build()));
        var root = StateMachineGrpc.newBlockingStub(servers.as("root", leader));
        assertEquals(
                1, root.query(QueryRequest.getDefaultInstance()).getResult().byteAt(0));
        assertEquals(2, root.execute(command.build()).getResult().byteAt(0));
        // For another cluster's session, the member answers without proposing anything.
        assertDenied(ann.execute(command.setClusterId(Servers.CLUSTER + 1).build()));
    }

    private void start(int nodes) throws Exception {
        servers = new Servers(home, nodes, Duration.ofSeconds(20), Optional.empty(), false, Counter::new);
        var auth = AuthGrpc.newBlockingStub(servers.channel(servers.awaitLeader()));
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
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
        leader = servers.awaitLeader();
    }

    private void revoke() {
        AuthGrpc.newBlockingStub(servers.as("root", leader))
                .userRevokeRole(AuthUserRevokeRoleRequest.newBuilder()
                        .setName("ann")
                        .setRole(ROLE)
                        .build());
    }

    private static void assertDenied(Future<?> answer) {
        Status status = Status.fromThrowable(assertThrows(ExecutionException.class, answer::get));
        assertEquals(Status.Code.PERMISSION_DENIED, status.getCode(), status::toString);
    }

    /** Counts its commands in one byte. */
    private static final class Counter implements StateMachine {
        private byte count;

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            count++;
            return query(command);
        }

        @Override
        public byte[] query(byte[] query) {
            return new byte[] {count};
        }

        @Override
        public SnapshotView snapshot() {
            byte now = count;
            return out -> out.write(now);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            count = (byte) in.read();
        }
    }
}
