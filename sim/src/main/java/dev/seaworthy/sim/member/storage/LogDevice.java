package dev.seaworthy.sim.member.storage;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.narration.StoredEntries;
import dev.seaworthy.sim.oracle.conformance.LogReadOracle;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.StoreException;
import java.util.List;

/**
 * Lets the reads and writes of one process's log take virtual time, and reports them to the oracles. A {@link NodeLog}
 * decides on their order. Not thread safe.
 */
final class LogDevice {
    /** How often a full disk is checked for space. */
    static final long POLL_NANOS = 5_000_000;

    private final LogReadOracle reads;
    private final StorageOwner node;
    private final World world;
    private final NodeStorage storage;
    private final DurableLogStore store;
    private long acknowledgedIndex;

    /** @param foundIndex the last index of the log when it was opened */
    LogDevice(StorageOwner node, World world, DurableLogStore store, long foundIndex) {
        this.node = node;
        this.world = world;
        this.store = store;
        storage = node.storage();
        acknowledgedIndex = foundIndex;
        reads = new LogReadOracle(node.id(), world.scenario().nodes(), node.judgesCauses() ? world : ignored -> {});
    }

    long acknowledgedIndex() {
        return acknowledgedIndex;
    }

    void onSubmitted(StorageBatch batch) {
        reads.written(node.replica().core().configuration().members());
        world.emit(() -> StoredEntries.submitted(node.id(), batch, node.history()::describe));
    }

    /** The replica asks for entries. */
    void readRequested(long firstIndex) {
        world.emit(() -> new DiskEvent.Step(node.id(), "reads its log from entry " + firstIndex + " on"));
        reads.requested(
                node.replica().core().term(),
                firstIndex,
                node.replica().core().configuration().members());
    }

    /** Runs {@code then} when a read has taken its time. */
    void awaitRead(long firstIndex, long lastIndex, Runnable then) {
        storage.work().read(Digest.mix(firstIndex) + lastIndex, () -> {
            reads.ended();
            then.run();
        });
    }

    List<LogEntry> read(long firstIndex, long lastIndex) {
        if (storage.errors.failsRead()) {
            storage.disk().failNextRead(true);
        }
        return store.read(firstIndex, lastIndex);
    }

    /** Writes a batch, which is durable after {@link #sync}. */
    void write(StorageBatch batch) {
        try {
            store.write(batch);
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException | AssertionError brokenContract) {
            world.emit(() -> new DiskEvent.BatchRefused(node.id(), batch.ioSeq()));
            throw brokenContract;
        }
    }

    /**
     * @param submittedNanos when the batch was submitted, on the node's clock
     * @param onDurable notifies and runs the replica
     */
    void sync(StorageBatch batch, long submittedNanos, Runnable onDurable) {
        long identity = (long) batch.entries().size() << 1 | (batch.hardState() == null ? 0 : 1);
        long written = storage.disk().written();
        long ioSeq = batch.ioSeq();
        node.onEvent(TriggerEvent.SYNC_STARTED);
        storage.work().sync(identity, () -> {
            storage.disk().syncThrough(written);
            if (!batch.entries().isEmpty()) {
                acknowledgedIndex =
                        batch.entries().get(batch.entries().size() - 1).index();
            }
            node.oracles().onDurable(node.id());
            world.emit(() ->
                    StoredEntries.synced(node.id(), ioSeq, storage.durable().hardState()));
            node.onSynced(submittedNanos);
            onDurable.run();
            node.onEvent(TriggerEvent.SYNC_DONE);
        });
    }

    void report(DiskCondition condition) {
        world.emit(() -> new DiskEvent.Step(node.id(), "notices that its disk is " + condition.name()));
        node.replica().diskCondition(condition);
    }
}
