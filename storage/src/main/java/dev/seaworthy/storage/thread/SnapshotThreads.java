package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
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
 * The threads for snapshots: one saves them and one loads received ones, however long that takes; the third does
 * everything short, which is to send, receive and delete them. The log's syncs wait for none.
 *
 * <p>{@link SnapshotSaver} and {@link SnapshotReceiver} decide what a failure means. Reads wait for a lack of file
 * descriptors to end.
 */
final class SnapshotThreads implements SnapshotStore {
    private final SnapshotArchive archive;
    private final SpaceGauge space;
    private final StorageLimits limits;
    private final StorageReporter reporter;
    private final LogThread log;
    private final SnapshotSaver saver;
    /** Used by the pieces thread only. */
    private final SnapshotReceiver receiver;

    private final ExecutorService saves = executor("storage-snapshots");
    private final ExecutorService pieces = executor("storage-pieces");
    private final ExecutorService loads = executor("storage-loads");
    private final CountDownLatch closing = new CountDownLatch(1);
    /** Completes when the last requested removal has ended. Used by the calling thread only. */
    private CompletableFuture<Void> removal = CompletableFuture.completedFuture(null);

    private volatile boolean saveCancelled;

    private final AtomicLong saved = new AtomicLong();
    private final AtomicLong postponed = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();

    SnapshotThreads(
            SnapshotArchive archive, SpaceBudget space, StorageLimits limits, StorageReporter reporter, LogThread log) {
        this.archive = archive;
        this.space = space;
        this.limits = limits;
        this.reporter = reporter;
        this.log = log;
        // Once closed, the log would never refer to the snapshot, and the next start would delete it.
        saver = new SnapshotSaver(archive, space, limits, () -> saveCancelled || closing.getCount() == 0);
        receiver = new SnapshotReceiver(
                archive, space, limits, space.transferFloorBytes(), log.observer()::onSnapshotTooLarge);
    }

    @Override
    public void save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        CompletableFuture<Void> before = removal;
        saveCancelled = false;
        runOn(saves, "a snapshot could not be written", () -> {
            // The snapshot to remove may be the same as this one, which has to stay.
            before.join();
            boolean again = true;
            while (again && !reporter.isFailed()) {
                SnapshotSaver.Attempt attempt = saver.save(last, timeNanos, configurationIndex, configuration, view);
                again = false;
                if (attempt instanceof SnapshotSaver.Saved durable) {
                    saved.incrementAndGet();
                    reporter.report(to -> to.snapshotSaved(durable.snapshot()));
                } else if (attempt instanceof SnapshotSaver.ViewFailed failed) {
                    reporter.reportStateMachineFailure(
                            "the state after entry " + last + " could not be written out: " + failed.cause());
                } else if (attempt instanceof SnapshotSaver.Postponed later) {
                    postponed.incrementAndGet();
                    again = awaitSpace(later.neededBytes());
                    if (!again && saveCancelled) {
                        reporter.report(StorageCompletions::snapshotCancelled);
                    }
                }
            }
        });
    }

    @Override
    public void cancelSave() {
        saveCancelled = true;
    }

    @Override
    public InputStream open(SnapshotMeta snapshot) {
        try {
            return new RetryingInput(
                    CompletableFuture.supplyAsync(() -> readWithRetry(() -> archive.open(snapshot)), pieces)
                            .join());
        } catch (RejectedExecutionException e) {
            throw new IllegalStateException("the snapshots are closed", e);
        } catch (CompletionException e) {
            throw new IllegalStateException("snapshot " + snapshot + " cannot be read: " + e.getCause(), e.getCause());
        }
    }

    @Override
    public void read(SnapshotMeta snapshot, long offset, int bytes) {
        runOn(pieces, "a snapshot could not be read", () -> {
            byte[] piece = readWithRetry(() -> archive.read(snapshot, offset, bytes));
            reporter.report(to -> to.chunkRead(piece));
        });
    }

    @Override
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        log.piecesWait(content.length);
        runOn(pieces, "a piece of a snapshot could not be kept", () -> {
            try {
                if (!receiver.receive(snapshot, offset, content)) {
                    dropped.incrementAndGet();
                }
            } finally {
                log.piecesWait(-content.length);
            }
        });
    }

    @Override
    public boolean lacksSpaceFor(SnapshotMeta snapshot) {
        return receiver.lacksSpaceFor(snapshot, log.usableBytes());
    }

    @Override
    public void finish(SnapshotMeta snapshot) {
        runOn(pieces, "a snapshot that has arrived could not be kept", () -> {
            boolean sound = receiver.finish(snapshot);
            reporter.report(to -> to.snapshotReceived(snapshot, sound));
        });
    }

    @Override
    public boolean load(SnapshotMeta snapshot, Runnable task) {
        runOn(loads, "a received snapshot could not be loaded", () -> {
            task.run();
            // Closing aborts the load, which the replica must not take for damage.
            if (closing.getCount() > 0) {
                reporter.report(StorageCompletions::snapshotLoaded);
            }
        });
        return true;
    }

    @Override
    public void drop(SnapshotMeta snapshot) {
        removal = submitOn(pieces, "a snapshot could not be removed", () -> receiver.drop(snapshot));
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
     * Accepts no more requests, abandons a snapshot that is being saved or loaded, and finishes the rest. Returns false
     * if the disk does not respond in time.
     */
    boolean close() {
        closing.countDown();
        return awaitTermination(saves) && awaitTermination(loads) && awaitTermination(pieces);
    }

    /** Reads, as soon as there is a file descriptor for it. Once the storage is closed, a lack of them is final. */
    private <T> T readWithRetry(Supplier<T> read) {
        while (true) {
            try {
                return read.get();
            } catch (StoreException e) {
                if (!ShortageException.isCauseOf(e) || !sleepBeforeRetry()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Waits for a while, and until so many bytes are free. Returns false if the save is cancelled or the storage closed
     * first.
     */
    private boolean awaitSpace(long needed) {
        boolean open = sleepBeforeRetry();
        while (open && !saveCancelled && space.usableBytes() < needed) {
            open = sleepBeforeRetry();
        }
        return open && !saveCancelled;
    }

    /** Waits for a while. Returns false if the storage is closed. */
    private boolean sleepBeforeRetry() {
        try {
            return !closing.await(limits.pollNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void runOn(ExecutorService thread, String failure, Runnable work) {
        CompletableFuture<Void> unused = submitOn(thread, failure, work);
    }

    /** Starts work on a thread and reports its failure. The result completes when the work has ended or never will. */
    private CompletableFuture<Void> submitOn(ExecutorService thread, String failure, Runnable work) {
        Runnable notification = () -> {
            if (reporter.isFailed()) {
                return;
            }
            try {
                work.run();
            } catch (Exception | Error e) {
                reporter.reportFailure(failure, e);
            }
        };
        try {
            return CompletableFuture.runAsync(notification, thread);
        } catch (RejectedExecutionException e) {
            // Closed: the caller is about to end, too.
            return CompletableFuture.completedFuture(null);
        }
    }

    private boolean awaitTermination(ExecutorService thread) {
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
        return Executors.newSingleThreadExecutor(DaemonThreads.factory(name));
    }

    /** A snapshot's content, whose file is opened for every chunk: waits as {@link #readWithRetry} does. */
    private final class RetryingInput extends InputStream {
        private final InputStream content;
        private final byte[] one = new byte[1];

        private RetryingInput(InputStream content) {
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
                if (closing.getCount() == 0) {
                    throw new IOException("the snapshots are closed");
                }
                try {
                    return content.read(into, from, count);
                } catch (IOException e) {
                    if (!ShortageException.isCauseOf(e) || !sleepBeforeRetry()) {
                        throw e;
                    }
                }
            }
        }
    }
}
