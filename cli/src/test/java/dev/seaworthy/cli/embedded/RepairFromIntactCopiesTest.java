package dev.seaworthy.cli.embedded;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.recovery.Consent;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.service.ApiOptions;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.backup.InitialState;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recoveries of a typed service with real LevelDB, after one bit has flipped. */
@Tag("e2e")
@Timeout(600)
class RepairFromIntactCopiesTest {
    private static final int ROWS = 60;
    private static final int BLOCK_BYTES = 4 << 10;
    private static final String ON_DISK = "--state-machine=" + Rules.class.getName() + "::onDisk";
    private static final String ACCEPT_DATABASE = Remedy.Accept.DAMAGED_DATABASE.option;

    @TempDir
    Path home;

    interface Shelf {
        void put(long key, String value);

        void remove(long key);

        void tick();

        @Query
        long scan();

        @Query
        long size();
    }

    record Rules(Transaction tx) implements Shelf {
        static final Table<Long, String> ITEMS = Table.of("items", Long.class, String.class);
        static final Service<Shelf> SERVICE = Service.of(Shelf.class, Rules::new);

        static DurableStateMachine.Factory onDisk() {
            return SERVICE.onDisk();
        }

        static StateMachine inMemory() {
            return SERVICE.inMemory();
        }

        @Override
        public void put(long key, String value) {
            tx.put(ITEMS, key, value);
        }

        @Override
        public void remove(long key) {
            tx.remove(ITEMS, key);
        }

        @Override
        public void tick() {
            tx.schedule("tick", Duration.ofMillis(50), Shelf.class, Shelf::tick);
        }

        @Override
        public long scan() {
            return tx.scan(ITEMS).values().count();
        }

        @Override
        public long size() {
            return tx.size(ITEMS);
        }
    }

    @Test
    void logRebuildsTheDatabaseOfAMemberWithoutAnyOption() throws IOException {
        try (EmbeddedCluster cluster = members(1)) {
            fill(shelfOf(cluster, 1), 300);
            takeSnapshot(cluster);
            cluster.restart(1);
            cluster.stop(1);
            flip(cluster.directory(1).resolve("state"), markerOf(30));

            String said = recover(cluster, ON_DISK).expect(0).err();

            assertTrue(said.contains("It was rebuilt"), said);
            assertEquals(ROWS, checkedRowsOf(cluster));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void logRebuildsTheSnapshotOfAMemberWithoutAnyOption(boolean onDisk) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(home, 1, (id, server) -> {
            server.keyValueStore(ApiOptions.DEFAULT);
            var _ = onDisk ? server.durableStateMachine(Rules.onDisk()) : server.stateMachine(Rules.inMemory());
        })) {
            Shell.run("put", "key", "tomorrow", endpointOf(cluster)).expect(0);
            fill(shelfOf(cluster, 1), 300);
            takeSnapshot(cluster);
            shelfOf(cluster, 1).remove(1);
            cluster.stop(1);
            flip(cluster.directory(1).resolve("snapshots"), "tomorrow");

            recover(cluster, onDisk ? ON_DISK : ON_DISK.replace("onDisk", "inMemory"))
                    .expect(0);

            assertEquals(ROWS - 1, checkedRowsOf(cluster));
            assertTrue(Shell.run("get", "key", endpointOf(cluster)).out().contains("tomorrow"));
        }
    }

    /** That includes the blocks with the header, the engine's records, the schema, the timers and the index. */
    @Test
    void memberWithoutTheWholeLogKeepsItsReadableRowsWhicheverBlockIsDamaged() throws IOException {
        try (EmbeddedCluster cluster = members(1)) {
            Path data = cluster.directory(1);
            Shelf shelf = shelfOf(cluster, 1);
            shelf.tick();
            fill(shelf, 300);
            cluster.stop(1);
            // The new cluster's log lacks all that.
            recover(cluster, ON_DISK).expect(0);
            cluster.restart(1);
            cluster.stop(1);
            Folders.replaceContent(data, home.resolve("intact"));
            Path table = filesIn(data.resolve("state")).stream()
                    .filter(it -> it.toString().endsWith(".sst"))
                    .max(Comparator.comparingLong(it -> it.toFile().length()))
                    .orElseThrow();
            long bytes = Files.size(table);

            List<String> refusals = new ArrayList<>();
            for (long at = 10; at < bytes + BLOCK_BYTES; at += BLOCK_BYTES) {
                Folders.replaceContent(home.resolve("intact"), data);
                byte[] content = Files.readAllBytes(table);
                content[(int) Math.min(at, bytes - 100)] ^= 1;
                Files.write(table, content);

                Shell.Outcome first = recover(cluster, ON_DISK);
                boolean isRefused = first.err().contains(ACCEPT_DATABASE);
                first.expect(isRefused ? 2 : 0);
                if (isRefused) {
                    refusals.add(first.err());
                    String warning =
                            recover(cluster, ON_DISK, ACCEPT_DATABASE).expect(0).err();
                    assertTrue(warning.contains("this is LOST"), warning);
                }
                long lost = ROWS - checkedRowsOf(cluster);
                assertTrue(lost <= (isRefused ? BLOCK_BYTES / 300 + 1 : 0), lost + " rows: " + first.err());
                cluster.stop(1);
            }
            assertTrue(refusals.stream().anyMatch(it -> it.contains("the rows between items[")), refusals::toString);
            assertTrue(refusals.stream().anyMatch(it -> it.contains("sessions, timers")), refusals::toString);
        }
    }

    @Test
    void membersWithDifferentDamagedEntriesTogetherHaveAll() throws Exception {
        try (EmbeddedCluster cluster = members(3)) {
            fill(shelfOf(cluster, 1), 4_000);
            cluster.servers()
                    .forEach(it -> ServiceClient.of(Shelf.class, it).blocking().size());
            for (long id = 1; id <= 3; id++) {
                cluster.stop(id);
                flip(cluster.directory(id).resolve("log"), markerOf(15 * id));
            }
            String others = "--also-read=" + cluster.directory(2);
            Member stranger = new Member(1, 1);
            InitialState.format(
                    home.resolve("foreign"),
                    new StoreIdentity(1, stranger),
                    Configuration.ofVoters(List.of(stranger)),
                    LogStoreKind.LEVELDB);
            String foreign = recover(cluster, ON_DISK, "--also-read=" + home + "/foreign")
                    .expect(2)
                    .err();
            assertTrue(foreign.contains("same cluster"), foreign);

            recover(cluster, ON_DISK, others, Remedy.Accept.DAMAGE.option).expect(0);
        }
        try (EmbeddedCluster alone = members(1)) {
            assertEquals(ROWS, checkedRowsOf(alone));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lastReplicaOfAGroupIsRebuiltOrKeepsItsReadableRows(boolean hasWholeLog) throws Exception {
        try (GroupCluster cluster = hosts()) {
            Shelf shelf = filledGroup(cluster, 300);
            if (!hasWholeLog) {
                cluster.run("snapshot save ~/backup --group 7", home).expect(0);
                cluster.run("snapshot restore ~/backup --replace", home).expect(0);
                cluster.awaitPlaced(7);
            }
            cluster.run("snapshot take --group 7", home).expect(0);
            cluster.restart(2);
            cluster.stop(2);
            cluster.stop(3);
            flip(cluster.directory(2).resolve("state"), markerOf(30));
            cluster.restart(2);

            String command = "recover --group 7 --accept-damage";
            String said = cluster.run(command, home).expect(hasWholeLog ? 0 : 2).err();
            if (!hasWholeLog) {
                assertTrue(said.contains("the rows between items[") && said.contains(ACCEPT_DATABASE), said);
                said = cluster.run(command + " " + ACCEPT_DATABASE, home)
                        .expect(0)
                        .err();
                assertTrue(said.contains("warning: group 7: the database has failed"), said);
            }

            long lost = ROWS - shelf.scan();
            assertTrue(hasWholeLog ? lost == 0 : lost > 0 && lost <= BLOCK_BYTES / 300 + 1, lost + " rows: " + said);
            assertEquals(ROWS - lost, shelf.size());
            cluster.run("snapshot save ~/afterwards --group 7", home).expect(0);
        }
    }

    @Test
    void hostsWithDifferentDamagedEntriesTogetherHaveAll() throws Exception {
        try (GroupCluster cluster = hosts()) {
            filledGroup(cluster, 4_000);
            for (long id = 2; id <= 3; id++) {
                cluster.stop(id);
                flip(cluster.directory(id).resolve("log"), markerOf(15 * id));
                Directories.delete(cluster.directory(id).resolve("state"));
            }

            String refusal = cluster.run("recover --group 7 --also-read ~/host-3", home)
                    .expect(2)
                    .err();
            assertTrue(refusal.contains("snapshot save"), refusal);
            cluster.run("snapshot save ~/joint --allow-stale --group 7 --data ~/host-2 --also-read ~/host-3", home)
                    .expect(0);

            try (GroupCluster fresh = new GroupCluster(
                    home.resolve("new"), 1, (id, server) -> server.durableStateMachines(group -> Rules.onDisk()))) {
                fresh.run("snapshot restore ~/joint --hosts 1", home).expect(0);
                assertEquals(
                        ROWS,
                        ServiceClient.of(Shelf.class, fresh.client.group(7))
                                .blocking()
                                .scan());
            }
        }
    }

    private EmbeddedCluster members(int size) throws IOException {
        return EmbeddedCluster.start(
                home,
                size,
                (id, server) -> server.requestTimeout(Duration.ofMinutes(1)).durableStateMachine(Rules.onDisk()));
    }

    private GroupCluster hosts() throws IOException {
        return new GroupCluster(home, 3, (id, server) -> server.durableStateMachines(group -> Rules.onDisk()));
    }

    /** With two replicas, both have every acknowledged entry. */
    private static Shelf filledGroup(GroupCluster cluster, int rowBytes) {
        cluster.client.createGroup(7, List.of(2L, 3L)).join();
        Shelf shelf = ServiceClient.of(Shelf.class, cluster.client.group(7)).blocking();
        fill(shelf, rowBytes);
        return shelf;
    }

    private static Shelf shelfOf(EmbeddedCluster cluster, long nodeId) {
        return ServiceClient.of(Shelf.class, cluster.server(nodeId)).blocking();
    }

    /** A removed row must stay removed. */
    private static void fill(Shelf shelf, int rowBytes) {
        LongStream.rangeClosed(0, ROWS).forEach(key -> shelf.put(key, markerOf(key) + ".".repeat(rowBytes)));
        shelf.remove(0);
    }

    private static String markerOf(long key) {
        return "<row " + key + ">";
    }

    private static String endpointOf(EmbeddedCluster cluster) {
        return "--endpoints=" + cluster.endpoints().get(0).getAuthority();
    }

    private static void takeSnapshot(EmbeddedCluster cluster) {
        Shell.run("snapshot", "take", "--timeout=60s", endpointOf(cluster)).expect(0);
    }

    private static Shell.Outcome recover(EmbeddedCluster cluster, String... options) throws IOException {
        Path data = cluster.directory(1);
        Directories.delete(data.resolveSibling("data-before-recovery"));
        return Shell.run(Stream.concat(
                        Stream.of("recover", "--force-new-cluster", "--confirm=" + Consent.WORDS, "--data=" + data),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    /** Starts member 1, which must serve scans, commands and backups. */
    private long checkedRowsOf(EmbeddedCluster cluster) throws IOException {
        cluster.restart(1);
        Shelf shelf = shelfOf(cluster, 1);
        long rows = shelf.scan();
        shelf.put(ROWS + 1L, "new");
        assertEquals(rows + 1, shelf.size());
        Files.deleteIfExists(home.resolve("backup"));
        Shell.run("snapshot", "save", home + "/backup", "--timeout=60s", endpointOf(cluster))
                .expect(0);
        return rows;
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static void flip(Path folder, String marker) throws IOException {
        // LevelDB's log has a header of seven bytes every 32 KiB, which may be inside the marker.
        Pattern pattern = Pattern.compile(marker.chars()
                .mapToObj(it -> Pattern.quote(Character.toString(it)))
                .collect(Collectors.joining("(?s:.{7})?")));
        boolean isFound = false;
        for (Path file : filesIn(folder)) {
            byte[] content = Files.readAllBytes(file);
            for (Matcher found = pattern.matcher(new String(content, ISO_8859_1)); found.find(); ) {
                content[found.start()] ^= 1;
                isFound = true;
            }
            Files.write(file, content);
        }
        assertTrue(isFound, marker);
    }
}
