package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.thread.StorageWorkers.Lane;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The snapshots of one replica, as {@link SnapshotJobs}. Its transfers and drops run one at a time, in order. A
 * snapshot that cannot be read halts this replica; one that cannot be written fails the storage of all. Only
 * {@link #open} may be called by any thread. Not part of the supported API.
 */
@ApiStatus.Internal
public final class ReplicaSnapshots implements SnapshotStore {
    /** Gets the results, in turn with the scheduler's calls. */
    public interface Listener {
        void onResult(StorageResult result);

        /** The size of the received chunks that wait for the disk has changed by so much. */
        void onPendingBytes(long bytes);

        /** A snapshot of so many bytes from the leader does not fit. Called by a worker. */
        default void onTooLarge(long bytes) {}

        /** A received chunk was stored, or dropped for lack of space or file descriptors. */
        default void onChunk(SnapshotMeta snapshot, boolean stored) {}

        /** An attempt to save has lacked space or a file descriptor. */
        default void onSavePostponed() {}
    }

    /** The snapshot of a state on disk is smaller than this. The replica restores it on its own thread. */
    private static final int KEPT_BYTES_MAX = 16;

    private record Kept(SnapshotMeta snapshot, byte[] content) {}

    private final SnapshotJobs jobs;

    private final SnapshotArchive archive;
    private final SnapshotReceiver receiver;
    private final Listener listener;

    /** The first one is in progress. Each returns its completion, or null to be repeated later. */
    private final ArrayDeque<Supplier<Runnable>> transfers = new ArrayDeque<>(1);

    /** The last entry of the snapshot that is being saved; null if none is. */
    private EntryId saving;

    /** Deletes all files; null unless the replica was removed. */
    private Runnable removal;

    private volatile boolean saveCancelled;
    private volatile boolean lackedDescriptor;

    /** The last received snapshot that was small enough to stay in memory; null if there is none. */
    private volatile Kept kept;

    /** The same for the snapshot that is being received, and has not been verified. */
    private Kept arriving;

    private boolean isReceiving;

    /**
     * Takes over an archive, which the caller still has to close.
     *
     * @param floorBytes the space that a snapshot from the leader has to leave free
     */
    public ReplicaSnapshots(SnapshotJobs jobs, SnapshotArchive archive, long floorBytes, Listener listener) {
        this.jobs = jobs;
        this.archive = archive;
        this.listener = listener;
        receiver = new SnapshotReceiver(archive, jobs.space, jobs.limits, floorBytes, listener::onTooLarge);
    }

    @Override
    public void save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        saving = last;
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
        afterTransfers(() -> attemptSave(attempt, 0));
    }

    /** The disk fails with unchecked exceptions, so a checked one is the view's own and must not fail the storage. */
    private static void write(SnapshotView view, OutputStream out) {
        try {
            view.writeTo(out);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw ShortageException.isCauseOf(e)
                    ? new StoreException("the state could not be written out", e)
                    : new IllegalStateException(e);
        }
    }

    private void attemptSave(Supplier<SnapshotSaver.Attempt> attempt, long neededBytes) {
        if (saveCancelled) {
            endSave(new StorageResult.SnapshotCancelled());
            return;
        }
        jobs.submit(Lane.SAVE, () -> {
            if (neededBytes > 0 && jobs.space.usableBytes() < neededBytes) {
                return () -> jobs.later(() -> attemptSave(attempt, neededBytes));
            }
            SnapshotSaver.Attempt result = attempt.get();
            return () -> onAttempt(attempt, result);
        });
    }

    private void onAttempt(Supplier<SnapshotSaver.Attempt> attempt, SnapshotSaver.Attempt result) {
        if (result instanceof SnapshotSaver.Saved saved) {
            endSave(new StorageResult.SnapshotSaved(saved.snapshot()));
        } else if (result instanceof SnapshotSaver.ViewFailed failed) {
            endSave(new StorageResult.StateMachineFailed(
                    "the state after entry " + saving + " could not be written out", failed.cause()));
        } else if (result instanceof SnapshotSaver.Postponed postponed) {
            listener.onSavePostponed();
            jobs.later(() -> attemptSave(attempt, postponed.neededBytes()));
        }
    }

    private void endSave(StorageResult report) {
        saving = null;
        listener.onResult(report);
        if (removal != null) {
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
            return new ObservedInput(archive.open(snapshot), this::observe);
        } catch (StoreException e) {
            lackedDescriptor = ShortageException.isCauseOf(e);
            throw new IllegalStateException("it cannot be read: " + e.getMessage(), e);
        }
    }

    /** The exception itself passes through the state machine, which may replace it. */
    private int observe(ObservedInput.Read read) throws IOException {
        try {
            int count = read.run();
            lackedDescriptor = false;
            return count;
        } catch (IOException e) {
            lackedDescriptor = ShortageException.isCauseOf(e);
            throw e;
        }
    }

    /** Whether the last read of an opened snapshot has failed for lack of a file descriptor. */
    public boolean lackedDescriptor() {
        return lackedDescriptor;
    }

    @Override
    public void read(SnapshotMeta snapshot, long offset, int bytes) {
        transfer(() -> {
            try {
                byte[] chunk = archive.read(snapshot, offset, bytes);
                return report(new StorageResult.ChunkRead(chunk));
            } catch (StoreException e) {

                return ShortageException.isCauseOf(e)
                        ? null
                        : report(new StorageResult.Failed("a snapshot could not be read", e));
            }
        });
    }

    @Override
    public boolean scrub(SnapshotMeta snapshot, long offset, int bytes, Consumer<Boolean> result) {
        transfer(() -> {
            try {
                archive.verifyPart(snapshot, offset, bytes);
                return report(new StorageResult.Scrubbed(result, true));
            } catch (StoreException e) {
                return ShortageException.isCauseOf(e) ? null : report(new StorageResult.Scrubbed(result, false));
            }
        });
        return true;
    }

    @Override
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        boolean isSmall = content.length == snapshot.bytes() && content.length <= KEPT_BYTES_MAX;
        arriving = isSmall ? new Kept(snapshot, content) : null;
        isReceiving = true;
        // The replica acknowledges a chunk at once. Only a busy disk keeps the leader from sending all of them.
        listener.onPendingBytes(content.length);

        transfer(() -> {
            boolean stored = receiver.receive(snapshot, offset, content);
            return () -> {
                listener.onPendingBytes(-content.length);
                listener.onChunk(snapshot, stored);
            };
        });
    }

    @Override
    public boolean lacksSpaceFor(SnapshotMeta snapshot) {
        return receiver.lacksSpaceFor(snapshot, jobs.measured.usableBytes());
    }

    @Override
    public void finish(SnapshotMeta snapshot) {
        Kept small = arriving;
        isReceiving = false;
        transfer(() -> {
            boolean sound = receiver.finish(snapshot);
            kept = sound && small != null ? small : kept;
            return report(new StorageResult.SnapshotReceived(snapshot, sound));
        });
    }

    /** The task runs again from its start if it has lacked a file descriptor, so that no thread waits for one. */
    @Override
    public boolean load(SnapshotMeta snapshot, Runnable task) {
        if (removal != null) {
            return true;
        }
        jobs.submit(Lane.LOAD, () -> {
            try {
                task.run();
                return lackedDescriptor
                        ? () -> jobs.later(() -> load(snapshot, task))
                        : report(new StorageResult.SnapshotLoaded());
            } catch (OutOfMemoryError e) {
                throw e;
            } catch (Exception | Error e) {
                return report(new StorageResult.StateMachineFailed("its state could not be restored", e));
            }
        });
        return true;
    }

    @Override
    public void drop(SnapshotMeta snapshot) {
        transfer(() -> {
            receiver.drop(snapshot);
            kept = kept != null && kept.snapshot().equals(snapshot) ? null : kept;
            return () -> {};
        });
    }

    /** Frees the space of a snapshot whose other chunks will never come. */
    public void discardIncoming() {
        if (isReceiving) {
            isReceiving = false;
            transfer(() -> {
                receiver.discard();
                return () -> {};
            });
        }
    }

    /** The replica's log is gone: deletes its snapshots, once no job can add another. */
    public void remove(Runnable deleteFiles) {
        removal = deleteFiles;
        saveCancelled = true;
        if (saving == null) {
            deleteAll();
        }
    }

    private void deleteAll() {
        transfer(() -> {
            receiver.discard();
            removal.run();
            return () -> {};
        });
    }

    private Runnable report(StorageResult input) {
        return () -> listener.onResult(input);
    }

    /** Runs a task when the transfers and drops that were requested so far have ended. */
    void afterTransfers(Runnable task) {
        transfer(() -> task);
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
