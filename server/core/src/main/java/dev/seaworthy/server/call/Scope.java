package dev.seaworthy.server.call;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.server.api.Cause;
import java.util.function.Consumer;

/**
 * The user and the deadline of some work: a client's call, or a request of the member itself.
 *
 * <p>A scope is aborted at its deadline, when its client leaves, and when the member stops. Only the current step knows
 * whether anything has been executed, so it registers the handler that turns an abort into an exact outcome.
 */
public final class Scope {
    private final ScopeRegistry owner;
    private final Timers timers;
    private final long clientDeadlineNanos;

    /** On the clock of {@link ScopeRegistry#timeoutClockNanos}. */
    private long ownDeadlineNanos;

    /** How much of the member's timeout was left when it was paused; negative while it runs. */
    private long pausedNanos = -1;

    private Timers.Timer timer;
    private Identity user;
    private Consumer<Cause> handler = cause -> {};
    private Cause aborted;

    Scope(ScopeRegistry owner, Timers timers, long ownDeadlineNanos, long clientDeadlineNanos) {
        this.owner = owner;
        this.timers = timers;
        this.ownDeadlineNanos = ownDeadlineNanos;
        this.clientDeadlineNanos = clientDeadlineNanos;
        scheduleTimer();
    }

    private void scheduleTimer() {
        timer = deadlineNanos() == Long.MAX_VALUE ? null : timers.scheduleAt(deadlineNanos(), this::onTimer);
    }

    private void onTimer() {
        if (timers.now() < deadlineNanos()) {
            scheduleTimer();
        } else {
            abort(Cause.TIMED_OUT);
        }
    }

    /** The user whose permissions apply; null if anonymous, or if authentication is disabled. */
    public Identity user() {
        return user;
    }

    /** Sets the user. */
    public void authenticate(Identity caller) {
        user = caller;
    }

    /** When the scope is aborted; {@link Long#MAX_VALUE} for never. Large commands postpone it. */
    public long deadlineNanos() {
        return Math.min(owner.toCoreNanos(ownDeadlineNanos), clientDeadlineNanos);
    }

    /** Stops this member's timeout until {@link #resumeTimeout}. The client's goes on. */
    public void pauseTimeout() {
        if (ownDeadlineNanos != Long.MAX_VALUE) {
            pausedNanos = Math.max(0, ownDeadlineNanos - owner.timeoutClockNanos());
            ownDeadlineNanos = Long.MAX_VALUE;
        }
    }

    /** Lets this member's timeout go on, if it is paused. The scope must be open. */
    public void resumeTimeout() {
        if (pausedNanos >= 0) {
            ownDeadlineNanos = owner.timeoutClockNanos() + pausedNanos;
            pausedNanos = -1;
            if (timer != null) {
                timer.cancel();
            }
            scheduleTimer();
        }
    }

    /** The latest time for a new attempt: after it, a certain rejection is better than an unknown outcome. */
    public long lastRetryNanos() {
        return owner.lastRetryNanos(ownDeadlineNanos, clientDeadlineNanos);
    }

    /** Why the scope was last aborted; null if it was not. */
    public Cause aborted() {
        return aborted;
    }

    /** Replaces the handler for aborts. A handler that does not end the work is called again at the deadline. */
    public void onAbort(Consumer<Cause> next) {
        handler = next;
    }

    /** Aborts the work, unless the scope is closed. */
    public void abort(Cause cause) {
        aborted = cause;
        handler.accept(cause);
    }

    /** Called when the work has ended. */
    public void close() {
        handler = cause -> {};
        if (timer != null) {
            timer.cancel();
        }
        owner.remove(this);
    }
}
