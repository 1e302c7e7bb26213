package dev.seaworthy.server.call;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.port.ServerLimits;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Opens {@link Scope}s with their deadlines, and aborts those that are open when the member stops. */
public final class ScopeRegistry {
    /** A rejection is sent so many pauses before the client's timeout, so that it arrives in time. */
    private static final int ANSWER_PAUSES = 4;

    /** No attempt begins in this last part of the member's own timeout. */
    private static final int LAST_PART = 10;

    private final Timers timers;
    private final ApplyClock applying;
    private final ServerLimits.Calls limits;
    private final Set<Scope> open = new LinkedHashSet<>();

    /** Creates an instance without scopes. */
    public ScopeRegistry(Timers timers, ApplyClock applying, ServerLimits.Calls limits) {
        this.timers = timers;
        this.applying = applying;
        this.limits = limits;
    }

    /**
     * Opens a scope with the shorter of two timeouts; either may be {@link Call#NO_TIMEOUT}.
     *
     * @param ownNanos this member's timeout
     * @param clientNanos the client's timeout
     */
    public Scope open(long ownNanos, long clientNanos) {
        Scope scope = new Scope(this, timers, after(timeoutClockNanos(), ownNanos), after(timers.now(), clientNanos));
        open.add(scope);
        return scope;
    }

    /** The clock of this member's own timeouts. It stops during a large command, for which all requests must wait. */
    public long timeoutClockNanos() {
        return timers.now() - applying.spentNanos();
    }

    /** The same, but it also stops between two steps. The other clock is set back after a pause between them. */
    public long monotonicTimeoutClockNanos() {
        return timeoutClockNanos() - applying.currentStepNanos();
    }

    long toCoreNanos(long timeoutClockNanos) {
        return after(applying.spentNanos(), timeoutClockNanos);
    }

    long lastRetryNanos(long ownDeadlineNanos, long clientDeadlineNanos) {
        return Math.min(
                toCoreNanos(ownDeadlineNanos) - limits.timeoutNanos() / LAST_PART,
                clientDeadlineNanos - ANSWER_PAUSES * limits.pauseNanos());
    }

    private static long after(long startNanos, long nanos) {
        return nanos >= Long.MAX_VALUE - startNanos ? Long.MAX_VALUE : startNanos + nanos;
    }

    /**
     * Runs an operation in a scope of its own, with the member's timeout. It goes on if a call that needs it ends.
     *
     * @param user null if anonymous
     * @param operation reports exactly one outcome to the consumer that it is given
     */
    public <R> void runDetached(
            Identity user, BiConsumer<Scope, Consumer<Outcome<R>>> operation, Consumer<Outcome<R>> listener) {
        Scope scope = open(limits.timeoutNanos(), Call.NO_TIMEOUT);
        scope.authenticate(user);
        operation.accept(scope, outcome -> {
            scope.close();
            listener.accept(outcome);
        });
    }

    void remove(Scope scope) {
        open.remove(scope);
    }

    /** How many scopes are open. */
    public int count() {
        return open.size();
    }

    /** Aborts the open scopes. */
    public void abortAll(Cause cause) {
        List.copyOf(open).forEach(scope -> scope.abort(cause));
    }
}
