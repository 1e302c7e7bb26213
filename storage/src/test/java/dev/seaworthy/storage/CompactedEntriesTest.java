package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.directory.Inspector;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.repair.Salvage;
import dev.seaworthy.storage.thread.ReplicaStorage;
import dev.seaworthy.storage.thread.StorageLimits;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries that a snapshot covers, but that no later batch has deleted yet. */
@Timeout(60)
class CompactedEntriesTest {
    private static final StoreIdentity IDENTITY = new StoreIdentity(77, new Member(1, 11));
    private static final int ENTRIES = 2_000;
    private static final int ENTRY_BYTES = 4_096;

    @TempDir
    Path data;

    private LevelDbOptions levelDb = LevelDbOptions.DEFAULT;

    private DataDirectory open() {
        return DataDirectory.open(data, IDENTITY, MarkSync.LATER, levelDb, new SegmentOptions(1 << 20, 0, 0));
    }

    private static void fill(DataDirectory directory) {
        fill(directory, 1);
    }

    private static void fill(DataDirectory directory, int firstIndex) {
        for (int first = firstIndex; first < firstIndex + ENTRIES; first += 100) {
            List<LogEntry> entries = LongStream.range(first, first + 100)
                    .mapToObj(index -> new LogEntry(index, 1, EntryKind.COMMAND, new byte[ENTRY_BYTES]))
                    .toList();
            directory.log().write(new StorageBatch(first, new HardState(1, null, 0, false), 0, null, entries));
        }
    }

    @Test
    void sidesOfASplitBrainAreNotReadTogether(@TempDir Path other) {
        fillAndCompact(LogStoreKind.SEGMENTS);
        DataDirectory.init(other, IDENTITY, LogModel.CONFIGURATION, LogStoreKind.SEGMENTS);
        try (DataDirectory halted = DataDirectory.open(other, IDENTITY)) {
            HardState verdict = new HardState(1, null, 0, false, HaltCode.SPLIT_BRAIN);
            halted.log().write(new StorageBatch(1, verdict, 0, null, List.of()));
        }

        for (List<Path> sides : List.of(List.of(data, other), List.of(other, data))) {
            try (Salvage both = Salvage.ofStopped(sides.get(0), sides.subList(1, 2))) {
                String refusal =
                        assertThrows(StoreException.class, both::ofMember).getMessage();
                assertTrue(refusal.contains("split brain"), refusal);
            }
        }
    }

    private static void compact(DataDirectory directory, long lastIndex) {
        EntryId last = new EntryId(1, lastIndex);
        SnapshotMeta snapshot = directory.snapshots().save(last, 0, 0, LogModel.CONFIGURATION, out -> out.write(1));
        directory.log().write(new StorageBatch(2 * ENTRIES + 1, null, 0, new LogStart(snapshot, last), List.of()));
    }

    private void fillAndCompact(LogStoreKind kind) {
        DataDirectory.init(data, IDENTITY, LogModel.CONFIGURATION, kind);
        try (DataDirectory directory = open()) {
            fill(directory);
        }
        // Opening again moves the entries from LevelDB's log file into a table.
        try (DataDirectory directory = open()) {
            compact(directory, ENTRIES - 1);
        }
    }

    /** Database 1 is closed, and begins with a batch without entries, followed by the entries from 801 to 1,600. */
    private DataDirectory openWithClosedDatabases() {
        levelDb = new LevelDbOptions(4 << 20, levelDb.blockBytes(), 0);
        DataDirectory.init(data, IDENTITY, LogModel.CONFIGURATION, LogStoreKind.LEVELDB);
        DataDirectory directory = open();
        fill(directory);
        return directory;
    }

    private void flipBitInClosedDatabase(int offset) throws IOException {
        flipBit(data.resolve("log/db-000001/000003.log"), size -> offset);
    }

    private Stream<File> files(LogStoreKind kind) {
        return Stream.of(Layout.logIn(data, kind).toFile().listFiles());
    }

    private void flipBit(String suffix, LongUnaryOperator offsetOfSize) throws IOException {
        Path file = files(LogStoreKind.LEVELDB)
                .filter(it -> it.getName().endsWith(suffix))
                .max(Comparator.comparingLong(File::length))
                .orElseThrow()
                .toPath();
        flipBit(file, offsetOfSize);
    }

    private static void flipBit(Path file, LongUnaryOperator offsetOfSize) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[(int) offsetOfSize.applyAsLong(bytes.length)] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void verificationReportsTheirDamage() throws IOException {
        fillAndCompact(LogStoreKind.LEVELDB);
        assertFalse(Inspector.verify(data).isDamaged());
        flipBit(".sst", size -> size / 2);
        assertTrue(Inspector.verify(data).isDamaged());
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {0, 4, 20, 32_768 + 6, 100_000})
    void theirDamageInAClosedDatabaseIsReportedButCostsNoOtherEntry(int offset) throws IOException {
        try (DataDirectory directory = openWithClosedDatabases()) {
            flipBitInClosedDatabase(offset);
            compact(directory, 1_000);
            assertEquals(1_000, directory.log().read(1, ENTRIES).size());
        }
        Verdict.Damaged damage =
                assertInstanceOf(Verdict.Damaged.class, Inspector.verify(data).verdict());
        assertTrue(damage.why().startsWith(Path.of("log/db-000001/000003.log") + " is damaged at"), damage.why());
        assertFalse(Inspector.inspect(data).isDamaged());
        try (DataDirectory directory = open()) {
            assertEquals(new Verdict.Clean(), directory.verdict());
            assertEquals(1_000, directory.log().read(1, ENTRIES).size());
        }
    }

    @Test
    void verificationReadsAClosedDatabaseThatHasOnlyThem() throws IOException {
        try (DataDirectory directory = openWithClosedDatabases()) {
            compact(directory, ENTRIES - 1);
        }
        assertEquals(new Verdict.Clean(), Inspector.verify(data).verdict());
        flipBitInClosedDatabase(100_000);
        assertTrue(Inspector.verify(data).isDamaged());
    }

    @Test
    void damageAfterThemInAClosedDatabaseIsDetected() throws IOException {
        try (DataDirectory directory = openWithClosedDatabases()) {
            flipBitInClosedDatabase(250 * ENTRY_BYTES);
            compact(directory, 900);
            assertThrows(StoreException.class, () -> directory.log().read(1, ENTRIES));
        }
        assertTrue(Inspector.verify(data).isDamaged());
        try (DataDirectory directory = open()) {
            assertInstanceOf(Verdict.Damaged.class, directory.verdict());
            assertEquals(100, directory.log().read(1, ENTRIES).size());
        }
        String afterTheCut = Inspector.verify(data).verdict().toString();
        assertTrue(afterTheCut.contains("may have lost entries"), afterTheCut);
    }

    /**
     * The block has deleted entries, through which a scan of the other records runs on. Later entries are in LevelDB's
     * log file, so opening a copy of it begins a compaction.
     */
    private void damageThemInATable(boolean rotates) throws IOException {
        DataDirectory.init(
                data, IDENTITY, LogModel.CONFIGURATION, rotates ? LogStoreKind.LEVELDB : LogStoreKind.SEGMENTS);
        if (!rotates) {
            LogMigration.migrate(new LogFolder(data, LogStoreKind.LEVELDB).withFormat(1));
        }
        try (DataDirectory directory = open()) {
            fill(directory);
        }
        try (DataDirectory directory = open()) {
            fill(directory, ENTRIES + 1);
            compact(directory, ENTRIES + 500);
        }
        flipBit(".sst", size -> size / 40);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theirDamageInATableDoesNotPreventARecovery(boolean rotates) throws IOException {
        damageThemInATable(rotates);

        assertTrue(Inspector.verify(data).isDamaged());
        try (Salvage salvage = Salvage.ofStopped(data)) {
            List<LogEntry> kept = new ArrayList<>();
            salvage.ofMember().log().forEachBatch(kept::addAll);
            assertEquals(ENTRIES - 500, kept.size());
        }
    }

    @Tag("slow")
    @Test
    void rotatingLogGoesOnAfterTheirDamageInATable() throws IOException {
        damageThemInATable(/* rotates= */ true);

        try (DataDirectory directory = open()) {
            fill(directory, 2 * ENTRIES + 1);
            assertEquals(2 * ENTRIES - 500, directory.log().read(1, 3 * ENTRIES).size());
        }
        assertEquals(new Verdict.Clean(), Inspector.inspect(data).verdict());
    }

    @Test
    void snapshotIsSetAsideIfTheLogHasLostItsRecord() throws IOException {
        fillAndCompact(LogStoreKind.LEVELDB);
        File snapshots = data.resolve("snapshots").toFile();
        String name = snapshots.list()[0];
        flipBit(".log", size -> 20);
        open().close();
        open().close();
        assertEquals(List.of(name + ".set-aside"), List.of(snapshots.list()));
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void fullDiskGetsTheirSpaceBack(LogStoreKind kind) throws InterruptedException {
        fillAndCompact(kind);
        StorageLimits alwaysFull = StorageLimits.DEFAULT.withSpace(1L << 60, 1L << 60);
        try (ReplicaStorage storage = new ReplicaStorage(open(), input -> {}, alwaysFull)) {
            assertEquals(DiskCondition.FULL, storage.statistics().condition());
            while (files(kind).mapToLong(File::length).sum() > ENTRIES * ENTRY_BYTES / 3) {
                Thread.sleep(10);
            }
        }
        try (DataDirectory directory = open()) {
            assertEquals(new Verdict.Clean(), directory.verdict());
            assertEquals(1, directory.log().read(1, ENTRIES).size());
        }
    }
}
