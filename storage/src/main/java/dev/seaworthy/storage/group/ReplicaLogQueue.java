package dev.seaworthy.storage.group;

import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.thread.BatchMerge;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The reads and writes of one replica that wait for the shared log, in order. Used on the host's thread. */
final class ReplicaLogQueue implements LogStore {
    /** What a replica gets done in one job. */
    sealed interface Task {}

    record Read(long firstIndex, long lastIndex) implements Task {}

    /** Batches that can be merged into one. */
    record Write(List<StorageBatch> batches, long bytes) implements Task {}

    final ReplicaId id;
    final Consumer<Consumer<Replica>> inbox;

    /** The size of its writes and received chunks that wait for the disk. Owned by the scheduler. */
    long pendingBytes;

    private final LogScheduler scheduler;
    private final ArrayDeque<Task> tasks = new ArrayDeque<>(2);
    private boolean closed;

    ReplicaLogQueue(ReplicaId id, Consumer<Consumer<Replica>> inbox, LogScheduler scheduler) {
        this.id = id;
        this.inbox = inbox;
        this.scheduler = scheduler;
    }

    @Override
    public void submit(StorageBatch batch) {
        add(new Write(List.of(batch), BatchMerge.bytesOf(batch)));
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        add(new Read(firstIndex, lastIndex));
    }

    @Override
    public boolean hasHeadroom() {
        return scheduler.hasHeadroom(this);
    }

    private void add(Task task) {
        if (closed) {
            return;
        }
        if (tasks.isEmpty()) {
            scheduler.onWaiting(this);
        }
        tasks.add(task);
        scheduler.account(this, bytesOf(task));
    }

    /** Returns a read that a job had no memory for. It stays ahead of the later writes. */
    void putBack(Read read) {
        if (!closed) {
            if (tasks.isEmpty()) {
                scheduler.onWaiting(this);
            }
            tasks.addFirst(read);
        }
    }

    static long bytesOf(Task task) {
        return task instanceof Write write ? write.bytes() : 0;
    }

    boolean isEmpty() {
        return tasks.isEmpty();
    }

    /** Removes the next read, or the next writes up to about this size. */
    Task take(long bytesMax) {
        Task first = tasks.remove();
        if (!(first instanceof Write write)) {
            return first;
        }
        List<StorageBatch> batches = new ArrayList<>(write.batches());
        long bytes = write.bytes();
        while (tasks.peek() instanceof Write next
                && bytes + next.bytes() <= bytesMax
                && BatchMerge.canFollow(next.batches().get(0))) {
            tasks.remove();
            batches.addAll(next.batches());
            bytes += next.bytes();
        }
        return new Write(batches, bytes);
    }

    /** Drops the waiting tasks, and all later ones. */
    void close() {
        closed = true;
        while (!tasks.isEmpty()) {
            scheduler.account(this, -bytesOf(tasks.remove()));
        }
    }
}
