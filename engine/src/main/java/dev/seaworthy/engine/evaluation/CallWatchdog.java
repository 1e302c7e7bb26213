package dev.seaworthy.engine.evaluation;

import dev.seaworthy.engine.host.ExtensionHost;

/**
 * Decides from periodic samples whether a call has run for too long. Workers have no clock, and a pause of the whole
 * process must not count. Used on the replica's thread.
 */
final class CallWatchdog {
    /** In place of the number of a call while the job waits for a thread or opens the state. */
    static final int NO_CALL = -1;

    /** A call that keeps making progress may take so many timeouts. */
    private static final int TIMEOUTS_MAX = 15;

    private final long timeoutNanos;
    private final long periodNanos;
    private long sampledNanos;
    private int call = NO_CALL;
    private long progress;
    private long runningNanos;
    private long idleNanos;

    CallWatchdog(ExtensionHost host, long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
        periodNanos = host.limits().heartbeatNanos();
        sampledNanos = host.now();
    }

    /** When the next sample is due. */
    long nextDeadlineNanos() {
        return sampledNanos + periodNanos;
    }

    /** Takes a sample, and returns whether the current call has timed out. */
    boolean sample(long nowNanos, int currentCall, long currentProgress) {
        long elapsedNanos = Math.min(nowNanos - sampledNanos, 2 * periodNanos);
        boolean isSameCall = currentCall == call && call != NO_CALL;
        runningNanos = isSameCall ? runningNanos + elapsedNanos : 0;
        idleNanos = isSameCall && currentProgress == progress ? idleNanos + elapsedNanos : 0;
        sampledNanos = nowNanos;
        call = currentCall;
        progress = currentProgress;
        return idleNanos >= timeoutNanos || runningNanos / TIMEOUTS_MAX >= timeoutNanos;
    }
}
