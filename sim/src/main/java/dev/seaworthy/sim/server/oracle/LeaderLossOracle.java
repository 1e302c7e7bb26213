package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.port.ServerLimits;
import java.util.List;

/**
 * Checks what one process does with calls while it knows no leader, or is stalled. A call that requires one is rejected
 * at once, or after the grace period if it is a stream or a lock wait; {@link SharedStalls} extend that period. Any
 * other call waits for an election as long as its timeouts allow. Times are those of the member's clock. Not thread
 * safe.
 */
final class LeaderLossOracle {
    static final String LEADER_LOSS = "LeaderLoss";

    /** How much of its timeout a call must have waited, and how many pauses before that it may stop retrying. */
    private static final int WAITED_PERCENT = 80;

    private static final int SPARED_PAUSES = 5;

    private final ClusterFacts cluster;
    private final SharedStalls stalls;
    private final int node;
    private final ServerLimits.Calls limits;

    /** As of the end of the last run, which is the state in which the core takes its next calls. */
    private boolean hasLeader;

    private boolean everHadLeader;
    private long lostNanos = -1;

    /** In virtual time, when the last run ended in which it knew a leader, and in which it led. */
    private long knewLeaderNanos = -1;

    /** In virtual time, the moment of {@link #lostNanos}. */
    private long lostVirtualNanos;

    /** Until when a shared stall may have extended the grace period. */
    private long extendedNanos = -1;

    LeaderLossOracle(ClusterFacts cluster, SharedStalls stalls, int node) {
        this.cluster = cluster;
        this.stalls = stalls;
        this.node = node;
        limits = cluster.spec().limits().calls();
    }

    /** The core has seen a call for the first time in this run. */
    void started(CallRecord<?> call) {
        // A single voter leads before its first run.
        if (!call.call.requiresLeader() || hasLeader || lostNanos < 0) {
            return;
        }
        boolean resumesWatch = CauseOracle.isWatch(call) || call.request() instanceof AuthRequest.Authenticate;
        if (!resumesWatch && call.outcome == null) {
            call.report(LEADER_LOSS, "NOT_REJECTED", "requires a leader, but was admitted without one");
        } else if (resumesWatch && !everHadLeader && call.rejection() == Cause.NO_LEADER) {
            call.report(LEADER_LOSS, "REJECTED_AT_STARTUP", "did not wait for the member's first leader");
        } else if (CauseOracle.isWatch(call)) {
            long leaderlessNanos = call.startedNanos - lostNanos;
            if (leaderlessNanos < limits.leaderGraceNanos() && call.rejection() == Cause.NO_LEADER) {
                call.report(LEADER_LOSS, "REJECTED_IN_ELECTION", "was rejected within the grace period");
            } else if (leaderlessNanos > limits.leaderGraceNanos()
                    && !isExtended(call.startedNanos)
                    && call.opened
                    && call.outcome == null
                    && cluster.leaderKnownTo(node) == 0) {
                call.report(LEADER_LOSS, "OPENED_LATE", "requires a leader, but began after the grace period");
            }
        }
    }

    /** A call has ended in this run. */
    void ended(CallRecord<?> call, long nowNanos) {
        boolean hadNoLeader =
                call.leader == 0 && knewLeaderNanos < call.arrivedNanos && cluster.leaderKnownTo(node) == 0;
        if (hadNoLeader && call.request() instanceof KvRequest.Write && call.outcome instanceof Outcome.Unknown) {
            call.report(
                    LEADER_LOSS,
                    "UNKNOWN_WITHOUT_LEADER",
                    "has an unknown outcome, although it had no leader to go to");
        }
        if (call.rejection() != Cause.NO_LEADER || call.cancelled) {
            return;
        }
        if (call.opened) {
            if (!call.call.requiresLeader() || hasLeader || nowNanos - lostNanos < limits.leaderGraceNanos()) {
                call.report(LEADER_LOSS, "STREAM_ENDED_EARLY", "was ended within the grace period");
            } else if (nowNanos - lostNanos < 2 * limits.leaderGraceNanos() && stalls.mustKeepCalls(node)) {
                call.report(
                        LEADER_LOSS,
                        "ENDED_IN_SHARED_STALL",
                        "was ended, although all members wait for their state machines");
            }
        } else if (!call.call.requiresLeader() && nowNanos - call.startedNanos < expectedWaitNanos(call, limits)) {
            long millis = (nowNanos - call.startedNanos) / 1_000_000;
            call.report(LEADER_LOSS, "NOT_RETRIED", "waited only " + millis + " ms for a leader");
        }
    }

    /** For how long a call is retried at least. */
    static long expectedWaitNanos(CallRecord<?> call, ServerLimits.Calls limits) {
        long timeoutNanos = Math.min(call.call.timeoutNanos(), limits.timeoutNanos());
        return timeoutNanos / 100 * WAITED_PERCENT - SPARED_PAUSES * limits.pauseNanos();
    }

    /** The run is over, and these calls are open. */
    void ran(List<CallRecord<?>> open, long nowNanos) {
        stalls.ran(node);
        boolean hadLeader = hasLeader;
        hasLeader = cluster.leaderKnownTo(node) != 0 && !cluster.replica(node).isStalled();
        everHadLeader |= hasLeader;
        knewLeaderNanos = cluster.leaderKnownTo(node) != 0 ? cluster.now() : knewLeaderNanos;
        if (hadLeader || lostNanos < 0) {
            lostNanos = nowNanos;
            lostVirtualNanos = cluster.now();
        } else if (!hasLeader && nowNanos - lostNanos > limits.leaderGraceNanos()) {
            if (!isExtended(nowNanos)) {
                checkGracePeriodEnforced(open);
            }
            for (CallRecord<?> call : open) {
                if (call.request() instanceof LockRequest.AwaitLeader
                        && call.leader == 0
                        && knewLeaderNanos < call.arrivedNanos
                        && nowNanos - call.startedNanos
                                > limits.timeoutNanos() + cluster.scenario().progressUnitNanos()) {
                    call.report(
                            LEADER_LOSS, "OBSERVER_STAYS", "waits at a member that cannot know the election's state");
                }
            }
        }
    }

    private boolean isExtended(long nowNanos) {
        if (nowNanos - lostNanos > SharedStalls.PERIODS_MAX * limits.leaderGraceNanos()
                || !stalls.mayKeepCalls(node, lostVirtualNanos)) {
            return false;
        }
        extendedNanos = nowNanos;
        return true;
    }

    private void checkGracePeriodEnforced(List<CallRecord<?>> open) {
        int patientWaiters = 0;
        for (CallRecord<?> call : open) {
            if (!call.call.requiresLeader()) {
                patientWaiters += call.request() instanceof LockRequest ? 1 : 0;
            } else if (call.request() instanceof OpenStream
                    && call.opened
                    && call.openedNanos < Math.max(lostNanos + limits.leaderGraceNanos(), extendedNanos)) {
                call.report(LEADER_LOSS, "STREAM_STAYS", "requires a leader, but outlasts the grace period");
            }
        }
        // The call itself goes on until it has tried to leave its queue.
        if (open.stream().anyMatch(it -> it.request() instanceof LockRequest)
                && cluster.usage(node).lockWaiters() > patientWaiters) {
            cluster.report(
                    LEADER_LOSS,
                    "WAITER_STAYS",
                    node(node),
                    " has no leader, but a call that requires one still waits");
        }
    }
}
