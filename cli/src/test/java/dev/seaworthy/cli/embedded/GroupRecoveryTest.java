package dev.seaworthy.cli.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.service.repair.GroupBackups;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
@Timeout(300)
class GroupRecoveryTest {
    @TempDir
    Path home;

    private GroupCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void start(String name, int hosts, boolean durable) throws IOException {
        cluster = new GroupCluster(home.resolve(name), hosts, (id, server) -> {
            if (durable) {
                server.durableStateMachines(group -> LevelDbCounter::new);
            } else {
                server.stateMachines(group -> new MemoryCounter());
            }
        });
    }

    /** A host whose log is one database with the groups in key order, as earlier releases made it. */
    private void startWithSingleDatabase(boolean durable) throws Exception {
        start("own", 1, durable);
        cluster.stop(1);
        LogMigration.migrate(cluster.directory(1), LogStoreKind.SEGMENTS);
        LogMigration.migrate(new LogFolder(cluster.directory(1), LogStoreKind.LEVELDB).withFormat(4));
        cluster.restart(1);
    }

    private void createWithOneCommand(long groupId, Long... hosts) {
        cluster.client.createGroup(groupId, List.of(hosts)).join();
        assertEquals(1, cluster.execute(groupId, "add"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(2)
    void backupReplacesAGroupOnlyIfItIsAskedForIntactAndOfTheSameKind(boolean durable) throws Exception {
        start("other", 1, !durable);
        createWithOneCommand(7, 1L);
        run("snapshot save ~/foreign --group 7").expect(0);
        cluster.close();
        start("own", 2, durable);
        createWithOneCommand(7, 1L, 2L);
        run("snapshot save ~/all --all-groups").expect(0);
        cluster.execute(7, "add");
        long lostIndex = cluster.execute(7, "index");

        byte[] bytes = Files.readAllBytes(home.resolve("all/group-7"));
        bytes[bytes.length - 1] ^= 1;
        Files.write(home.resolve("damaged"), bytes);
        assertFails(1, "snapshot restore ~/damaged --replace", "its checksum is wrong");
        assertFails(2, "snapshot restore ~/foreign --replace", "nothing was changed, because the backup cannot");
        assertFails(2, "snapshot restore ~/all", "group 7 exists");
        assertFails(2, "snapshot restore ~/all --replace --hosts 1,9", "the hosts [9] have not answered");
        assertFails(2, "snapshot restore ~/all/catalog", "together with its groups");
        assertFails(2, "recover --group 7", "group 7 has a quorum");
        assertEquals(2, cluster.read(7));

        run("snapshot restore ~/all --replace").expect(0);
        run("snapshot restore ~/all/group-7 --group 8 --hosts 2").expect(0);
        cluster.awaitPlaced(7);
        cluster.restart(1);
        assertEquals(List.of(1L, 1L), List.of(cluster.read(7), cluster.read(8)));
        assertTrue(cluster.execute(7, "index") > lostIndex + 1_000_000);
        assertFails(2, "snapshot restore ~/all", "nothing was changed, because all groups exist");
        cluster.client.deleteGroup(7).join();
        assertTrue(run("snapshot restore ~/all --replace").expect(1).out().startsWith("group 7: deleted"));
        Files.delete(home.resolve("all/group-7"));
        assertFails(1, "snapshot restore ~/all --replace", "it lacks group-7");
        Files.move(home.resolve("all/catalog"), home.resolve("all/group-7"));
        assertFails(1, "snapshot restore ~/all --replace", "it lacks catalog");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(1)
    void restartedSurvivorsKeepTheirLogsAndLostHostsCannotReturn(boolean durable) throws Exception {
        start("own", 4, durable);
        createWithOneCommand(7, 1L, 3L);
        createWithOneCommand(8, 3L, 4L);
        createWithOneCommand(9, 2L);

        cluster.stop(1);
        createWithOneCommand(10, 2L);
        assertFails(2, "recover --group 0 --lost 2,3,4 --data ~/own/host-1", "the hosts [2, 3, 4] still run");
        cluster.stop(3);
        cluster.stop(4);
        assertFails(2, "recover --group 0 --lost 3,4 --data ~/own/host-1", "host 2 has a more recent catalog");
        run("snapshot save ~/offline --group 7 --allow-stale --data ~/own/host-1")
                .expect(0);
        cluster.stop(2);
        cluster.restart(1);
        assertFails(2, "recover --group 7", "the catalog has no quorum");
        assertFails(2, "recover --group 0 --lost 3 --data ~/own/host-2", "the hosts [4] have not answered");
        run("recover --group 0 --lost 3,4 --data ~/own/host-2").expect(0);
        cluster.restart(2);

        assertEquals(
                "[8]",
                run("snapshot save ~/all --all-groups --allow-stale --json")
                        .expect(0)
                        .json()
                        .get("lost")
                        .toString());
        assertEquals(
                List.of("recovered", "lost"),
                run("recover --all-groups --json").expect(1).json().findValuesAsText("result"));
        Shell.run("snapshot", "verify", home + "/all").expect(1);
        run("snapshot restore ~/offline --group 11 --hosts 2").expect(0);
        cluster.restart(3);
        assertEquals(HaltCode.REMOVED, cluster.server(3).awaitHalt().code());
        for (long groupId : List.of(7L, 9L, 10L, 11L)) {
            assertEquals(2, cluster.execute(groupId, "add"));
        }
    }

    @Test
    void catalogIsNotRecoveredFromAHostThatHasNeverHeardOfAMoreRecentOne() throws Exception {
        start("own", 3, false);
        createWithOneCommand(7, 1L);
        cluster.stop(1);
        var joining = cluster.start(cluster.builder(4).join());
        run("member add --group 0 --host 4 --peer " + cluster.peerAddress(4)).expect(0);
        joining.join();
        createWithOneCommand(8, 4L);
        cluster.stop(2);
        cluster.stop(3);

        assertFails(2, "recover --group 0 --lost 2,3 --data ~/own/host-1", "host 4 has a more recent catalog");
        cluster.restart(1);
        cluster.stop(4);
        String said = run("recover --group 0 --lost 2,3 --data ~/own/host-4")
                .expect(0)
                .out();
        Shell.run("snapshot", "verify", said.replaceFirst("(?s).* is in (.*)\\. Start.*", "$1"))
                .expect(0);
        cluster.restart(4);
        assertEquals(List.of(1L, 1L), List.of(cluster.read(7), cluster.read(8)));
    }

    @Test
    void logMakesUpForADamagedSnapshot() throws Exception {
        start("own", 1, false);
        createWithOneCommand(7, 1L);
        createWithOneCommand(8, 1L);
        run("snapshot take --group 7").expect(0);
        cluster.stop(1);
        Path snapshot = cluster.directory(1)
                .resolve("snapshots")
                .toFile()
                .listFiles((in, name) -> name.startsWith("7"))[0]
                .toPath();
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[0] ^= 1;
        Files.write(snapshot, bytes);

        Shell.Outcome saved = run("snapshot save ~/all --all-groups --allow-stale --json --data ~/own/host-1");

        assertEquals("[]", saved.expect(0).json().get("lost").toString());
        cluster.restart(1);
        run("snapshot restore ~/all/group-7 --group 9").expect(0);
        run("recover --group 7 --accept-damage").expect(0);
        assertEquals(List.of(1L, 1L), List.of(cluster.read(7), cluster.read(9)));
    }

    @Test
    void commandsForAMemberNameTheOptionsForAHost() throws Exception {
        start("own", 2, false);
        createWithOneCommand(7, 1L);
        cluster.stop(2);
        cluster.stop(1);

        assertFails(2, "snapshot save ~/one --allow-stale --data ~/own/host-1", "To save it, give --group");
        run("snapshot save ~/one --allow-stale --data ~/own/host-1 --group 7").expect(0);
        assertFails(2, "recover --data ~/own/host-1", "To recover its catalog, give --group 0");
        run("recover --data ~/own/host-1 --group 0 --lost 2").expect(0);
    }

    @Test
    void programSavesAndRestoresGroups() throws Exception {
        start("own", 1, true);
        createWithOneCommand(7, 1L);
        try (GroupBackups backups =
                new GroupBackups(ConnectOptions.of(cluster.clientAddress(1)).withTimeout(Duration.ofSeconds(30)))) {
            backups.saveAll(home.resolve("all"));
            cluster.execute(7, "add");
            backups.save(7, home.resolve("one"));
            assertThrows(FileAlreadyExistsException.class, () -> backups.save(7, home.resolve("one")));
            assertThrows(
                    StoreException.class, () -> backups.restore(home.resolve("all"), GroupBackups.IfExists.REFUSE));

            backups.restore(home.resolve("all"), GroupBackups.IfExists.REPLACE);
            backups.restoreAs(home.resolve("one"), 8, List.of(1L), GroupBackups.IfExists.REFUSE);
        }
        assertEquals(List.of(1L, 2L), List.of(cluster.read(7), cluster.read(8)));
    }

    @Test
    void startDeletesAPartialUpload() throws Exception {
        start("own", 1, false);
        cluster.stop(1);
        Path part = Files.createFile(cluster.directory(1).resolve("upload.part"));

        cluster.builder(1).start().close();

        assertTrue(Files.notExists(part));
    }

    @Test
    void hostDoesNotFormAClusterOverAFolderOfRestoredFiles() throws Exception {
        start("own", 1, false);
        Path restored = Files.createDirectories(home.resolve("new/restored"));
        cluster.stop(1);

        assertThrows(StoreException.class, cluster.builder(1).directory(home.resolve("new"))::start);
        assertTrue(Files.exists(restored));
    }

    @Test
    void onlyReplicaServesAgainAfterItsHostHasLostWritesOfAnotherGroup() throws Exception {
        start("own", 1, true);
        createWithOneCommand(7, 1L);
        createWithOneCommand(8, 1L);
        cluster.execute(8, "tomorrow");
        cluster.execute(8, "add");
        cluster.stop(1);
        cluster.flipMarkedEntry(1, ".log");
        assertEquals(
                "damaged", inspect().expect(1).json().at("/groups/1/verdict").asText());
        assertFails(2, "recover --group 0 --data ~/own/host-1", Remedy.Accept.DAMAGE.text());
        run("recover --group 0 --data ~/own/host-1 --accept-damage").expect(0);
        cluster.restart(1);
        assertFails(2, "recover --all-groups", Remedy.Accept.DAMAGE.text());
        String status = run("status").expect(1).out();
        assertTrue(status.contains("run 'seaworthy recover --force-new-cluster --group 7 --accept-damage'"), status);
        run("recover --all-groups --accept-damage").expect(0);
        // The database of the second is ahead of its log.
        assertEquals(List.of(1L, 2L), List.of(cluster.read(7), cluster.read(8)));
    }

    private void startWithGroup7FailingIf(AtomicBoolean broken, String name) throws IOException {
        cluster = new GroupCluster(
                home.resolve(name),
                1,
                (id, server) -> server.stateMachines(group -> group == 7 && broken.get() ? null : new MemoryCounter()));
    }

    private List<String> results(int code, String command) {
        return run(command + " --json").expect(code).json().findValuesAsText("result");
    }

    @Test
    void interruptedRestoreDoesNotPassForThatOfAnotherBackup() throws Exception {
        AtomicBoolean broken = new AtomicBoolean();
        startWithGroup7FailingIf(broken, "own");
        createWithOneCommand(7, 1L);
        createWithOneCommand(8, 1L);
        run("snapshot save ~/all --all-groups").expect(0);
        cluster.execute(8, "add");
        run("snapshot save ~/later --all-groups").expect(0);
        broken.set(true);
        String restore = "snapshot restore ~/all --replace";
        run(restore).expect(1);
        run("snapshot restore ~/later/group-8 --replace").expect(0);
        run(restore).expect(1);
        assertEquals(1, cluster.read(8));

        Files.move(home.resolve("all"), home.resolve("earlier"));
        Files.move(home.resolve("later"), home.resolve("all"));
        broken.set(false);
        run(restore).expect(0);
        assertEquals(2, cluster.read(8));

        cluster.close();
        startWithGroup7FailingIf(broken, "new");
        broken.set(true);
        assertEquals(List.of("failed", "restored"), results(1, "snapshot restore ~/all"));
        broken.set(false);
        assertEquals(List.of("kept", "restored"), results(0, "snapshot restore ~/all"));
    }

    @Test
    void repeatedRestoreContinuesAfterTheGroupsThatServeAlready() throws Exception {
        AtomicBoolean broken = new AtomicBoolean();
        startWithGroup7FailingIf(broken, "own");
        createWithOneCommand(7, 1L);
        createWithOneCommand(8, 1L);
        run("snapshot save ~/all --all-groups").expect(0);
        String restore = "snapshot restore ~/all --replace --json";
        broken.set(true);
        assertEquals(
                List.of("failed", "restored"), run(restore).expect(1).json().findValuesAsText("result"));
        cluster.execute(8, "add");
        broken.set(false);
        assertEquals(List.of("kept", "restored"), run(restore).expect(0).json().findValuesAsText("result"));
        assertEquals(2, cluster.read(8));
        run(restore).expect(0);
        assertEquals(1, cluster.read(8));
    }

    @Test
    void remainingGroupsAreSkippedWhenAHostStops() throws Exception {
        AtomicBoolean armed = new AtomicBoolean();
        cluster = new GroupCluster(
                home,
                3,
                (id, server) -> server.durableStateMachines(group -> directory -> {
                    if (armed.getAndSet(false)) {
                        cluster.stop(2);
                    }
                    return new LevelDbCounter(directory);
                }));
        createWithOneCommand(7, 1L);
        createWithOneCommand(8, 2L);
        createWithOneCommand(9, 2L);
        run("snapshot save ~/all --all-groups").expect(0);
        armed.set(true);
        assertEquals("skipped", results(1, "snapshot restore ~/all --replace").get(2));
    }

    @Test
    void recoveryThatFailsAfterTheOldReplicasAreGoneContinuesFromItsFile() throws Exception {
        start("own", 3, true);
        createWithOneCommand(7, 1L, 3L);
        cluster.stop(3);
        // The database cannot be moved to the folder of the new replica.
        Files.createDirectories(cluster.directory(1).resolve("state/7-2/obstacle"));
        assertFails(3, "recover --group 7", "has no data until the command is repeated");
        String status = run("status").expect(1).out();
        assertTrue(status.contains("if a restore or recovery was interrupted, repeat it"), status);
        run("recover --group 7 --hosts 2,1").expect(0);
        assertEquals(1, cluster.read(7));
    }

    /** With enough tables, LevelDB begins a compaction as soon as it is opened. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @DefaultCases(2)
    void startRebuildsALogWithADamagedTable(int restarts) throws Exception {
        startWithSingleDatabase(false);
        createWithOneCommand(7, 1L);
        createWithOneCommand(8, 1L);
        // Long entries keep the marked one out of the blocks of other groups.
        for (int i = 0; i < 9; i++) {
            cluster.execute(7, i == 4 ? "tomorrow" : "add" + " ".repeat(70_000));
        }
        // A start writes LevelDB's log to a table.
        for (int i = 0; i < restarts; i++) {
            cluster.restart(1);
        }
        cluster.stop(1);
        inspect().expect(0);
        cluster.flipMarkedEntry(1, ".sst");
        assertTrue(inspect().expect(1).json().get("why").asText().contains("checksum mismatch"));
        cluster.restart(1);
        assertEquals(2, cluster.execute(8, "add"));
        assertEquals(
                GroupStatus.State.HALTED, cluster.server(1).status(7).join().state());
        cluster.client.deleteGroup(7).join();
        CounterLogic.await(() -> cluster.server(1).status(7).join().state() == GroupStatus.State.DELETED);
        cluster.stop(1);
        inspect().expect(0);
        assertTrue(Files.exists(cluster.directory(1).resolve("log.set-aside")));

        // What a kill leaves after the old log has been set aside.
        Files.move(cluster.directory(1).resolve("log"), cluster.directory(1).resolve("log.rebuilt"));
        Files.createFile(cluster.directory(1).resolve("rebuild-log"));
        assertTrue(inspect().expect(2).err().contains("start the host once"));
        cluster.restart(1);
        assertEquals(2, cluster.read(8));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(1)
    void stateOfAReplicaThatHasLostItsLogCanBeRestored(boolean durable) throws Exception {
        startWithSingleDatabase(durable);
        createWithOneCommand(7, 1L);
        createWithOneCommand(8, 1L);
        run("snapshot take --group 7").expect(0);
        // The mark lies in the first block of group 8, which also has the end of group 7.
        cluster.execute(7, "index" + " ".repeat(70_000));
        cluster.execute(7, "add");
        cluster.execute(8, "tomorrow");
        cluster.execute(8, "add" + " ".repeat(70_000));
        cluster.restart(1);
        cluster.stop(1);
        cluster.flipMarkedEntry(1, ".sst");
        cluster.restart(1);
        assertFails(2, "recover --group 7", Remedy.Accept.DAMAGE.text());
        cluster.stop(1);

        assertTrue(run("snapshot save ~/rest --group 7 --allow-stale --data ~/own/host-1")
                .expect(0)
                .err()
                .contains("may have lost entries"));
        cluster.restart(1);
        run("snapshot restore ~/rest --replace").expect(0);
        assertEquals(durable ? 2 : 1, cluster.read(7));
    }

    @Test
    void hostStartsIfOnlyDeletedKeysLieBetweenItsCatalogAndADamagedBlock() throws Exception {
        stopWithDeletedGroupAfterTheCatalog();
        cluster.flipMarkedEntry(1, ".sst");
        assertEquals(
                List.of("clean", "clean"),
                inspect().expect(1).json().get("groups").findValuesAsText("verdict"));
        cluster.restart(1);
        assertEquals(2, cluster.execute(8, "add"));
        cluster.stop(1);
        inspect().expect(0);
    }

    private void stopWithDeletedGroupAfterTheCatalog() throws Exception {
        startWithSingleDatabase(false);
        createWithOneCommand(7, 1L);
        createWithOneCommand(8, 1L);
        for (int i = 0; i < 9; i++) {
            cluster.execute(7, i == 4 ? "tomorrow" : "add" + " ".repeat(70_000));
        }
        cluster.restart(1);
        // The scan of the catalog's keys now runs on through the deleted ones.
        cluster.client.deleteGroup(7).join();
        CounterLogic.await(() -> cluster.server(1).status(7).join().state() == GroupStatus.State.DELETED);
        cluster.restart(1);
        cluster.stop(1);
    }

    @Test
    void intactGroupCanBeSavedFromAHostWhoseLogCannotBeRebuilt() throws Exception {
        stopWithDeletedGroupAfterTheCatalog();
        try (Stream<Path> files = Files.walk(cluster.directory(1).resolve("log"))) {
            // The largest table begins with the catalog's entries.
            Path table = files.max(Comparator.comparingLong(
                            it -> it.toString().endsWith(".sst") ? it.toFile().length() : 0))
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(table);
            bytes[100] ^= 1;
            Files.write(table, bytes);
        }
        assertThrows(CompletionException.class, () -> cluster.restart(1));

        assertEquals(
                List.of("amnesia", "clean"),
                inspect().expect(1).json().get("groups").findValuesAsText("verdict"));
        run("snapshot save ~/rest --group 8 --allow-stale --data ~/own/host-1").expect(0);
        cluster.close();
        start("new", 1, false);
        run("snapshot restore ~/rest").expect(0);
        assertEquals(1, cluster.read(8));
    }

    @Test
    void groupWithADamagedEntryInARotatingLogRecoversItWhileTheOthersGoOn() throws Exception {
        start("own", 3, false);
        createWithOneCommand(7, 1L, 2L, 3L);
        createWithOneCommand(8, 1L);
        // Long entries keep the marked one out of the blocks of other groups.
        for (int i = 0; i < 5; i++) {
            cluster.execute(7, i == 2 ? "tomorrow" : "add" + " ".repeat(70_000));
        }
        long applied = cluster.execute(7, "index");
        CounterLogic.await(() -> cluster.server(1).status(7).join().appliedIndex() >= applied);
        cluster.restart(1);
        cluster.stop(1);
        cluster.flipMarkedEntry(1, ".sst");
        assertEquals(
                List.of("clean", "damaged", "clean"),
                inspect().expect(1).json().get("groups").findValuesAsText("verdict"));

        cluster.restart(1);

        assertEquals(2, cluster.execute(8, "add"));
        CounterLogic.await(() -> cluster.server(1).status(7).join().appliedIndex() >= applied);
        cluster.stop(1);
        assertTrue(Files.exists(cluster.directory(1).resolve("log.set-aside")));
    }

    @Test
    void hostThatWasMigratedToSegmentsAndUpgradedKeepsItsGroups() throws Exception {
        startWithSingleDatabase(false);
        createWithOneCommand(7, 1L);
        String data = cluster.directory(1).toString();
        cluster.stop(1);

        assertTrue(Shell.run("storage", "upgrade", data).expect(0).out().contains("now has the faster format"));
        cluster.restart(1);
        assertEquals(2, cluster.execute(7, "add"));
        cluster.stop(1);
        Shell.run("storage", "migrate", data, "--to", "segments").expect(0);

        assertEquals("segments", inspect().expect(0).json().get("logStore").asText());
        cluster.restart(1);
        assertEquals(3, cluster.execute(7, "add"));
    }

    @Test
    void verifyingAHostShowsProgressAndNamesWhatItLeavesOut() throws Exception {
        start("own", 1, true);
        createWithOneCommand(7, 1L);
        cluster.stop(1);
        AtomicLong clock = new AtomicLong();
        Shell.Outcome verified = Shell.run(
                        Shell.surroundings(new RaftSimulator(), () -> clock.addAndGet(60_000_000_000L)),
                        "storage",
                        "verify",
                        cluster.directory(1).toString())
                .expect(0);
        assertTrue(verified.err().contains("reading group 7") && verified.err().contains("reading the log"));
        assertTrue(verified.out().contains("which was not examined"), verified.out());
    }

    @Test
    void damageThatNoRebuildRepairsIsReportedAsAmnesia() throws Exception {
        start("own", 1, false);
        createWithOneCommand(7, 1L);
        cluster.execute(7, "tomorrow");
        cluster.restart(1);
        cluster.stop(1);
        // This small table has one block, and so the list of replicas is in it, too.
        cluster.flipMarkedEntry(1, ".sst");

        assertEquals("amnesia", inspect().expect(1).json().get("verdict").asText());
        CompletionException refusal = assertThrows(CompletionException.class, () -> cluster.restart(1));
        assertInstanceOf(DamagedStoreException.class, refusal.getCause());
    }

    private Shell.Outcome inspect() {
        return Shell.run("storage", "verify", cluster.directory(1).toString(), "--json");
    }

    private void assertFails(int code, String command, String text) {
        String err = run(command).expect(code).err();
        assertTrue(err.contains(text), err);
    }

    private Shell.Outcome run(String command) {
        return cluster.run(command, home);
    }
}
