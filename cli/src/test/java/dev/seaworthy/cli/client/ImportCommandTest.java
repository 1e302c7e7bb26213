package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.cli.ClassCache;
import dev.seaworthy.cli.Main;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Moves from etcd and back, with a real one where there is one; see docs/operators/migrate-from-etcd.md. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
class ImportCommandTest {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    @TempDir
    Path home;

    @Test
    void etcdIsMirroredUntilItsClientsSwitchOver() throws Exception {
        requireEtcd();
        try (TestEtcd etcd = new TestEtcd(home, null);
                Nodes nodes = new Nodes()) {
            fill(etcd);
            isMoved(etcd.endpoint(), nodes, () -> {
                etcd.run("put", "later", "1");
                etcd.run("del", "--prefix", "k");
            });
            assertEquals(pairs(etcd.endpoint(), 9), pairs(nodes.endpoints(), 9));
        }
    }

    @Test
    void etcdWithRaisedLimitsIsMirroredByAClusterWithTheSameLimits() throws Exception {
        requireEtcd();
        TxnRequest.Builder many = TxnRequest.newBuilder();
        for (int i = 0; i < 2000; i++) {
            many.addSuccessBuilder().getRequestPutBuilder().setKey(ByteString.copyFromUtf8("k" + i));
        }
        PutRequest large = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("large"))
                .setValue(ByteString.copyFrom(new byte[6_000_000]))
                .build();
        try (TestEtcd etcd = new TestEtcd(home, null, "--max-request-bytes=10485760", "--max-txn-ops=2000");
                KvClient source = new KvClient(
                        List.of(HostPort.parse(etcd.endpoint())), Optional.empty(), Duration.ofSeconds(60));
                Nodes nodes = new Nodes()) {
            source.callMutating(KVGrpc.getPutMethod(), large);
            isMoved(etcd.endpoint(), nodes, () -> {
                source.callMutating(KVGrpc.getTxnMethod(), many.build());
                source.callMutating(KVGrpc.getPutMethod(), large);
                Files.writeString(
                        home.resolve("new/node-1/node.properties"),
                        "max-request-bytes=10485760\nmax-txn-ops=2000\n",
                        StandardOpenOption.APPEND);
            });
        }
    }

    @Test
    void seaworthyClusterCanBeMirroredToo() throws Exception {
        try (Nodes old = new Nodes();
                Nodes nodes = new Nodes()) {
            List<String> free = Nodes.freeAddresses(2);
            run("init", "--dir", at("old"), "--peers", "1=" + free.get(0), "--clients", "1=" + free.get(1));
            old.start(home.resolve("old/node-1/node.properties"));
            run("put", "a", "1", "--endpoints", old.endpoints(), "--timeout", "60s");
            isMoved(
                    old.endpoints(),
                    nodes,
                    () -> run("put", "a", "2", "--endpoints", old.endpoints(), "--timeout", "60s"));
        }
    }

    @Test
    void etcdWithAuthenticationIsMirroredAndItsUsersLogInAfterwards() throws Exception {
        requireEtcd();
        try (TestEtcd etcd = new TestEtcd(home, null);
                Nodes nodes = new Nodes()) {
            etcd.run("user", "add", "root:secret");
            etcd.run("user", "grant-role", "root", "root");
            etcd.run("role", "add", "web");
            etcd.run("role", "grant-permission", "--prefix", "web", "readwrite", "web/");
            etcd.run("user", "add", "ann:pw");
            etcd.run("user", "grant-role", "ann", "web");
            etcd.run("auth", "enable");
            List<String> free = Nodes.freeAddresses(2);
            Process moving = startImportAs(
                    "root:secret",
                    List.of("--from", etcd.endpoint(), "--peers", "1=" + free.get(0), "--clients", "1=" + free.get(1)));
            try {
                Path config = home.resolve("new/node-1/node.properties");
                while (moving.isAlive() && !Files.exists(config)) {
                    LockSupport.parkNanos(TestEtcd.PAUSE_NANOS);
                }
                assertTrue(moving.isAlive(), Files.readString(home.resolve("import.log")));
                String lease =
                        etcd.run("--user=ann:pw", "lease", "grant", "600").split(" ")[1];
                etcd.run("--user=ann:pw", "put", "--lease=" + lease, "web/later", "followed");
                nodes.start(config);
                assertEquals(0, moving.waitFor(), Files.readString(home.resolve("import.log")));
            } finally {
                moving.destroyForcibly();
            }
            String at = "--endpoints=" + nodes.endpoints();
            String read =
                    Shell.run("get", "web/later", at, "--user=ann:pw").expect(0).out();
            assertTrue(read.contains("followed"), read);
            Shell.run("put", "other", "1", at, "--user=ann:pw").expect(2);
            Shell.run("get", "web/later", at, "--user=ann:wrong").expect(2);
            Shell.run("get", "web/later", at).expect(2);
        }
    }

    /** In a process of its own, which gets the user of both clusters from its environment. */
    private Process startImportAs(String user, List<String> addresses) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command =
                new ArrayList<>(List.of(java, ClassCache.jvmOption(), "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Main.class.getName(), "import", "--until-caught-up", "--dir", at("new")));
        command.addAll(addresses);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("import.log").toFile());
        builder.environment().put("SEAWORTHY_FROM_USER", user);
        builder.environment().put("SEAWORTHY_USER", user);
        return builder.start();
    }

    private interface Change {
        void make() throws Exception;
    }

    private void isMoved(String source, Nodes nodes, Change later) throws Exception {
        List<String> free = Nodes.freeAddresses(2);
        String peers = "1=" + free.get(0);
        String clients = "1=" + free.get(1);
        String[] begin = {
            "import", "--until-caught-up", "--from", source, "--dir", at("new"), "--peers", peers, "--clients", clients
        };
        CompletableFuture<Shell.Outcome> moved = CompletableFuture.supplyAsync(() -> Shell.run(begin));
        Path config = home.resolve("new/node-1/node.properties");
        while (!Files.exists(config)) {
            assertTrue(!moved.isDone(), () -> moved.join().toString());
            LockSupport.parkNanos(TestEtcd.PAUSE_NANOS);
        }
        later.make();
        nodes.start(config);
        Shell.Outcome outcome = moved.join().expect(0);
        assertTrue(outcome.out().contains("and no longer follows the etcd"), outcome.out());
        assertEquals(pairs(source, 0), pairs(nodes.endpoints(), 0));
        String again = Shell.run("import", "--from", source, "--endpoints", nodes.endpoints())
                .expect(1)
                .err();
        assertTrue(again.contains("Only a cluster that 'seaworthy import --dir' has created can follow"), again);
        assertTrue(Shell.run(begin).expect(2).err().contains("to go on with an import, leave out --dir"));
    }

    @Test
    void snapshotsAreConvertedToAndFromEtcdFormat() throws Exception {
        requireEtcd();
        try (TestEtcd etcd = new TestEtcd(home, null)) {
            fill(etcd);
            etcd.run("snapshot", "save", at("etcds"));
            run("snapshot", "convert", at("etcds"), at("ours"));
            run("snapshot", "convert", at("ours"), at("back"));
            assertTrue(etcd.run("snapshot", "status", at("back")).contains(", 16, "));
            try (TestEtcd restored = new TestEtcd(home, home.resolve("back"))) {
                for (long revision = 7; revision <= 16; revision++) {
                    assertEquals(pairs(etcd.endpoint(), revision), pairs(restored.endpoint(), revision));
                }
                assertEquals(etcd.run("lease", "list"), restored.run("lease", "list"));
                restored.run("put", "more", "1");
                restored.run("compaction", "17");
                restored.run("defrag");
                assertEquals("more\n1\n", restored.run("get", "more"));
            }
        }
        String said = Shell.run("snapshot", "convert", at("etcds"), at("ours"))
                .expect(2)
                .err();
        assertTrue(said.contains("exists already"), said);
        Files.write(home.resolve("cut"), new byte[1000]);
        String cut =
                Shell.run("snapshot", "convert", at("cut"), at("new")).expect(1).err();
        assertTrue(cut.contains("is no snapshot, or cut short"), cut);
    }

    /** Up to revision 16, compacted at 7. */
    private static void fill(TestEtcd etcd) throws Exception {
        for (int i = 0; i < 12; i++) {
            etcd.run("put", "k" + i % 5, "v" + i);
        }
        etcd.run("del", "k3");
        etcd.run("put", "k3", "again");
        String lease = etcd.run("lease", "grant", "600").split(" ")[1];
        etcd.run("put", "--lease=" + lease, "leased", "1");
        etcd.run("compaction", "7");
    }

    private static void requireEtcd() {
        assumeTrue(TestEtcd.isInstalled(), "etcd and etcdctl are not on the PATH: see .ci/install-tools");
    }

    private String at(String name) {
        return home.resolve(name).toString();
    }

    private static void run(String... arguments) {
        Shell.run(arguments).expect(0);
    }

    private static List<KeyValue> pairs(String endpoints, long revision) throws IOException {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ALL)
                .setRangeEnd(ALL)
                .setRevision(revision)
                .build();
        try (KvClient client =
                new KvClient(List.of(HostPort.parse(endpoints)), Optional.empty(), Duration.ofSeconds(60))) {
            return client.callIdempotent(KVGrpc.getRangeMethod(), all).getKvsList();
        }
    }
}
