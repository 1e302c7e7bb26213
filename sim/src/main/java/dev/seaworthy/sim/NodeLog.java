package dev.seaworthy.sim;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.thread.DiskWatch;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.ArrayDeque;

/**
 * The log of one process: batches are written as soon as there is space, and durable when their sync completes. Not
 * thread safe.
 */
final class NodeLog implements LogStore {
    /** How often a full disk is checked for space. */
    private static final long LOOK_NANOS = 5_000_000;

    private record Submitted(StorageBatch batch, long localNanos) {}

    private final SimNode node;
    private final World world;
    private final NodeStorage storage;
    private final DurableLogStore store;
    private final ArrayDeque<Submitted> waiting = new ArrayDeque<>();
    private final DiskWatch watch = new DiskWatch(StorageLimits.DEFAULT);
    private DiskCondition condition = DiskCondition.OK;
    private boolean refused;
    private long acknowledgedIndex;

    /** @param foundIndex the last index of the log when it was opened */
    NodeLog(SimNode node, World world, DurableLogStore store, long foundIndex) {
        this.node = node;
        this.world = world;
        this.store = store;
        storage = node.storage();
        acknowledgedIndex = foundIndex;
    }

    long acknowledgedIndex() {
        return acknowledgedIndex;
    }

    @Override
    public void submit(StorageBatch batch) {
        if (world.isTraced()) {
            world.tell(StoredEntries.submitted(node.id(), batch, world.history()::words));
        }
        waiting.add(new Submitted(batch, node.localNow()));
        boolean taken = false;
        try {
            writeWaiting();
            taken = true;
        } finally {
            if (!taken) {
                world.tell(() -> new DiskEvent.BatchRefused(node.id(), batch.ioSeq()));
            }
        }
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        storage.work().read(Digest.mix(firstIndex) + lastIndex, () -> {
            if (storage.errors().failsRead()) {
                storage.disk().failNextRead(true);
            }
            try {
                node.replica().entriesRead(store.read(firstIndex, lastIndex));
                node.run();
            } catch (StoreException e) {
                storage.errors().failed(FaultKind.READ_ERROR, e);
            }
        });
    }

    /** Schedules a check for space, which also resumes writes that had to wait for it. */
    void look() {
        if (storage.usableBytes() < Long.MAX_VALUE || condition != DiskCondition.OK || refused) {
            storage.work().after(LOOK_NANOS, () -> {
                writeWaiting();
                judge();
                node.run();
            });
        }
    }

    private void judge() {
        DiskCondition now = watch.look(new DiskWatch.Sight(0, waiting.size(), 0, storage.usableBytes(), refused));
        if (now != condition) {
            condition = now;
            world.tell(() -> new DiskEvent.ConditionChanged(node.id(), now.name()));
            node.replica().diskCondition(now);
        }
    }

    /** Writes the waiting batches in order, up to the first for which there is no space. */
    private void writeWaiting() {
        while (!waiting.isEmpty()) {
            StorageBatch batch = waiting.peek().batch();
            try {
                store.write(batch);
            } catch (DiskFullException e) {
                refused = true;
                look();
                return;
            } catch (StoreException e) {
                waiting.clear();
                storage.work().sync(batch.ioSeq(), () -> storage.errors().failed(FaultKind.WRITE_ERROR, e));
                return;
            }
            refused = false;
            sync(batch, waiting.remove().localNanos());
        }
    }

    private void sync(StorageBatch batch, long submittedNanos) {
        long identity = (long) batch.entries().size() << 1 | (batch.hardState() == null ? 0 : 1);
        long written = storage.disk().written();
        long ioSeq = batch.ioSeq();
        world.happened(TriggerEvent.SYNC_STARTED, node.id());
        storage.work().sync(identity, () -> {
            storage.disk().syncThrough(written);
            if (!batch.entries().isEmpty()) {
                acknowledgedIndex =
                        batch.entries().get(batch.entries().size() - 1).index();
            }
            world.oracles().onDurable(node.id());
            if (world.isTraced()) {
                world.tell(
                        StoredEntries.synced(node.id(), ioSeq, storage.durable().hardState()));
            }
            node.monitor().synced(submittedNanos);
            node.replica().persisted(ioSeq);
            node.run();
            world.happened(TriggerEvent.SYNC_DONE, node.id());
        });
    }
}
