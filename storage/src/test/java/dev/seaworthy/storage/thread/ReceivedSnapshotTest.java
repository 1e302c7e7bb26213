package dev.seaworthy.storage.thread;

import static dev.seaworthy.storage.thread.ReplicaStorageTest.CONFIGURATION;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.files.FileBlobStore;
import dev.seaworthy.storage.files.FileSlotStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Scanner;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests snapshots that arrive from another replica, chunk by chunk. No test waits for time to pass. */
@Timeout(120)
class ReceivedSnapshotTest {
    @TempDir
    Path directory;

    private final RecordedCompletions heard = new RecordedCompletions();
    private final AtomicLong space = new AtomicLong(Long.MAX_VALUE);
    private volatile CountDownLatch piecesWait = new CountDownLatch(0);
    private final Semaphore saverLooks = new Semaphore(0);
    private FullBlobs blobs;
    private ReplicaStorage storage;

    @BeforeEach
    void start() {
        GatedStore store = new GatedStore();
        try (SlotStore slots = FileSlotStore.create(directory)) {
            DurableLogStore.init(store, slots, CONFIGURATION);
        }
        blobs = new FullBlobs(FileBlobStore.create(directory.resolve("snapshots")));
        storage = new ReplicaStorage(
                DurableLogStore.open(store, FileSlotStore.open(directory)),
                new SnapshotArchive(blobs),
                heard,
                this::usableBytes,
                ReplicaStorageTest.LIMITS);
    }

    @AfterEach
    void stop() {
        storage.close();
    }

    @Test
    void snapshotArrivesInChunks() throws Exception {
        SnapshotMeta snapshot = snapshotOf(1, new byte[] {1, 2, 3, 4});
        storage.receive(snapshot, 0, new byte[] {1, 2});
        storage.receive(snapshot, 2, new byte[] {3, 4});
        storage.finish(snapshot);
        heard.expect("received 1 sound");
        assertArrayEquals(new byte[] {1, 2, 3, 4}, storage.open(snapshot).readAllBytes());
        storage.drop(snapshot);
        assertThrows(IllegalStateException.class, () -> storage.open(snapshot));
    }

    @Test
    void aSnapshotThatIsBeingLoadedOutlastsALackOfFileDescriptors() throws Exception {
        save(1, out -> out.write(7));
        heard.expect("saved 1");
        InputStream content = storage.open(snapshotOf(1, new byte[] {7}));
        blobs.shortage = true;
        assertEquals(7, content.read());
        assertEquals(-1, content.read());
        content.close();
    }

    @Test
    void stateMachineSeesHowMuchOfASnapshotIsAvailable() throws Exception {
        byte[] state = new byte[100_000];
        save(1, out -> out.write(state));
        heard.expect("saved 1");
        try (InputStream content = storage.open(snapshotOf(1, state))) {
            assertEquals(100_000, content.available());
            assertEquals(70_000, content.readNBytes(70_000).length);
            assertEquals(30_000, content.available());
        }
    }

    @Test
    void aReadErrorThatAStateMachineSwallowsComesBackWhenTheSnapshotIsClosed() throws Exception {
        save(1, out -> out.write(7));
        heard.expect("saved 1");
        SnapshotMeta snapshot = snapshotOf(1, new byte[] {7});
        InputStream content = storage.open(snapshot);
        Files.write(directory.resolve("snapshots").resolve(SnapshotArchive.nameOf(snapshot)), new byte[100]);
        assertFalse(new Scanner(content, StandardCharsets.UTF_8).hasNext());
        assertThrows(IOException.class, content::close);
    }

    @Test
    void aSnapshotThatDidNotFitIsNotWrittenAgainIntoTheSameSpace() throws Exception {
        space.set(5_000);
        save(1, out -> out.write(new byte[5_000]));
        saverLooks.acquire(10);
        assertEquals(1, storage.statistics().snapshotsPostponed());
        space.set(7_000);
        heard.await("saved 1");
    }

    @Test
    void storedChunksNoLongerCountAsQueued() throws Exception {
        SnapshotMeta snapshot = snapshotOf(1, new byte[] {1, 2});
        storage.receive(snapshot, 0, new byte[] {1, 2});
        storage.finish(snapshot);
        heard.expect("received 1 sound");
        assertEquals(0, storage.statistics().queuedBytes());
    }

    @Test
    void aSnapshotThatIsWrittenByteByByteIsComplete() throws Exception {
        save(1, out -> {
            out.write(1);
            out.write(2);
        });
        heard.expect("saved 1");
        assertArrayEquals(
                new byte[] {1, 2},
                storage.open(snapshotOf(1, new byte[] {1, 2})).readAllBytes());
    }

    @Test
    void snapshotSavedAfterAnIdenticalOneWasDroppedIsKept() throws Exception {
        byte[] content = {1, 2};
        SnapshotMeta snapshot = snapshotOf(1, content);
        storage.receive(snapshot, 0, content);
        storage.finish(snapshot);
        heard.expect("received 1 sound");

        CountDownLatch busy = new CountDownLatch(1);
        piecesWait = busy;
        storage.receive(snapshotOf(2, content), 0, content);
        storage.drop(snapshot);
        save(1, out -> out.write(content));

        busy.countDown();
        heard.expect("saved 1");
        storage.read(snapshot, 0, 2);
        heard.expect("piece of 2");
        assertArrayEquals(content, storage.open(snapshot).readAllBytes());
    }

    @Test
    void chunksWithoutSpaceAreDiscardedAndTheSnapshotIsSentAgain() throws Exception {
        SnapshotMeta snapshot = snapshotOf(1, new byte[] {1, 2, 3, 4});
        storage.receive(snapshot, 0, new byte[] {1, 2});
        storage.drop(snapshotOf(9, new byte[] {9}));
        space.set(501);
        storage.receive(snapshot, 2, new byte[] {3, 4});
        storage.finish(snapshot);
        heard.await("received 1 unsound");
        space.set(Long.MAX_VALUE);
        storage.drop(snapshot);
        storage.receive(snapshot, 0, new byte[] {1, 2, 3, 4});
        storage.finish(snapshot);
        heard.await("received 1 sound");
    }

    @Test
    void partlyReceivedSnapshotIsDroppedIfTheNextOneFindsNoSpace() throws Exception {
        SnapshotMeta next = snapshotOf(2, new byte[] {3, 4});
        storage.receive(snapshotOf(1, new byte[] {1, 2}), 0, new byte[] {1});
        assertThrows(IllegalStateException.class, () -> storage.open(next), "it is not there");
        assertEquals(1, drafts());
        space.set(501);
        storage.receive(next, 0, new byte[] {3, 4});
        storage.finish(next);
        heard.await("received 2 unsound");
        assertEquals(0, drafts());
    }

    private long drafts() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("snapshots"))) {
            return files.filter(file -> file.toString().endsWith(".draft")).count();
        }
    }

    @Test
    void chunksWithoutSpaceDoNotRemoveTheIdenticalLocalSnapshot() throws Exception {
        byte[] content = {1, 2};
        save(1, out -> out.write(content));
        heard.expect("saved 1");
        blobs.full = true;
        space.set(900);
        storage.receive(heard.saved, 0, content);
        storage.finish(heard.saved);
        heard.await("received 1 unsound");
        assertArrayEquals(content, storage.open(heard.saved).readAllBytes());
    }

    /** Called by the storage's threads. A test can make the pieces thread wait here. */
    private long usableBytes() {
        if (Thread.currentThread().getName().equals("storage-transfer")) {
            try {
                piecesWait.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        if (Thread.currentThread().getName().equals("storage-save")) {
            saverLooks.release();
        }
        return space.get();
    }

    private void save(long lastIndex, SnapshotView view) {
        storage.save(new EntryId(1, lastIndex), 0, 0, CONFIGURATION, view);
    }

    /** The metadata of a snapshot with this content, as another replica would announce it. */
    private SnapshotMeta snapshotOf(long lastIndex, byte[] content) {
        Path elsewhere = directory.resolve("snapshots-" + lastIndex);
        try (SnapshotArchive other = new SnapshotArchive(FileBlobStore.create(elsewhere))) {
            return other.save(new EntryId(1, lastIndex), 0, 0, CONFIGURATION, out -> out.write(content));
        }
    }

    @Test
    void closingAfterAFailureCancelsTheSaveInProgress() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        save(1, out -> {
            begun.countDown();
            while (true) {
                out.write(new byte[1 << 16]);
            }
        });
        begun.await();
        storage.read(snapshotOf(9, new byte[1]), 0, 1);
        heard.expect("FAILED");

        storage.close();

        assertEquals(0, drafts());
    }

    @Test
    void viewThatLacksAFileDescriptorIsWrittenAgain() throws Exception {
        AtomicLong attempts = new AtomicLong();
        save(1, out -> {
            if (attempts.incrementAndGet() == 1) {
                throw new IOException("Too many open files");
            }
        });

        heard.expect("saved 1");
    }
}
