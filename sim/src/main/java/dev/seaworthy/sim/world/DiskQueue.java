package dev.seaworthy.sim.world;

import dev.seaworthy.sim.disk.DiskLatencyModel;
import java.util.ArrayDeque;

/**
 * The operations in progress on a machine's disk (syncs, reads and snapshots), each with its continuation. They are
 * discarded when the process that started them ends. A stalled disk completes nothing. Not thread safe.
 */
public final class DiskQueue {
    private final int node;
    private final World world;
    private final ArrayDeque<Work> held = new ArrayDeque<>();
    private boolean stalled;
    private long stallEndedNanos;
    private long delayNanos;
    private long lastLoadNanos;
    private long lastSaveNanos;
    private long previousSaveNanos;
    private int life;

    /** An operation in progress, the life of the process that started it, and its continuation. */
    private record Work(int life, long identity, Runnable then) {}

    DiskQueue(int node, World world) {
        this.node = node;
        this.world = world;
    }

    public void sync(long identity, Runnable then) {
        schedule(times().doneNanos(world.now(), node, identity), identity, then);
    }

    public void read(long identity, Runnable then) {
        schedule(times().readNanos(world.now(), node, identity), identity, then);
    }

    public void writeSnapshot(long identity, Runnable then) {
        long doneNanos = times().snapshotNanos(world.now(), node, identity);
        previousSaveNanos = lastSaveNanos;
        lastSaveNanos = doneNanos - world.now();
        schedule(doneNanos, identity, then);
    }

    /** How long the last two writes of a snapshot take together, or have taken. */
    public long lastTwoSavesNanos() {
        return previousSaveNanos + lastSaveNanos;
    }

    /** Loading a snapshot takes about as long as writing it. */
    public void loadSnapshot(long identity, Runnable then) {
        long doneNanos = times().snapshotNanos(world.now(), node, identity);
        lastLoadNanos = doneNanos - world.now();
        schedule(doneNanos, identity, then);
    }

    /** How long the last load of a snapshot takes, or has taken; 0 if there was none. */
    public long lastLoadNanos() {
        return lastLoadNanos;
    }

    /** An operation that takes so long unless the disk is slow, and may overtake others. */
    public void job(long nanos, Runnable then) {
        after(nanos + times().slownessNanos(node, nanos, 0), then);
    }

    /** Runs the continuation after a delay, as if it were a disk operation. */
    public void after(long nanos, Runnable then) {
        schedule(world.now() + nanos, 0, then);
    }

    /** The same for a timer, which does not keep the cluster from being calm. */
    public void timer(long nanos, Runnable then) {
        complete(world.now() + nanos, new Work(life, 0, then));
    }

    /** The same for a timer that also fires while the disk is stalled. */
    public void alarm(long nanos, Runnable then) {
        int setIn = life;
        world.attempt(world.now() + nanos, EventKind.DISK, node, 0, () -> {
            boolean current = setIn == life;
            if (current) {
                then.run();
            }
            return current;
        });
    }

    /** Runs an action now, or when the stall or the delay of a fault has ended. */
    public void unlessStalled(Runnable action) {
        if (delayNanos > 0) {
            stallEndedNanos = Math.max(stallEndedNanos, world.now() + delayNanos);
            after(delayNanos, action);
        } else {
            onDone(new Work(life, 0, action));
        }
    }

    /** Makes {@link #unlessStalled} wait for so long. */
    void setDelayNanos(long nanos) {
        delayNanos = nanos;
    }

    /** For how long a fault makes {@link #unlessStalled} wait. */
    public long delayNanos() {
        return delayNanos;
    }

    /** Completes an operation; false if its process has ended, or if the disk is stalled. */
    private boolean onDone(Work done) {
        if (done.life() != life) {
            return false;
        }
        if (stalled) {
            held.add(done);
            return false;
        }
        done.then().run();
        return true;
    }

    /** The latest time at which the disk was stalled or delayed an action; 0 if it never did. */
    public long lastStalledNanos() {
        return stalled ? world.now() : Math.min(world.now(), stallEndedNanos);
    }

    void stall() {
        stalled = true;
    }

    /** Completes everything that the stall held up, in order. */
    void endStall() {
        stallEndedNanos = Math.max(stallEndedNanos, lastStalledNanos());
        stalled = false;
        while (!held.isEmpty()) {
            complete(world.now(), held.remove());
        }
    }

    /** The process has ended: discards its operations. */
    void onProcessEnded() {
        life++;
        held.clear();
        times().crashed(node);
    }

    private void schedule(long atNanos, long identity, Runnable then) {
        world.disturbances().busyUntil(node, atNanos);
        complete(atNanos, new Work(life, identity, then));
    }

    private void complete(long atNanos, Work work) {
        world.attempt(atNanos, EventKind.DISK, node, work.identity(), () -> onDone(work));
    }

    private DiskLatencyModel times() {
        return world.diskTimes;
    }
}
