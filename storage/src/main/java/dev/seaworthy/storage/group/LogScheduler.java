package dev.seaworthy.storage.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.group.FairShare;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.thread.DiskWatch;
import dev.seaworthy.storage.thread.SpaceGauge;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.ArrayDeque;

/**
 * Group commit across groups. One job is in progress at a time; the next one takes a bounded part from each waiting
 * replica in turn, so a flooded group delays the others by one job at most. Used on the host's thread.
 */
final class LogScheduler {
    /** One replica gets at most this part of a job, but at least one batch. */
    private static final int SHARE_DIVISOR = 4;

    /** Removing a replica reads its whole log, so few creations and removals share a job. */
    private static final int CHANGES_PER_JOB_MAX = 64;

    private record Change(LogJob.Step step, boolean needsCommit) {}

    private final SharedLog log;
    private final HostWorkers workers;
    private final SpaceGauge space;
    private final StorageLimits limits;
    private final FairShare memory;
    private final DiskWatch watch;
    private final ArrayDeque<ReplicaLogQueue> waiting = new ArrayDeque<>();
    private final ArrayDeque<Change> changes = new ArrayDeque<>();

    /** The job that is running, or that was refused; null if there is none. */
    private LogJob job;

    private boolean running;
    private long startedNanos;
    private long measuredNanos;
    private long usableBytes;
    private boolean full;

    /** Whether not even the catalog can be written. */
    private boolean exhausted;

    /** When the oldest job with an unsynced mark was started; {@link Long#MAX_VALUE} if there is none. */
    private long unmarkedNanos = Long.MAX_VALUE;

    /** When a stalled store may be inspected again; {@link Long#MAX_VALUE} while that is in progress. */
    private long inspectionNanos = Long.MIN_VALUE;

    private String failure;

    LogScheduler(SharedLog log, HostWorkers workers, SpaceGauge space, StorageLimits limits) {
        this.log = log;
        this.workers = workers;
        this.space = space;
        this.limits = limits;
        memory = new FairShare(limits.queueBytesMax());
        watch = new DiskWatch(limits);
        usableBytes = space.usableBytes();
        updateFull(false);
    }

    /** Only the space concerns all replicas alike. Each has its own share of the queue. */
    private void updateFull(boolean refused) {
        full = watch.look(new DiskWatch.Sight(0, 0, 0, usableBytes, refused)) == DiskCondition.FULL;
        exhausted = refused || usableBytes <= 0;
    }

    /** A replica's queue is no longer empty. */
    void onWaiting(ReplicaLogQueue queue) {
        waiting.add(queue);
    }

    void account(ReplicaLogQueue queue, long bytes) {
        queue.pendingBytes += bytes;
        memory.take(bytes);
    }

    /**
     * Queues the creation or removal of a replica.
     *
     * @param needsCommit whether the step must find the earlier ones in the store
     */
    void change(LogJob.Step step, boolean needsCommit) {
        changes.add(new Change(step, needsCommit));
    }

    DiskCondition condition(ReplicaLogQueue queue) {
        // The entries of the catalog are small, and only they can delete a group or move it away.
        if (queue.id.groupId() == GroupCatalog.GROUP_ID ? exhausted : full) {
            return DiskCondition.FULL;
        }
        return memory.admits(queue.pendingBytes) ? DiskCondition.OK : DiskCondition.BUSY;
    }

    DiskCondition condition(long nowNanos) {
        if (full) {
            return DiskCondition.FULL;
        }
        return isStalled(nowNanos) ? DiskCondition.STALLED : DiskCondition.OK;
    }

    long usableBytes() {
        return usableBytes;
    }

    boolean hasHeadroom(ReplicaLogQueue queue) {
        return !exhausted && usableBytes > limits.headroomFloorBytes() && memory.admits(queue.pendingBytes);
    }

    private boolean isStalled(long nowNanos) {
        return running && nowNanos - startedNanos > limits.stalledNanos();
    }

    String failure() {
        return failure;
    }

    long nextDeadlineNanos() {
        if (running || failure != null) {
            return Long.MAX_VALUE;
        }
        if (full || unmarkedNanos != Long.MAX_VALUE) {
            return startedNanos + limits.pollNanos();
        }
        // Databases and other programs fill the disk while the log is idle, too.
        return usableBytes == Long.MAX_VALUE ? Long.MAX_VALUE : startedNanos + limits.markNanos();
    }

    /** Starts the next job, if there is work and the last one has ended. */
    void flush(long nowNanos) {
        if (isStalled(nowNanos) && nowNanos >= inspectionNanos) {
            inspectStore(nowNanos);
        }
        boolean polls = nowNanos >= nextDeadlineNanos();
        boolean hasWork = job == null && !(waiting.isEmpty() && changes.isEmpty());
        if (running || failure != null || !polls && !hasWork) {
            return;
        }
        if (job == null) {
            job = nextJob();
            job.freesSpace = !hasWork && full && !exhausted;
        }
        job.measuresSpace = nowNanos - measuredNanos >= limits.pollNanos();
        measuredNanos = job.measuresSpace ? nowNanos : measuredNanos;
        unmarkedNanos = Math.min(unmarkedNanos, nowNanos);
        job.syncsMark = !hasWork || nowNanos - unmarkedNanos >= limits.markNanos();
        running = true;
        startedNanos = nowNanos;
        LogJob started = job;
        workers.submit(HostWorkers.Lane.LOG, () -> started.run(log, space), this::onJobEnded);
    }

    /** A store whose background work has failed may block a write for good, instead of failing it. */
    private void inspectStore(long nowNanos) {
        inspectionNanos = Long.MAX_VALUE;
        StoreException[] found = new StoreException[1];
        workers.submit(HostWorkers.Lane.TRANSFER, () -> found[0] = log.failure(), () -> {
            if (found[0] == null) {
                inspectionNanos = nowNanos + limits.pollNanos();
            } else {
                failure = "the shared log has failed: " + found[0];
            }
        });
    }

    private LogJob nextJob() {
        LogJob next = new LogJob(limits.mergeBytesMax());
        while (!changes.isEmpty() && next.steps.size() < CHANGES_PER_JOB_MAX) {
            Change change = changes.element();
            if (change.needsCommit() && !next.steps.isEmpty()) {
                break;
            }
            next.steps.add(changes.remove().step());
        }
        long bytes = 0;
        for (int turns = waiting.size(); turns > 0 && bytes < limits.mergeBytesMax(); turns--) {
            ReplicaLogQueue queue = waiting.remove();
            if (queue.isEmpty()) {
                continue;
            }
            ReplicaLogQueue.Task task = queue.take(limits.mergeBytesMax() / SHARE_DIVISOR);
            long taskBytes = ReplicaLogQueue.bytesOf(task);
            bytes += taskBytes;
            next.add(queue, task, () -> account(queue, -taskBytes));
            if (!queue.isEmpty()) {
                waiting.add(queue);
            }
        }
        return next;
    }

    private void onJobEnded() {
        running = false;
        failure = failure == null ? job.failure : failure;
        if (failure != null) {
            return;
        }
        if (job.syncsMark) {
            unmarkedNanos = Long.MAX_VALUE;
        }
        if (job.measuresSpace) {
            usableBytes = job.usableBytes;
        }
        updateFull(job.refused);
        if (!job.refused) {
            LogJob ended = job;
            job = null;
            ended.completions.forEach(Runnable::run);
        }
    }
}
