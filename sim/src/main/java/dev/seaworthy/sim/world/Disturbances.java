package dev.seaworthy.sim.world;

import java.util.ArrayList;
import java.util.List;

/** The faults that affect machines or links. Bounds on time apply only when there has been none for a while. */
public final class Disturbances {
    private final World world;
    private final List<Runnable> listeners = new ArrayList<>();
    private int active;
    private long count;

    /** When the last one ended, or the last frame or work of a disk that it may have delayed. */
    private long endedNanos;

    private long begunNanos = -1;
    private long calmBeforeNanos;

    Disturbances(World world) {
        this.world = world;
    }

    /** Runs an action whenever one begins. */
    public void onBegin(Runnable listener) {
        listeners.add(listener);
    }

    /** One begins, which {@link #end} must end. */
    public void begin() {
        if (active == 0) {
            calmBeforeNanos = calmNanos();
            begunNanos = world.now();
        }
        active++;
        count++;
        listeners.forEach(Runnable::run);
    }

    /** Ends one without counting that as another: the restart of a crashed host must not delay a failover. */
    public void endSilently() {
        busyUntil(world.now());
        active--;
    }

    /** Ends one. */
    public void end() {
        endSilently();
        count++;
    }

    /** One without a duration, such as the arrival of a late frame. */
    public void occur() {
        occurUntil(world.now());
    }

    /** One whose end is known. */
    public void occurUntil(long atNanos) {
        begin();
        busyUntil(atNanos);
        end();
    }

    /** Something that later work may have to wait for is done at this time. That matters only during a fault. */
    public void busyUntil(long atNanos) {
        if (active > 0) {
            endedNanos = Math.max(endedNanos, atNanos);
        }
    }

    /** Changes whenever one begins or ends. */
    public long count() {
        return count;
    }

    /** How long there has been none. */
    public long calmNanos() {
        return active > 0 ? 0 : Math.max(0, world.now() - endedNanos);
    }

    /** The same, but without those that begin at this very moment. */
    public long calmUntilNowNanos() {
        return active > 0 && begunNanos == world.now() ? calmBeforeNanos : calmNanos();
    }
}
