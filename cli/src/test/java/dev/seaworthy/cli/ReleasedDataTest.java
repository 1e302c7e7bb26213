package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.node.LocalCluster;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.records.KeyLayout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What an earlier release has written opens with this build, whole. The README beside the files says how it was made.
 */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
public class ReleasedDataTest {
    private static final Path FILES =
            Path.of(System.getProperty("seaworthy.home"), "cli/src/test/resources/released/0.1.0");
    private static final Path SECOND = FILES.resolveSibling("0.2.0");
    static final Path THIRD = FILES.resolveSibling("0.3.0");
    public static final Path FOURTH = FILES.resolveSibling("0.4.0");
    static final Path SIXTH = FILES.resolveSibling("0.6.0");
    private static final String LEASE_OF_THIRD = "1ce9f2ccc6a3df5b";
    private static final String LEASE_OF_SIXTH = "37fff75e4e272651";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int NODES = 3;

    @TempDir
    Path home;

    @Test
    void clusterRestartsWithAllReleasedData() throws Exception {
        LocalCluster unpacked = unpacked(FILES);
        for (int node = 1; node <= NODES; node++) {
            String data = home.resolve("node-" + node + "/data").toString();
            String found = Shell.run("storage", "verify", data).expect(0).out();
            assertTrue(found.startsWith("CLEAN\n"), found);
            assertTrue(found.contains("log of 25 entries, 40 to 64"), found);
            assertTrue(found.contains("snapshot 0000000000000000059-"), found);
        }
        TreeMap<String, String> expected = written();
        expected.put("after", "the snapshot");
        try (LocalCluster cluster = unpacked) {
            cluster.startAll();
            assertEquals(expected, content(cluster, 54));
            String endpoint = endpoint(cluster);
            Shell.run("put", "after", "the upgrade", "--endpoints", endpoint).expect(0);
            expected.put("after", "the upgrade");
            assertEquals(expected, content(cluster, 55));
        }
    }

    @Test
    void releasedLogKeepsItsFormatUntilItIsUpgraded() throws Exception {
        LocalCluster unpacked = unpacked(FILES);
        Path first = home.resolve("node-1/data");
        String said =
                Shell.run("storage", "upgrade", first.toString()).expect(0).out();
        assertTrue(said.contains("now has the faster format"), said);
        Shell.run("storage", "migrate", home.resolve("node-2/data").toString(), "--to", "leveldb")
                .expect(0);
        TreeMap<String, String> expected = written();
        try (LocalCluster cluster = unpacked) {
            cluster.startAll();
            cluster.kill(1);
            for (int i = 0; i < 3; i++) {
                Shell.run("put", "after", "put " + i, "--endpoints", endpoint(cluster))
                        .expect(0);
            }
            // It gets the entries that it has missed in one batch, and a linearizable read waits for them.
            cluster.start(1);
            String own = "--endpoints=" + cluster.clients().get(1L);
            assertEquals(
                    "put 2\n",
                    Shell.run("get", "after", "--timeout=60s", own).expect(0).out());
            expected.put("after", "put 2");
            assertEquals(expected, content(cluster, 57));
        }
        for (int node = 1; node <= NODES; node++) {
            Path data = home.resolve("node-" + node + "/data");
            assertTrue(Files.readString(data.resolve("identity")).contains(node == 1 ? "format 7" : "format 1"));
            Shell.run("storage", "verify", data.toString()).expect(0);
        }
    }

    @Test
    void clusterOnBothLogStoresKeepsItsLeasesAndUsers() throws Exception {
        String backup = SECOND.resolve("backup").toString();
        String said = Shell.run("snapshot", "verify", backup).expect(0).out();
        assertTrue(said.contains("valid; 50 keys at revision 54"), said);
        TreeMap<String, String> expected = written();
        expected.putAll(Map.of("after", "the snapshot", "leased", "for a year"));
        try (LocalCluster cluster = unpacked(SECOND)) {
            cluster.startAll();
            assertEquals(expected, content(cluster, 55, "--user", "root:secret"));
            String at = "--endpoints=" + endpoint(cluster);
            Shell.run("get", "key-07", "--user", "reader:secret", at).expect(0);
            Shell.run("get", "leased", "--user", "reader:secret", at).expect(2);
            Shell.run("lease", "revoke", "3d2ef06d0792e0cb", "--user", "root:secret", at)
                    .expect(0);
            expected.remove("leased");
            assertEquals(expected, content(cluster, 56, "--user", "root:secret"));
        }
    }

    @Test
    void aBackupBecomesANewCluster() throws Exception {
        String backup = FILES.resolve("backup").toString();
        String said = Shell.run("snapshot", "verify", backup).expect(0).out();
        assertTrue(said.contains("valid; 49 keys at revision 53"), said);
        restore(FILES.resolve("backup"), home.resolve("new"));
        try (LocalCluster cluster = LocalCluster.in(home.resolve("new"), 1)) {
            cluster.startAll();
            assertEquals(written(), content(cluster, 53));
        }
    }

    @Test
    void packedLogKeepsHistoryLeasesUsersAndLargeTransactions() throws Exception {
        try (LocalCluster cluster = unpacked(THIRD)) {
            Path packed = home.resolve("node-3/data");
            assertTrue(Files.readString(packed.resolve("identity")).contains("format 5"));
            String found =
                    Shell.run("storage", "verify", packed.toString()).expect(0).out();
            assertTrue(found.startsWith("CLEAN\n"), found);
            assertTrue(found.contains("log of 78 entries, 2 to 79"), found);
            assertTrue(hasPack(packed.resolve("log")), "the recorded log has no pack");

            TreeMap<String, String> expected = writtenByThird("second");
            expected.put("after", "the snapshot");
            cluster.startAll();
            for (HostPort member : cluster.clients().values()) {
                assertEquals(expected, content(member.toString(), 59, "--user=root:secret", "--timeout=60s"));
            }
            assertHistoryUsersAndLease(cluster, expected, 59, LEASE_OF_THIRD);
        }
    }

    @Test
    void logInSeveralDatabasesKeepsHistoryLeasesAndUsers() throws Exception {
        try (LocalCluster cluster = unpacked(FOURTH)) {
            Path data = home.resolve("node-3/data");
            assertTrue(Files.readString(data.resolve("identity")).contains("format 7"));
            String found =
                    Shell.run("storage", "verify", data.toString()).expect(0).out();
            assertTrue(found.startsWith("CLEAN\n") && found.contains("log of 78 entries, 2 to 79"), found);

            TreeMap<String, String> expected = writtenByThird("second");
            expected.put("after", "the snapshot");
            cluster.startAll();
            assertHistoryUsersAndLease(cluster, expected, 59, LEASE_OF_THIRD);
        }
    }

    @Test
    void migratedLogsKeepHistoryLeasesAndUsers() throws Exception {
        try (LocalCluster cluster = unpacked(SIXTH)) {
            List<Integer> formats = List.of(7, 2, 1);
            for (int node = 1; node <= NODES; node++) {
                Path data = home.resolve("node-" + node + "/data");
                assertTrue(Files.readString(data.resolve("identity")).contains("format " + formats.get(node - 1)));
                String found = Shell.run("storage", "verify", data.toString())
                        .expect(0)
                        .out();
                assertTrue(found.startsWith("CLEAN\n") && found.contains(" to 80"), found);
            }

            TreeMap<String, String> expected = writtenByThird("second");
            expected.put("after", "the snapshot");
            cluster.startAll();
            for (HostPort member : cluster.clients().values()) {
                assertEquals(expected, content(member.toString(), 59, "--user=root:secret", "--timeout=60s"));
            }
            assertHistoryUsersAndLease(cluster, expected, 59, LEASE_OF_SIXTH);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.5.0", "0.6.0"})
    void scenarioOfHostsIsReplayed(String release) {
        Shell.run(
                        "replay",
                        FILES.resolveSibling(release)
                                .resolve("scenario-groups.json")
                                .toString())
                .expect(0);
    }

    @ParameterizedTest
    @CsvSource({
        "0.3.0/backup," + LEASE_OF_THIRD,
        "0.3.0/backup-etcd.gz," + LEASE_OF_THIRD,
        "0.6.0/backup," + LEASE_OF_SIXTH
    })
    void backupInEitherFormatKeepsHistoryLeasesAndUsers(String name, String lease) throws Exception {
        Path backup = home.resolve("backup");
        try (InputStream in = Files.newInputStream(FILES.resolveSibling(name))) {
            Files.copy(name.endsWith(".gz") ? new GZIPInputStream(in) : in, backup);
        }
        String said =
                Shell.run("snapshot", "verify", backup.toString()).expect(0).out();
        assertTrue(said.contains("valid; 250 keys at revision 55"), said);
        restore(backup, home.resolve("new"));
        try (LocalCluster cluster = LocalCluster.in(home.resolve("new"), 1)) {
            cluster.startAll();
            assertEquals(writtenByThird("first"), content(cluster, 55, "--user=root:secret"));
            assertHistoryUsersAndLease(cluster, writtenByThird("first"), 55, lease);
        }
    }

    @Test
    void scenariosAndReportsAreReplayed() throws IOException {
        Path plain = FILES.resolve("scenario.json");
        Path expecting = FILES.resolve("scenario-with-expect.json");
        Path report = home.resolve("report.html");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(FILES.resolve("report.html.gz")))) {
            Files.copy(in, report);
        }
        assertEquals(7, ScenarioJson.read(plain).seed());
        Shell.run("replay", plain.toString()).expect(0);

        Scenario known = ScenarioJson.read(expecting);
        assertEquals("Liveness", known.expect().property());
        assertEquals(1, known.faults().size());
        String said = Shell.run("replay", expecting.toString()).expect(0).out();
        assertTrue(said.contains("It was expected to violate Liveness"), said);
        assertEquals(said, Shell.run("replay", report.toString()).expect(0).out());
    }

    @Test
    void shardsOfACampaignAreMerged() {
        JsonNode merged = Shell.run("sim", "merge", FILES.resolve("shards").toString(), "--json")
                .expect(0)
                .json();
        assertEquals(40, merged.get("seeds").asLong());
        assertEquals(0, merged.get("missing").size(), merged::toString);
        assertEquals("ff3e9e4905ab84d68f4e95a6aba76d42", merged.get("hash").asText());
        assertEquals(18_783, merged.get("operationsChecked").asLong());
        assertEquals(1_911, merged.at("/faults/messages_cut").asLong());
    }

    /** The keys in the backup. */
    private static TreeMap<String, String> written() {
        TreeMap<String, String> pairs = new TreeMap<>();
        for (int i = 0; i <= 48; i++) {
            String number = String.format(Locale.ROOT, "%02d", i);
            pairs.put("key-" + number, "value-" + number);
        }
        pairs.put("key-07", "changed");
        pairs.remove("key-09");
        pairs.put("greeting", "hello, später");
        return pairs;
    }

    /** The keys in the backups of 0.3.0, with the value that its large transaction has put. */
    private static TreeMap<String, String> writtenByThird(String large) {
        TreeMap<String, String> pairs = written();
        pairs.put("leased", "for a year");
        for (int i = 0; i < 200; i++) {
            pairs.put(String.format(Locale.ROOT, "large-%03d", i), large);
        }
        return pairs;
    }

    /** Revokes the lease in the files of 0.3.0 and later. */
    private static void assertHistoryUsersAndLease(
            LocalCluster cluster, Map<String, String> pairs, long revision, String lease) throws Exception {
        String at = "--endpoints=" + endpoint(cluster);
        String reader = "--user=reader:secret";
        assertEquals(
                "changed\n", Shell.run("get", "key-07", reader, at).expect(0).out());
        assertEquals(
                "value-07\n",
                Shell.run("get", "key-07", "--rev=10", reader, at).expect(0).out());
        assertEquals(
                "value-09\n",
                Shell.run("get", "key-09", "--rev=51", reader, at).expect(0).out());
        String refusal =
                Shell.run("get", "key-07", "--rev=9", reader, at).expect(2).err();
        assertTrue(refusal.contains("compacted"), refusal);
        Shell.run("get", "leased", reader, at).expect(2);

        Shell.run("lease", "revoke", lease, "--user=root:secret", at).expect(0);
        TreeMap<String, String> left = new TreeMap<>(pairs);
        left.remove("leased");
        assertEquals(left, content(cluster, revision + 1, "--user=root:secret"));
    }

    /** Whether any value in LevelDB has the version of a pack. */
    private static boolean hasPack(Path log) {
        AtomicBoolean found = new AtomicBoolean();
        try (LevelDbStore store = LevelDbStore.open(log)) {
            store.scan(KeyLayout.entryKey(0), KeyLayout.entryKey(Long.MAX_VALUE), (key, value) -> {
                if (value[0] == 2) {
                    found.set(true);
                }
            });
        }
        return found.get();
    }

    /** Creates a cluster of one member, and returns the address at which it listens for other members. */
    static String restore(Path backup, Path folder) throws IOException {
        return restoreWith(backup, folder, "--keep-numbers");
    }

    static String restoreWith(Path backup, Path folder, String... options) throws IOException {
        List<String> free = Nodes.freeAddresses(2);
        Stream<String> restore = Stream.of(
                "snapshot",
                "restore",
                backup.toString(),
                "--dir=" + folder,
                "--peers=1=" + free.get(0),
                "--clients=1=" + free.get(1));
        Shell.run(Stream.concat(restore, Stream.of(options)).toArray(String[]::new))
                .expect(0);
        return free.get(0);
    }

    private static TreeMap<String, String> content(LocalCluster cluster, long revision, String... options)
            throws Exception {
        return content(endpoint(cluster), revision, options);
    }

    private static TreeMap<String, String> content(String endpoint, long revision, String... options) {
        Stream<String> get = Stream.of("get", "", "--prefix", "--json", "--endpoints", endpoint);
        JsonNode answer = Shell.run(Stream.concat(get, Stream.of(options)).toArray(String[]::new))
                .expect(0)
                .json();
        assertEquals(revision, answer.get("revision").asLong());
        TreeMap<String, String> pairs = new TreeMap<>();
        answer.get("pairs")
                .forEach(it -> pairs.put(it.get("key").asText(), it.get("value").asText()));
        return pairs;
    }

    private static String endpoint(LocalCluster cluster) throws Exception {
        long leader = cluster.awaitLeader(PATIENCE);
        assertNotEquals(0, leader, "nobody leads");
        return cluster.clients().get(leader).toString();
    }

    /**
     * The nodes listen at other ports than when they were made, because those may be taken here, and reach each other
     * by routes: their data has the old addresses, which stay true.
     */
    private LocalCluster unpacked(Path release) throws IOException {
        unzip(release.resolve("cluster.zip"), home);
        List<String> free = Nodes.freeAddresses(2 * NODES);
        TreeMap<Long, HostPort> clients = new TreeMap<>();
        StringBuilder routes = new StringBuilder();
        for (String kind : List.of("client", "peer")) {
            int first = kind.equals("client") ? 0 : NODES;
            routes.append('\n').append(kind).append("-routes=");
            for (int i = 0; i < NODES; i++) {
                routes.append(i == 0 ? "" : ",").append(i + 1).append('=').append(free.get(first + i));
            }
        }
        for (int i = 0; i < NODES; i++) {
            clients.put(i + 1L, HostPort.parse(free.get(i)));
            Path file = home.resolve("node-" + (i + 1) + "/node.properties");
            String text = Files.readString(file)
                    .replaceAll("listen-client=.*", "listen-client=" + free.get(i))
                    .replaceAll("listen-peer=.*", "listen-peer=" + free.get(NODES + i));
            Files.writeString(file, text + routes + "\n");
        }
        return new LocalCluster(home, clients, LocalCluster.Launch.PLAIN);
    }

    public static void unzip(Path zip, Path folder) throws IOException {
        try (FileSystem archive = FileSystems.newFileSystem(zip)) {
            Path root = archive.getPath("/");
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path to = folder.resolve(root.relativize(file).toString());
                    Files.createDirectories(to.getParent());
                    Files.copy(file, to);
                }
            }
        }
    }
}
