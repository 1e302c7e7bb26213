package dev.seaworthy.sim.world;

import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;

/** The member or host on a {@link Machine}, through all its processes, as faults see it. */
public interface Node {
    boolean isUp();

    /** Starts a process with what the disk holds. */
    void start();

    /** The machine loses power. */
    void crash();

    /** The process, if there is one, is asked to exit. It may drain its calls first. */
    void terminate();

    /** Ends a process that still drains its calls, or that is to be replaced by the newest release. */
    default void prepareRestart(boolean upgrades) {}

    /** That of the process, which must be up. */
    ProcessLoop loop();

    /** Freezes the process, if there is one. May be repeated. */
    default void pause() {
        if (isUp()) {
            loop().pause();
        }
    }

    /** Lets a paused process handle what has arrived in the meantime. */
    default void resume() {
        if (isUp()) {
            loop().resume();
        }
    }

    default boolean isPaused() {
        return isUp() && loop().isPaused();
    }

    /** The machine loses power, and suffers a fault that {@linkplain FaultKind#losesData loses data}. */
    void loseData(Fault fault);

    /** Runs what replaces the disk of the machine, which is down, by an older copy, and informs the oracles. */
    void rollBack(Runnable restore);

    /**
     * An error {@linkplain FaultKind#liesInWait waits} for the running process. That of a read is for the node to
     * place.
     */
    void onErrorArmed(FaultKind kind);

    default void onErrorsDisarmed() {}

    default void onSpaceChanged() {}

    void onClockJumped(long nanos);
}
