package dev.seaworthy.sim;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.sim.disk.SimBlobs;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;

/**
 * The snapshots of one process: the state is written out while the replica keeps running, then synced. Not thread safe.
 */
final class NodeSnapshots implements SnapshotStore {
    private final SimNode node;
    private final World world;
    private final SnapshotArchive archive;
    private final SimBlobs blobs;
    private final DiskQueue work;
    private final DiskErrors errors;

    NodeSnapshots(SimNode node, World world, SnapshotArchive archive) {
        this.node = node;
        this.world = world;
        this.archive = archive;
        blobs = node.storage().blobs();
        work = node.storage().work();
        errors = node.storage().errors();
    }

    @Override
    public void save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        work.writeSnapshot(last.index(), () -> {
            ByteArrayOutputStream copy = new ByteArrayOutputStream();
            SnapshotView written = world.states().copied(view, copy);
            SnapshotMeta snapshot = archive.save(last, timeNanos, configurationIndex, configuration, written);
            long operations = blobs.operations();
            work.sync(identityOf(snapshot), () -> {
                blobs.syncThrough(operations);
                world.states().snapshot(last.index(), copy);
                world.oracles().onSnapshotSaved(node.id(), snapshot);
                node.monitor().snapshotSaved(snapshot);
                node.replica().snapshotSaved(snapshot);
                node.run();
            });
        });
    }

    @Override
    public InputStream open(SnapshotMeta snapshot) {
        // An armed error affects only a running process, not one that is starting.
        boolean fails = node.isUp() && errors.failsRead();
        try {
            blobs.failNextRead(fails);
            return archive.open(snapshot);
        } catch (StoreException e) {
            if (fails) {
                errors.loseRead();
            }
            throw e;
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
            work.read(identityOf(snapshot) + offset, () -> errors.failed(FaultKind.READ_ERROR, e));
            return;
        }
        work.read(identityOf(snapshot) + offset, () -> {
            node.replica().chunkRead(content);
            node.run();
        });
    }

    @Override
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        archive.receive(snapshot, offset, content);
    }

    @Override
    public void finish(SnapshotMeta snapshot) {
        boolean sound = archive.finish(snapshot);
        long written = blobs.operations();
        work.sync(identityOf(snapshot), () -> {
            blobs.syncThrough(written);
            world.oracles().onSnapshotReceived(node.id(), snapshot, sound);
            node.replica().snapshotReceived(snapshot, sound);
            node.run();
        });
    }

    @Override
    public void drop(SnapshotMeta snapshot) {
        archive.drop(snapshot);
    }

    private static long identityOf(SnapshotMeta snapshot) {
        return Digest.mix(snapshot.last().index()) ^ snapshot.last().term();
    }
}
