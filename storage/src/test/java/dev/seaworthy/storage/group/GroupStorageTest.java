package dev.seaworthy.storage.group;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.HostStorage.ReplicaStores;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.files.DiskSpace;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageLimits;
import dev.seaworthy.storage.thread.StorageWorkers;
import dev.seaworthy.storage.thread.StorageWorkers.Lane;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a host's storage on real files, with workers that run only when the test says so. */
class GroupStorageTest {
    private static final Member SELF = new Member(1, 10);
    private static final StoreIdentity IDENTITY = new StoreIdentity(42, SELF);
    private static final StorageLimits LIMITS = StorageLimits.DEFAULT.withQueueBytesMax(10_000);

    @TempDir
    Path home;

    private final Map<Lane, ArrayDeque<Runnable>> jobs = new EnumMap<>(Lane.class);
    private HostDirectory files;
    private GroupStorage storage;
    private StoreException backgroundFailure;
    private long usableBytes = 1L << 40;

    @BeforeEach
    void init() {
        Configuration none = Configuration.NONE;
        HostDirectory.init(
                home, IDENTITY, none, LogStoreKind.LEVELDB, (store, slots) -> SharedLog.init(store, slots, SELF, none));
        start();
    }

    private void start() {
        files = HostDirectory.open(home, IDENTITY);
        SharedLog log = SharedLog.open(new FailingStore(), files.slots(), SELF, files.verdict(), MarkSync.LATER);
        StorageWorkers workers = (lane, work, done) -> queueOf(lane).add(() -> {
            work.run();
            done.run();
        });
        storage = new GroupStorage(log, files.blobs(), workers, new SpaceBudget(() -> usableBytes, LIMITS), LIMITS);
    }

    @AfterEach
    void close() {
        files.close();
    }

    @Test
    void chunksThatWaitForTheDiskMakeOnlyTheirReplicaBusy() {
        ReplicaStores receiver = attach(1);
        SnapshotMeta snapshot = snapshotOf(new byte[9_000]);
        receiver.snapshots().receive(snapshot, 0, new byte[3_000]);
        assertEquals(DiskCondition.OK, receiver.condition());

        receiver.snapshots().receive(snapshot, 3_000, new byte[3_000]);
        assertEquals(DiskCondition.BUSY, receiver.condition());
        assertEquals(DiskCondition.OK, attach(2).condition());

        run(Lane.TRANSFER);
        assertEquals(DiskCondition.OK, receiver.condition());
    }

    @Test
    void snapshotIsReceivedOnlyWhileItLeavesSpaceForTheOtherReplicas() {
        SnapshotMeta snapshot = snapshotOf(new byte[9_000]);
        usableBytes = LIMITS.fullBytes() + 10_000;
        ReplicaStores first = attach(1);
        first.snapshots().receive(snapshot, 0, new byte[100]);
        ReplicaStores second = attach(2);
        second.snapshots().receive(snapshot, 0, new byte[100]);
        run(Lane.TRANSFER);
        assertEquals(1, drafts());
        usableBytes -= 2_000;
        for (DiskCondition expected : List.of(DiskCondition.OK, DiskCondition.FULL)) {
            assertEquals(expected, storage.condition(0));
            storage.flush(LIMITS.markNanos());
            run(Lane.CHECK);
        }
        assertTrue(second.snapshots().lacksSpaceFor(snapshot));
        usableBytes = LIMITS.fullBytes() / 2;
        first.snapshots().receive(snapshot, 100, new byte[100]);
        run(Lane.TRANSFER);
        assertEquals(0, drafts());
    }

    @Test
    void haltedReplicaReturnsTheSpaceOfItsIncomingSnapshot() {
        SnapshotMeta snapshot = snapshotOf(new byte[9_000]);
        usableBytes = LIMITS.fullBytes() + 10_000;
        ReplicaStores halted = attach(1);
        halted.snapshots().receive(snapshot, 0, new byte[100]);
        halted.discardIncoming();
        while (!queueOf(Lane.TRANSFER).isEmpty()) {
            run(Lane.TRANSFER);
        }
        assertEquals(0, drafts());

        attach(2).snapshots().receive(snapshot, 0, new byte[100]);
        run(Lane.TRANSFER);
        assertEquals(1, drafts());
    }

    @Test
    void snapshotOfAReplicaThatTheLogDoesNotAccountForIsSetAside() {
        new SnapshotArchive(new PrefixedBlobs(files.blobs(), new ReplicaId(7, new Member(1, 70))))
                .save(new EntryId(1, 5), 0, 0, Configuration.NONE, out -> out.write(1));
        File snapshots = home.resolve("snapshots").toFile();
        String name = snapshots.list()[0];

        files.close();
        start();

        assertEquals(List.of(name + ".set-aside"), List.of(snapshots.list()));
    }

    private int drafts() {
        return home.resolve("snapshots").toFile().list((folder, name) -> name.endsWith(".draft")).length;
    }

    @Test
    void saveWaitsForTheEarlierDropOfAnEqualSnapshot() {
        SnapshotMeta snapshot = snapshotOf(new byte[1]);
        SnapshotStore snapshots = attach(1).snapshots();

        snapshots.drop(snapshot);
        snapshots.save(snapshot.last(), 0, 0, Configuration.NONE, out -> out.write(0));

        assertEquals(0, queueOf(Lane.SAVE).size());
        run(Lane.TRANSFER);
        assertEquals(1, queueOf(Lane.SAVE).size());
    }

    @Test
    @Timeout(60)
    void fullHostGetsTheSpaceOfARemovedLogBack() throws InterruptedException {
        ReplicaId id = new ReplicaId(1, new Member(1, 1));
        LogEntry entry = new LogEntry(1, 1, EntryKind.COMMAND, new byte[8 << 20]);
        storage.create(id, Configuration.NONE, 1, created -> {});
        attach(1).log().submit(new StorageBatch(1, new HardState(1, null, 0, false), 0, null, List.of(entry)));
        storage.flush(0);
        run(Lane.LOG);
        assertTrue(logBytes() > 8 << 20);
        usableBytes = 1 << 20;
        storage.remove(id, 2, () -> {});
        for (long now = 0; logBytes() > 1 << 20; now += LIMITS.pollNanos()) {
            storage.flush(now);
            run(Lane.CHECK);
            run(Lane.LOG);
            Thread.sleep(10);
        }
    }

    private long logBytes() {
        return DiskSpace.bytesBelow(home.resolve("log"));
    }

    @Test
    void idleHostNoticesAFullDiskOnWhichOnlyTheCatalogGoesOn() {
        usableBytes = 1 << 20;
        storage.flush(LIMITS.markNanos());
        run(Lane.CHECK);
        assertEquals(DiskCondition.FULL, attach(1).condition());
        assertEquals(
                DiskCondition.OK,
                storage.attach(new ReplicaId(0, SELF), input -> {}).condition());
    }

    @Test
    void snapshotOfAStateOnDiskIsRestoredWithoutOpeningAFile() throws IOException {
        byte[] content = {'D', 0, 0, 0, 0, 0, 0, 0, 5};
        SnapshotMeta snapshot = snapshotOf(content);
        ReplicaStores receiver = attach(1);
        receiver.snapshots().receive(snapshot, 0, content);
        receiver.snapshots().finish(snapshot);
        run(Lane.TRANSFER);
        files.blobs().close();

        assertArrayEquals(content, receiver.snapshots().open(snapshot).readAllBytes());
    }

    @Test
    void failureInTheBackgroundIsReportedWhileAWriteIsBlocked() {
        storage.recordVersion(1, () -> {});
        storage.flush(0);
        storage.flush(LIMITS.stalledNanos() + 1);
        run(Lane.CHECK);
        assertNull(storage.failure());

        backgroundFailure = new StoreException("a table cannot be written");
        storage.flush(LIMITS.stalledNanos() + 1 + LIMITS.pollNanos());
        run(Lane.CHECK);

        assertTrue(String.valueOf(storage.failure()).contains("a table cannot be written"), storage.failure());
    }

    private ReplicaStores attach(long groupId) {
        return storage.attach(new ReplicaId(groupId, new Member(SELF.nodeId(), groupId)), input -> {});
    }

    private SnapshotMeta snapshotOf(byte[] content) {
        return new SnapshotArchive(files.blobs())
                .save(new EntryId(1, 5), 0, 0, Configuration.NONE, out -> out.write(content));
    }

    private ArrayDeque<Runnable> queueOf(Lane lane) {
        return jobs.computeIfAbsent(lane, key -> new ArrayDeque<>());
    }

    private void run(Lane lane) {
        while (!queueOf(lane).isEmpty()) {
            queueOf(lane).remove().run();
        }
    }

    /** The real store, with a failure of its background work that the test can set. */
    private final class FailingStore implements OrderedStore {
        @Override
        public void write(WriteBatch batch, boolean sync) {
            files.store().write(batch, sync);
        }

        @Override
        public byte[] get(byte[] key) {
            return files.store().get(key);
        }

        @Override
        public void scan(byte[] from, byte[] to, Visitor visitor) {
            files.store().scan(from, to, visitor);
        }

        @Override
        public StoreException failure() {
            return backgroundFailure == null ? files.store().failure() : backgroundFailure;
        }

        @Override
        public void reclaimSpace() {
            files.store().reclaimSpace();
        }

        @Override
        public void close() {}
    }
}
