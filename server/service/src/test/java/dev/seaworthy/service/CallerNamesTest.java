package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.TableAccess;
import dev.seaworthy.typed.Transaction;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who a typed service takes its callers to be. */
@Tag("e2e")
@Timeout(300)
class CallerNamesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    interface Context {
        String sign();

        @Query
        String whoAmI();
    }

    record Rules(Transaction tx) implements Context {
        static final Service<Context> SERVICE = Service.of(Context.class, Rules::new);

        @Override
        public String sign() {
            return whoAmI();
        }

        @Override
        public String whoAmI() {
            return tx.caller().orElse("anonymous");
        }
    }

    @Test
    void leaderAndFollowersNameCertificates(@TempDir Path home) throws Exception {
        Certificates authority = new Certificates(home.resolve("ca"));
        TlsFiles own = authority.certificate("member", "dns:localhost,ip:127.0.0.1", "-1H");
        TlsFiles ann = authority.certificate("ann", "", "-1H");
        try (EmbeddedCluster cluster = EmbeddedCluster.start(
                home.resolve("data"),
                3,
                (id, server) -> server.tls(own).requestTimeout(MINUTE).stateMachine(Rules.SERVICE.inMemory()))) {
            for (RaftServer server : cluster.servers()) {
                assertCaller("root", server);
                try (StateMachineClient handle =
                        new StateMachineClient(optionsOf(server.clientAddress().orElseThrow(), ann))) {
                    assertCaller("ann", handle);
                }
                assertEquals(
                        "\"ann\"\n",
                        post(server.clientAddress().orElseThrow(), ann, "/service/sign", "")
                                .body());
            }
        }
    }

    @Test
    void hostsNameCertificates(@TempDir Path home) throws Exception {
        Certificates authority = new Certificates(home.resolve("ca"));
        TlsFiles own = authority.certificate("host", "ip:127.0.0.1", "-1H");
        try (EmbeddedGroupCluster cluster = EmbeddedGroupCluster.start(
                home.resolve("data"),
                1,
                (id, host) -> host.tls(own).durableStateMachines(group -> Rules.SERVICE.onDisk()))) {
            GroupServer host = cluster.server(1);
            try (GroupClient ann =
                            new GroupClient(optionsOf(host.clientAddress(), authority.certificate("ann", "", "-1H")));
                    GroupClient namedHost = new GroupClient(optionsOf(
                            host.clientAddress(), authority.certificate("second", "uri:seaworthy:node:2", "-1H")));
                    GroupClient otherHost = new GroupClient(optionsOf(host.clientAddress(), own))) {
                ann.createGroup(1, List.of(1L)).join();
                assertCaller("ann", ann.group(1));
                assertCaller("root", otherHost.group(1));
                assertCaller("root", namedHost.group(1));
                assertCaller("root", host.client().group(1));
                assertTrue(text(ann.group(1).query(bytes("[\"$channels\",[]]")).join())
                        .contains("only root"));
            }
        }
    }

    @Test
    void onlyAdministratorsOfHostsMayUseTables(@TempDir Path home) throws Exception {
        Certificates authority = new Certificates(home.resolve("ca"));
        List<TlsFiles> own = new ArrayList<>();
        for (int id = 1; id <= 2; id++) {
            own.add(authority
                    .certificate("host" + id, "ip:127.0.0.1,uri:seaworthy:node:" + id, "-1H")
                    .withNodeNames());
        }
        Service<?> service = Rules.SERVICE.withTableAccess(TableAccess.READ);
        try (EmbeddedGroupCluster cluster = EmbeddedGroupCluster.start(
                home.resolve("data"),
                2,
                (id, host) -> host.tls(own.get((int) (id - 1)))
                        .requestTimeout(MINUTE)
                        .administrators("ops")
                        .stateMachines(group -> service.inMemory()))) {
            cluster.server(1).client().createGroup(1, List.of(1L)).join();
            for (String name : List.of("ann", "ops")) {
                TlsFiles tls = authority.certificate(name, "", "-1H");
                try (GroupClient client =
                        new GroupClient(optionsOf(cluster.server(1).clientAddress(), tls))) {
                    String reply = text(client.group(1)
                            .query(bytes("[\"$calls\",[0,true]]"))
                            .join());
                    assertEquals(name.equals("ops"), reply.contains("+ok"), reply);
                }
                // The second host has no replica, and passes the name on.
                for (GroupServer host : cluster.servers()) {
                    assertEquals(
                            "\"" + name + "\"\n",
                            post(host.clientAddress(), tls, "/groups/1/service/sign", "")
                                    .body());
                    assertEquals(
                            name.equals("ops") ? 200 : 403,
                            post(host.clientAddress(), tls, "/groups/1/service/$calls", "[0,true]")
                                    .statusCode());
                }
            }
        }
    }

    private static HttpResponse<String> post(HostPort server, TlsFiles tls, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + server + path))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        SSLContext context = ((JdkSslContext) SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .keyManager(tls.certificate().toFile(), tls.key().toFile())
                        .trustManager(tls.authorities().toFile())
                        .build())
                .context();
        return HttpClient.newBuilder().sslContext(context).build().send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void clientCannotNameItself(@TempDir Path home) throws Exception {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.start(home, 1, (id, server) -> server.stateMachine(Rules.SERVICE.inMemory()));
                StateMachineClient handle =
                        new StateMachineClient(cluster.connectOptions().withTimeout(MINUTE))) {
            assertCaller("anonymous", handle);
            assertTrue(text(handle.execute(new AuthenticatedRequest("root", bytes("[\"sign\",[]]")).encode())
                            .join())
                    .contains("-invalid"));
            assertTrue(text(handle.query(new AuthenticatedRequest("root", bytes("[\"whoAmI\",[]]")).encode())
                            .join())
                    .contains("-invalid"));
        }
    }

    private static void assertCaller(String expected, StateMachineHandle handle) {
        Context context = ServiceClient.of(Context.class, handle).blocking();
        assertEquals(List.of(expected, expected), List.of(context.whoAmI(), context.sign()));
    }

    private static ConnectOptions optionsOf(HostPort address, TlsFiles tls) throws IOException {
        return ConnectOptions.of(address.toString())
                .withTimeout(MINUTE)
                .withTls(tls.certificate(), tls.key(), tls.authorities());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
