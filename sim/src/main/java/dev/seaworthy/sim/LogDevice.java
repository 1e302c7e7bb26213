package dev.seaworthy.sim;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.narration.StoredEntries;
import dev.seaworthy.sim.oracle.conformance.LogReadOracle;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.StoreException;

/**
 * Performs the reads and writes of one process's log in virtual time, and reports their results to its replica and to
 * the oracles. A {@link NodeLog} decides on their order. Not thread safe.
 */
final class LogDevice {
    /** How often a full disk is checked for space. */
    static final long POLL_NANOS = 5_000_000;

    /** How a write has begun. */
    enum Attempt {
        SYNCING,
        NO_SPACE,
        /** The process will learn of an error, and halt. */
        FAILED
    }

    private final LogReadOracle reads;
    private final SimNode node;
    private final World world;
    private final NodeStorage storage;
    private final DurableLogStore store;
    private long acknowledgedIndex;

    /** @param foundIndex the last index of the log when it was opened */
    LogDevice(SimNode node, World world, DurableLogStore store, long foundIndex) {
        this.node = node;
        this.world = world;
        this.store = store;
        storage = node.storage();
        acknowledgedIndex = foundIndex;
        reads = new LogReadOracle(node.id(), world.scenario().nodes(), world.judgesCauses() ? world : ignored -> {});
    }

    long acknowledgedIndex() {
        return acknowledgedIndex;
    }

    void onSubmitted(StorageBatch batch) {
        reads.written(node.core().configuration().members());
        if (world.isTraced()) {
            world.emit(StoredEntries.submitted(node.id(), batch, world.history()::describe));
        }
    }

    /** The replica asks for entries. */
    void readRequested(long firstIndex) {
        reads.requested(
                node.core().term(), firstIndex, node.core().configuration().members());
    }

    /** @param onRead runs when the read has succeeded, before the replica's next turn */
    void read(long firstIndex, long lastIndex, Runnable onRead) {
        storage.work().read(Digest.mix(firstIndex) + lastIndex, () -> {
            reads.ended();
            if (storage.errors().failsRead()) {
                storage.disk().failNextRead(true);
            }
            try {
                node.replica().entriesRead(store.read(firstIndex, lastIndex));
                onRead.run();
                node.run();
            } catch (StoreException e) {
                storage.errors().onError(FaultKind.READ_ERROR, e);
            }
        });
    }

    /**
     * Writes a batch, which is durable when its sync completes.
     *
     * @param submittedNanos when the batch was submitted, on the node's clock
     * @param onDurable runs when the sync has completed, before the replica's next turn
     */
    Attempt write(StorageBatch batch, long submittedNanos, Runnable onDurable) {
        try {
            store.write(batch);
        } catch (DiskFullException e) {
            return Attempt.NO_SPACE;
        } catch (StoreException e) {
            storage.work().sync(batch.ioSeq(), () -> storage.errors().onError(FaultKind.WRITE_ERROR, e));
            return Attempt.FAILED;
        } catch (RuntimeException | AssertionError brokenContract) {
            world.emit(() -> new DiskEvent.BatchRefused(node.id(), batch.ioSeq()));
            throw brokenContract;
        }
        sync(batch, submittedNanos, onDurable);
        return Attempt.SYNCING;
    }

    private void sync(StorageBatch batch, long submittedNanos, Runnable onDurable) {
        long identity = (long) batch.entries().size() << 1 | (batch.hardState() == null ? 0 : 1);
        long written = storage.disk().written();
        long ioSeq = batch.ioSeq();
        world.onEvent(TriggerEvent.SYNC_STARTED, node.id());
        storage.work().sync(identity, () -> {
            storage.disk().syncThrough(written);
            if (!batch.entries().isEmpty()) {
                acknowledgedIndex =
                        batch.entries().get(batch.entries().size() - 1).index();
            }
            world.oracles().onDurable(node.id());
            if (world.isTraced()) {
                world.emit(
                        StoredEntries.synced(node.id(), ioSeq, storage.durable().hardState()));
            }
            node.monitor().synced(submittedNanos);
            node.replica().persisted(ioSeq);
            onDurable.run();
            node.run();
            world.onEvent(TriggerEvent.SYNC_DONE, node.id());
        });
    }

    /** Returns whether that has begun a write, and then runs {@code onDurable} unless the write fails. */
    boolean freeSpace(Runnable onDurable) {
        try {
            if (!store.freeSpace()) {
                return false;
            }
        } catch (DiskFullException e) {
            return false;
        } catch (StoreException e) {
            storage.work().sync(0, () -> storage.errors().onError(FaultKind.WRITE_ERROR, e));
            return true;
        }
        long written = storage.disk().written();
        storage.work().sync(0, () -> {
            storage.disk().syncThrough(written);
            onDurable.run();
            node.run();
        });
        return true;
    }

    void report(DiskCondition condition) {
        world.emit(() -> new DiskEvent.ConditionChanged(node.id(), condition.name()));
        node.replica().diskCondition(condition);
    }
}
