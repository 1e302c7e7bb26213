package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.cli.node.TestPorts;
import dev.seaworthy.etcd.AlarmMember;
import dev.seaworthy.etcd.AlarmRequest;
import dev.seaworthy.etcd.AlarmType;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with a small heap, whose store grows until it has taken its share. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
class FullStoreTest {
    private static final PutRequest PUT = PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("key"))
            .setValue(ByteString.copyFrom(new byte[400_000]))
            .build();

    @TempDir
    Path home;

    private List<HostPort> address;

    @BeforeEach
    void init() throws IOException {
        address = TestPorts.free(1);
        Shell.run("init", "--dir", home.toString(), "--peers", "1=127.0.0.1:0", "--clients", "1=" + address.get(0))
                .expect(0);
    }

    private Process start(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1",
                "-Xmx128m",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "node",
                "--config",
                home.resolve("node-1/node.properties").toString()));
        command.addAll(List.of(options));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("node.log").toFile())
                .start();
    }

    private Shell.Outcome status() {
        return Shell.run("status", "--endpoints", address.get(0).toString());
    }

    private void awaitLog(String text) throws IOException {
        while (!Files.readString(home.resolve("node.log")).contains(text)) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    private static List<AlarmType> alarms(KvClient client) {
        return client
                .callIdempotent(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance())
                .getAlarmsList()
                .stream()
                .map(AlarmMember::getAlarm)
                .toList();
    }

    @Test
    void updatesDoNotFillTheStoreOfANewCluster() throws Exception {
        Process node = start();
        try (KvClient client = new KvClient(address, Optional.empty(), Duration.ofSeconds(60))) {
            // More than the quota of any store in this heap.
            for (int i = 0; i < 200; i++) {
                client.callMutating(KVGrpc.getPutMethod(), PUT);
            }
            awaitLog("compacts the store automatically");
            assertFalse(Files.readString(home.resolve("node.log")).contains("the store is"));
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    void fullStoreRaisesAnAlarmUntilItIsCompacted() throws Exception {
        Process node = start("--auto-compaction-retention=0");
        try (KvClient client = new KvClient(address, Optional.empty(), Duration.ofSeconds(60))) {
            long revision = 0;
            while (alarms(client).isEmpty()) {
                revision = client.callMutating(KVGrpc.getPutMethod(), PUT)
                        .getHeader()
                        .getRevision();
            }
            assertEquals(List.of(AlarmType.NOSPACE), alarms(client));
            String table = status().expect(1).out();
            assertTrue(table.contains("the store is full") && table.contains("etcdctl compaction"), table);
            awaitLog("the store is nearly full");
            awaitLog("the store is full");
            HttpRequest health = HttpRequest.newBuilder(URI.create("http://" + address.get(0) + "/health"))
                    .version(HttpClient.Version.HTTP_1_1)
                    .build();
            String said = HttpClient.newHttpClient()
                    .send(health, HttpResponse.BodyHandlers.ofString())
                    .body();
            assertTrue(said.contains("ALARM NOSPACE"), said);
            KvClientException refusal =
                    assertThrows(KvClientException.class, () -> client.callMutating(KVGrpc.getPutMethod(), PUT));
            assertTrue(refusal.getMessage().contains("database space exceeded"), refusal::getMessage);
            client.callMutating(
                    KVGrpc.getCompactMethod(),
                    CompactionRequest.newBuilder().setRevision(revision).build());
            assertEquals(List.of(), alarms(client));
            assertFalse(status().out().contains("the store is"));
            awaitLog("the store has enough space");
            assertEquals(
                    revision + 1,
                    client.callMutating(KVGrpc.getPutMethod(), PUT).getHeader().getRevision());
        } finally {
            node.destroyForcibly().waitFor();
        }
    }
}
