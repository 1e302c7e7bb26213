package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.bytes;
import static dev.seaworthy.cli.embedded.CounterLogic.metric;
import static dev.seaworthy.cli.embedded.CounterLogic.number;
import static dev.seaworthy.cli.embedded.CounterLogic.propose;
import static dev.seaworthy.cli.embedded.CounterLogic.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.ApiOptions;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RaftServerTest {
    @TempDir
    Path home;

    private RaftServerBuilder alone() {
        return RaftServer.builder()
                .directory(home)
                .nodeId(1)
                .members("1=127.0.0.1:0")
                .stateMachine(new MemoryCounter());
    }

    private static void assertNames(String fix, Executable mistake) {
        String message = assertThrows(IllegalArgumentException.class, mistake).getMessage();
        assertTrue(message.contains(fix), message);
    }

    @Test
    void wrongUseNamesTheFixAndCreatesNothing() throws IOException {
        assertNames("directory(", RaftServer.builder()::start);
        assertNames("nodeId(", RaftServer.builder().directory(home)::start);
        assertNames("call members(", RaftServer.builder().directory(home).nodeId(1)::start);
        assertNames("node 2 is not among the members [1]", alone().nodeId(2)::start);
        assertNames(
                "stateMachine", RaftServer.builder().directory(home).nodeId(1).members("1=127.0.0.1:0")::start);
        assertNames("not both", () -> alone().durableStateMachine(LevelDbCounter::new));
        assertNames("EmbeddedCluster", () -> alone().members("1=127.0.0.1:0,2=localhost:0"));
        assertNames("omit join()", alone().join()::start);
        assertNames("clientAddress", alone().keyValueStore(ApiOptions.DEFAULT)::start);
        assertNames("tls(", alone().bindHost("0.0.0.0")::start);
        assertNames(
                "RaftServer",
                RaftNode.builder().directory(home).identity(1, new Member(1, 1)).stateMachine(new MemoryCounter())
                        ::start);
        assertTrue(Directories.isEmpty(home));
    }

    @Test
    void versionsAndSubscriptionsWorkOnEveryMember() throws Exception {
        try (var cluster = EmbeddedCluster.start(home, 3, (id, server) -> server.stateMachine(new MemoryCounter()))) {
            byte[] result = cluster.server(2).execute(bytes("add")).join();
            assertEquals(1, number(result));
            for (RaftServer server : cluster.servers()) {
                await(() -> metric(server, "application_cluster_version") == 2);
            }

            for (RaftServer server : cluster.servers()) {
                assertEquals(2, number(server.execute(bytes("version"), 2).join()));
                assertThrows(CompletionException.class, server.execute(bytes("version"), 3)::join);
                long before = read(server);
                BlockingQueue<Long> all = new LinkedBlockingQueue<>();
                BlockingQueue<Long> later = new LinkedBlockingQueue<>();
                server.subscribe("values", 1, event -> all.add(number(event.payload())));
                server.subscribe("values", event -> later.add(number(event.payload())))
                        .started()
                        .join();
                propose(server, "add");
                assertEquals(1, all.take());
                assertEquals(before + 1, later.take());
            }
        }
    }

    @Test
    void stateMachineAndDirectoryServeOneMember() throws IOException {
        RaftServerBuilder builder = alone();
        builder.start().close();

        assertNames("new object", builder::start);
        assertNames("belongs to node 1", alone().nodeId(2).members("2=127.0.0.1:0")::start);
    }

    @Test
    void clusterDoesNotWaitForAMemberThatCannotStart() {
        assertNames(
                "stateMachine",
                () -> EmbeddedCluster.start(home, 2, (id, server) -> {
                    if (id == 1) {
                        server.stateMachine(new MemoryCounter());
                    }
                }));
    }

    @Test
    void leadershipListenerMayBlockAndThrow() throws Exception {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        try (RaftServer server = alone().start()) {
            assertEquals(Optional.empty(), server.clientAddress());
            propose(server, "add");
            server.addLeadershipListener(new LeadershipListener() {
                @Override
                public void onLeadershipGained(long term) {
                    calls.add("gained " + term + " at " + propose(server, "add"));
                    throw new IllegalStateException("a mistake of the listener");
                }

                @Override
                public void onLeadershipLost(long term) {
                    calls.add("lost " + term);
                }
            });
            assertEquals("gained 2 at 2", calls.take());
        }
        assertEquals(List.of("lost 2"), List.copyOf(calls));
    }

    @Test
    void everyMemberServesItsProcessWithAuthenticationAndOnlyOneServesTheStore() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(home, 2, (id, server) -> {
                    server.stateMachine(new MemoryCounter());
                    if (id == 1) {
                        server.keyValueStore(ApiOptions.DEFAULT);
                    }
                });
                StateMachineClient anonymous = new StateMachineClient(cluster.connectOptions())) {
            String first = "--endpoints=" + cluster.server(1).clientAddress().orElseThrow();
            String second = "--endpoints=" + cluster.server(2).clientAddress().orElseThrow();
            assertEquals(1, number(anonymous.execute(bytes("add")).join()));
            Shell.run("put", "k", "v", first).expect(0);
            assertTrue(Shell.run("get", "k", second).expect(2).err().contains("keyValueStore"));
            Shell.run("user", "add", "root", "--no-password", second).expect(0);
            Shell.run("user", "grant-role", "root", "root", second).expect(0);
            Shell.run("auth", "enable", second).expect(0);

            assertThrows(CompletionException.class, anonymous.query(new byte[0])::join);
            assertEquals(2, propose(cluster.server(1), "add"));
            assertEquals(3, propose(cluster.server(2), "add"));
            assertEquals(3, read(cluster.server(1)));
        }
    }
}
