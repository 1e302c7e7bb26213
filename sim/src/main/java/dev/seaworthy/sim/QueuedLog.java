package dev.seaworthy.sim;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.storage.thread.GroupCommitScheduler;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.Objects;

/**
 * A log as in production: a {@link GroupCommitScheduler} orders and merges the requests, and one writer performs them.
 * Batches that are still queued are lost when the process is killed. Not thread safe.
 */
final class QueuedLog implements NodeLog {
    private final SimNode node;
    private final NodeStorage storage;
    private final LogDevice device;
    private final GroupCommitScheduler scheduler;
    /** Whether the writer performs a task, waits for space, or has failed. */
    private boolean busy;

    private boolean polling;
    private DiskCondition reported = DiskCondition.OK;

    QueuedLog(SimNode node, LogDevice device, DiskSpec spec) {
        this.node = node;
        this.device = device;
        storage = node.storage();
        scheduler = new GroupCommitScheduler(limits(spec), storage.usableBytes());
    }

    private static StorageLimits limits(DiskSpec spec) {
        StorageLimits usual = StorageLimits.DEFAULT;
        return new StorageLimits(
                spec.mergeBytesMax(),
                Objects.requireNonNullElse(spec.queueBatchesMax(), usual.queueBatchesMax()),
                usual.queueBytesMax(),
                usual.slowNanos(),
                usual.stalledNanos(),
                usual.fullBytes(),
                usual.spaceAgainBytes(),
                LogDevice.POLL_NANOS,
                usual.markNanos(),
                usual.closePatienceNanos());
    }

    @Override
    public long acknowledgedIndex() {
        return device.acknowledgedIndex();
    }

    @Override
    public void submit(StorageBatch batch) {
        device.onSubmitted(batch);
        scheduler.submit(batch, node.localNow());
        startNext();
        if (scheduler.updateCondition(node.localNow())) {
            // The replica is in the middle of its turn.
            storage.work().after(0, this::reportAndRun);
        }
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        device.readRequested(firstIndex);
        scheduler.read(firstIndex, lastIndex);
        startNext();
    }

    @Override
    public boolean hasHeadroom() {
        return scheduler.hasHeadroom();
    }

    @Override
    public void checkFreeSpace() {
        if (!polling && (storage.usableBytes() < Long.MAX_VALUE || !scheduler.isIdle())) {
            polling = true;
            storage.work().after(LogDevice.POLL_NANOS, () -> {
                polling = false;
                startNext();
                reportAndRun();
            });
        }
    }

    private void startNext() {
        GroupCommitScheduler.Task task = busy ? null : scheduler.next();
        if (task instanceof GroupCommitScheduler.Read read) {
            busy = true;
            device.read(read.firstIndex(), read.lastIndex(), this::onTaskEnded);
        } else if (task instanceof GroupCommitScheduler.Write write) {
            busy = true;
            write(write);
        } else if (task instanceof GroupCommitScheduler.FreeSpace) {
            busy = device.freeSpace(this::onTaskEnded);
        }
    }

    private void write(GroupCommitScheduler.Write write) {
        long submittedNanos = node.localNow() - scheduler.oldestWaitNanos(node.localNow());
        LogDevice.Attempt attempt = device.write(write.merge(), submittedNanos, () -> {
            scheduler.onWritten(write);
            onTaskEnded();
        });
        if (attempt == LogDevice.Attempt.NO_SPACE) {
            scheduler.onRefused();
            storage.work().after(LogDevice.POLL_NANOS, () -> {
                onTaskEnded();
                node.run();
            });
        }
    }

    private void onTaskEnded() {
        busy = false;
        reportCondition();
        startNext();
    }

    private void reportAndRun() {
        reportCondition();
        node.run();
    }

    private void reportCondition() {
        scheduler.onSpace(storage.usableBytes());
        scheduler.updateCondition(node.localNow());
        if (scheduler.condition() != reported) {
            reported = scheduler.condition();
            device.report(reported);
        }
    }
}
