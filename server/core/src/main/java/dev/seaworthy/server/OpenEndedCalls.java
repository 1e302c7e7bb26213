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
 * They outlast an election, because reopening them costs much more.
 */
final class OpenEndedCalls {
    private final ServerContext server;
    private final Set<ActiveCall<?>> calls = new LinkedHashSet<>();

    /** Null while the member follows a leader. */
    private Timers.Timer gracePeriod;

    private boolean isGracePeriodOver;

    OpenEndedCalls(ServerContext server) {
        this.server = server;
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
            gracePeriod = server.timers().scheduleAfter(server.limits().calls().leaderGraceNanos(), () -> {
                gracePeriod = null;
                isGracePeriodOver = true;
                abort(call -> call.call().requiresLeader(), Cause.NO_LEADER);
            });
        }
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
