package dev.seaworthy.storage.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.HostStorage.Stored;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.HostLogRebuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host whose LevelDB fails some reads, as it does if they pass through a damaged block. */
class DamagedBlockTest {
    private static final Member SELF = new Member(1, 10);
    private static final StoreIdentity IDENTITY = new StoreIdentity(42, SELF);
    private static final HardState VOTE = new HardState(2, SELF, 0, false);
    private static final int ENTRIES = 20;

    @TempDir
    Path data;

    private HostDirectory files;
    private Predicate<byte[]> failsScanFrom = key -> false;
    private Predicate<byte[]> failsGet = key -> false;

    @BeforeEach
    void fillTheCatalog() {
        Configuration hosts = Configuration.ofVoters(List.of(SELF, new Member(2, 20)));
        HostDirectory.init(
                data,
                IDENTITY,
                hosts,
                LogStoreKind.LEVELDB,
                (store, slots) -> SharedLog.init(store, slots, SELF, hosts));
        files = HostDirectory.open(data, IDENTITY);
        SharedLog log = open(files.store());
        log.openReplicas(0);
        fill(log, new ReplicaId(0, SELF));
    }

    private static void fill(SharedLog log, ReplicaId id) {
        for (int index = 1; index <= ENTRIES; index++) {
            LogEntry entry = new LogEntry(index, 2, EntryKind.NOOP, new byte[0]);
            log.write(id, new StorageBatch(index, VOTE, 0, null, List.of(entry)));
            log.commit();
        }
    }

    @AfterEach
    void close() {
        files.close();
    }

    @Test
    void catalogIsReplacedAlthoughItsKeysCannotBeScanned() {
        failsScanFrom = key -> key[0] == 'G' || key[0] == 'S';

        new StoppedHost(open(new DamagedStore()), files.blobs())
                .replaceCatalog(new GroupCatalog(changed -> {}), 0, Configuration.ofVoters(List.of(SELF)));

        assertClean(ENTRIES + 1, open(files.store()).openReplicas(0).get(0));
        assertClean(ENTRIES + 1, rebuiltCatalog());
    }

    @Test
    void replacedCatalogKeepsItsIncarnation() {
        SharedLog log = open(files.store());
        log.openReplicas(0);
        log.write(new ReplicaId(0, SELF), new StorageBatch(1, new HardState(2, SELF, 5, true), 0, null, List.of()));
        log.commit();

        new StoppedHost(open(files.store()), files.blobs())
                .replaceCatalog(new GroupCatalog(changed -> {}), 0, Configuration.ofVoters(List.of(SELF)));

        HardState state = open(files.store()).openReplicas(0).get(0).restored().hardState();
        assertEquals(5, state.incarnation());
        assertFalse(state.recovering());
    }

    @Test
    void damageAmongObsoleteHeadersOfTheJournalCostsNothing() {
        failsScanFrom = key -> key[0] == 'J';

        assertTrue(open(new DamagedStore()).hasDamagedBlock());
        assertClean(ENTRIES, rebuiltCatalog());
    }

    @Test
    void rebuildKeepsACatalogThatHasOneCopyOfItsVote() {
        failsGet = key -> key[0] == 'S' && key[key.length - 1] == 'h';

        Stored catalog = rebuiltCatalog();

        assertClean(ENTRIES, catalog);
        assertEquals(VOTE, catalog.restored().hardState());
    }

    @ParameterizedTest
    @ValueSource(chars = {'H', 'h', 'M', 'm'})
    void rebuildKeepsAGroupThatLacksOnlyOneSlot(char slot) {
        ReplicaId id = new ReplicaId(7, SELF);
        SharedLog log = open(files.store());
        log.openReplicas(0);
        log.create(id, Configuration.ofVoters(List.of(SELF)), 1);
        fill(log, id);
        failsGet = key -> key[0] == 'S' && key[key.length - 1] == slot;

        Stored group = rebuiltReplicas().get(1);

        assertClean(ENTRIES, group);
        assertEquals(VOTE, group.restored().hardState());
    }

    @Test
    void batchThatLacksAFileDescriptorToReadAnEntryCanBeRepeated() {
        SharedLog log = open(new DamagedStore());
        log.openReplicas(0);
        ReplicaId catalog = new ReplicaId(0, SELF);
        StorageBatch truncation = new StorageBatch(1, null, ENTRIES, null, List.of());
        failsGet = key -> {
            throw new ShortageException("a file cannot be opened", "Too many open files");
        };
        assertThrows(ShortageException.class, () -> log.write(catalog, truncation));

        failsGet = key -> false;
        log.write(catalog, truncation);
        log.commit();

        assertClean(ENTRIES - 1, open(files.store()).openReplicas(0).get(0));
    }

    @Test
    void copyOfAKilledRebuildIsDeletedBeforeTheLogNeedsItsSpace() throws IOException {
        files.close();
        HostLogRebuild.request(data);
        Files.createFile(Files.createDirectory(data.resolve("log.rebuilt")).resolve("000003.log"));

        files = HostDirectory.open(data, IDENTITY);

        assertFalse(Files.exists(data.resolve("log.rebuilt")));
        assertTrue(HostLogRebuild.isRequested(data));
    }

    @Test
    void rebuildThatLacksSpaceIsReportedInsteadOfTheAdviceToWipe() {
        FullDisk disk = new FullDisk();

        StoreException refusal = assertThrows(StoreException.class, () -> RebuildPolicy.open(disk, disk));

        assertSame(disk.full, refusal.getCause());
        assertTrue(refusal.getMessage().contains("Keep the directory"), refusal.getMessage());
    }

    private static void assertClean(long lastIndex, Stored replica) {
        assertEquals("clean", replica.verdict(), replica.evidence());
        assertEquals(lastIndex, replica.restored().lastIndex());
    }

    private SharedLog open(OrderedStore store) {
        return SharedLog.open(store, files.slots(), SELF, files.verdict(), MarkSync.LATER)
                .withPacks(files.packBytesMax());
    }

    private Stored rebuiltCatalog() {
        return rebuiltReplicas().get(0);
    }

    private List<Stored> rebuiltReplicas() {
        HostLogRebuild.request(data);
        HostLogRebuild.run(
                data,
                files.store(),
                target -> LogSalvage.copy(new DamagedStore(), files.slots(), SELF, files.packBytesMax(), target));
        files.close();
        files = HostDirectory.open(data, IDENTITY);
        return open(files.store()).openReplicas(0);
    }

    private DamagedStoreException damage() {
        return new DamagedStoreException(data, DamagedStoreException.WHOLE_FILE, "block checksum mismatch", null);
    }

    private final class DamagedStore implements OrderedStore {
        @Override
        public void write(WriteBatch batch, boolean sync) {
            files.store().write(batch, sync);
        }

        @Override
        public byte[] get(byte[] key) {
            if (failsGet.test(key)) {
                throw damage();
            }
            return files.store().get(key);
        }

        @Override
        public void scan(byte[] from, byte[] to, Visitor visitor) {
            if (failsScanFrom.test(from)) {
                throw damage();
            }
            files.store().scan(from, to, visitor);
        }

        @Override
        public void close() {}
    }

    /** A compaction has met the block, so the store takes no writes. */
    private final class FullDisk implements RebuildPolicy.Disk<SharedLog>, RebuildPolicy.Request {
        private final DiskFullException full = new DiskFullException(data, 1, 2);

        @Override
        public SharedLog open() {
            throw damage();
        }

        @Override
        public SharedLog logOf(SharedLog opened) {
            return opened;
        }

        @Override
        public void close(SharedLog opened) {}

        @Override
        public void rebuild() {
            throw full;
        }

        @Override
        public void onRebuildFailed(StoreException failure) {}

        @Override
        public boolean isSet() {
            return true;
        }

        @Override
        public void set() {}
    }
}
