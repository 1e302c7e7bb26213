package dev.seaworthy.cli.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.Inspection;
import dev.seaworthy.storage.directory.Inspector;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code seaworthy recover} on data that the test writes; no node runs. */
@Tag("e2e")
class RecoverCommandTest {
    private static final String PEERS = "1=127.0.0.1:1,2=127.0.0.1:2,3=127.0.0.1:3";
    private static final String CLIENTS = "1=127.0.0.1:4,2=127.0.0.1:5,3=127.0.0.1:6";

    @TempDir
    Path home;

    private Path data;
    private String config;
    private StoreIdentity before;

    @BeforeEach
    void writeThreeKeys() {
        ClusterInitializer.create(
                home,
                7,
                AddressMap.parse(PEERS),
                AddressMap.parse(CLIENTS),
                (directory, cluster, self, initial) ->
                        RaftNode.format(directory, cluster, self, initial, LogStoreKind.SEGMENTS));
        Path node = ClusterInitializer.nodeFolder(home, 1);
        data = node.resolve("data");
        config = node.resolve(NodeConfigFile.NAME).toString();
        RuntimeMarker.claim(data, RuntimeMarker.SERVER);
        before = DataDirectory.identityOf(data);
        try (DataDirectory directory = DataDirectory.open(data, before)) {
            for (int index = 1; index <= 3; index++) {
                byte[] put = KvCodec.encode(new Put(("key-" + index).getBytes(UTF_8), new byte[] {'v'}, false));
                List<LogEntry> entries = List.of(new LogEntry(index, 3, EntryKind.COMMAND, put));
                directory.log().write(new StorageBatch(index, new HardState(3, null, 0, false), 0, null, entries));
            }
        }
    }

    /** Segments may have been chosen because LevelDB's native library does not run on the machine. */
    @Test
    void aLogInSegmentsIsRecoveredIntoSegmentsWithoutLevelDb() throws IOException {
        Shell.Outcome recovered = recover("--keep-numbers").expect(0);

        assertTrue(recovered.out().contains("with 3 keys at revision 4"), recovered::out);
        assertNotEquals(before.clusterId(), DataDirectory.identityOf(data).clusterId());
        assertEquals(LogStoreKind.SEGMENTS, DataDirectory.logStoreOf(data));
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        assertEquals(3, MemberData.replay(data, state).term());
        assertEquals(3, state.store().size());
        try (Stream<Path> files = Files.walk(home)) {
            assertEquals(
                    List.of(),
                    files.filter(it -> it.endsWith("CURRENT") || it.endsWith("native"))
                            .toList());
        }
    }

    @Test
    void folderWithTheNameOfTheNewDataIsKept() throws IOException {
        Files.writeString(
                Files.createDirectory(data.resolveSibling("data-recovered")).resolve("mine"), "text");
        recover().expect(0);
        assertEquals("text", Files.readString(data.resolveSibling("data-recovered.set-aside/mine")));
    }

    @Test
    void aDamagedLogIsLeftAloneUntilItsLossIsAccepted() throws IOException {
        damageTheSecondKey();
        Inspection damaged = Inspector.inspect(data);

        Shell.Outcome refused = recover().expect(2);

        assertTrue(refused.err().contains("entry 1, and may have lost"), refused::err);
        assertTrue(refused.err().contains("--accept-damage"), refused::err);
        assertEquals(damaged, Inspector.inspect(data));
        Shell.Outcome recovered = recover("--accept-damage").expect(0);
        assertTrue(recovered.out().contains("with 1 key at"), recovered::out);
        assertEquals(damaged, Inspector.inspect(data.resolveSibling("data-before-recovery")));
    }

    @Test
    void backupOfAStoppedMemberWritesNothingToItsDirectory() throws IOException {
        Path draft = Files.createFile(data.resolve("initialising"));

        saveBackup().expect(0);

        assertTrue(Files.exists(draft), "opening the directory deletes this");
    }

    @Test
    void backupOfADirectoryWithNothingIntactSaysSo() throws IOException {
        Directories.delete(data.resolve("segments"));

        String error = saveBackup().expect(2).err();

        assertTrue(error.contains("'segments' is missing") && error.contains(new Remedy.UseOtherCopy().text()), error);
    }

    @Test
    void nodeWithPeersNamesTheRemedyForABackupInItsDirectory() throws IOException {
        saveBackup().expect(0);
        Directories.delete(data);
        Shell.run("snapshot", "restore", home + "/backup", "--data-dir=" + data).expect(0);

        String error = Shell.run("node", "--config", config, "--plaintext-anywhere")
                .expect(2)
                .err();

        assertTrue(error.contains("snapshot restore --dir"), error);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a sparse file")
    void acceptingDamageNeedsNoSpaceForACopyOfTheLog() throws IOException {
        try (RandomAccessFile sparse =
                new RandomAccessFile(data.resolve("segments/large").toFile(), "rw")) {
            sparse.setLength(8L << 40);
        }
        assertTrue(recover().expect(2).err().contains("takes a copy of its log"));
        assertTrue(recover("--accept-damage").expect(0).out().contains("with 3 keys"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void configurationFileBesideEtcdsFlagsIsLeftAsItIs(boolean isNamed) throws IOException {
        Files.writeString(Path.of(config), "data=data\nsnapshot-entries=100\n");

        Shell.run(
                        "recover",
                        "--force-new-cluster",
                        isNamed ? "--config=" + config : "--data=" + data,
                        "--confirm",
                        RecoverCommand.CONFIRMATION)
                .expect(0);

        assertNotEquals(before, DataDirectory.identityOf(data));
        assertEquals("data=data\nsnapshot-entries=100\n", Files.readString(Path.of(config)));
    }

    private Shell.Outcome saveBackup() {
        return Shell.run("snapshot", "save", home + "/backup", "--allow-stale", "--data=" + data);
    }

    @Test
    void lossThatAnEarlierStartCleanedUpStillCounts() throws IOException {
        damageTheSecondKey();
        DataDirectory.open(data, before).close();

        Shell.Outcome refused = recover().expect(2);

        assertTrue(refused.err().contains("an earlier start found"), refused::err);
        assertEquals(before, DataDirectory.identityOf(data));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
    void aLogThatWasMovedToAnotherDiskIsInspectedThere() throws IOException {
        damageTheSecondKey();
        Path log = data.resolve("segments");
        Files.createSymbolicLink(log, Files.move(log, home.resolve("elsewhere")));

        Shell.Outcome refused = recover().expect(2);

        assertTrue(refused.err().contains("entry 1, and may have lost"), refused::err);
    }

    @Test
    void theRevisionCanBeBumpedAsInARestore() {
        long beyondTheClock = 1L << 55;

        Shell.Outcome recovered = recover("--bump-revision", "" + beyondTheClock, "--mark-compacted")
                .expect(0);

        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        var _ = MemberData.replay(data, state);
        long revision = state.store().compactedRevision();
        assertTrue(revision >= 4 + beyondTheClock);
        assertTrue(recovered.out().contains("with 3 keys at revision " + revision), recovered::out);
    }

    @Test
    void recoveryShowsItsProgress() {
        Shell.Outcome recovered = Shell.runSlowly(
                        "recover", "--force-new-cluster", "--config", config, "--confirm", RecoverCommand.CONFIRMATION)
                .expect(0);

        assertEquals(List.of("replaying the log", "writing the data of node 1"), recovered.progressSteps());
    }

    @Test
    void memberThatHasNeverRunIsNotRecovered(@TempDir Path fresh) {
        Shell.run("init", "--dir", fresh.toString(), "--peers", "1=127.0.0.1:2380", "--clients", "1=127.0.0.1:2379")
                .expect(0);
        config = fresh.resolve("node-1/node.properties").toString();

        Shell.Outcome refused = recover().expect(2);

        assertTrue(refused.err().contains("it has no entries"), refused::err);
    }

    private void damageTheSecondKey() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, ISO_8859_1);
                Files.writeString(file, content.replace("key-2", "key-?"), ISO_8859_1);
            }
        }
    }

    private Shell.Outcome recover(String... more) {
        Stream<String> always = Stream.of(
                "recover", "--force-new-cluster", "--config", config, "--confirm", RecoverCommand.CONFIRMATION);
        return Shell.run(Stream.concat(always, Stream.of(more)).toArray(String[]::new));
    }
}
