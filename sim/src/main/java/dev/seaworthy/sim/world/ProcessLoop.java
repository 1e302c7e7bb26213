package dev.seaworthy.sim.world;

import dev.seaworthy.sim.event.MachineEvent;
import java.util.function.BooleanSupplier;

/** When one process of a member or a host runs: its timer, and its pauses. */
public final class ProcessLoop {
    private final World world;
    private final int node;
    private final int number;
    private final BooleanSupplier onTimer;
    private final Runnable onResumed;
    private boolean paused;
    private boolean ended;
    private long timerNanos = Long.MAX_VALUE;

    /**
     * @param number distinguishes the processes of a machine
     * @param onTimer the action of each timer's {@link World.Event}, which has to {@link #takeTimer}
     * @param onResumed handles what has arrived during a pause
     */
    public ProcessLoop(World world, int node, int number, BooleanSupplier onTimer, Runnable onResumed) {
        this.world = world;
        this.node = node;
        this.number = number;
        this.onTimer = onTimer;
        this.onResumed = onResumed;
    }

    public boolean isPaused() {
        return paused;
    }

    public boolean hasEnded() {
        return ended;
    }

    public void end() {
        ended = true;
    }

    void pause() {
        if (!paused) {
            paused = true;
            world.emit(() -> new MachineEvent.Paused(node));
        }
    }

    void resume() {
        if (paused) {
            paused = false;
            world.emit(() -> new MachineEvent.Resumed(node));
            world.outcomes().resumed(node, world.now());
            onResumed.run();
        }
    }

    /** Makes sure that a timer fires by this time, unless the process is paused or has ended. */
    public void wakeAt(long atNanos) {
        // A later deadline is picked up when the earlier timer fires, so the queue mostly holds one timer per process.
        if (atNanos < timerNanos && !paused && !ended) {
            timerNanos = atNanos;
            world.attempt(atNanos, EventKind.TIMER, node, number, onTimer);
        }
    }

    /** Clears the timer that fires now. Returns false if it is obsolete. */
    public boolean takeTimer() {
        if (ended || world.now() != timerNanos) {
            return false;
        }
        timerNanos = Long.MAX_VALUE;
        return true;
    }

    /** The process has had a turn. A query of a database also waits for the disk. */
    public void onRan(boolean hasDatabase) {
        if (hasDatabase) {
            world.outcomes().resumed(node, world.machine(node).work().lastStalledNanos());
            world.outcomes().resumed(node, world.machine(node).database().lastStalledNanos());
        }
        world.outcomes().ran(node, world.now());
    }
}
