package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The thread that writes a replica's log, and a second one that watches the disk.
 *
 * <p>The log thread performs the tasks of a {@link GroupCommitScheduler}. The watcher checks the disk at regular
 * intervals while requests are outstanding, because the log thread cannot report anything while it is blocked on the
 * disk. While nothing is waiting and the disk is fine, it only checks once a second whether the log's work in the
 * background has failed.
 *
 * <p>A write for which there is no space or no file descriptor stays in the queue and is retried until there is. Any
 * other failure is final.
 *
 * <p>If marks are not synced with their batches ({@link dev.seaworthy.storage.MarkSync#LATER}), the log thread syncs
 * the newest one when it has been idle for a while, and at regular intervals under load.
 */
final class LogThread implements LogStore {
    /** How often the log is checked while nothing is waiting. */
    private static final long IDLE_NANOS = 1_000_000_000L;
    /** How long closing waits for a write once the log has failed: the write may never end. */
    private static final long FAILED_CLOSE_TIMEOUT_NANOS = 1_000_000_000L;

    private final DurableLogStore log;
    private final SpaceGauge space;
    private final StorageLimits limits;
    private final StorageReporter reporter;
    private final SyncObserver syncs;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition watching = lock.newCondition();
    // The fields below are guarded by the lock.
    private final GroupCommitScheduler scheduler;
    private final Tally tally = new Tally();
    private boolean closing;
    private boolean ended;
    private DiskCondition health = DiskCondition.OK;
    /** Whether the watcher sleeps until it is woken. */
    private boolean watcherSleeps;

    // The fields below are used by the writer only.
    /** Whether there is a batch whose mark may not be durable yet. */
    private boolean markWaits;

    private long markSinceNanos;

    private final Thread writer;
    private final Thread watcher;

    LogThread(
            DurableLogStore log, SpaceGauge space, StorageLimits limits, StorageReporter reporter, SyncObserver syncs) {
        this.log = log;
        this.syncs = syncs;
        this.space = space;
        this.limits = limits;
        this.reporter = reporter;
        scheduler = new GroupCommitScheduler(limits, space.usableBytes());
        writer = DaemonThreads.daemon("storage-log", this::work);
        watcher = DaemonThreads.daemon("storage-watch", this::runDiskMonitor);
    }

    void start() {
        checkDisk();
        writer.start();
        watcher.start();
    }

    SyncObserver observer() {
        return syncs;
    }

    /** The result of the last measurement. */
    long usableBytes() {
        lock.lock();
        try {
            return scheduler.usableBytes();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void submit(StorageBatch batch) {
        lock.lock();
        try {
            if (!closing && !ended) {
                scheduler.submit(batch, System.nanoTime());
                reportCondition();
                wake();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        lock.lock();
        try {
            if (!closing && !ended) {
                scheduler.read(firstIndex, lastIndex);
                wake();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean hasHeadroom() {
        lock.lock();
        try {
            return scheduler.hasHeadroom();
        } finally {
            lock.unlock();
        }
    }

    /** Adds to the number of bytes of received snapshot pieces that wait to be stored; negative when they are done. */
    void piecesWait(long bytes) {
        lock.lock();
        try {
            scheduler.addPieceBytes(bytes);
            reportCondition();
            wake();
        } finally {
            lock.unlock();
        }
    }

    StorageStatistics statistics(long snapshotsSaved, long snapshotsPostponed, long piecesDropped) {
        lock.lock();
        try {
            return new StorageStatistics(
                    scheduler.health(),
                    tally.batches,
                    tally.syncs,
                    tally.bytes,
                    tally.largestGroup,
                    tally.longestNanos,
                    tally.reads,
                    tally.refusals,
                    snapshotsSaved,
                    snapshotsPostponed,
                    piecesDropped,
                    scheduler.queuedBatches(),
                    scheduler.queuedBytes(),
                    scheduler.usableBytes());
        } finally {
            lock.unlock();
        }
    }

    /**
     * Accepts no more requests, finishes those that are waiting, and returns when the log is no longer in use. A write
     * that waits for space is retried once and then dropped: it was never reported as durable.
     *
     * @return false if the disk does not respond in time; the log is then still in use
     */
    boolean close() {
        lock.lock();
        try {
            closing = true;
            work.signalAll();
            watching.signalAll();
        } finally {
            lock.unlock();
        }
        return DaemonThreads.join(writer, this::closeTimeoutNanos)
                && DaemonThreads.join(watcher, this::closeTimeoutNanos);
    }

    private long closeTimeoutNanos() {
        long patience = limits.closePatienceNanos();
        return reporter.isFailed() ? Math.min(patience, FAILED_CLOSE_TIMEOUT_NANOS) : patience;
    }

    private void work() {
        try {
            while (awaitWork()) {
                GroupCommitScheduler.Task task = nextTask();
                if (task instanceof GroupCommitScheduler.Read read) {
                    serveRead(read);
                } else if (task instanceof GroupCommitScheduler.FreeSpace) {
                    freeSpace();
                } else if (task instanceof GroupCommitScheduler.Write write) {
                    write(write);
                    if (markWaits && System.nanoTime() - markSinceNanos >= limits.markNanos()) {
                        syncMark();
                    }
                }
            }
            if (markWaits && !reporter.isFailed()) {
                // Not left to the thread that closes the log: if that thread is interrupted, its syncs of files fail.
                syncMark();
            }
        } catch (RuntimeException | Error e) {
            // Report unexpected exceptions, too: a thread that died silently would look like a disk that hangs.
            reporter.reportFailure("the log could not be written or read", e);
        } finally {
            end();
        }
    }

    /** Waits until there is something to do. Returns false if there never will be again. */
    private boolean awaitWork() {
        lock.lock();
        try {
            while (!scheduler.hasWork() && !closing) {
                if (!markWaits) {
                    work.awaitUninterruptibly();
                } else if (isQuiet()) {
                    lock.unlock();
                    try {
                        syncMark();
                    } finally {
                        lock.lock();
                    }
                }
            }
            return scheduler.hasWork() && !reporter.isFailed();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a while and returns whether no request arrived in the meantime. Called with the lock held. */
    private boolean isQuiet() {
        pause(work, limits.pollNanos(), () -> closing || scheduler.hasWork());
        return !closing && !scheduler.hasWork();
    }

    /** Never called with the lock held, because it blocks on the disk. */
    private void syncMark() {
        log.syncMark();
        markWaits = false;
    }

    private GroupCommitScheduler.Task nextTask() {
        lock.lock();
        try {
            return scheduler.next();
        } finally {
            lock.unlock();
        }
    }

    private void serveRead(GroupCommitScheduler.Read read) {
        List<LogEntry> entries = log.read(read.firstIndex(), read.lastIndex());
        lock.lock();
        try {
            tally.reads++;
        } finally {
            lock.unlock();
        }
        reporter.report(to -> to.entriesRead(entries));
    }

    private void freeSpace() {
        try {
            if (log.freeSpace()) {
                syncMark();
            }
        } catch (DiskFullException | ShortageException e) {
            // The next check of the disk repeats it.
        }
    }

    private void write(GroupCommitScheduler.Write write) {
        List<StorageBatch> group = write.batches();
        StorageBatch merged = write.merge();
        long begunNanos = System.nanoTime();
        try {
            log.write(merged);
        } catch (DiskFullException | ShortageException e) {
            waitForSpace();
            return;
        }
        long doneNanos = System.nanoTime();
        if (!markWaits) {
            markWaits = true;
            markSinceNanos = doneNanos;
        }
        long bytes = BatchMerge.bytesOf(merged);
        syncs.onSynced(doneNanos - begunNanos, group.size(), bytes);
        long usable = space.usableBytes();
        lock.lock();
        try {
            tally.onWritten(group.size(), bytes, scheduler.oldestWaitNanos(System.nanoTime()));
            scheduler.onWritten(write);
            scheduler.onSpace(usable);
            reporter.report(to -> to.persisted(merged.ioSeq()));
            reportCondition();
        } finally {
            lock.unlock();
        }
    }

    /** The write was refused, and no later one can overtake it: reports the condition and waits for a while. */
    private void waitForSpace() {
        lock.lock();
        try {
            tally.refusals++;
            scheduler.onRefused();
            reportCondition();
            if (closing) {
                scheduler.clear();
                return;
            }
            pause(work, limits.pollNanos(), () -> closing);
        } finally {
            lock.unlock();
        }
    }

    private void end() {
        lock.lock();
        try {
            ended = true;
            scheduler.clear();
            watching.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void runDiskMonitor() {
        try {
            pollDiskUntilClosed();
        } catch (RuntimeException | Error e) {
            // Without the watcher, a disk that was full once would be considered full forever.
            reporter.reportFailure("the disk could not be watched", e);
        }
    }

    private void pollDiskUntilClosed() {
        lock.lock();
        try {
            while (!ended) {
                boolean idle = scheduler.isIdle();
                watcherSleeps = idle;
                pause(watching, idle ? IDLE_NANOS : limits.pollNanos(), () -> ended || idle && !watcherSleeps);
                watcherSleeps = false;
                if (!ended) {
                    lock.unlock();
                    try {
                        checkDisk();
                    } finally {
                        lock.lock();
                    }
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Checks the disk. Never called with the lock held, because a file system may be slow to report its free space. */
    private void checkDisk() {
        StoreException failure = log.failure();
        if (failure != null) {
            reporter.reportFailure("the log can no longer be written", failure);
        }
        long usable = space.usableBytes();
        lock.lock();
        try {
            scheduler.onSpace(usable);
            reportCondition();
            if (scheduler.hasWork()) {
                wake();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reports the condition of the disk to the replica if it has changed. Called with the lock held, so that reports
     * are in order.
     */
    private void reportCondition() {
        if (!ended && scheduler.updateCondition(System.nanoTime())) {
            DiskCondition now = scheduler.condition();
            reporter.report(to -> to.diskCondition(now));
            wakeWatcher();
        }
        if (scheduler.health() != health) {
            health = scheduler.health();
            syncs.onCondition(health);
        }
    }

    private void wake() {
        // A writer that waits for space need not wake up for more work.
        if (!scheduler.waitsForSpace()) {
            work.signal();
        }
        wakeWatcher();
    }

    private void wakeWatcher() {
        if (watcherSleeps) {
            watcherSleeps = false;
            watching.signal();
        }
    }

    /** Waits for the given time, with the lock released, or until {@code cutShort} is true. */
    private static void pause(Condition what, long nanos, BooleanSupplier cutShort) {
        long left = nanos;
        while (left > 0 && !cutShort.getAsBoolean()) {
            try {
                left = what.awaitNanos(left);
            } catch (InterruptedException e) {
                // Interrupts have no meaning for this class's threads, which end when it is closed.
                left = 0;
            }
        }
    }

    /** Totals for the statistics. */
    private static final class Tally {
        private long batches;
        private long syncs;
        private long bytes;
        private int largestGroup;
        private long longestNanos;
        private long reads;
        private long refusals;

        void onWritten(int group, long size, long waitedNanos) {
            batches += group;
            syncs++;
            bytes += size;
            largestGroup = Math.max(largestGroup, group);
            longestNanos = Math.max(longestNanos, waitedNanos);
        }
    }
}
