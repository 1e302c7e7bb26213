package dev.seaworthy.server.call;

/** Measures the time that this member spends on commands that it applies in several steps. Not thread-safe. */
public final class ApplyClock {
    /** A longer time between two steps is a pause of the process, and must not postpone leases for as long again. */
    private static final long STEP_NANOS_MAX = 200_000_000;

    private final Timers timers;
    private long begun;
    private long ended;
    private long commandNanos;
    private long lastStepNanos;
    private long spentNanos;
    private long graceEndNanos;

    /** Creates a clock that has measured nothing. */
    public ApplyClock(Timers timers) {
        this.timers = timers;
    }

    /** Called after each step of a command, and with true when a snapshot replaces the state. */
    public void onStep(boolean complete) {
        long now = timers.now();
        if (begun > ended) {
            spentNanos += now - lastStepNanos;
            commandNanos += Math.min(now - lastStepNanos, STEP_NANOS_MAX);
            if (complete) {
                ended++;
                graceEndNanos = Math.max(graceEndNanos, now + commandNanos);
            }
        } else if (!complete) {
            begun++;
            commandNanos = 0;
        }
        lastStepNanos = now;
    }

    /** The total time up to the last step, so it does not grow while a command makes no progress. */
    public long spentNanos() {
        return spentNanos;
    }

    /** The time since the last step of a command that is incomplete; otherwise 0. */
    long currentStepNanos() {
        return begun > ended ? timers.now() - lastStepNanos : 0;
    }

    /** How many such commands have begun. */
    public long begun() {
        return begun;
    }

    /** How many of them have ended. */
    public long ended() {
        return ended;
    }

    /** When each ended command will have been over for as long as it took. */
    public long graceEndNanos() {
        return graceEndNanos;
    }
}
