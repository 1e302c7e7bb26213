package dev.seaworthy.sim.member.storage;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.sim.disk.InjectedErrorException;
import dev.seaworthy.sim.disk.MarkOracle;
import dev.seaworthy.sim.kernel.RecordDraft;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.thread.MemberLog;
import dev.seaworthy.storage.thread.ReplicaLogQueue;
import dev.seaworthy.storage.thread.StorageLimits;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Production's {@link MemberLog}, with its threads in virtual time. A job takes effect when it starts, and ends when
 * the disk has synced or read. Batches that are still queued are lost when the process is killed. Not thread safe.
 */
final class QueuedLog implements NodeLog {

    /** When a write was submitted, by the replica's clock and by the storage's. */
    private record Submission(long localNanos, long virtualNanos) {}

    private final StorageOwner node;
    private final World world;
    private final NodeStorage storage;
    private final LogDevice device;
    private final MemberLog log;
    private final MarkOracle marks;
    private final ArrayDeque<Submission> submitted = new ArrayDeque<>();
    private final ArrayDeque<StorageResult> results = new ArrayDeque<>();

    /** Schedules the end of the job that is being started; null unless that is a read or a write of entries. */
    private Consumer<Runnable> latency;

    private FaultKind errorKind;
    private boolean running;
    private long jobStartedNanos;
    private int syncingWrites;

    /** The first of those. */
    private Submission syncing;

    private long timerNanos = Long.MAX_VALUE;

    QueuedLog(StorageOwner node, World world, LogDevice device, DurableLogStore store) {
        this.node = node;
        this.world = world;
        this.device = device;
        storage = node.storage();
        StorageLimits limits = limits(world.scenario().disk());
        marks = new MarkOracle(node.id(), storage.disk(), limits.markNanos(), world);
        log = new MemberLog(
                new MemberLog.Disk(store, new DeviceLog(), this::startJob, storage::usableBytes), limits, results::add);
        setTimer(LogDevice.POLL_NANOS);
    }

    static StorageLimits limits(DiskSpec spec) {
        StorageLimits usual = StorageLimits.DEFAULT;
        long pollNanos = Math.max(LogDevice.POLL_NANOS, Objects.requireNonNullElse(spec.markNanos(), 0L) / 10);
        return new RecordDraft<>(usual)
                .set("mergeBytesMax", Objects.requireNonNullElse(spec.mergeBytesMax(), usual.mergeBytesMax()))
                .set("queueBatchesMax", Objects.requireNonNullElse(spec.queueBatchesMax(), usual.queueBatchesMax()))
                .set("pollNanos", pollNanos)
                .set("markNanos", Objects.requireNonNullElse(spec.markNanos(), usual.markNanos()))
                .build();
    }

    @Override
    public long acknowledgedIndex() {
        return device.acknowledgedIndex();
    }

    @Override
    public int pendingWrites() {
        return submitted.size() + syncingWrites;
    }

    @Override
    public long waitedNanos() {
        Submission oldest = syncingWrites > 0 ? syncing : submitted.peek();
        // The job may be the sync of a mark, which the replica has not submitted.
        long sinceNanos = running ? jobStartedNanos : world.now();
        return world.now() - (oldest == null ? sinceNanos : Math.min(sinceNanos, oldest.virtualNanos()));
    }

    @Override
    public DiskCondition health() {
        return log.health();
    }

    @Override
    public void submit(StorageBatch batch) {
        device.onSubmitted(batch);
        submitted.add(new Submission(node.localNow(), world.now()));
        request(() -> log.submit(batch));
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        device.readRequested(firstIndex);
        request(() -> log.read(firstIndex, lastIndex));
    }

    @Override
    public boolean hasHeadroom() {
        return log.hasHeadroom();
    }

    private void request(Runnable task) {
        run(task);
        if (!results.isEmpty()) {
            // The replica is in the middle of its turn.
            storage.work().after(0, this::deliver);
        }
    }

    private void complete(Runnable task) {
        run(task);
        deliver();
    }

    private void run(Runnable task) {
        log.advance(world.now());
        task.run();
        if (hasFailed()) {
            return;
        }
        long deadlineNanos = log.flush();
        if (!running && !hasFailed()) {
            marks.onChanceToSync(world.now());
        }
        if (deadlineNanos != Long.MAX_VALUE) {
            setTimer(Math.max(0, deadlineNanos - world.now()));
        }
    }

    private boolean hasFailed() {
        return results.peekLast() instanceof StorageResult.Failed;
    }

    private void setTimer(long nanos) {
        if (world.now() + nanos < timerNanos) {
            timerNanos = world.now() + nanos;
            storage.work().alarm(nanos, () -> {
                if (world.now() >= timerNanos) {
                    timerNanos = Long.MAX_VALUE;
                    complete(() -> {});
                }
            });
        }
    }

    private void deliver() {
        if (results.isEmpty()) {
            return;
        }
        while (!results.isEmpty()) {
            StorageResult result = results.element();
            if (result instanceof StorageResult.Failed failed) {
                storage.errors.onFailure(errorKind, failed.cause());
                return;
            }
            if (results.remove() instanceof StorageResult.ConditionChanged changed) {
                device.report(changed.condition());
            } else {
                result.accept(node.replica());
            }
        }
        node.run();
    }

    private void startJob(StorageWorkers.Lane lane, Runnable work, Runnable done) {
        if (lane == StorageWorkers.Lane.CHECK) {
            work.run();
            done.run();
            return;
        }
        running = true;
        jobStartedNanos = world.now();
        latency = null;
        errorKind = FaultKind.WRITE_ERROR;
        long syncsBefore = storage.disk().requestedSyncs();
        work.run();
        long written = storage.disk().written();
        Runnable end = () -> {
            running = false;
            node.checkLogLoad();
            syncingWrites = 0;
            marks.onJobEnded(world.now());
            complete(done);
        };
        if (latency != null) {
            latency.accept(end);
        } else if (storage.disk().requestedSyncs() > syncsBefore) {
            storage.work().sync(0, () -> {
                storage.disk().syncThrough(written);
                node.oracles().onDurable(node.id());
                end.run();
            });
        } else {
            storage.work().timer(0, end);
        }
    }

    private final class DeviceLog implements ReplicaLogQueue.Log {
        @Override
        public void write(StorageBatch merged, int batches) {
            marks.onChanceToSync(world.now());
            try {
                device.write(merged);
            } catch (InjectedErrorException e) {
                latency = end -> storage.work().sync(merged.ioSeq(), end);
                throw e;
            }
            syncingWrites = batches;
            syncing = submitted.element();
            for (int i = 0; i < batches; i++) {
                submitted.remove();
            }
            latency = end -> device.sync(merged, syncing.localNanos(), end);
        }

        @Override
        public List<LogEntry> read(long firstIndex, long lastIndex) {
            errorKind = FaultKind.READ_ERROR;
            latency = end -> device.awaitRead(firstIndex, lastIndex, end);
            return device.read(firstIndex, lastIndex);
        }
    }
}
