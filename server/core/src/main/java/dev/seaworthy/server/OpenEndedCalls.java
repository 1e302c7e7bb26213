package dev.seaworthy.server;

import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.Timers;
import dev.seaworthy.server.state.ServerContext;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The calls that wait for other clients, and so could last indefinitely: streams and lock waits. They end when the
 * member shuts down, and those that require a leader end when the member has had none for a while, or has been stalled.
 * They outlast an election, because reopening them costs much more, and a {@linkplain SharedStallDetector shared
 * stall}, because no other member could serve them.
 */
final class OpenEndedCalls {
    /** A shared stall that lasts so many grace periods counts as a hang, which clients must learn of. */
    private static final int SHARED_STALL_PERIODS_MAX = 10;

    private final ServerContext server;
    private final SharedStallDetector stalls;
    private final Set<ActiveCall<?>> calls = new LinkedHashSet<>();

    /** Null while the member follows a leader. */
    private Timers.Timer gracePeriod;

    private boolean isGracePeriodOver;

    OpenEndedCalls(ServerContext server, SharedStallDetector stalls) {
        this.server = server;
        this.stalls = stalls;
    }

    void add(ActiveCall<?> call) {
        calls.add(call);
        call.onEnd(() -> calls.remove(call));
    }

    /** Whether the member has followed no leader for so long that it has ended the calls that require one. */
    boolean isGracePeriodOver() {
        return isGracePeriodOver;
    }

    /** Called after the replica has run. */
    void afterRun() {
        isGracePeriodOver &= !server.followsLeader();
        if (server.followsLeader() && gracePeriod != null) {
            gracePeriod.cancel();
            gracePeriod = null;
        } else if (!server.followsLeader() && gracePeriod == null) {
            long latestNanos = server.timers().now() + SHARED_STALL_PERIODS_MAX * graceNanos();
            gracePeriod = server.timers().scheduleAfter(graceNanos(), () -> onGracePeriodOver(latestNanos));
        }
    }

    private long graceNanos() {
        return server.limits().calls().leaderGraceNanos();
    }

    /** The period begins again whenever the stall is seen to be shared. */
    private void onGracePeriodOver(long latestNanos) {
        long now = server.timers().now();
        long endNanos = Math.min(stalls.sharedNanos() + graceNanos(), latestNanos);
        if (now < endNanos && !isGracePeriodOver) {
            gracePeriod = server.timers().scheduleAfter(endNanos - now, () -> onGracePeriodOver(latestNanos));
            return;
        }
        gracePeriod = null;
        isGracePeriodOver = true;
        abort(call -> call.call().requiresLeader(), Cause.NO_LEADER);
    }

    /**
     * Otherwise their connections would be closed, which many clients do not take as a reason to ask another member.
     */
    void shutDown() {
        abort(call -> true, Cause.STOPPED);
    }

    private void abort(Predicate<ActiveCall<?>> which, Cause cause) {
        calls.stream().filter(which).toList().forEach(call -> call.scope().abort(cause));
    }
}
