package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.group.FairShare;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import java.util.ArrayDeque;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Decides when the logs of a member or a host are written, read and checked. Uses no clock or thread, so that
 * production and the simulator run the same code.
 *
 * <ul>
 *   <li>One job is in progress at a time. The next one takes a bounded part from each waiting replica in turn, and
 *       syncs once (group commit), so a flooded group delays the others by one job at most.
 *   <li>What is refused for lack of space or file descriptors is repeated after a pause. Any other failure is final.
 *   <li>The newest mark is synced when the log is idle, and at regular intervals under load.
 *   <li>Checks run beside the jobs, because a store whose background work has failed may block a write for good.
 * </ul>
 *
 * <p>Not thread safe: calls and the completions of {@link StorageWorkers} must exclude each other. Times are
 * nanoseconds, and not negative. Not part of the supported API.
 */
@ApiStatus.Internal
public final class LogScheduler {
    /** What the logs share. The methods are those of {@link DurableLogStore}. */
    public interface Store {
        /** Makes the writes of a job durable, unless they are already. May be repeated after a refusal. */
        void commit();

        boolean hasUnsyncedMark();

        void syncMark();

        void freeSpace();

        StoreException failure();
    }

    /** One of many waiting replicas gets at most this part of a job, but at least one batch. */
    private static final int SHARE_DIVISOR = 4;

    /** Removing a replica reads its whole log, so few creations and removals share a job. */
    private static final int CHANGES_PER_JOB_MAX = 64;

    /** Databases and other programs fill the disk while the log is idle, too. */
    private static final long IDLE_CHECK_NANOS = 1_000_000_000L;

    private static final long NEVER = Long.MAX_VALUE;

    private record Change(Supplier<Runnable> step, boolean needsCommit) {}

    private final Store store;
    private final StorageWorkers workers;
    private final SpaceGauge space;
    private final StorageLimits limits;
    private final DiskWatch watch;
    private final FairShare memory;
    private final ArrayDeque<ReplicaLogQueue> waiting = new ArrayDeque<>();
    private final ArrayDeque<Change> changes = new ArrayDeque<>();

    /** The job whose commit was refused; null if there is none. */
    private LogJob uncommitted;

    private long nowNanos;
    private boolean running;
    private long startedNanos;
    private long endedNanos;
    private boolean refused;
    private long refusals;
    private long retryNanos;

    /** Since when a durable batch has no durable mark. */
    private long unmarkedNanos = NEVER;

    private boolean checking;
    private long checkedNanos;
    private long usableBytes;
    private long unmeasuredBytes;
    private boolean full;
    private boolean freesSpace;
    private boolean closing;

    /** Whether a job has ended since the last flush, which knows the time. */
    private boolean jobEnded;

    private StorageResult.Failed failure;

    /** Creates a scheduler without replicas, and measures the space. */
    public LogScheduler(Store store, StorageWorkers workers, SpaceGauge space, StorageLimits limits) {
        this.store = store;
        this.workers = workers;
        this.space = space;
        this.limits = limits;
        watch = new DiskWatch(limits);
        memory = new FairShare(limits.queueBytesMax());
        onSpace(space.usableBytes());
    }

    /**
     * Queues the creation or removal of a replica.
     *
     * @param step works on the store, and returns what to do once that is durable
     * @param needsCommit whether the step must find the earlier ones in the store
     */
    public void change(Supplier<Runnable> step, boolean needsCommit) {
        changes.add(new Change(step, needsCommit));
    }

    /** Like {@link #change}, for a step that must be durable no later than all that waits. */
    public void changeFirst(Supplier<Runnable> step) {
        changes.addFirst(new Change(step, false));
    }

    void onWaiting(ReplicaLogQueue queue) {
        waiting.add(queue);
    }

    /**
     * Lets the next job be formed only when its worker runs, which takes long on a busy machine: more batches then
     * share the sync. This helps if completions run on the worker's thread.
     */
    void awaitWorker() {
        if (!running && !refused) {
            submit(() -> {}, () -> {});
        }
    }

    void addPendingBytes(long bytes) {
        memory.take(bytes);
    }

    /** Sets the time of the requests and completions that follow, for their waiting times. */
    void advance(long now) {
        nowNanos = now;
    }

    long nowNanos() {
        return nowNanos;
    }

    /** Starts what has been requested or is due. To be called after requests and completions, and at the deadline. */
    public void flush(long now) {
        nowNanos = now;
        if (jobEnded) {
            afterJob();
        }
        if (failure != null) {
            return;
        }
        if (now >= checkDeadlineNanos()) {
            check();
        }
        if (running) {
            return;
        }
        if (now >= markDeadlineNanos()) {
            syncMark();
        } else if (now >= jobDeadlineNanos()) {
            start(uncommitted == null ? nextJob() : uncommitted);
        }
    }

    /** When to call {@link #flush} at the latest; {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineNanos() {
        if (failure != null) {
            return NEVER;
        }
        return Math.min(checkDeadlineNanos(), running ? NEVER : Math.min(markDeadlineNanos(), jobDeadlineNanos()));
    }

    private long checkDeadlineNanos() {
        boolean active = running || full || endedNanos > checkedNanos;
        return closing && !running ? NEVER : after(checkedNanos, active ? limits.pollNanos() : IDLE_CHECK_NANOS);
    }

    private long markDeadlineNanos() {
        if (unmarkedNanos == NEVER) {
            return NEVER;
        }
        long idleNanos = closing ? nowNanos : after(endedNanos, limits.pollNanos());
        return Math.min(after(unmarkedNanos, limits.markNanos()), jobDeadlineNanos() > nowNanos ? idleNanos : NEVER);
    }

    private long jobDeadlineNanos() {
        boolean hasWork = refused || freesSpace || !waiting.isEmpty() || !changes.isEmpty();
        return hasWork ? Math.max(nowNanos, retryNanos) : NEVER;
    }

    /** Does not overflow for an interval that stands for never. */
    static long after(long nanos, long intervalNanos) {
        return nanos + Math.min(intervalNanos, NEVER - nanos);
    }

    private LogJob nextJob() {
        LogJob next = new LogJob(limits.mergeBytesMax());
        while (!changes.isEmpty()
                && next.size() < CHANGES_PER_JOB_MAX
                && (next.size() == 0 || !changes.element().needsCommit())) {
            next.add(changes.remove().step());
        }
        long shareBytes = limits.mergeBytesMax() / (waiting.size() > 1 ? SHARE_DIVISOR : 1);
        for (long bytes = 0; !waiting.isEmpty() && bytes < limits.mergeBytesMax(); ) {
            long added = waiting.remove().addTo(next, shareBytes);
            bytes += added;
            unmeasuredBytes += added;
        }
        // Measuring can list files, but a fast disk could use up its reserve between two checks.
        next.measuresSpace = full && unmeasuredBytes > 0 || unmeasuredBytes >= limits.mergeBytesMax();
        unmeasuredBytes = next.measuresSpace ? 0 : unmeasuredBytes;
        if (next.size() == 0 && freesSpace) {
            freesSpace = false;
            next.add(this::freeSpace);
        }
        return next;
    }

    private Runnable freeSpace() {
        try {
            store.freeSpace();
        } catch (DiskFullException | ShortageException e) {
            // The next check repeats it.
        }
        return () -> {};
    }

    private void start(LogJob job) {
        submit(() -> job.run(store, space), () -> {
            if (job.failure != null) {
                fail("the log could not be written or read", job.failure);
            }
            if (failure == null) {
                refused = job.refused;
                refusals += refused ? 1 : 0;
                onSpace(job.measuresSpace ? job.usableBytes : usableBytes);
                uncommitted = job.committed ? null : job;
                jobEnded = true;
                if (job.committed) {
                    job.complete();
                }
            }
        });
    }

    private void afterJob() {
        jobEnded = false;
        endedNanos = nowNanos;
        if (store.hasUnsyncedMark()) {
            unmarkedNanos = Math.min(unmarkedNanos, nowNanos);
        }
        if (refused) {
            retryNanos = closing ? NEVER : after(nowNanos, limits.pollNanos());
        }
    }

    private void syncMark() {
        unmarkedNanos = NEVER;
        GuardedJob job = new GuardedJob(
                () -> {
                    store.syncMark();
                    return () -> {};
                },
                cause -> fail("the log could not be written or read", cause));
        submit(job::run, job::complete);
    }

    private void submit(Runnable work, Runnable done) {
        running = true;
        startedNanos = nowNanos;
        workers.submit(StorageWorkers.Lane.LOG, work, () -> {
            running = false;
            done.run();
        });
    }

    private void check() {
        checkedNanos = nowNanos;
        if (checking) {
            return;
        }
        checking = true;
        GuardedJob job = new GuardedJob(
                () -> {
                    // Asking also lets the store delete the files that its background work has made obsolete.
                    StoreException hidden = store.failure();
                    long bytes = space.usableBytes();
                    return () -> onChecked(hidden, bytes);
                },
                cause -> fail("the disk could not be watched", cause));
        workers.submit(StorageWorkers.Lane.CHECK, job::run, job::complete);
    }

    private void onChecked(StoreException hidden, long bytes) {
        checking = false;
        if (hidden != null) {
            fail("the log can no longer be written", hidden);
        }
        onSpace(bytes);
        freesSpace = full && !isExhausted();
    }

    private void onSpace(long bytes) {
        usableBytes = bytes;
        full = watch.look(new DiskWatch.Sight(0, 0, 0, bytes, refused)) == DiskCondition.FULL;
    }

    private void fail(String what, Throwable cause) {
        failure = failure == null ? new StorageResult.Failed(what, cause) : failure;
    }

    /**
     * Lets the next flushes finish what waits and sync the mark. A refused write is repeated once, and then dropped.
     */
    void close() {
        closing = true;
        retryNanos = 0;
    }

    /** Whether the disk takes no more entries. */
    public boolean isFull() {
        return full;
    }

    /** Whether not even the reserve for votes and deletions is left. */
    public boolean isExhausted() {
        return refused || usableBytes <= 0;
    }

    /** Whether the job in progress has taken too long. */
    public boolean isStalled(long now) {
        return running && now - startedNanos > limits.stalledNanos();
    }

    /** Whether a replica is within its share of the memory for pending writes, if several share that. */
    public boolean admits(ReplicaLogQueue queue) {
        return memory.admits(queue.pendingBytes());
    }

    /** See {@link LogStore#hasHeadroom}. */
    public boolean hasHeadroom(ReplicaLogQueue queue) {
        return !refused && usableBytes - queue.pendingBytes() > limits.headroomFloorBytes();
    }

    /** The free space as of the last job or check. */
    public long usableBytes() {
        return usableBytes;
    }

    long refusals() {
        return refusals;
    }

    /** Why no replica can use its log any longer; null if there is no reason. */
    public StorageResult.Failed failure() {
        return failure;
    }
}
