package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineException.Kind;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.etcd.AuthEnableRequest;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.etcd.MoveLeaderRequest;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.node.transport.TlsFiles;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The client, and servers with a state machine beside their store. */
@Timeout(180)
@Tag("e2e")
class StateMachineClientTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final byte[] NOTHING = {};

    @TempDir
    Path home;

    @Test
    void clientFindsTheLeaderAndEachCommandIsExecutedOnceDuringAFailover() throws Exception {
        try (Servers servers = servers(3, Optional.empty())) {
            long first = servers.awaitFollower();
            try (StateMachineClient client =
                    new StateMachineClient(options(servers, first, first % 3 + 1, (first + 1) % 3 + 1))) {
                long before = untilNoneIsForwarded(servers, client);
                List<CompletableFuture<byte[]>> answers = Stream.generate(() -> client.execute(NOTHING))
                        .limit(500)
                        .toList();
                answers.get(50).join();
                long leader = servers.awaitLeader();
                servers.stop(leader);

                assertEquals(
                        LongStream.rangeClosed(before + 1, before + 500).boxed().toList(),
                        answers.stream()
                                .map(StateMachineClientTest::number)
                                .sorted()
                                .toList());
                long last = servers.awaitFollower();
                try (StateMachineClient reader = new StateMachineClient(options(servers, leader, last))) {
                    assertEquals(before + 500, number(reader.query(NOTHING)));
                    servers.stop(1 + 2 + 3 - leader - last);
                    assertEquals(before + 500, number(reader.queryNearest(NOTHING)));
                    assertFails(Kind.UNAVAILABLE, "", reader.query(NOTHING, Duration.ofMillis(100)));
                }
            }
        }
    }

    /** Executes commands until one has reached only a single member, and returns its number. */
    private static long untilNoneIsForwarded(Servers servers, StateMachineClient client) throws IOException {
        while (true) {
            double before = commandsReceived(servers);
            long number = number(client.execute(NOTHING));
            if (commandsReceived(servers) == before + 1) {
                return number;
            }
        }
    }

    private static double commandsReceived(Servers servers) throws IOException {
        return (servers.metrics(1) + servers.metrics(2) + servers.metrics(3))
                .lines()
                .filter(line -> line.startsWith("grpc_server_started_total") && line.contains("\"Execute\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Test
    void sessionSurvivesARestartFromASnapshotButIsInvalidInAnotherCluster() throws Exception {
        try (Servers servers = servers(1, Optional.empty())) {
            var stub = StateMachineGrpc.newBlockingStub(servers.channel(1)).withWaitForReady();
            ExecuteRequest.Builder request = ExecuteRequest.newBuilder()
                    .setClusterId(Servers.CLUSTER)
                    .setSession(stub.open(OpenRequest.getDefaultInstance()).getSession())
                    .setSequence(1)
                    .setFirstUnanswered(1);
            ExecuteResponse first = stub.execute(request.build());
            assertTrue(servers.server(1).takeSnapshot().join().orElseThrow() > request.getSession());
            servers.stop(1);

            String without = assertThrows(IllegalArgumentException.class, () -> servers.start(1, null))
                    .getMessage();
            assertTrue(without.contains("--state-machine"), without);
            servers.start(1);
            assertEquals(first.getResult(), stub.execute(request.build()).getResult());
            assertEquals(
                    ExecuteResponse.Outcome.EXPIRED,
                    stub.execute(request.setClusterId(78).build()).getOutcome());
            var malformed = assertThrows(
                    StatusRuntimeException.class,
                    () -> stub.execute(request.setSequence(0).build()));
            assertEquals(Status.Code.INVALID_ARGUMENT, malformed.getStatus().getCode());
        }
    }

    @Test
    void theFirstCommandWaitsUntilEveryMemberHasTheStateMachine() throws Exception {
        try (Servers servers = new Servers(home, 2, PATIENCE);
                StateMachineClient client = new StateMachineClient(options(servers, 1, 2))) {
            servers.stop(1);
            servers.start(1, Tickets::new);
            while (servers.awaitLeader() != 1) {
                try {
                    servers.maintenance(2)
                            .moveLeader(MoveLeaderRequest.newBuilder()
                                    .setTargetID(1)
                                    .build());
                } catch (StatusRuntimeException anotherElection) {
                    Servers.pause();
                }
            }
            CompletableFuture<byte[]> answer = client.execute(NOTHING);
            for (long node = 1; node <= 2; node++) {
                var stub = StateMachineGrpc.newBlockingStub(servers.channel(node));
                var refusal =
                        assertThrows(StatusRuntimeException.class, () -> stub.open(OpenRequest.getDefaultInstance()));
                assertTrue(refusal.getMessage().contains("state machine"), refusal::getMessage);
            }
            servers.stop(2);
            servers.start(2, Tickets::new);
            assertEquals(1, number(answer));
        }
    }

    @Test
    void overTlsOnlyUsersWithTheRoleGetThrough() throws Exception {
        TlsFiles tls = new Certificates(home.resolve("tls")).certificate("ann", "ip:127.0.0.1", "-1H");
        try (Servers servers = servers(1, Optional.of(tls))) {
            var auth = AuthGrpc.newBlockingStub(servers.channel(1));
            for (List<String> user :
                    List.of(List.of("root", "root"), List.of("ann", "state-machine"), List.of("bob", "web"))) {
                auth.userAdd(AuthUserAddRequest.newBuilder()
                        .setName(user.get(0))
                        .setPassword("pw")
                        .build());
                auth.roleAdd(
                        AuthRoleAddRequest.newBuilder().setName(user.get(1)).build());
                auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user.get(0))
                        .setRole(user.get(1))
                        .build());
            }
            auth.authEnable(AuthEnableRequest.getDefaultInstance());
            ConnectOptions anyone = options(servers, 1).withTls(tls.authorities());

            assertEquals(1, number(once(anyone.withTls(tls.certificate(), tls.key(), tls.authorities()))));
            assertFails(Kind.REFUSED, "user name is empty", once(anyone));
            assertFails(Kind.REFUSED, "permission denied", once(anyone.withUser("bob", "pw")));
            assertFails(Kind.REFUSED, "authentication failed", once(anyone.withUser("ann", "wrong")));
            assertEquals(2, number(once(anyone.withUser("ann", "pw"))));
        }
    }

    @Test
    void requestsBeyondTheLimitsFailAtOnceAndClosingEndsTheOthers() throws Exception {
        byte[] largest = new byte[StateMachineClient.REQUEST_BYTES_MAX];
        try (Servers servers = servers(1, Optional.empty())) {
            StateMachineClient client = new StateMachineClient(options(servers, 1));
            assertEquals(
                    1,
                    number(client.execute(largest)
                            .thenApply(done -> client.query(NOTHING).join())));
            assertFails(Kind.REFUSED, "at most 1572864 bytes", client.execute(new byte[largest.length + 1]));
            assertFails(Kind.REFUSED, "could not answer the query", client.query(new byte[1]));
            client.close();
            assertFails(Kind.REFUSED, "closed", client.query(NOTHING));

            servers.stop(1);
            List<CompletableFuture<byte[]>> pending;
            try (StateMachineClient alone = new StateMachineClient(options(servers, 1))) {
                pending =
                        Stream.generate(() -> alone.execute(largest)).limit(42).toList();
                assertFails(Kind.UNAVAILABLE, "too many", alone.execute(largest));
            }
            pending.forEach(answer -> assertFails(Kind.UNAVAILABLE, "closed", answer));
        }
        for (String address : List.of("host", "host:0", "host:65536", "a:1,b:2", "http://host:1")) {
            assertThrows(IllegalArgumentException.class, () -> ConnectOptions.of(address), address);
        }
    }

    @Test
    void theRegistryOfTheServiceGetsAllMetricsOfTheMemberAndNoneTwice() throws Exception {
        try (Servers servers = servers(1, Optional.empty())) {
            PrometheusRegistry registry = new PrometheusRegistry();
            JvmMetrics.builder().register(registry);
            registry.register(servers.server(1).metrics());
            List<String> names;
            // A replica that is too busy to answer is left out.
            do {
                Servers.pause();
                names = registry.scrape().stream()
                        .map(it -> it.getMetadata().getName())
                        .toList();
            } while (!names.contains("etcd_server_has_leader"));

            assertEquals(names.stream().distinct().toList(), names);
            for (String line : servers.metrics(1)
                    .lines()
                    .filter(it -> it.matches("# TYPE (etcd|seaworthy)_.*"))
                    .toList()) {
                String name = line.split(" ")[2];
                assertTrue(names.contains(line.endsWith(" counter") ? name.replaceFirst("_total$", "") : name), line);
            }
        }
    }

    private Servers servers(int nodes, Optional<TlsFiles> tls) throws IOException {
        return new Servers(home, nodes, PATIENCE, tls, tls.isPresent(), Tickets::new);
    }

    private static ConnectOptions options(Servers servers, long... nodes) {
        return ConnectOptions.of(LongStream.of(nodes)
                        .mapToObj(node -> servers.address(node).toString())
                        .toArray(String[]::new))
                .withTimeout(PATIENCE);
    }

    private static CompletableFuture<byte[]> once(ConnectOptions options) {
        StateMachineClient client = new StateMachineClient(options);
        return client.execute(NOTHING).whenComplete((answer, failure) -> client.close());
    }

    private static long number(CompletableFuture<byte[]> answer) {
        return ByteBuffer.wrap(answer.join()).getLong();
    }

    private static void assertFails(Kind kind, String words, CompletableFuture<byte[]> answer) {
        Throwable cause = assertThrows(CompletionException.class, answer::join).getCause();
        assertEquals(kind, assertInstanceOf(StateMachineException.class, cause).kind(), cause::getMessage);
        assertTrue(cause.getMessage().contains(words), cause::getMessage);
    }

    /** Gives each command the next number. The only valid query is the empty one. */
    static final class Tickets implements StateMachine {
        private long last;

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            last++;
            return query(NOTHING);
        }

        @Override
        public byte[] query(byte[] query) {
            if (query.length > 0) {
                throw new IllegalArgumentException("no such query");
            }
            return ByteBuffer.allocate(Long.BYTES).putLong(last).array();
        }

        @Override
        public SnapshotView snapshot() {
            byte[] state = query(NOTHING);
            return out -> out.write(state);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            last = new DataInputStream(in).readLong();
        }
    }
}
