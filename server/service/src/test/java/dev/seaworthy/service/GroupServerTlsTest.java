package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.node.transport.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class GroupServerTlsTest {
    @Test
    void onlyAClientWithACertificateIsServed(@TempDir Path home) throws Exception {
        TlsFiles tls = new Certificates(home.resolve("ca"))
                .certificate("host", "dns:localhost,ip:127.0.0.1,uri:seaworthy:node:1", "-1H");
        try (GroupServer server = builder(home).tls(tls).start()) {
            ConnectOptions options = ConnectOptions.of(server.clientAddress().toString());
            try (GroupClient client = new GroupClient(options.withTimeout(Duration.ofMinutes(1))
                            .withTls(tls.certificate(), tls.key(), tls.authorities()));
                    GroupClient anonymous = new GroupClient(options.withTls(tls.authorities()))) {
                client.createGroup(1, List.of(1L)).join();
                client.group(1).execute(new byte[1]).join();
                assertThrows(
                        CompletionException.class,
                        anonymous.group(1).execute(new byte[1], Duration.ofMillis(500))::join);
            }
        }
    }

    @Test
    void onlyAdministratorsAndHostsManageGroups(@TempDir Path home) throws Exception {
        Certificates authority = new Certificates(home.resolve("ca"));
        TlsFiles tls = authority.certificate("host", "ip:127.0.0.1,uri:seaworthy:node:1", "-1H");
        assertThrows(IllegalArgumentException.class, builder(home).tls(tls).administrators("ops")::start);

        try (GroupServer server = builder(home)
                        .tls(tls.withNodeNames())
                        .administrators("ops")
                        .start();
                GroupClient host = clientOf(server, tls);
                GroupClient administrator = clientOf(server, authority.certificate("ops,CN=Users", "", "-1H"));
                GroupClient application = clientOf(server, authority.certificate("shop,CN=ops", "", "-1H"))) {
            administrator.createGroup(1, List.of(1L)).join();
            for (var change : List.of(
                    application.deleteGroup(1),
                    application.moveGroup(1, List.of(1L)),
                    application.forceRemoveHost(1))) {
                var refusal = (StateMachineException)
                        assertThrows(CompletionException.class, change::join).getCause();
                assertEquals(StateMachineException.Kind.REFUSED, refusal.kind());
                assertTrue(refusal.getMessage().contains("'shop' may not call"), refusal::getMessage);
            }
            application.group(1).execute(new byte[1]).join();
            host.deleteGroup(1).join();
            assertEquals(List.of(), application.groups(0, 10).join());
        }
    }

    @Test
    void aLearnedAddressMustBeInTheCertificateOfItsHost(@TempDir Path home) throws Exception {
        TlsFiles tls = new Certificates(home.resolve("ca")).certificate("host", "ip:127.0.0.1", "-1H");
        try (EmbeddedGroupCluster cluster = EmbeddedGroupCluster.start(
                        home,
                        3,
                        (id, it) -> it.tls(tls)
                                .clientAddress(id == 3 ? "localhost:0" : "127.0.0.1:0")
                                .stateMachines(group -> new NoOpStateMachine(() -> {})));
                GroupClient client = clientOf(cluster.server(1), tls)) {
            client.createGroup(2, List.of(2L)).join();
            client.createGroup(3, List.of(3L)).join();
            client.group(2).execute(new byte[1]).join();
            assertThrows(CompletionException.class, client.group(3).execute(new byte[1], Duration.ofSeconds(2))::join);
        }
    }

    private static GroupClient clientOf(GroupServer server, TlsFiles tls) throws IOException {
        return new GroupClient(ConnectOptions.of(server.clientAddress().toString())
                .withTimeout(Duration.ofMinutes(1))
                .withTls(tls.certificate(), tls.key(), tls.authorities()));
    }

    @Test
    void plaintextBeyondLoopbackIsRefusedBeforeAnythingIsOpened(@TempDir Path home) {
        String refusal = assertThrows(
                        IllegalArgumentException.class, builder(home).bindHost("0.0.0.0")::start)
                .getMessage();
        assertTrue(refusal.contains("plaintextOnAnyNetwork"), refusal);
        assertFalse(Files.exists(home.resolve("data")));
    }

    private static GroupServerBuilder builder(Path home) {
        return GroupServer.builder()
                .directory(home.resolve("data"))
                .nodeId(1)
                .hosts("1=127.0.0.1:0")
                .clientAddress("127.0.0.1:0")
                .stateMachines(group -> new NoOpStateMachine(() -> {}));
    }
}
