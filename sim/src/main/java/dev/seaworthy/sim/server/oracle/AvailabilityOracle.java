package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ServerSpec;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that every call to a member that must serve succeeds in time, or is rejected for a cause of its own. A
 * client's retry would hide a failure. Not thread safe.
 */
final class AvailabilityOracle {
    /** How many times its mean a random delay may take. */
    private static final int MEANS_MAX = 20;

    private static final int SLOW_CALLS_MAX = 5;

    /** The size of the chunks of a forwarded result from which on a simulated one needs few. */
    private static final int CHUNK_BYTES_MIN = 4_096;
    /** With so many commits per progress unit, a burst passes even a forwarding window of one call in time. */
    private static final int FAST_ROUNDS_MIN = 200;

    private static final Set<Cause> TRANSIENT = EnumSet.of(
            Cause.NO_LEADER,
            Cause.TIMED_OUT,
            Cause.OUTCOME_UNKNOWN,
            Cause.CANCELLED,
            Cause.STOPPED,
            Cause.TOO_MANY_REQUESTS);

    private final ClusterFacts cluster;
    private final CommittedLog log;

    /** By the kind of call, how many more have been slow than fast. Calls that overlap count once. */
    private final Map<String, Integer> slowCalls = new TreeMap<>();

    private long comparedNanos;

    AvailabilityOracle(ClusterFacts cluster, CommittedLog log) {
        this.cluster = cluster;
        this.log = log;
    }

    void ended(CallRecord<?> call) {
        Cause cause = call.outcome.cause();
        long tookNanos = cluster.now() - call.arrivedNanos;
        boolean mustSucceed = cluster.judges(Check.CALL_SUCCEEDS, excuse(call), call.form());
        if (mustSucceed && cause == null && needsOneRound(call.request()) && call.arrivedNanos > comparedNanos) {
            comparedNanos = cluster.now();
            compareLatency(call, tookNanos);
        }
        if (mustSucceed && (TRANSIENT.contains(cause) || tookNanos > boundNanos(call) && !call.waitsForOthers())) {
            call.report(
                    Obligation.AVAILABILITY,
                    TRANSIENT.contains(cause) ? cause.name() : "TOO_SLOW",
                    "has ended after " + tookNanos / 1_000_000 + " ms, although a majority is healthy: ",
                    CallFormatter.of(call.outcome));
        }
        long retryNanos = cluster.now()
                - cluster.service().callNanos()
                - cluster.spec().limits().calls().pauseNanos();
        if (call.request() instanceof KvRequest.Write
                && call.rejection() == Cause.NO_LEADER
                && call.arrivedNanos < retryNanos
                && call.excuse() != null
                && cluster.service().excuse(call.node, retryNanos) == null) {
            call.report(Obligation.AVAILABILITY, "NOT_RESUMED", "has waited for a leader that its member has long had");
        }
    }

    private String excuse(CallRecord<?> call) {
        String ofCluster = call.excuseOfItsOwn();

        if (ofCluster != null) {
            return ofCluster;
        } else if (call.cancelled
                && (call.waitsForOthers() || call.cancelledNanos - call.arrivedNanos <= boundNanos(call))) {
            return "the client has cancelled it";
        } else if (isForwarded(call) && isForwardingSlow(call)) {
            return "the limits of forwarding are tiny";
        } else if (call.metLimit && !isAdmittedCheckpoint(call)
                || !(call.request() instanceof KvRequest.Read) && cluster.logFullNanos() >= call.arrivedNanos) {
            return "a queue or a budget is exhausted";
        } else if (call.timeoutNanos() / 100 * CallRecord.TIMED_OUT_PERCENT < boundNanos(call)
                && call.timeoutNanos() < TimeBound.DETECTION.nanos(cluster.scenario()) + capabilityWaitNanos(call)) {
            return "its timeout is below the bound";
        }
        return call.waitsForOthers() && call.hasTimedOut() ? "it waits for other clients" : null;
    }

    /** A limit may reject the backup of a database, but must not delay it. */
    private boolean isAdmittedCheckpoint(CallRecord<?> call) {
        return call.request() instanceof MaintenanceRequest.Capture
                && cluster.spec().hasDurableApplication()
                && call.rejection() != Cause.TOO_MANY_REQUESTS;
    }

    private long boundNanos(CallRecord<?> call) {
        return Math.max(cluster.service().callNanos(), attemptsNanos(call))
                + capabilityWaitNanos(call)
                + chunksNanos(call)
                + earlierCheckpointsNanos(call)
                + MEANS_MAX * ownWorkNanos(call.request());
    }

    /** No bound holds for every sequence of random losses, but each loss may cost only one more attempt. */
    private long attemptsNanos(CallRecord<?> call) {
        int losses = isForwarded(call)
                ? cluster.service().forwardingLosses.countSince(call.arrivedNanos, call.node, call.leader)
                : 0;
        return TimeBound.CALL.nanos(cluster.scenario())
                + losses * cluster.spec().limits().forwarding().resendNanos();
    }

    /**
     * Checkpoints are written and deleted one at a time, also those of calls that have ended. None takes an election
     * timeout.
     */
    private long earlierCheckpointsNanos(CallRecord<?> call) {
        return cluster.spec().hasDurableApplication()
                ? call.backupsAhead * cluster.scenario().limits().electionTimeoutMinNanos()
                : 0;
    }

    private static boolean isForwarded(CallRecord<?> call) {
        return !call.atLeader && !call.onlyReads() && !(call.request() instanceof MaintenanceRequest.Capture);
    }

    private boolean isForwardingSlow(CallRecord<?> call) {
        ServerLimits.Forwarding limits = cluster.spec().limits().forwarding();
        boolean isFast = cluster.service().isStrict()
                && FAST_ROUNDS_MIN * (roundNanos() + commitNoticeNanos())
                        < cluster.scenario().progressUnitNanos();
        boolean hasSlowLeader = call.leader == 0
                || cluster.service().leaderDelayNanos() > 0
                || !cluster.service().isHealthy((int) call.leader);
        return hasTinyForwarding() && (!isFast || hasSlowLeader && limits.windowBytes() < ServerSpec.AMPLE);
    }

    private boolean hasTinyForwarding() {
        ServerLimits.Forwarding limits = cluster.spec().limits().forwarding();
        return limits.windowBytes() < ServerSpec.AMPLE || limits.chunkBytes() < CHUNK_BYTES_MIN;
    }

    /** A follower fetches a result chunk by chunk, and a slow leader stays if it answers within a heartbeat. */
    private long chunksNanos(CallRecord<?> call) {
        boolean isSlow = cluster.service().leaderDelayNanos() > 0
                || cluster.faults().lastActiveNanos(FaultKind.BANDWIDTH) >= call.arrivedNanos;
        if (!isForwarded(call) || !isSlow) {
            return 0;
        }
        long resultBytes = log.after(call.committedIndex).stream()
                .filter(it -> it.reply() != null
                        && (call.done() == null || call.done().index() == it.index()))
                .mapToLong(it -> KvCodec.encode(it.reply()).length)
                .max()
                .orElse(0);
        return resultBytes
                / cluster.spec().limits().forwarding().chunkBytes()
                * cluster.scenario().limits().heartbeatNanos();
    }

    private long roundNanos() {
        Scenario scenario = cluster.scenario();
        return scenario.disk().syncMinNanos()
                + scenario.disk().syncMeanNanos()
                + 2 * (scenario.network().delayMinNanos() + scenario.network().delayMeanNanos())
                + cluster.spec().workerMeanNanos();
    }

    /** The mean time of what a request needs besides consensus. */
    private long ownWorkNanos(Request<?> request) {
        long nanos = cluster.spec().workerMeanNanos();
        if (request instanceof LeaseRequest.KeepAlive) {
            return nanos + cluster.spec().limits().leases().batchIntervalNanos() / 2;
        } else if (request instanceof MaintenanceRequest.TakeSnapshot) {
            return nanos + cluster.scenario().disk().snapshotMeanNanos();
        }
        // A roll call of the voters, or checkpoints, which are written one at a time.
        boolean waits = request instanceof MemberRequest.Change
                || request instanceof MaintenanceRequest.Capture
                        && cluster.spec().hasDurableApplication();
        return nanos + (waits ? TimeBound.REACTION.nanos(cluster.scenario()) / MEANS_MAX : 0);
    }

    private static boolean needsOneRound(Request<?> request) {
        return request instanceof KvRequest.Write || request instanceof KvRequest.Read<?> read && !read.serializable();
    }

    /** A wait for a heartbeat or a poll is within every bound, but shows if it is the rule. */
    private void compareLatency(CallRecord<?> call, long tookNanos) {
        long roundNanos = roundNanos();
        boolean isComparable = cluster.service().isStrict()
                && call.leader != 0
                && cluster.service().isHealthy((int) call.leader)
                && !cluster.spec().hasDurableApplication()
                && !mayBeFirstUse(call)
                && (!isForwarded(call) || !hasTinyForwarding());
        if (cluster.judges(
                Check.LATENCY_IS_LOW, isComparable ? null : "limits, noise, a database or the leader may be slow")) {
            int change = tookNanos > MEANS_MAX * roundNanos + (call.atLeader ? 0 : commitNoticeNanos()) ? 1 : -1;
            if (slowCalls.merge(call.form() + call.atLeader, change, (sum, next) -> Math.max(0, sum + next))
                    > SLOW_CALLS_MAX) {
                call.report(
                        Obligation.AVAILABILITY,
                        "HIGH_LATENCY",
                        "has taken " + tookNanos / 1_000 + " us, like most such calls, although a commit needs about "
                                + roundNanos / 1_000 + " us");
            }
        }
    }

    /** How long a follower may wait to learn of a commit. Without a delay of its own, that is for the heartbeat. */
    private long commitNoticeNanos() {
        Limits limits = cluster.scenario().limits();
        return limits.commitDelayNanos() > 0 ? limits.commitDelayNanos() : limits.heartbeatNanos();
    }

    private long capabilityWaitNanos(CallRecord<?> call) {
        // A call that waits for an unheard member can fill a small window.
        boolean mayQueue =
                isForwarded(call) && cluster.spec().limits().forwarding().windowBytes() < ServerSpec.AMPLE;
        return mayBeFirstUse(call) || mayQueue ? cluster.spec().firstUseNanos() : 0;
    }

    /** Before the first command of an application, the leader waits a while to hear from each member. */
    private static boolean mayBeFirstUse(CallRecord<?> call) {
        return call.request() instanceof ApplicationRequest.Submit;
    }
}
