package dev.seaworthy.node;

import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.WorkBudget;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps the replica's work on the state machine short, and stops answering queries while earlier answers, which can be
 * large, wait for their callbacks. The counting is thread-safe; the rest belongs to the replica's thread.
 */
final class ApplyTimeSlice implements WorkBudget {
    /** Long enough that taking turns costs little, and short beside the interval between heartbeats. */
    static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long UNTAKEN_BYTES_LEAST = 16L << 20;

    private final long untakenBytesMax =
            Math.max(UNTAKEN_BYTES_LEAST, Runtime.getRuntime().maxMemory() / 8);
    private final AtomicLong untakenBytes = new AtomicLong();
    private final long turnNanos;
    private long begunNanos;

    ApplyTimeSlice() {
        this(TURN_NANOS);
    }

    ApplyTimeSlice(long turnNanos) {
        this.turnNanos = turnNanos;
    }

    /** The replica has answered a query. */
    void onAnswered(ReadOutcome outcome) {
        untakenBytes.addAndGet(bytes(outcome));
    }

    /** The callbacks for an outcome have run. */
    void onDelivered(ReadOutcome outcome) {
        untakenBytes.addAndGet(-bytes(outcome));
    }

    private static long bytes(ReadOutcome outcome) {
        return outcome instanceof ReadOutcome.Answered answered ? answered.result().length : 0;
    }

    /** Whether queries have to wait for the callbacks of earlier ones. */
    boolean isFull() {
        return untakenBytes.get() >= untakenBytesMax;
    }

    @Override
    public boolean mayApply(int done) {
        return hasTime(done);
    }

    @Override
    public boolean mayAnswer(int done) {
        return !isFull() && hasTime(done);
    }

    private boolean hasTime(int done) {
        if (done == 0) {
            begunNanos = System.nanoTime();
            return true;
        }
        return System.nanoTime() - begunNanos < turnNanos;
    }
}
