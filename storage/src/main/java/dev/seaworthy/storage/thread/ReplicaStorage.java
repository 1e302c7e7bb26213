package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The storage of a replica, on threads of its own. Implements both of the engine's storage ports with a
 * {@link DurableLogStore} and a {@link SnapshotArchive}.
 *
 * <ul>
 *   <li>Nothing blocks the replica's thread except {@link #open}, which returns the content of a snapshot.
 *   <li>Batches that arrive during a sync share the next one. They become durable, and are reported, in order of
 *       submission.
 *   <li>Snapshots are saved and transferred by threads of their own, so the log's syncs never wait for them.
 *   <li>A batch for which there is no space waits until there is. Every other failure is final and the last thing
 *       reported to the replica: a failed sync is never retried.
 *   <li>Every change of the {@linkplain dev.seaworthy.engine.core.DiskCondition disk's condition} is reported.
 * </ul>
 *
 * <p>All reports to the replica go through the inbox, in order. The methods of the ports are called by the replica's
 * thread, {@link #statistics} by any thread, and {@link #close} by any thread that is not needed to process the inbox.
 */
public final class ReplicaStorage implements LogStore, SnapshotStore, AutoCloseable {
    private final Runnable closeFiles;
    private final StorageLimits limits;
    private final SchedulerThreads threads;
    private final MemberReports reports;
    private final MemberLog log;
    private final SnapshotJobs jobs;
    private final ReplicaSnapshots snapshots;
    private boolean closed;

    /**
     * Takes ownership of a member's data directory, closes it with this storage, and starts the threads. The caller
     * must have taken the contents of the log ({@link DurableLogStore#restored}) before.
     *
     * @param inbox the inbox of the replica, which may be created later. The condition of the disk and a failure are
     *     reported at any time, everything else only in response to a call
     */
    public ReplicaStorage(DataDirectory data, ReplicaInbox inbox, StorageLimits limits) {
        this(data, inbox, limits, SyncObserver.NONE);
    }

    /**
     * The same, with an observer.
     *
     * @param syncs notified of every write that became durable
     */
    public ReplicaStorage(DataDirectory data, ReplicaInbox inbox, StorageLimits limits, SyncObserver syncs) {
        this(data, inbox, limits, syncs, data::leftBytes);
    }

    /**
     * The same for a disk with further writers, whose reservations {@code space} subtracts from
     * {@link DataDirectory#leftBytes}.
     */
    public ReplicaStorage(
            DataDirectory data, ReplicaInbox inbox, StorageLimits limits, SyncObserver syncs, SpaceGauge space) {
        this(new Files(data.log(), data.snapshots(), data::close, space), inbox, limits, syncs);
    }

    /**
     * The same, for a log and an archive that need not be files.
     *
     * @param space reports the free space where they are stored
     */
    public ReplicaStorage(
            DurableLogStore log, SnapshotArchive archive, ReplicaInbox inbox, SpaceGauge space, StorageLimits limits) {

        this(
                new Files(
                        log,
                        archive,
                        () -> {
                            log.close();
                            archive.close();
                        },
                        space),
                inbox,
                limits,
                SyncObserver.NONE);
    }

    /** What the threads work on, how to close it, and how much free space it has. */
    private record Files(DurableLogStore log, SnapshotArchive archive, Runnable close, SpaceGauge space) {}

    record TimedLog(DurableLogStore store, SyncObserver syncs) implements ReplicaLogQueue.Log {
        @Override
        public void write(StorageBatch merged, int batches) {
            long begunNanos = System.nanoTime();
            store.write(merged);
            syncs.onSynced(System.nanoTime() - begunNanos, batches, BatchMerge.bytesOf(merged));
        }

        @Override
        public List<LogEntry> read(long firstIndex, long lastIndex) {
            return store.read(firstIndex, lastIndex);
        }
    }

    private ReplicaStorage(Files files, ReplicaInbox inbox, StorageLimits limits, SyncObserver syncs) {
        this.limits = limits;
        closeFiles = files.close();
        files.log().forgetRestored();
        SpaceBudget space =
                files.space() instanceof SpaceBudget shared ? shared : new SpaceBudget(files.space(), limits);
        threads = new SchedulerThreads(this::advance, this::flush, this::fail);
        reports = new MemberReports(inbox, syncs, threads, this::addPendingBytes);
        log = new MemberLog(
                new MemberLog.Disk(files.log(), new TimedLog(files.log(), syncs), threads, space), limits, reports);
        jobs = new SnapshotJobs(threads, space, limits, log.scheduler()::usableBytes);
        snapshots = new ReplicaSnapshots(jobs, files.archive(), space.transferFloorBytes(), reports);
        threads.start();
    }

    private void advance(long nowNanos) {
        log.advance(nowNanos);
    }

    private void fail(Throwable cause) {
        reports.onResult(new StorageResult.Failed("the storage could not go on", cause));
    }

    private void addPendingBytes(long bytes) {
        log.queue().addPendingBytes(bytes);
    }

    private long flush(long nowNanos) {
        if (jobs.failure() != null) {
            reports.onResult(jobs.failure());
            return Long.MAX_VALUE;
        }
        jobs.flush(nowNanos);
        long deadlineNanos = log.flush();
        reports.onHealth(log.health());
        return Math.min(deadlineNanos, jobs.nextDeadlineNanos());
    }

    @Override
    public void submit(StorageBatch batch) {
        threads.request(() -> {
            log.submit(batch);
            log.scheduler().awaitWorker();
        });
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        threads.request(() -> log.read(firstIndex, lastIndex));
    }

    @Override
    public boolean hasHeadroom() {
        return threads.get(log::hasHeadroom);
    }

    @Override
    public void save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        threads.request(() -> snapshots.save(last, timeNanos, configurationIndex, configuration, view));
    }

    @Override
    public InputStream open(SnapshotMeta snapshot) {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        threads.request(() -> snapshots.afterTransfers(() -> turn.complete(true)));
        while (isOpen()) {
            if (turn.copy()
                    .completeOnTimeout(false, limits.pollNanos(), TimeUnit.NANOSECONDS)
                    .join()) {
                try {
                    return new ObservedInput(snapshots.open(snapshot), this::readWithRetry);
                } catch (IllegalStateException e) {
                    if (!ShortageException.isCauseOf(e)) {
                        throw e;
                    }
                    pause();
                }
            }
        }
        throw new IllegalStateException("the snapshots are closed");
    }

    /**
     * The file is opened for every chunk, and a state machine that restores on the replica's thread cannot start over.
     */
    private int readWithRetry(ObservedInput.Read read) throws IOException {
        while (isOpen()) {
            try {
                return read.run();
            } catch (IOException e) {
                if (!ShortageException.isCauseOf(e)) {
                    throw e;
                }
                pause();
            }
        }
        throw new IOException("the snapshots are closed");
    }

    private boolean isOpen() {
        return !threads.isClosing() && !threads.isStopped();
    }

    private void pause() {
        LockSupport.parkNanos(limits.pollNanos());
    }

    @Override
    public void read(SnapshotMeta snapshot, long offset, int bytes) {
        threads.request(() -> snapshots.read(snapshot, offset, bytes));
    }

    @Override
    public boolean scrub(SnapshotMeta snapshot, long offset, int bytes, Consumer<Boolean> listener) {
        threads.request(() -> snapshots.scrub(snapshot, offset, bytes, listener));
        return true;
    }

    @Override
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        threads.request(() -> snapshots.receive(snapshot, offset, content));
    }

    @Override
    public boolean lacksSpaceFor(SnapshotMeta snapshot) {
        return threads.get(() -> snapshots.lacksSpaceFor(snapshot));
    }

    @Override
    public void finish(SnapshotMeta snapshot) {
        threads.request(() -> snapshots.finish(snapshot));
    }

    @Override
    public void cancelSave() {
        threads.request(snapshots::cancelSave);
    }

    @Override
    public boolean load(SnapshotMeta snapshot, Runnable task) {
        threads.request(() -> snapshots.load(snapshot, task));
        return true;
    }

    @Override
    public void drop(SnapshotMeta snapshot) {
        threads.request(() -> snapshots.drop(snapshot));
    }

    /** The totals so far, and the current condition of the disk. */
    public StorageStatistics statistics() {
        return threads.get(() -> reports.statistics(log));
    }

    /**
     * Finishes and reports all outstanding requests, and closes the files. A write that waits for space is retried once
     * and then dropped, as in a crash: it was never reported as durable. A snapshot that is being saved, which may take
     * long, is dropped, too. Later calls of the ports do nothing, except that {@link #open} fails. Idempotent.
     *
     * @throws StoreException if the disk does not respond within {@link StorageLimits#closePatienceNanos}, or within a
     *     second once the log has failed; the files then stay open, because closing them during a write is not safe
     */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;

        threads.beginClosing(log.scheduler()::close);
        // The log would never refer to that snapshot, and the next start would delete it.
        snapshots.cancelSave();
        if (!threads.awaitClosed(limits.closePatienceNanos())) {
            throw new StoreException(
                    "the disk has not finished a request: its files stay open until this process ends");
        }
        closeFiles.run();
    }
}
