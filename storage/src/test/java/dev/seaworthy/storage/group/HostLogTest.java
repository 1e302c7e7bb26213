package dev.seaworthy.storage.group;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.HostStorage.Stored;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.HostLogRebuild;
import dev.seaworthy.storage.directory.IdentityFile;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.files.DiskSpace;
import dev.seaworthy.storage.thread.StorageLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The logs of a host in real files of production's sizes. It has the catalog, an idle group and a busy one. */
@Tag("slow")
class HostLogTest {
    private static final Member SELF = new Member(1, 10);
    private static final StoreIdentity IDENTITY = new StoreIdentity(42, SELF);
    private static final ReplicaId IDLE = new ReplicaId(1, new Member(1, 1));
    private static final ReplicaId BUSY = new ReplicaId(2, new Member(1, 2));
    private static final Configuration ALONE = Configuration.ofVoters(List.of(SELF));
    private static final int MIB = 1 << 20;

    @TempDir
    Path data;

    private HostDirectory files;
    private SharedLog log;
    private long ioSeq;

    private void create(LogStoreKind kind) {
        HostDirectory.init(data, IDENTITY, ALONE, kind, (store, slots) -> SharedLog.init(store, slots, SELF, ALONE));
        open();
        log.create(IDLE, ALONE, 1);
        log.create(BUSY, ALONE, 2);
        log.commit();
        append(IDLE, 1, 3, "idle", 10);
    }

    private List<Stored> open() {
        files = HostDirectory.open(data, IDENTITY);
        log = SharedLog.open(files.store(), files.slots(), SELF, files.verdict(), MarkSync.LATER)
                .withPacks(files.packBytesMax());
        return log.openReplicas(0);
    }

    @AfterEach
    void close() {
        files.close();
    }

    private void append(ReplicaId id, long first, int count, String text, int bytes) {
        List<LogEntry> entries = LongStream.range(first, first + count)
                .mapToObj(index ->
                        new LogEntry(index, 2, EntryKind.COMMAND, 0, Arrays.copyOf(text.getBytes(ISO_8859_1), bytes)))
                .toList();
        log.write(id, new StorageBatch(++ioSeq, new HardState(2, SELF, 0, false), 0, null, entries));
        log.commit();
    }

    private void appendMebibytes(long first, int count) {
        LongStream.range(first, first + count).forEach(index -> append(BUSY, index, 1, "busy", MIB));
    }

    private static List<String> summaryOf(List<Stored> replicas) {
        return replicas.stream()
                .map(it -> it.verdict()
                        + (it.restored() == null ? "" : " " + it.restored().lastIndex()))
                .toList();
    }

    private void flip(String suffix, String text) throws IOException {
        try (Stream<Path> all = Files.walk(HostLogRebuild.logOf(data))) {
            for (Path file : all.filter(it -> it.toString().endsWith(suffix)).toList()) {
                String content = Files.readString(file, ISO_8859_1);
                Files.writeString(file, content.replace(text, "?" + text.substring(1)), ISO_8859_1);
            }
        }
    }

    /** Opens the directory as a process does, which rebuilds the log if that is due. */
    private List<String> start() {
        HostStart.Listener listener = new HostStart.Listener() {
            @Override
            public void submit(Lane lane, Runnable work, Runnable done) {
                throw new AssertionError("a start submits no work");
            }

            @Override
            public void onWarning(String warning) {}

            @Override
            public void onError(String error) {
                throw new AssertionError(error);
            }
        };
        HostStart.Opened opened = new HostStart(data, IDENTITY, "RaftHost", StorageLimits.DEFAULT, listener).run();
        files = opened.directory();
        assertFalse(opened.log().hasDamagedBlock());
        return summaryOf(opened.storage().takeReplicas());
    }

    @ParameterizedTest
    @EnumSource
    void idleGroupDoesNotKeepOldFiles(LogStoreKind kind) throws IOException {
        create(kind);
        for (long index = 1; index <= 320; index++) {
            appendMebibytes(index, 1);
            EntryId last = new EntryId(2, index);
            SnapshotMeta snapshot = new SnapshotMeta(last, 0, 0, ALONE, 0, 0, 0);
            log.write(BUSY, new StorageBatch(++ioSeq, null, 0, new LogStart(snapshot, last), List.of()));
            log.commit();
        }
        close();

        long bytes = DiskSpace.bytesBelow(HostLogRebuild.logOf(data));
        assertTrue(bytes < 120 * MIB, "bytes: " + bytes);
        assertEquals(List.of("clean 0", "clean 3", "clean 320"), summaryOf(open()));
    }

    /** Tables count twice against the free space, which would end the copying before it reaches the garbage. */
    @Test
    void fullDiskFreesARemovedGroupBehindAnIdleOneWithoutWritingTables() throws IOException {
        create(LogStoreKind.LEVELDB);
        LongStream.range(4, 64).forEach(index -> append(IDLE, index, 1, "idle", MIB));
        appendMebibytes(1, 50);
        log.remove(BUSY, 3);
        log.commit();

        for (int step = 0; step < 20; step++) {
            log.freeSpace();
            log.commit();
        }
        close();

        long bytes = DiskSpace.bytesBelow(data.resolve("log"));
        assertTrue(bytes < 85 * MIB, "bytes: " + bytes);
        try (Stream<Path> all = Files.walk(data.resolve("log"))) {
            assertEquals(
                    List.of(), all.filter(it -> it.toString().endsWith(".sst")).toList());
        }
        assertEquals(List.of("clean 0", "clean 63"), summaryOf(open()));
    }

    /** The first database has a table, because it was opened twice. The second one has none. */
    @ParameterizedTest
    @CsvSource({"5, .sst", "30, .log"})
    void damageInAnOlderDatabaseAffectsOnlyTheGroupsWithEntriesThere(int sound, String file) throws IOException {
        createWithDamage(sound, file);

        assertEquals(List.of("clean 0", "clean 3", "damaged " + sound), summaryOf(open()));

        close();
        assertEquals(List.of("clean 0", "clean 3", "clean " + sound), start());
        assertTrue(Files.exists(data.resolve("log.set-aside")));
    }

    @Test
    void damagedBatchInAnOlderDatabaseCostsOnlyTheChunkWithTheDamage() throws IOException {
        create(LogStoreKind.LEVELDB);
        appendMebibytes(1, 30);
        LogEntry beside = new LogEntry(4, 2, EntryKind.COMMAND, 0, new byte[10]);
        log.write(IDLE, new StorageBatch(++ioSeq, null, 0, null, List.of(beside)));
        append(BUSY, 31, 1, "marked", MIB);
        appendMebibytes(32, 30);
        close();
        flip(".log", "marked");

        assertEquals(List.of("clean 0", "clean 4", "damaged 30"), summaryOf(open()));
    }

    private void createWithDamage(int soundEntries, String suffix) throws IOException {
        create(LogStoreKind.LEVELDB);
        appendMebibytes(1, soundEntries);
        append(BUSY, soundEntries + 1, 1, "marked", MIB);
        appendMebibytes(soundEntries + 2, 60 - soundEntries);
        close();
        flip(suffix, "marked");
    }

    @Test
    void damagedFirstBatchOfTheNewestDatabaseIsALossOfWritesAndNoAmnesia() throws IOException {
        create(LogStoreKind.LEVELDB);
        appendMebibytes(1, 30);
        close();
        Path newest = data.resolve("log/db-000001/000003.log");
        byte[] content = Files.readAllBytes(newest);
        content[100] ^= 1;
        Files.write(newest, content);

        List<Stored> found = open();

        assertEquals(List.of("damaged 0", "damaged 3", "damaged 24"), summaryOf(found));
        assertTrue(found.stream().allMatch(it -> it.restored().hardState().recovering()));
        close();
        assertEquals(List.of("clean 0", "clean 3", "clean 24"), summaryOf(open()));
    }

    @Test
    void newestDatabaseThatIsEmptyWithoutATraceIsALossOfWrites() throws IOException {
        create(LogStoreKind.LEVELDB);
        appendMebibytes(1, 30);
        close();
        Files.write(data.resolve("log/db-000001/000003.log"), new byte[0]);

        files = HostDirectory.open(data, IDENTITY);

        assertEquals("damaged", files.verdict().word());
    }

    @Test
    void damagedBlockAmongTheRecordsCostsOnlyTheGroupsInIt() throws IOException {
        create(LogStoreKind.LEVELDB);
        for (long group = 3; group <= 600; group++) {
            Member only = new Member(1, group == 300 ? 0x6d61726b65642121L : group);
            log.create(new ReplicaId(group, new Member(1, group)), Configuration.ofVoters(List.of(only)), group);
        }
        log.commit();
        appendMebibytes(1, 1);
        close();
        open();
        close();
        flip(".sst", "marked!!");

        List<String> found = start();

        assertEquals(List.of("clean 0", "clean 3", "clean 1"), found.subList(0, 3));
        assertEquals(List.of("amnesia", "clean 0"), List.of(found.get(300), found.get(600)));
    }

    @Test
    void damageInAnOlderSegmentMakesAllGroupsRecover() throws IOException {
        create(LogStoreKind.SEGMENTS);
        append(BUSY, 1, 1, "marked", MIB);
        appendMebibytes(2, 20);
        flip(".segment", "marked");
        assertThrows(StoreException.class, () -> log.read(BUSY, 1, 1));
        close();

        assertEquals(List.of("damaged 0", "damaged 3", "damaged 0"), summaryOf(open()));
    }

    @Test
    void logWithPacksSurvivesTheUpgradeAndMigrationsBothWays() throws IOException {
        create(LogStoreKind.SEGMENTS);
        close();
        LogMigration.migrate(new LogFolder(data, LogStoreKind.LEVELDB).withFormat(4));
        Files.write(
                data.resolve("identity"),
                IdentityFile.withChecksum("seaworthy data directory\nformat 6\ncluster 42\nnode 1\ndisk 10\n"));
        open();
        append(BUSY, 1, 500, "packed", 1000);
        close();

        assertTrue(LogMigration.upgradeFormat(data));
        assertFalse(Files.exists(data.resolve("log/CURRENT")));
        assertHasFormat(8);
        assertFalse(LogMigration.upgradeFormat(data));
        assertEquals(LogStoreKind.LEVELDB, LogMigration.migrate(data, LogStoreKind.SEGMENTS));
        assertHasFormat(9);
        LogMigration.migrate(data, LogStoreKind.LEVELDB);
        assertHasFormat(8);
    }

    private void assertHasFormat(int format) throws IOException {
        assertEquals(List.of("clean 0", "clean 3", "clean 500"), summaryOf(open()));
        close();
        assertTrue(Files.readString(data.resolve("identity")).contains("format " + format));
    }

    @Test
    void damagedLogIsNotMigratedUntilTheHostHasRebuiltIt() throws IOException {
        createWithDamage(30, ".log");

        StoreException refusal =
                assertThrows(StoreException.class, () -> LogMigration.migrate(data, LogStoreKind.SEGMENTS));
        assertTrue(refusal.getMessage().contains("start the node"), refusal.getMessage());

        start();
        close();
        assertEquals(LogStoreKind.LEVELDB, LogMigration.migrate(data, LogStoreKind.SEGMENTS));
    }
}
