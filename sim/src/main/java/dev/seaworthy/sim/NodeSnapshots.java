package dev.seaworthy.sim;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.sim.disk.SimBlobs;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.thread.SnapshotReceiver;
import dev.seaworthy.storage.thread.SnapshotSaver;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.SpaceGauge;
import dev.seaworthy.storage.thread.StorageLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * The snapshots of one process: runs production's {@link SnapshotSaver} and {@link SnapshotReceiver} in virtual time.
 * The state is written out while the replica keeps running, then synced. Not thread safe.
 */
final class NodeSnapshots implements SnapshotStore {
    private static final FailureSignature UNSOUND = new FailureSignature("Snapshot", "UNSOUND_WITHOUT_FAULT");

    private final SimNode node;
    private final World world;
    private final SnapshotArchive archive;
    private final SimBlobs blobs;
    private final DiskQueue work;
    private final DiskFaultInjector errors;
    private final SpaceGauge space;
    private final SnapshotSaver saver;
    private final SnapshotReceiver receiver;
    /** Whether a write has failed. The replica is about to learn that, and nothing more is written. */
    private boolean failed;
    /** Whether a fault has affected the snapshot that is being received. */
    private boolean excused;

    private boolean saveCancelled;

    NodeSnapshots(SimNode node, World world, SnapshotArchive archive) {
        this.node = node;
        this.world = world;
        this.archive = archive;
        blobs = node.storage().blobs();
        work = node.storage().work();
        errors = node.storage().errors();
        space = world.scenario().disk().limitsSnapshots() ? node.storage()::usableBytes : SpaceGauge.UNLIMITED;
        SpaceBudget budget = new SpaceBudget(space, StorageLimits.DEFAULT);
        saver = new SnapshotSaver(archive, space, StorageLimits.DEFAULT, () -> saveCancelled);
        receiver =
                new SnapshotReceiver(archive, budget, StorageLimits.DEFAULT, budget.transferFloorBytes(), bytes -> {});
    }

    @Override
    public void save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        saveCancelled = false;
        work.writeSnapshot(
                last.index(),
                () -> write(() -> {
                    ByteArrayOutputStream copy = new ByteArrayOutputStream();
                    SnapshotView written = world.states().copied(view, copy);
                    SnapshotSaver.Attempt attempt =
                            saver.save(last, timeNanos, configurationIndex, configuration, written);
                    if (attempt instanceof SnapshotSaver.Saved saved) {
                        sync(saved.snapshot(), copy);
                    } else if (attempt instanceof SnapshotSaver.Postponed postponed) {
                        world.emit(() -> new DiskEvent.SnapshotPostponed(node.id(), last.index()));
                        awaitSpace(
                                postponed.neededBytes(),
                                () -> save(last, timeNanos, configurationIndex, configuration, view));
                    } else if (((SnapshotSaver.ViewFailed) attempt).cause() instanceof RuntimeException thrown) {
                        throw thrown;
                    }
                }));
    }

    @Override
    public void cancelSave() {
        saveCancelled = true;
    }

    private void reportCancelled() {
        node.monitor().snapshotCancelled();
        node.replica().snapshotCancelled();
        node.run();
    }

    private void sync(SnapshotMeta snapshot, ByteArrayOutputStream content) {
        long operations = blobs.operations();
        world.onEvent(TriggerEvent.SNAPSHOT_WRITTEN, node.id());
        work.sync(identityOf(snapshot), () -> {
            blobs.syncThrough(operations);
            world.states().snapshot(snapshot.last().index(), content);
            world.oracles().onSnapshotSaved(node.id(), snapshot);
            node.monitor().snapshotSaved(snapshot);
            node.replica().snapshotSaved(snapshot);
            node.run();
        });
    }

    private void awaitSpace(long bytes, Runnable then) {
        work.after(LogDevice.POLL_NANOS, () -> {
            if (saveCancelled) {
                reportCancelled();
            } else if (space.usableBytes() < bytes) {
                awaitSpace(bytes, then);
            } else {
                then.run();
            }
        });
    }

    @Override
    public InputStream open(SnapshotMeta snapshot) {
        // An armed error affects only a running process, not one that is starting.
        blobs.failNextRead(node.isUp() && errors.failsRead());
        try {
            return new MonitoredContent(archive.open(snapshot));
        } catch (StoreException e) {
            throw errors.onRestoreError(e);
        }
    }

    /** Opening a snapshot that is already verified reads nothing, so an armed error hits its content instead. */
    private final class MonitoredContent extends InputStream {
        private final InputStream in;

        MonitoredContent(InputStream in) {
            this.in = in;
        }

        @Override
        public int available() throws IOException {
            return in.available();
        }

        @Override
        public void close() throws IOException {
            in.close();
        }

        @Override
        public int read() throws IOException {
            try {
                return in.read();
            } catch (IOException e) {
                throw errors.onRestoreError(e);
            }
        }

        @Override
        public int read(byte[] into, int from, int count) throws IOException {
            try {
                return in.read(into, from, count);
            } catch (IOException e) {
                throw errors.onRestoreError(e);
            }
        }
    }

    @Override
    public void read(SnapshotMeta snapshot, long offset, int bytes) {
        byte[] content;
        try {
            blobs.failNextRead(errors.failsRead());
            // Read at once, because the snapshot may be dropped before the simulated read completes.
            content = archive.read(snapshot, offset, bytes);
        } catch (StoreException e) {
            work.read(identityOf(snapshot) + offset, () -> errors.onError(FaultKind.READ_ERROR, e));
            return;
        }
        work.read(identityOf(snapshot) + offset, () -> {
            node.replica().chunkRead(content);
            node.run();
        });
    }

    @Override
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        write(() -> {
            excused = offset > 0 && excused || lacksResources();
            if (receiver.receive(snapshot, offset, content)) {
                world.onEvent(TriggerEvent.CHUNK_STORED, node.id());
            } else {
                world.emit(() ->
                        new DiskEvent.ChunkDropped(node.id(), snapshot.last().index()));
                requireExcuse(snapshot);
            }
        });
    }

    @Override
    public boolean lacksSpaceFor(SnapshotMeta snapshot) {
        return receiver.lacksSpaceFor(snapshot, space.usableBytes());
    }

    @Override
    public void finish(SnapshotMeta snapshot) {

        write(() -> {
            boolean sound = receiver.finish(snapshot);
            excused |= lacksResources();
            if (!sound) {
                requireExcuse(snapshot);
            }
            long written = blobs.operations();
            world.onEvent(TriggerEvent.SNAPSHOT_WRITTEN, node.id());
            work.sync(identityOf(snapshot), () -> {
                blobs.syncThrough(written);
                world.oracles().onSnapshotReceived(node.id(), snapshot, sound);
                node.replica().snapshotReceived(snapshot, sound);
                node.run();
            });
        });
    }

    @Override
    public boolean load(SnapshotMeta snapshot, Runnable task) {
        // Loading a snapshot takes about as long as writing it.
        work.writeSnapshot(identityOf(snapshot), () -> {
            task.run();
            node.replica().snapshotLoaded();
            node.run();
        });
        return true;
    }

    private boolean lacksResources() {
        return space.usableBytes() < Long.MAX_VALUE || blobs.lacksDescriptors();
    }

    /** The leader sends the snapshot again, which would hide chunks that are wrong or out of order. */
    private void requireExcuse(SnapshotMeta snapshot) {
        if (!excused && world.judgesCause(UNSOUND)) {
            world.report(
                    UNSOUND.property(),
                    UNSOUND.culprit(),
                    node.place(),
                    " cannot use the snapshot of index " + snapshot.last().index() + ", although no fault affected it");
        }
    }

    @Override
    public void drop(SnapshotMeta snapshot) {
        write(() -> {
            receiver.drop(snapshot);
            world.onEvent(TriggerEvent.SNAPSHOT_DELETED, node.id());
        });
    }

    /** Changes the files. A failure reaches the replica later, as it does from another thread. */
    private void write(Runnable change) {
        if (failed) {
            return;
        }
        try {
            change.run();
        } catch (StoreException e) {
            failed = true;
            work.sync(0, () -> errors.onError(FaultKind.SNAPSHOT_ERROR, e));
        }
    }

    private static long identityOf(SnapshotMeta snapshot) {
        return Digest.mix(snapshot.last().index()) ^ snapshot.last().term();
    }
}
