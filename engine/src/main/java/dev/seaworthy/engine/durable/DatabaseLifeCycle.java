package dev.seaworthy.engine.durable;

import java.util.function.Consumer;

/**
 * Decides when the database of a replica is closed and deleted: it is closed after its running jobs, the first of which
 * opens it, and deleted after that. Jobs that have not begun by then are dropped.
 *
 * <p>Uses no clock or thread, so that production and the simulator run the same code. Not thread safe, and not part of
 * the supported API.
 */
public final class DatabaseLifeCycle {
    /** The phases, in their order. */
    public enum Phase {
        OPEN,
        /** No job begins any more. */
        DRAINING,
        /** The caller closes the database, and then calls {@link DatabaseLifeCycle#onStepDone}. */
        CLOSING,
        CLOSED,
        /** The caller deletes the files, and then calls {@link DatabaseLifeCycle#onStepDone}. */
        DELETING,
        DELETED
    }

    private final Consumer<Phase> listener;
    private Phase phase = Phase.OPEN;
    private int jobs;
    private boolean removed;

    /** @param listener gets each phase that begins; must not call back before it returns */
    public DatabaseLifeCycle(Consumer<Phase> listener) {
        this.listener = listener;
    }

    /** Whether a job may begin now. If so, {@link #endJob} must follow. */
    public boolean beginJob() {
        jobs += phase == Phase.OPEN ? 1 : 0;
        return phase == Phase.OPEN;
    }

    /** A job has returned. */
    public void endJob() {
        jobs--;
        advance();
    }

    /** The replica has stopped. May be repeated. */
    public void close() {
        if (phase == Phase.OPEN) {
            enter(Phase.DRAINING);
        }
        advance();
    }

    /** The log of the replica has been removed. */
    public void delete() {
        removed = true;
        close();
    }

    /** Closing or deleting has ended, with or without success. */
    public void onStepDone() {
        enter(phase == Phase.CLOSING ? Phase.CLOSED : Phase.DELETED);
        advance();
    }

    private void advance() {
        if (phase == Phase.DRAINING && jobs == 0) {
            enter(Phase.CLOSING);
        } else if (phase == Phase.CLOSED && removed) {
            enter(Phase.DELETING);
        }
    }

    private void enter(Phase next) {
        phase = next;
        listener.accept(next);
    }
}
