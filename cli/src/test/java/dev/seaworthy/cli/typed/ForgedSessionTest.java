package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.OpenResponse;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.TableAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The numbers of sessions are log indexes, so any user can guess them. */
@Tag("e2e")
@Timeout(300)
class ForgedSessionTest {
    private static final List<String> USERS = List.of("root", "ann", "bob");

    interface Vault {
        String reveal();
    }

    @TempDir
    Path home;

    @Test
    void onlyItsCallerGetsARetainedReplyAlsoFromAnotherLeader() throws Exception {
        Service<Vault> service = Service.of(
                        Vault.class, tx -> () -> "secret of " + tx.caller().orElseThrow())
                .withTableAccess(TableAccess.READ);
        try (Deployment cluster = new Deployment(Deployment.Kind.MEMBERS_ON_DISK, home, 3, service)) {
            cluster.enableUsers();
            Shell.run(("user grant-role bob state-machine --user=root:secret --timeout=2m --endpoints="
                                    + cluster.endpoints())
                            .split(" "))
                    .expect(0);
            Map<String, ExecuteRequest> requests = new LinkedHashMap<>();
            Map<String, ByteString> replies = new LinkedHashMap<>();
            for (String user : USERS) {
                try (KvClient client = connect(cluster, user)) {
                    requests.put(user, firstCommandOfNewSession(client));
                    replies.put(user, execute(client, requests.get(user)).getResult());
                    assertTrue(replies.get(user).toStringUtf8().endsWith("secret of " + user + "\"]"));
                }
            }
            Deployment.await(() -> cluster.operate("calls", "--json", "--user=root:secret")
                    .expect(0)
                    .out()
                    .contains("secret of ann"));

            cluster.restartAll();

            for (String sender : USERS) {
                try (KvClient client = connect(cluster, sender)) {
                    requests.forEach((owner, request) -> {
                        ExecuteResponse response = execute(client, request);
                        boolean isOwn = owner.equals(sender);
                        String subject = sender + " in the session of " + owner;
                        assertEquals(isOwn ? replies.get(owner) : ByteString.EMPTY, response.getResult(), subject);
                        assertEquals(
                                isOwn ? ExecuteResponse.Outcome.EXECUTED : ExecuteResponse.Outcome.EXPIRED,
                                response.getOutcome(),
                                subject);
                    });
                }
            }
        }
    }

    private static KvClient connect(Deployment cluster, String user) {
        return new KvClient(ConnectOptions.of(cluster.endpoints().split(","))
                .withTimeout(Duration.ofMinutes(2))
                .withUser(user, "secret"));
    }

    private static ExecuteRequest firstCommandOfNewSession(KvClient client) {
        OpenResponse opened = client.callIdempotent(StateMachineGrpc.getOpenMethod(), OpenRequest.getDefaultInstance());
        return ExecuteRequest.newBuilder()
                .setClusterId(opened.getHeader().getClusterId())
                .setSession(opened.getSession())
                .setSequence(1)
                .setFirstUnanswered(1)
                .setCommand(ByteString.copyFromUtf8("[\"reveal\",[]]"))
                .build();
    }

    private static ExecuteResponse execute(KvClient client, ExecuteRequest request) {
        return client.callIdempotent(StateMachineGrpc.getExecuteMethod(), request);
    }
}
