package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import java.io.InputStream;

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
    private final LogThread logThread;
    private final SnapshotThreads snapshotThreads;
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
        this(
                new Files(data.log(), data.snapshots(), data::close, space),
                StorageCompletions.postingTo(inbox),
                limits,
                syncs);
    }

    /**
     * The same, for a log and an archive that need not be files.
     *
     * @param space reports the free space where they are stored
     */
    public ReplicaStorage(
            DurableLogStore log, SnapshotArchive archive, ReplicaInbox inbox, SpaceGauge space, StorageLimits limits) {
        this(log, archive, StorageCompletions.postingTo(inbox), space, limits);
    }

    ReplicaStorage(
            DurableLogStore log,
            SnapshotArchive archive,
            StorageCompletions answers,
            SpaceGauge space,
            StorageLimits limits) {
        this(
                new Files(
                        log,
                        archive,
                        () -> {
                            log.close();
                            archive.close();
                        },
                        space),
                answers,
                limits,
                SyncObserver.NONE);
    }

    /** What the threads work on, how to close it, and how much free space it has. */
    private record Files(DurableLogStore log, SnapshotArchive archive, Runnable close, SpaceGauge space) {}

    private ReplicaStorage(Files files, StorageCompletions answers, StorageLimits limits, SyncObserver syncs) {
        this.closeFiles = files.close();
        files.log().forgetRestored();
        StorageReporter reporter = new StorageReporter(answers);
        SpaceBudget space =
                files.space() instanceof SpaceBudget shared ? shared : new SpaceBudget(files.space(), limits);
        logThread = new LogThread(files.log(), space, limits, reporter, syncs);
        snapshotThreads = new SnapshotThreads(files.archive(), space, limits, reporter, logThread);
        logThread.start();
    }

    @Override
    public void submit(StorageBatch batch) {
        logThread.submit(batch);
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        logThread.read(firstIndex, lastIndex);
    }

    @Override
    public boolean hasHeadroom() {
        return logThread.hasHeadroom();
    }

    @Override
    public void save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        snapshotThreads.save(last, timeNanos, configurationIndex, configuration, view);
    }

    @Override
    public InputStream open(SnapshotMeta snapshot) {
        return snapshotThreads.open(snapshot);
    }

    @Override
    public void read(SnapshotMeta snapshot, long offset, int bytes) {
        snapshotThreads.read(snapshot, offset, bytes);
    }

    @Override
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        snapshotThreads.receive(snapshot, offset, content);
    }

    @Override
    public boolean lacksSpaceFor(SnapshotMeta snapshot) {
        return snapshotThreads.lacksSpaceFor(snapshot);
    }

    @Override
    public void finish(SnapshotMeta snapshot) {
        snapshotThreads.finish(snapshot);
    }

    @Override
    public void cancelSave() {
        snapshotThreads.cancelSave();
    }

    @Override
    public boolean load(SnapshotMeta snapshot, Runnable task) {
        return snapshotThreads.load(snapshot, task);
    }

    @Override
    public void drop(SnapshotMeta snapshot) {
        snapshotThreads.drop(snapshot);
    }

    /** The totals so far, and the current condition of the disk. */
    public StorageStatistics statistics() {
        return logThread.statistics(snapshotThreads.saved(), snapshotThreads.postponed(), snapshotThreads.dropped());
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
        boolean snapshotsAtRest = snapshotThreads.close();
        if (!logThread.close() || !snapshotsAtRest) {
            throw new StoreException(
                    "the disk has not finished a request: its files stay open until this process ends");
        }
        closeFiles.run();
    }
}
