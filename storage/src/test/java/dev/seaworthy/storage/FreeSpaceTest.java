package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.FileOwner;
import dev.seaworthy.storage.leveldb.FreeSpaceGuard;
import dev.seaworthy.storage.thread.ReplicaStorage;
import dev.seaworthy.storage.thread.StorageLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reported space is exactly what is not refused, and a replica keeps more space than it can have in flight. */
class FreeSpaceTest {
    private static final int MIB = 1 << 20;
    private static final LevelDbOptions OPTIONS = new LevelDbOptions(MIB, 4096, 3 * MIB);

    @TempDir
    private Path root;

    @Test
    void reportedFreeSpaceMatchesTheRefusalThreshold() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(root.resolve("disk"), "size=16m")) {
            Path log = Files.createDirectory(disk.directory().resolve("log"));
            FreeSpaceGuard space = new FreeSpaceGuard(log, OPTIONS);
            long left = space.leftBytes();
            // The difference is two write buffers, the reserve, and less than another buffer for the ends of files.
            assertTrue(left > 10 * MIB && left <= 11 * MIB, "left " + left);
            assertRefusesAbove(left, space);
            Files.write(disk.directory().resolve("other"), new byte[MIB]);
            assertEquals(left - MIB, space.leftBytes());
            Files.write(log.resolve("000005.sst"), new byte[2 * MIB]);
            assertEquals(left - 5 * MIB, space.leftBytes(), "a table takes its room, and as much to be compacted");
            assertRefusesAbove(left - 5 * MIB, space);
            Files.write(disk.directory().resolve("more"), new byte[7 * MIB]);
            assertTrue(space.leftBytes() < 0);
            assertThrows(DiskFullException.class, () -> space.require(0));
        }
    }

    @Test
    void batchOfDeletionsNeedsSpaceForItsKeys() {
        assertTrue(FreeSpaceGuard.sizeOf(new WriteBatch().delete(new byte[100])) > 100);
    }

    private static void assertRefusesAbove(long left, FreeSpaceGuard space) {
        space.require(left);
        DiskFullException full = assertThrows(DiskFullException.class, () -> space.require(left + 1));
        assertEquals(full.usableBytes() + 1, full.neededBytes());
    }

    @Test
    void diskIsReportedAsFullByTheSpaceLeftAboveTheStoresOwnNeeds() throws Exception {
        // The store needs 80 MiB plus the size of its tables, of which there are none. Full is less than 256 MiB more.
        assertEquals(DiskCondition.OK, conditionOf("size=345m"));
        assertEquals(DiskCondition.FULL, conditionOf("size=330m"));
    }

    @Test
    void upgradeWithoutSpaceForACopyKeepsTheOldDatabaseAndCanBeRepeated() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(root.resolve("disk"), "size=160m")) {
            Path data = disk.directory().resolve("data");
            StoreIdentity identity = new StoreIdentity(1, LogModel.member(1));
            DataDirectory.init(data, identity, LogModel.CONFIGURATION, LogStoreKind.SEGMENTS);
            LogMigration.migrate(new LogFolder(data, LogStoreKind.LEVELDB).withFormat(1));
            Path other = Files.write(disk.directory().resolve("other"), new byte[40 * MIB]);

            assertTrue(LogMigration.upgradeFormat(data));
            assertTrue(LogMigration.hasFirstDatabase(data));
            DataDirectory.open(data, identity).close();

            Files.delete(other);
            assertFalse(LogMigration.upgradeFormat(data));
            assertFalse(LogMigration.hasFirstDatabase(data));
        }
    }

    @Test
    void upgradeByRootKeepsTheOwnerOfALogOnAnotherDisk() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(root.resolve("disk"), "size=400m")) {
            Path data = root.resolve("data");
            StoreIdentity identity = new StoreIdentity(1, LogModel.member(1));
            DataDirectory.init(data, identity, LogModel.CONFIGURATION);
            Path log = disk.directory().resolve("log");
            Directories.copy(data.resolve("log"), log, file -> true);
            Directories.delete(data.resolve("log"));
            Files.createSymbolicLink(data.resolve("log"), log);
            FileOwner node = new FileOwner(
                    root.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"),
                    FileOwner.of(data).group());
            node.give(data);
            node.give(log);

            LogMigration.upgradeFormat(data);

            assertEquals(node, FileOwner.of(log.resolve("db-000003")));
        }
    }

    private DiskCondition conditionOf(String size) throws IOException {
        try (SmallDisk disk = SmallDisk.mount(root.resolve(size), size)) {
            Path data = disk.directory().resolve("data");
            StoreIdentity identity = new StoreIdentity(1, LogModel.member(1));
            DataDirectory.init(data, identity, LogModel.CONFIGURATION);
            DataDirectory opened = DataDirectory.open(data, identity);
            try (ReplicaStorage storage = new ReplicaStorage(opened, told -> {}, StorageLimits.DEFAULT)) {
                return storage.statistics().condition();
            }
        }
    }

    @Test
    void queuedWritesFitBetweenTheTwoThresholds() {
        StorageLimits limits = StorageLimits.DEFAULT;
        long buffers = 2L * LevelDbOptions.DEFAULT.writeBufferBytes();
        // Every queued byte counts twice: once when it is written, and once more when a compaction copies its table.
        assertTrue(limits.fullBytes() >= 2 * limits.queueBytesMax() + buffers);
    }
}
