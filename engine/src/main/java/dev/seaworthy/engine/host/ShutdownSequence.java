package dev.seaworthy.engine.host;

import org.jetbrains.annotations.ApiStatus;

/**
 * The order and the timeouts of an orderly stop, for members and hosts. The caller performs each {@link #phase} until
 * it is done or its deadline has come, and then calls {@link #advance}.
 *
 * <p>Leadership is given up last, because a transfer refuses proposals, and a former leader may never learn the
 * outcomes of its own. Uses no clock. Not thread safe, and not part of the supported API.
 */
@ApiStatus.Internal
public final class ShutdownSequence {
    /** What the process does. One that lacks the subject of a phase is done with it at once. */
    public enum Phase {
        /** It reports that it is not ready, accepts no new calls of clients, and finishes the running ones. */
        CALLS,
        /** It finishes the writes that other members have forwarded. */
        FORWARDED_WRITES,
        /** It accepts no new proposals, and waits for the outcomes of the pending ones. */
        PROPOSALS,
        /** It transfers every leadership that it can. */
        LEADERSHIP,
        /** It ends what is still pending, and closes the network and the disk. This has no deadline. */
        STOP
    }

    private final long callNanos;
    private final long closeNanos;
    private Phase phase = Phase.CALLS;
    private long begunNanos;

    /**
     * Begins a shutdown.
     *
     * @param callNanos the time for calls, and again for forwarded writes
     * @param closeNanos half for proposals, and half for leadership; with 0, both phases are left out
     */
    public ShutdownSequence(long nowNanos, long callNanos, long closeNanos) {
        this.callNanos = callNanos;
        this.closeNanos = closeNanos;
        begunNanos = nowNanos;
    }

    /** The phase to perform. */
    public Phase phase() {
        return phase;
    }

    /** When to give the phase up. */
    public long deadlineNanos() {
        return switch (phase) {
            case CALLS, FORWARDED_WRITES -> begunNanos + callNanos;
            case PROPOSALS, LEADERSHIP -> begunNanos + closeNanos / 2;
            case STOP -> Long.MAX_VALUE;
        };
    }

    /** Ends a phase. Returns false if it has ended before, as when it is done after its deadline. */
    public boolean advance(Phase ended, long nowNanos) {
        if (ended != phase) {
            return false;
        }
        begunNanos = nowNanos;
        phase = switch (phase) {
            case CALLS -> Phase.FORWARDED_WRITES;
            case FORWARDED_WRITES -> closeNanos == 0 ? Phase.STOP : Phase.PROPOSALS;
            case PROPOSALS -> Phase.LEADERSHIP;
            case LEADERSHIP, STOP -> Phase.STOP;
        };
        return true;
    }
}
