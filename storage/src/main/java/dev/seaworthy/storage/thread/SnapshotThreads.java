package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The threads for snapshots: one saves them, however long that takes; the other does everything short, which is to
 * send, receive and delete them. The log's syncs wait for neither.
 *
 * <p>Snapshots leave the space free that the log's last batches need. If space runs low while a snapshot is being
 * saved, what was written of it is deleted, and saving starts over when there is space for more than that. If it runs
 * low while a snapshot is being received, its pieces are dropped, and the snapshot is reported as unsound once the last
 * piece has arrived, so that it is sent again. A lack of file descriptors has the same consequences, and reads wait for
 * it to end.
 */
final class SnapshotThreads implements SnapshotStore {
    private final SnapshotArchive archive;
    private final SpaceGauge space;
    private final StorageLimits limits;
    private final Teller teller;
    private final LogThread log;
    private final ExecutorService saver = executor("storage-snapshots");
    private final ExecutorService pieces = executor("storage-pieces");
    private final CountDownLatch closing = new CountDownLatch(1);
    /** Completes when the last requested removal has ended. Used by the calling thread only. */
    private CompletableFuture<Void> removal = CompletableFuture.completedFuture(null);

    private final AtomicLong saved = new AtomicLong();
    private final AtomicLong postponed = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    /** The snapshot being received; null if there is none. Like the next field, used by the pieces thread only. */
    private SnapshotMeta arriving;

    /** Whether pieces of it were dropped, which makes it useless. */
    private boolean incomplete;

    SnapshotThreads(SnapshotArchive archive, SpaceGauge space, StorageLimits limits, Teller teller, LogThread log) {
        this.archive = archive;
        this.space = space;
        this.limits = limits;
        this.teller = teller;
        this.log = log;
    }

    @Override
    public void save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        CompletableFuture<Void> before = removal;
        on(saver, "a snapshot could not be written", () -> {
            // The snapshot to remove may be the same as this one, which has to stay.
            before.join();
            SnapshotMeta snapshot = null;
            while (snapshot == null && !teller.isFailed()) {
                Sparing sparing = new Sparing(view);
                try {
                    snapshot = archive.save(last, timeNanos, configurationIndex, configuration, sparing);
                } catch (ViewException e) {
                    teller.tellStateMachineFailure(
                            "the state after entry " + last + " could not be written out: " + e.getCause());
                    return;
                } catch (StoreException e) {
                    if (!sparing.refused()) {
                        refuseUnlessPassing(e);
                    }
                    // The draft is deleted, along with any failed write, so the next attempt starts from scratch.
                    postponed.incrementAndGet();
                    if (!awaitSpace(sparing.offeredBytes())) {
                        return;
                    }
                }
            }
            if (snapshot != null) {
                saved.incrementAndGet();
                SnapshotMeta durable = snapshot;
                teller.tell(to -> to.snapshotSaved(durable));
            }
        });
    }

    @Override
    public InputStream open(SnapshotMeta snapshot) {
        try {
            return new PatientInput(CompletableFuture.supplyAsync(() -> patiently(() -> archive.open(snapshot)), pieces)
                    .join());
        } catch (RejectedExecutionException e) {
            throw new IllegalStateException("the snapshots are closed", e);
        } catch (CompletionException e) {
            throw new IllegalStateException("snapshot " + snapshot + " cannot be read: " + e.getCause(), e.getCause());
        }
    }

    @Override
    public void read(SnapshotMeta snapshot, long offset, int bytes) {
        on(pieces, "a snapshot could not be read", () -> {
            byte[] piece = patiently(() -> archive.read(snapshot, offset, bytes));
            teller.tell(to -> to.chunkRead(piece));
        });
    }

    @Override
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        log.piecesWait(content.length);
        on(pieces, "a piece of a snapshot could not be kept", () -> {
            try {
                keep(snapshot, offset, content);
            } finally {
                log.piecesWait(-content.length);
            }
        });
    }

    @Override
    public void finish(SnapshotMeta snapshot) {
        on(pieces, "a snapshot that has arrived could not be kept", () -> {
            boolean whole = snapshot.equals(arriving) && !incomplete;
            boolean sound = whole && publish(snapshot);
            arriving = null;
            teller.tell(to -> to.snapshotReceived(snapshot, sound));
        });
    }

    @Override
    public void drop(SnapshotMeta snapshot) {
        removal = begun(pieces, "a snapshot could not be removed", () -> {
            if (snapshot.equals(arriving)) {
                boolean nothingKept = incomplete;
                arriving = null;
                if (nothingKept) {
                    return;
                }
            }
            archive.drop(snapshot);
        });
    }

    /** Snapshots made durable. */
    long saved() {
        return saved.get();
    }

    /** How often saving a snapshot was postponed for lack of space. */
    long postponed() {
        return postponed.get();
    }

    /** Pieces dropped for lack of space. */
    long dropped() {
        return dropped.get();
    }

    /**
     * Accepts no more requests, abandons a snapshot that is being saved, and finishes the rest. Returns false if the
     * disk does not respond in time.
     */
    boolean close() {
        closing.countDown();
        return end(saver) && end(pieces);
    }

    private void keep(SnapshotMeta snapshot, long offset, byte[] content) {
        if (offset == 0) {
            arriving = snapshot;
            incomplete = false;
        }
        if (!snapshot.equals(arriving) || incomplete) {
            dropped.incrementAndGet();
            return;
        }
        if (space.usableBytes() - content.length >= limits.snapshotFloorBytes()) {
            try {
                archive.receive(snapshot, offset, content);
                return;
            } catch (StoreException e) {
                refuseUnlessPassing(e);
            }
        }
        dropped.incrementAndGet();
        incomplete = true;
        // The pieces kept so far, of this snapshot or an earlier one, take up space that the log needs.
        archive.abandon();
    }

    private boolean publish(SnapshotMeta snapshot) {
        try {
            return archive.finish(snapshot);
        } catch (StoreException e) {
            refuseUnlessPassing(e);
            return false;
        }
    }

    /**
     * Rethrows a failure unless the disk is full or there is no file descriptor. What could not be written for such a
     * reason is written again, to a new file; any other failure is final.
     */
    private void refuseUnlessPassing(StoreException e) {
        if (space.usableBytes() >= limits.fullBytes() && !ShortageException.isCauseOf(e)) {
            throw e;
        }
    }

    /** Reads, as soon as there is a file descriptor for it. Once the storage is closed, a lack of them is final. */
    private <T> T patiently(Supplier<T> read) {
        while (true) {
            try {
                return read.get();
            } catch (StoreException e) {
                if (!ShortageException.isCauseOf(e) || !rest()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Waits for a while, and until there is space. Returns false if the storage is closed first.
     *
     * @param bytes what did not fit; an attempt that gets no further would only fill the disk again
     */
    private boolean awaitSpace(long bytes) {
        long margin = limits.spaceAgainBytes() - limits.fullBytes();
        long needed = Math.max(limits.spaceAgainBytes(), bytes + limits.snapshotFloorBytes() + margin);
        boolean open = rest();
        while (open && space.usableBytes() < needed) {
            open = rest();
        }
        return open;
    }

    /** Waits for a while. Returns false if the storage is closed. */
    private boolean rest() {
        try {
            return !closing.await(limits.pollNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void on(ExecutorService thread, String failure, Runnable work) {
        CompletableFuture<Void> unused = begun(thread, failure, work);
    }

    /** Starts work on a thread and reports its failure. The result completes when the work has ended or never will. */
    private CompletableFuture<Void> begun(ExecutorService thread, String failure, Runnable work) {
        Runnable told = () -> {
            if (teller.isFailed()) {
                return;
            }
            try {
                work.run();
            } catch (Exception | Error e) {
                teller.tellFailure(failure, e);
            }
        };
        try {
            return CompletableFuture.runAsync(told, thread);
        } catch (RejectedExecutionException e) {
            // Closed: the caller is about to end, too.
            return CompletableFuture.completedFuture(null);
        }
    }

    private boolean end(ExecutorService thread) {
        thread.shutdown();
        boolean interrupted = false;
        boolean ended = false;
        long deadline = System.nanoTime() + limits.closePatienceNanos();
        while (!ended && System.nanoTime() < deadline) {
            try {
                ended = thread.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                // Keep waiting: no write may be under way when the files are closed.
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return ended;
    }

    private static ExecutorService executor(String name) {
        return Executors.newSingleThreadExecutor(body -> Daemons.daemon(name, body));
    }

    /** Thrown if the state machine's own view failed, not the output it was written to. */
    private static final class ViewException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private ViewException(RuntimeException cause) {
            super(cause);
        }
    }

    /** A snapshot's content, whose file is opened for every chunk: waits as {@link #patiently} does. */
    private final class PatientInput extends InputStream {
        private final InputStream content;
        private final byte[] one = new byte[1];

        private PatientInput(InputStream content) {
            this.content = content;
        }

        @Override
        public int available() throws IOException {
            return content.available();
        }

        @Override
        public void close() throws IOException {
            content.close();
        }

        @Override
        public int read() throws IOException {
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int from, int count) throws IOException {
            while (true) {
                try {
                    return content.read(into, from, count);
                } catch (IOException e) {
                    if (!ShortageException.isCauseOf(e) || !rest()) {
                        throw e;
                    }
                }
            }
        }
    }

    /** A view whose output is cut off when space runs low. */
    private final class Sparing implements SnapshotView {
        private final SnapshotView view;
        private SparingOutput sparing;

        private Sparing(SnapshotView view) {
            this.view = view;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            // No space once closed: the log would never refer to the snapshot, and the next start would delete it.
            SpaceGauge left = () -> closing.getCount() == 0 ? 0 : space.usableBytes();
            sparing = new SparingOutput(out, left, limits.snapshotFloorBytes());
            try {
                view.writeTo(sparing);
            } catch (StoreException e) {
                throw e;
            } catch (RuntimeException e) {
                if (sparing.refused()) {
                    // The view has wrapped the exception that refused its bytes.
                    throw new IOException(e);
                }
                throw new ViewException(e);
            }
            if (sparing.refused()) {
                // As a PrintWriter does, the view has swallowed the exception: the state would have a hole.
                throw new IOException("a part of the state was refused for lack of space");
            }
        }

        private long offeredBytes() {
            return sparing == null ? 0 : sparing.offeredBytes();
        }

        private boolean refused() {
            return sparing != null && sparing.refused();
        }
    }
}
