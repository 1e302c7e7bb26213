package dev.seaworthy.storage.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.group.StorageResult;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.group.HostWorkers.Lane;
import dev.seaworthy.storage.thread.SnapshotReceiver;
import dev.seaworthy.storage.thread.SnapshotSaver;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The snapshots of one replica, as jobs for the host's workers. Its transfers and drops run one at a time, in order. A
 * snapshot that cannot be read halts this replica; one that cannot be written fails the storage of all. Used on the
 * host's thread, except {@link #open}.
 */
final class ReplicaSnapshots implements SnapshotStore {
    /** The snapshot of a state on disk is smaller than this. The replica restores it on the host's thread. */
    private static final int KEPT_BYTES_MAX = 16;

    private record Kept(SnapshotMeta snapshot, byte[] content) {}

    private final SnapshotJobs jobs;
    private final PrefixedBlobs blobs;
    private final SnapshotArchive archive;
    private final SnapshotReceiver receiver;
    private final Consumer<Consumer<Replica>> inbox;
    private final LongConsumer pendingBytes;

    /** The first one is in progress. Each returns what to do on the host's thread, or null to be repeated later. */
    private final ArrayDeque<Supplier<Runnable>> transfers = new ArrayDeque<>(1);

    private boolean saving;
    private boolean removed;
    private volatile boolean saveCancelled;
    private volatile boolean lackedDescriptor;

    /** The last received snapshot that was small enough to stay in memory; null if there is none. */
    private volatile Kept kept;

    /** The same for the snapshot that is being received, and has not been verified. */
    private Kept arriving;

    /** @param pendingBytes gets each change in the size of the received chunks that wait for the disk */
    ReplicaSnapshots(
            SnapshotJobs jobs, PrefixedBlobs blobs, Consumer<Consumer<Replica>> inbox, LongConsumer pendingBytes) {
        this.pendingBytes = pendingBytes;
        this.jobs = jobs;
        this.blobs = blobs;
        this.inbox = inbox;
        archive = new SnapshotArchive(blobs);
        receiver = new SnapshotReceiver(
                archive,
                jobs.space,
                jobs.limits,
                isCatalog() ? jobs.space.snapshotFloorBytes() : jobs.space.transferFloorBytes(),
                bytes -> jobs.workers.onSnapshotTooLarge(blobs.owner(), bytes));
    }

    @Override
    public void save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        saving = true;
        saveCancelled = false;
        SnapshotSaver saver = new SnapshotSaver(archive, jobs.space, jobs.limits, () -> saveCancelled);
        Supplier<SnapshotSaver.Attempt> attempt = () -> {
            try {
                return saver.save(last, timeNanos, configurationIndex, configuration, out -> write(view, out));
            } catch (OutOfMemoryError e) {
                throw e;
            } catch (Error e) {
                return new SnapshotSaver.ViewFailed(e);
            }
        };
        // Behind the earlier drops, which may concern an equal snapshot.
        transfer(() -> () -> attemptSave(attempt, 0));
    }

    /** The disk fails with unchecked exceptions, so a checked one is the view's own and must not fail the host. */
    private static void write(SnapshotView view, OutputStream out) {
        try {
            view.writeTo(out);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private void attemptSave(Supplier<SnapshotSaver.Attempt> attempt, long neededBytes) {
        if (saveCancelled) {
            endSave(new StorageResult.SnapshotCancelled());
            return;
        }
        jobs.submit(Lane.SAVE, () -> {
            SnapshotSaver.Attempt result = neededBytes > 0 && jobs.space.usableBytes() < neededBytes
                    ? new SnapshotSaver.Postponed(neededBytes)
                    : attempt.get();
            return () -> onAttempt(attempt, result);
        });
    }

    private void onAttempt(Supplier<SnapshotSaver.Attempt> attempt, SnapshotSaver.Attempt result) {
        if (result instanceof SnapshotSaver.Saved saved) {
            endSave(new StorageResult.SnapshotSaved(saved.snapshot()));
        } else if (result instanceof SnapshotSaver.ViewFailed failed) {
            endSave(replica -> replica.stateMachineFailed("its state could not be written out: " + failed.cause()));
        } else if (result instanceof SnapshotSaver.Postponed postponed) {
            jobs.later(() -> attemptSave(attempt, postponed.neededBytes()));
        }
    }

    private void endSave(Consumer<Replica> report) {
        saving = false;
        inbox.accept(report);
        if (removed) {
            deleteAll();
        }
    }

    @Override
    public void cancelSave() {
        saveCancelled = true;
    }

    @Override
    public InputStream open(SnapshotMeta snapshot) {
        lackedDescriptor = false;
        Kept small = kept;
        if (small != null && small.snapshot().equals(snapshot)) {
            return new ByteArrayInputStream(small.content());
        }
        try {
            // An archive of its own, because transfers use the other one on another thread.
            return new SnapshotArchive(blobs.reportingReadFailures(this::onReadFailure)).open(snapshot);
        } catch (StoreException e) {
            throw new IllegalStateException("snapshot " + snapshot + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The exception itself passes through the state machine, which may replace it. */
    private void onReadFailure(StoreException failure) {
        lackedDescriptor = ShortageException.isCauseOf(failure);
    }

    boolean lackedDescriptor() {
        return lackedDescriptor;
    }

    @Override
    public void read(SnapshotMeta snapshot, long offset, int bytes) {
        transfer(() -> {
            try {
                byte[] chunk = archive.read(snapshot, offset, bytes);
                return report(replica -> replica.chunkRead(chunk));
            } catch (StoreException e) {
                String evidence = "a snapshot could not be read: " + e.getMessage();
                return ShortageException.isCauseOf(e) ? null : report(replica -> replica.storageFailed(evidence));
            }
        });
    }

    @Override
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        boolean isSmall = content.length == snapshot.bytes() && content.length <= KEPT_BYTES_MAX;
        arriving = isSmall ? new Kept(snapshot, content) : null;
        // The replica acknowledges a chunk at once. Only a busy disk keeps the leader from sending all of them.
        pendingBytes.accept(content.length);

        transfer(() -> {
            receiver.receive(snapshot, offset, content);
            return () -> pendingBytes.accept(-content.length);
        });
    }

    @Override
    public boolean lacksSpaceFor(SnapshotMeta snapshot) {
        return receiver.lacksSpaceFor(snapshot, jobs.measured.usableBytes());
    }

    /** The catalog must be able to catch up on a full disk, to learn of the deletions that free it. */
    private boolean isCatalog() {
        return blobs.owner().groupId() == GroupCatalog.GROUP_ID;
    }

    @Override
    public void finish(SnapshotMeta snapshot) {
        Kept small = arriving;
        transfer(() -> {
            boolean sound = receiver.finish(snapshot);
            kept = sound && small != null ? small : kept;
            return report(replica -> replica.snapshotReceived(snapshot, sound));
        });
    }

    /** The task runs again from its start if it has lacked a file descriptor, so that no thread waits for one. */
    @Override
    public boolean load(SnapshotMeta snapshot, Runnable task) {
        if (removed) {
            return true;
        }
        jobs.submit(Lane.LOAD, () -> {
            try {
                task.run();
                return lackedDescriptor
                        ? () -> jobs.later(() -> load(snapshot, task))
                        : report(Replica::snapshotLoaded);
            } catch (OutOfMemoryError e) {
                throw e;
            } catch (Exception | Error e) {
                return report(replica -> replica.stateMachineFailed("its state could not be restored: " + e));
            }
        });
        return true;
    }

    @Override
    public void drop(SnapshotMeta snapshot) {
        transfer(() -> {
            receiver.drop(snapshot);
            return () -> {};
        });
    }

    /** The replica's log is gone: deletes its snapshots, once no job can add another. */
    void remove() {
        removed = true;
        saveCancelled = true;
        if (!saving) {
            deleteAll();
        }
    }

    private void deleteAll() {
        transfer(() -> {
            receiver.discard();
            blobs.names().forEach(blobs::delete);
            return () -> {};
        });
    }

    private Runnable report(Consumer<Replica> input) {
        return () -> inbox.accept(input);
    }

    private void transfer(Supplier<Runnable> work) {
        transfers.add(work);
        if (transfers.size() == 1) {
            startTransfer();
        }
    }

    private void startTransfer() {
        Supplier<Runnable> work = transfers.element();
        jobs.submit(Lane.TRANSFER, () -> {
            Runnable result = work.get();
            return result == null ? () -> jobs.later(this::startTransfer) : () -> endTransfer(result);
        });
    }

    private void endTransfer(Runnable result) {
        transfers.remove();
        if (!transfers.isEmpty()) {
            startTransfer();
        }
        result.run();
    }
}
