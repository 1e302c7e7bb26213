package dev.seaworthy.sim.member.storage;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.sim.disk.SimBlobs;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.DiskQueue;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.thread.ObservedInput;
import dev.seaworthy.storage.thread.ReplicaSnapshots;
import dev.seaworthy.storage.thread.SnapshotJobs;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.SpaceGauge;
import dev.seaworthy.storage.thread.StorageLimits;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/**
 * The snapshots of one process: production's {@link ReplicaSnapshots}, with its threads in virtual time. A state is
 * written out while the replica keeps running, then synced. A transfer takes effect at once, and its result comes
 * later. Not thread safe.
 */
final class NodeSnapshots implements SnapshotStore, ReplicaSnapshots.Listener {
    private static final FailureSignature UNSOUND = new FailureSignature("Snapshot", "UNSOUND_WITHOUT_FAULT");

    private final StorageOwner node;
    private final World world;
    private final SimBlobs blobs;
    private final DiskQueue work;
    private final DiskFaultInjector errors;
    private final SpaceGauge space;
    final SnapshotDamage damage;
    private final SnapshotJobs jobs;
    private final ReplicaSnapshots snapshots;

    /** The content of the last attempt to save, if the run is traced. */
    private final ByteArrayOutputStream saved = new ByteArrayOutputStream();

    // These key the latencies of the last request of each kind.
    private long saveIndex;
    private long loadIdentity;
    private long readIdentity;

    private boolean polling;
    private boolean failed;

    /** Whether a fault has affected the snapshot that is being received. */
    private boolean excused;

    NodeSnapshots(StorageOwner node, World world, SnapshotArchive archive) {
        this.node = node;
        this.world = world;
        damage = new SnapshotDamage(node, world);
        blobs = node.storage().blobs();
        work = node.storage().work();
        errors = node.storage().errors;
        space = world.scenario().disk().limitsSnapshots() ? node.storage()::usableBytes : SpaceGauge.UNLIMITED;
        StorageLimits limits = QueuedLog.limits(world.scenario().disk());
        SpaceBudget budget = new SpaceBudget(space, limits);
        world.machine(node.id()).watchBudget("snapshots", budget::reservedBytes);
        jobs = new SnapshotJobs(this::startJob, budget, limits, space);
        snapshots = new ReplicaSnapshots(jobs, archive, budget.transferFloorBytes(), this);
    }

    private void startJob(StorageWorkers.Lane lane, Runnable job, Runnable done) {
        Runnable whole = () -> {
            job.run();
            done.run();
            if (node.isUp()) {
                flush();
            }
        };
        switch (lane) {
            case SAVE -> work.writeSnapshot(saveIndex, whole);
            case LOAD -> work.loadSnapshot(loadIdentity, whole);
            default -> whole.run();
        }
    }

    private void flush() {
        jobs.flush(world.now());
        if (jobs.failure() != null && !failed) {
            failed = true;
            work.sync(
                    0,
                    () -> errors.onFailure(
                            FaultKind.SNAPSHOT_ERROR, jobs.failure().cause()));
        }
        if (jobs.nextDeadlineNanos() != Long.MAX_VALUE && !polling) {
            polling = true;
            work.after(jobs.nextDeadlineNanos() - world.now(), () -> {
                polling = false;
                flush();
            });
        }
    }

    @Override
    public void save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        saveIndex = last.index();
        snapshots.save(last, timeNanos, configurationIndex, configuration, out -> {
            saved.reset();
            world.states().copied(view, saved).writeTo(out);
        });
    }

    @Override
    public void cancelSave() {
        snapshots.cancelSave();
    }

    /** Opening a snapshot that is already verified reads nothing, so an armed error hits its content instead. */
    @Override
    public InputStream open(SnapshotMeta snapshot) {
        // An armed error affects only a running process, not one that is starting.
        blobs.failNextRead(node.isUp() && errors.failsRead());
        try {
            return new ObservedInput(snapshots.open(snapshot), read -> {
                try {
                    return read.run();
                } catch (IOException e) {
                    throw errors.onRestoreError(e);
                }
            });
        } catch (IllegalStateException e) {
            throw errors.onRestoreError(e);
        }
    }

    @Override
    public void read(SnapshotMeta snapshot, long offset, int bytes) {
        world.emit(() -> new DiskEvent.Step(node.id(), "reads its snapshot from byte " + offset + " on"));
        blobs.failNextRead(errors.failsRead());
        readIdentity = identityOf(snapshot) + offset;
        snapshots.read(snapshot, offset, bytes);
    }

    @Override
    public boolean scrub(SnapshotMeta snapshot, long offset, int bytes, Consumer<Boolean> listener) {
        boolean isDamaged = damage.isDamaged(snapshot);
        blobs.failNextRead(false);
        blobs.setFlipsReads(isDamaged);
        readIdentity = identityOf(snapshot) + offset;
        boolean isSupported = snapshots.scrub(snapshot, offset, bytes, sound -> {
            damage.onScrubbed(sound, isDamaged);
            listener.accept(sound);
        });
        blobs.setFlipsReads(false);
        return isSupported;
    }

    @Override
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        excused = offset > 0 && excused || lacksResources();
        snapshots.receive(snapshot, offset, content);
    }

    @Override
    public boolean lacksSpaceFor(SnapshotMeta snapshot) {
        return snapshots.lacksSpaceFor(snapshot);
    }

    @Override
    public void finish(SnapshotMeta snapshot) {
        snapshots.finish(snapshot);
    }

    @Override
    public boolean load(SnapshotMeta snapshot, Runnable task) {
        loadIdentity = identityOf(snapshot);
        return snapshots.load(snapshot, () -> world.machine(node.id()).runSnapshotLoad(task));
    }

    @Override
    public void drop(SnapshotMeta snapshot) {
        snapshots.drop(snapshot);
        if (!failed) {
            node.onEvent(TriggerEvent.SNAPSHOT_DELETED);
        }
    }

    @Override
    public void onResult(StorageResult result) {
        switch (result) {
            case StorageResult.SnapshotSaved own -> onSaved(own);
            case StorageResult.SnapshotReceived received -> onReceived(received);
            case StorageResult.ChunkRead _, StorageResult.Scrubbed _ -> work.read(readIdentity, () -> deliver(result));
            case StorageResult.Failed unread ->
                work.read(readIdentity, () -> errors.onFailure(FaultKind.READ_ERROR, unread.cause()));
            case StorageResult.StateMachineFailed thrown -> errors.onFailure(FaultKind.SNAPSHOT_ERROR, thrown.cause());
            case StorageResult.SnapshotCancelled _ ->
                work.after(0, () -> {
                    node.onSnapshotCancelled();
                    deliver(result);
                });
            default -> deliver(result);
        }
    }

    private void onSaved(StorageResult.SnapshotSaved result) {
        SnapshotMeta snapshot = result.snapshot();
        sync(snapshot, () -> {
            world.states().snapshot(snapshot.last().index(), saved);
            node.onSnapshotSaved(snapshot);
            damage.onSaved();
            deliver(result);
        });
    }

    private void onReceived(StorageResult.SnapshotReceived result) {
        excused |= lacksResources();
        if (!result.sound()) {
            requireExcuse(result.snapshot());
        }
        sync(result.snapshot(), () -> {
            node.oracles().onSnapshotReceived(node.id(), result.snapshot(), result.sound());
            deliver(result);
        });
    }

    private void sync(SnapshotMeta snapshot, Runnable then) {
        long operations = blobs.operations();
        node.onEvent(TriggerEvent.SNAPSHOT_WRITTEN);
        work.sync(identityOf(snapshot), () -> {
            blobs.syncThrough(operations);
            then.run();
        });
    }

    private void deliver(StorageResult result) {
        result.accept(node.replica());
        node.run();
    }

    /** Chunks are stored at once, so none waits. */
    @Override
    public void onPendingBytes(long bytes) {}

    @Override
    public void onChunk(SnapshotMeta snapshot, boolean stored) {
        if (stored) {
            node.onEvent(TriggerEvent.CHUNK_STORED);
        } else {
            world.emit(() -> new DiskEvent.Step(
                    node.id(),
                    "drops a chunk of the snapshot of index " + snapshot.last().index()));
            requireExcuse(snapshot);
        }
    }

    @Override
    public void onSavePostponed() {
        world.emit(() -> new DiskEvent.Step(node.id(), "postpones its snapshot of index " + saveIndex));
    }

    private boolean lacksResources() {
        return space.usableBytes() < Long.MAX_VALUE || blobs.lacksDescriptors();
    }

    /** The leader sends the snapshot again, which would hide chunks that are wrong or out of order. */
    private void requireExcuse(SnapshotMeta snapshot) {
        if (!excused && node.judgesCause(UNSOUND)) {
            world.report(
                    UNSOUND,
                    "n" + node.id(),
                    " cannot use the snapshot of index " + snapshot.last().index() + ", although no fault affected it");
        }
    }

    private static long identityOf(SnapshotMeta snapshot) {
        return Digest.mix(snapshot.last().index()) ^ snapshot.last().term();
    }
}
