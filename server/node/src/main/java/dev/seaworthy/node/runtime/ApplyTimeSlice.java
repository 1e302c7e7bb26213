package dev.seaworthy.node.runtime;

import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.WorkBudget;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Keeps the replica's work on the state machine short, and stops answering queries while earlier answers, which can be
 * large, wait for their callbacks. The counting is thread-safe; the rest belongs to the replica's thread.
 */
public final class ApplyTimeSlice implements WorkBudget {
    /** Long enough that taking turns costs little, and short beside the interval between heartbeats. */
    public static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long UNTAKEN_BYTES_LEAST = 16L << 20;

    private final long untakenBytesMax =
            Math.max(UNTAKEN_BYTES_LEAST, Runtime.getRuntime().maxMemory() / 8);
    private final AtomicLong untakenBytes = new AtomicLong();
    private final long turnNanos;
    private long begunNanos;

    /** Creates a budget of {@link #TURN_NANOS} per turn. */
    public ApplyTimeSlice() {
        this(TURN_NANOS);
    }

    /** Creates a budget of so many nanoseconds per turn. */
    public ApplyTimeSlice(long turnNanos) {
        this.turnNanos = turnNanos;
    }

    /** Returns a listener that counts an answer as not taken, and passes it on. */
    public ReadOutcome.Listener counting(Consumer<ReadOutcome> done) {
        return outcome -> {
            untakenBytes.addAndGet(bytes(outcome));
            done.accept(outcome);
        };
    }

    /** Counts an answer as taken when its future completes, and returns the future for the user. */
    public CompletableFuture<ReadOutcome> takenOnCompletion(CompletableFuture<ReadOutcome> answer) {
        CompletableFuture<ReadOutcome> _ =
                answer.whenComplete((outcome, failure) -> untakenBytes.addAndGet(-bytes(outcome)));
        // If the caller could end this one, by a timeout for example, its answer would never count as taken.
        return answer.copy();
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
