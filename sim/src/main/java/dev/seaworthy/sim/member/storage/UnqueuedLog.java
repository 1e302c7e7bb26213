package dev.seaworthy.sim.member.storage;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.thread.DiskWatch;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.ArrayDeque;

/**
 * A log that writes each batch as soon as there is space, with many syncs in flight. The engine's port allows that, and
 * scenarios without {@code mergeBytesMax} depend on it. Not thread safe.
 */
final class UnqueuedLog implements NodeLog {
    private record Submitted(StorageBatch batch, long localNanos) {}

    private final StorageOwner node;
    private final NodeStorage storage;
    private final LogDevice device;
    private final ArrayDeque<Submitted> waiting = new ArrayDeque<>();
    private final DiskWatch watch = new DiskWatch(StorageLimits.DEFAULT);
    private DiskCondition condition = DiskCondition.OK;
    private boolean refused;

    UnqueuedLog(StorageOwner node, LogDevice device) {
        this.node = node;
        this.device = device;
        storage = node.storage();
    }

    @Override
    public long acknowledgedIndex() {
        return device.acknowledgedIndex();
    }

    @Override
    public void submit(StorageBatch batch) {
        device.onSubmitted(batch);
        waiting.add(new Submitted(batch, node.localNow()));
        writeWaiting();
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        device.readRequested(firstIndex);
        device.awaitRead(firstIndex, lastIndex, () -> {
            try {
                node.replica().entriesRead(device.read(firstIndex, lastIndex));
                node.run();
            } catch (StoreException e) {
                storage.errors.onError(FaultKind.READ_ERROR, e);
            }
        });
    }

    /** Schedules a check for space, which also resumes writes that had to wait for it. */
    @Override
    public void checkFreeSpace() {
        if (storage.usableBytes() < Long.MAX_VALUE || condition != DiskCondition.OK || refused) {
            storage.work().after(LogDevice.POLL_NANOS, () -> {
                writeWaiting();
                updateCondition();
                node.run();
            });
        }
    }

    private void updateCondition() {
        DiskCondition now = watch.look(new DiskWatch.Sight(0, waiting.size(), 0, storage.usableBytes(), refused));
        if (now != condition) {
            condition = now;
            device.report(now);
        }
    }

    /** Writes the waiting batches in order, up to the first for which there is no space. */
    private void writeWaiting() {
        while (!waiting.isEmpty()) {
            Submitted next = waiting.peek();
            long ioSeq = next.batch().ioSeq();
            try {
                device.write(next.batch());
            } catch (DiskFullException e) {
                refused = true;
                checkFreeSpace();
                return;
            } catch (StoreException e) {
                storage.work().sync(ioSeq, () -> storage.errors.onError(FaultKind.WRITE_ERROR, e));
                waiting.clear();
                return;
            }
            device.sync(next.batch(), next.localNanos(), () -> {
                node.replica().persisted(ioSeq);
                node.run();
            });
            refused = false;
            waiting.remove();
        }
    }
}
