package dev.seaworthy.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.embedded.LevelDbCounter;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.service.ClientEndpoints;
import dev.seaworthy.service.KvServer;
import dev.seaworthy.service.ServerSettings;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.net.ClientCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for operators, on a cluster with a state machine beside its store. */
@Tag("e2e")
class OwnStateMachineTest {
    @TempDir
    Path home;

    private String endpoint;
    private String peers;
    private String clients;

    @Test
    void customStateSurvivesRecoveryAndABackup() throws Exception {
        List<String> addresses = Nodes.freeAddresses(2);
        endpoint = addresses.get(0);
        clients = "1=" + endpoint;
        peers = "1=" + addresses.get(1);
        Shell.run("init", "--dir", path("first"), "--peers", peers, "--clients", clients)
                .expect(0);
        Path config = home.resolve("first/node-1/node.properties");
        String plain = Files.readString(config);
        String own = plain + "state-machine=" + Diary.class.getName() + "\n";
        try (Nodes nodes = new Nodes()) {
            nodes.start(Files.writeString(config, own));
            assertEquals("a", append("a"));
            Shell.Outcome taken = Shell.run("snapshot", "take", "--json", "--timeout=60s", "--endpoints", endpoint);
            assertTrue(taken.expect(0).json().at("/snapshots/0/index").asLong() >= 3, taken::out);
            Shell.Outcome saved =
                    Shell.run("snapshot", "save", path("backup"), "--timeout=60s", "--endpoints", endpoint);
            assertTrue(saved.expect(0).out().contains("and a state machine"), saved::out);
            assertEquals("ab", append("b"));
            nodes.killAll();
        }

        assertTrue(recover(Files.writeString(config, plain)).expect(2).err().contains("--state-machine"));
        recover(Files.writeString(config, own)).expect(0);
        assertEquals("abc", appendIn("first", "c"));

        Shell.run(
                        "snapshot",
                        "restore",
                        path("backup"),
                        "--dir",
                        path("second"),
                        "--peers",
                        peers,
                        "--clients",
                        clients)
                .expect(0);
        assertEquals("ad", appendIn("second", "d"));
        assertTrue(Shell.run("snapshot", "convert", path("backup"), path("etcd"))
                .expect(1)
                .err()
                .contains("would lose"));
        assertFalse(Files.exists(home.resolve("etcd")));
    }

    @Test
    void durableStateMachineSurvivesAKill() throws Exception {
        List<String> addresses = Nodes.freeAddresses(2);
        endpoint = addresses.get(0);
        Shell.run("init", "--dir", path("first"), "--peers=1=" + addresses.get(1), "--clients=1=" + endpoint)
                .expect(0);
        Path config = home.resolve("first/node-1/node.properties");
        Files.writeString(config, Files.readString(config) + "state-machine=" + LevelDbCounter.Opener.class.getName());

        for (String expected : List.of("1", "2")) {
            try (Nodes nodes = new Nodes()) {
                nodes.start(config);
                assertEquals(expected, append("add"));
                nodes.killAll();
            }
        }
    }

    @Test
    void unusableClassIsRefusedWithARemedy() {
        Map.of(
                        "no.Such",
                        "SEAWORTHY_CLASSPATH",
                        "java.lang.String",
                        "must implement",
                        StateMachine.class.getName(),
                        "public constructor")
                .forEach((name, words) -> {
                    String said = assertThrows(BadInputException.class, () -> StateMachineClass.instantiate(name))
                            .getMessage();
                    assertTrue(said.contains(words), said);
                });
    }

    private String path(String name) {
        return home.resolve(name).toString();
    }

    private static Shell.Outcome recover(Path config) {
        return Shell.run(
                "recover",
                "--force-new-cluster",
                "--config",
                config.toString(),
                "--confirm",
                RecoverCommand.CONFIRMATION);
    }

    private String appendIn(String cluster, String text) throws IOException {
        ServerSettings settings = new ServerSettings();
        settings.directory = home.resolve(cluster + "/node-1/data");
        settings.peers = ServerSettings.addresses(peers);
        settings.clients = ServerSettings.addresses(clients);
        settings.listenPeer = settings.peers.get(1L);
        settings.clientEndpoints =
                ClientEndpoints.of(settings.clients.get(1L), Optional.empty(), ClientCertificates.REQUIRED);
        settings.machine = new UserMachine.InMemory(new Diary());
        try (KvServer server = KvServer.start(settings)) {
            assertEquals(endpoint, server.clientAddress().toString());
            return append(text);
        }
    }

    private String append(String text) {
        try (StateMachineClient client = new StateMachineClient(ConnectOptions.of(endpoint))) {
            return new String(
                    client.execute(text.getBytes(UTF_8), Duration.ofSeconds(60)).join(), UTF_8);
        }
    }

    /** Appends each command to a text, and answers with all of it. */
    public static final class Diary implements StateMachine {
        private String text = "";

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            text += new String(command, UTF_8);
            return text.getBytes(UTF_8);
        }

        @Override
        public byte[] query(byte[] query) {
            return text.getBytes(UTF_8);
        }

        @Override
        public SnapshotView snapshot() {
            String now = text;
            return out -> out.write(now.getBytes(UTF_8));
        }

        @Override
        public void restore(InputStream in) throws IOException {
            text = new String(in.readAllBytes(), UTF_8);
        }
    }
}
