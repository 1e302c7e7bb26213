package dev.seaworthy.storage.thread;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.FileBlobStore;
import dev.seaworthy.storage.files.FileSlotStore;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the threads with a disk that the test controls. No test waits for time to pass. */
@Timeout(120)
class ReplicaStorageTest {
    private static final long UNREADABLE = -1;
    private static final long SECOND = 1_000_000_000L;
    static final Configuration CONFIGURATION = Configuration.ofVoters(List.of(new Member(1, 1)));
    /** The disk is never slow; it is busy with more than 4 batches, and full below 1,000 bytes until 2,000 are free. */
    static final StorageLimits LIMITS =
            new StorageLimits(1 << 20, 4, 1 << 20, 3600 * SECOND, 3600 * SECOND, 1000, 2000, 1_000_000, 1, 60 * SECOND);

    @TempDir
    Path directory;

    private final GatedStore store = new GatedStore();
    private final RecordedCompletions heard = new RecordedCompletions();
    private final AtomicLong space = new AtomicLong(Long.MAX_VALUE);
    private DurableLogStore log;
    private FullBlobs blobs;
    private ReplicaStorage storage;

    private final List<SlotStore> openedSlots = new ArrayList<>();

    @BeforeEach
    void start() {
        start(LIMITS);
    }

    private void start(StorageLimits limits) {
        if (storage == null) {
            try (SlotStore slots = FileSlotStore.create(directory)) {
                DurableLogStore.init(store, slots, CONFIGURATION);
            }
            blobs = new FullBlobs(FileBlobStore.create(directory.resolve("snapshots")));
        } else {
            storage.close();
            blobs = new FullBlobs(FileBlobStore.open(directory.resolve("snapshots")));
        }
        log = open();
        storage = new ReplicaStorage(log, new SnapshotArchive(blobs), heard, this::usableBytes, limits);
        store.forget();
    }

    private DurableLogStore open() {
        SlotStore slots = FileSlotStore.open(directory);
        openedSlots.add(slots);
        return DurableLogStore.open(new NonClosingStore(store), slots);
    }

    @AfterEach
    void stop() {
        store.full(false);
        store.letAll();
        storage.close();
        openedSlots.forEach(SlotStore::close);
    }

    @Test
    void batchesThatArriveDuringASyncShareTheNextOne() throws InterruptedException {
        store.shut();
        submit(1);
        store.awaitBegun();
        submit(2, 3, 4);
        store.letAll();
        heard.expect("persisted 1", "persisted 4");
        assertEquals(2, store.begun());
        storage.read(1, 9);
        heard.expect("read 1 to 4");
        StorageStatistics statistics = storage.statistics();
        assertEquals(4, statistics.batchesWritten());
        assertEquals(2, statistics.syncs());
        assertEquals(3, statistics.largestGroup());
        assertEquals(0, statistics.queuedBatches());
        assertEquals(0, statistics.queuedBytes());
    }

    @Test
    void restoredLogIsNotRetainedInMemory() {
        assertThrows(IllegalStateException.class, log::restored);
    }

    /** LevelDB blocks a write indefinitely if it cannot write a table. */
    @Tag("slow")
    @Test
    void aFailureInTheBackgroundIsReportedAndClosingDoesNotWaitForABlockedWrite() throws InterruptedException {
        store.shut();
        submit(1);
        store.awaitBegun();
        store.failHidden(new StoreException("no table could be written"));
        heard.expect("FAILED");
        String evidence = heard.next();
        assertTrue(evidence.contains("no table could be written"), evidence);
        assertThrows(StoreException.class, storage::close);
        assertFalse(store.isClosed());
    }

    @Test
    void aFailureInTheBackgroundIsReportedWhileNothingIsWritten() throws InterruptedException {
        submit(1);
        heard.expect("persisted 1");
        store.failHidden(new StoreException("a sync failed"));
        heard.expect("FAILED");
    }

    @Test
    void nothingIsReportedBeforeItsWriteReturns() throws InterruptedException {
        store.shut();
        submit(1);
        store.awaitBegun();
        heard.expectNothing();
        store.letOne();
        heard.expect("persisted 1");
    }

    @Test
    void readsAreAnsweredInOrderAndSeeTheWritesBeforeThem() throws InterruptedException {
        store.shut();
        submit(1);
        store.awaitBegun();
        submit(2);
        storage.read(1, 2);
        submit(3);
        storage.read(3, 3);
        storage.read(9, 9);
        store.letAll();
        heard.expect("persisted 1", "persisted 3", "read 1 to 2", "read 3 to 3", "read nothing");
    }

    @Test
    void overfullQueueIsReportedAsBusyButStillAcceptsBatches() throws InterruptedException {
        store.shut();
        submit(1);
        store.awaitBegun();
        submit(2, 3, 4);
        heard.expectNothing();
        submit(5);
        heard.expect("BUSY");
        submit(6);
        assertEquals(DiskCondition.BUSY, storage.statistics().condition());
        store.letAll();
        heard.expect("persisted 1", "persisted 6", "OK");
    }

    @Test
    void unresponsiveDiskIsReportedAsSlowThenStalledThenOk() throws InterruptedException {
        start(new StorageLimits(1, 100, 1 << 20, 1, 100_000_000, 0, 0, 1_000_000, 1, 60 * SECOND));
        store.shut();
        submit(1);
        heard.expect("SLOW", "STALLED");
        store.letAll();
        heard.expect("persisted 1", "OK");
    }

    @Test
    void aFailureIsTheLastThingThatHappens() throws InterruptedException {
        store.shut();
        submit(1);
        store.awaitBegun();
        submit(2);
        storage.read(1, 1);
        store.failWith(new StoreException("the disk is gone"));
        store.letAll();
        heard.expect("FAILED");
        String failure = heard.next();
        assertTrue(failure.startsWith("failed: ") && failure.contains("the disk is gone"), failure);
        store.failWith(null);
        submit(3);
        storage.save(new EntryId(1, 1), 0, 0, CONFIGURATION, out -> out.write(1));
        storage.close();
        heard.expectNothing();
        assertEquals(1, store.begun(), "a failed write is never tried again, and nothing after it is");
    }

    @Test
    void batchWithoutSpaceWaitsAndIsWrittenOnceSpaceIsFree() throws InterruptedException {
        store.full(true);
        submit(1);
        heard.expect("FULL");
        submit(2, 3);
        store.forget();
        // The second write after that has certainly begun with all three batches.
        store.awaitBegun();
        store.awaitBegun();
        heard.expectNothing();
        assertTrue(storage.statistics().spaceRefusals() >= 2);
        store.full(false);
        heard.expect("persisted 3", "OK");
    }

    @Test
    void batchRefusedForLackOfSpaceIsRetriedWithTheSavedVote() throws InterruptedException {
        store.shut();
        submit(1);
        store.awaitBegun();
        LogEntry entry = new LogEntry(2, 1, EntryKind.COMMAND, new byte[10]);
        storage.submit(new StorageBatch(2, new HardState(2, null, 0, false), 0, null, List.of(entry)));
        storage.submit(new StorageBatch(3, new HardState(3, new Member(1, 1), 0, false), 0, null, List.of()));
        store.letOne();
        store.awaitBegun();
        store.full(true);
        store.letAll();
        heard.expect("persisted 1", "FULL");
        store.full(false);
        heard.expect("persisted 3", "OK");
    }

    @Test
    void lowSpaceIsReportedEarlyAndWritesContinue() throws InterruptedException {
        space.set(999);
        submit(1);
        // Either thread may report this first: the log thread after the write, or the watcher.
        String first = heard.next();
        String second = heard.next();
        assertEquals(Set.of("persisted 1", "FULL"), Set.of(first, second));
        submit(2);
        heard.expect("persisted 2");
        space.set(1999);
        submit(3);
        heard.expect("persisted 3");
        space.set(2000);
        // There are no more writes, so only the watcher can notice.
        heard.expect("OK");
    }

    @Test
    void diskThatCannotReportItsFreeSpaceIsAFailure() throws InterruptedException {
        space.set(999);
        submit(1);
        heard.await("FULL");
        submit(2);
        heard.await("persisted 2");
        // There are no more writes, so only the watcher checks the space.
        space.set(UNREADABLE);
        heard.expect("FAILED");
        String failure = heard.next();
        assertTrue(failure.startsWith("failed: the disk could not be watched"), failure);
    }

    @Test
    void closingFinishesQueuedWork() throws Exception {
        store.shut();
        submit(1);
        store.awaitBegun();
        submit(2, 3);
        storage.read(1, 3);
        CountDownLatch closing = new CountDownLatch(1);
        Thread closer = new Thread(() -> {
            closing.countDown();
            storage.close();
        });
        closer.start();
        closing.await();
        store.letAll();
        closer.join();
        heard.expect("persisted 1", "persisted 3", "read 1 to 3");
        submit(4);
        storage.read(1, 1);
        heard.expectNothing();
        assertEquals(3, open().restored().lastIndex());
    }

    @Test
    void closingAbandonsWritesThatFindNoSpace() throws InterruptedException {
        store.full(true);
        submit(1);
        heard.expect("FULL");
        storage.close();
        heard.expectNothing();
        store.full(false);
        assertEquals(0, open().restored().lastIndex());
    }

    @Test
    void closingADiskThatDoesNotAnswerLeavesItsFilesAlone() throws InterruptedException {
        start(new StorageLimits(1, 100, 1 << 20, SECOND, SECOND, 0, 0, SECOND, 1, 1_000_000));
        store.shut();
        submit(1);
        store.awaitBegun();
        StoreException open = assertThrows(StoreException.class, storage::close);
        assertTrue(open.getMessage().contains("files stay open"), open.getMessage());
        assertFalse(store.isClosed());
        store.letAll();
        heard.expect("persisted 1");
    }

    @Test
    void snapshotIsWrittenWhileLogWritesContinue() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch go = new CountDownLatch(1);
        save(1, out -> {
            begun.countDown();
            try {
                go.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            out.write(new byte[] {1, 2, 3});
        });
        begun.await();
        submit(1, 2);
        heard.await("persisted 2");
        go.countDown();
        heard.expect("saved 1");
        storage.read(heard.saved, 1, 2);
        heard.expect("piece of 2");
        assertEquals(1, storage.statistics().snapshotsSaved());
    }

    @Test
    void snapshotWithoutSpaceIsRestartedOnceSpaceIsFree() throws Exception {
        space.set(501);
        CountDownLatch refused = new CountDownLatch(1);
        save(1, out -> {
            try {
                out.write(new byte[5]);
            } catch (IOException e) {
                refused.countDown();
                throw e;
            }
        });
        refused.await();
        heard.expectNothing();
        space.set(Long.MAX_VALUE);
        heard.await("saved 1");
        assertEquals(1, storage.statistics().snapshotsPostponed());
        assertArrayEquals(new byte[5], storage.open(heard.saved).readAllBytes());
    }

    @Test
    void saveThatWaitsForSpaceIsCancelledWithoutAffectingTheNextOne() throws Exception {
        space.set(501);
        save(1, out -> out.write(new byte[5]));
        storage.cancelSave();
        heard.await("cancelled");
        space.set(Long.MAX_VALUE);
        save(2, out -> out.write(new byte[5]));
        heard.await("saved 2");
    }

    @Test
    void aSnapshotRefusedForLackOfSpaceIsNoFailureThoughSpaceIsBackAtOnce() throws Exception {
        space.set(501);
        save(1, out -> {
            try {
                out.write(new byte[5]);
            } catch (IOException e) {
                // Free the space before it is checked again.
                space.set(Long.MAX_VALUE);
                throw e;
            }
        });
        heard.expect("saved 1");
        assertEquals(1, storage.statistics().snapshotsPostponed());
    }

    @Test
    void aStateMachineThatWrapsTheRefusalHasNotFailed() throws Exception {
        space.set(501);
        save(1, out -> {
            try {
                out.write(new byte[5]);
            } catch (IOException e) {
                space.set(Long.MAX_VALUE);
                throw new UncheckedIOException(e);
            }
        });
        heard.expect("saved 1");
    }

    @Test
    void aStateMachineThatSwallowsTheRefusalLeavesNoSnapshotWithAHole() throws Exception {
        space.set(501);
        AtomicInteger attempts = new AtomicInteger();
        save(1, out -> {
            attempts.incrementAndGet();
            new PrintStream(out, true, StandardCharsets.UTF_8).print("state");
            space.set(Long.MAX_VALUE);
        });
        heard.expect("saved 1");
        assertEquals(2, attempts.get());
    }

    @Test
    void aStateMachineMayCloseTheStreamOfItsSnapshot() throws Exception {
        save(1, out -> {
            out.write(1);
            out.close();
        });
        heard.expect("saved 1");
    }

    @Test
    void aSnapshotThatFailsForAnotherReasonIsAFailure() throws Exception {
        blobs.full = true;
        save(1, out -> out.write(1));

        heard.expect("FAILED");
        String failure = heard.next();
        assertTrue(failure.startsWith("failed: a snapshot could not be written"), failure);
    }

    @Test
    void checkedExceptionOfAViewIsAFailureOfTheStateMachine() throws Exception {
        save(1, out -> {
            throw new IOException("the state cannot be read");
        });

        String failure = heard.next();
        assertTrue(
                failure.startsWith("state machine failed: ") && failure.contains("the state cannot be read"), failure);
    }

    @Test
    void stateMachineThatThrowsDuringASnapshotIsNotADiskFailure() throws Exception {
        save(1, out -> {
            throw new IllegalStateException("changed while it was written");
        });
        String failure = heard.next();
        assertTrue(failure.startsWith("state machine failed: the state after entry "), failure);
        assertTrue(failure.endsWith("changed while it was written"), failure);
        heard.expectNothing();
    }

    private void submit(long... indexes) {
        for (long index : indexes) {
            HardState first = index == 1 ? new HardState(1, null, 0, false) : null;
            LogEntry entry = new LogEntry(index, 1, EntryKind.COMMAND, new byte[10]);
            storage.submit(new StorageBatch(index, first, 0, null, List.of(entry)));
        }
    }

    /** Called by the storage's threads. */
    private long usableBytes() {
        long bytes = space.get();
        if (bytes == UNREADABLE) {
            throw new StoreException("the disk does not say");
        }
        return bytes;
    }

    private void save(long lastIndex, SnapshotView view) {
        storage.save(new EntryId(1, lastIndex), 0, 0, CONFIGURATION, view);
    }
}
