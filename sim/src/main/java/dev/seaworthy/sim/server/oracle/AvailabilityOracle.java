package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.sim.oracle.ServiceBounds;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.NetworkSpec;
import dev.seaworthy.sim.scenario.ServerSpec;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that every call to a member that must serve succeeds in time, or is rejected for a cause of its own. A
 * client's retry would hide a failure. Immutable.
 */
final class AvailabilityOracle {
    /** By how many entries a member may lag and still count as up to date. */
    static final int LAG_MAX = 8;

    /** After how much of its timeout a call may have reached its deadline on a fast clock. */
    static final int TIMED_OUT_PERCENT = 90;

    /** No call may exceed a timeout of so many progress units, even if its own work allows for more. */
    private static final int AMPLE_UNITS = 5;

    /** How many times its mean the work of other threads may take. */
    private static final int JOB_MEANS = 20;

    /** How many batches of renewals may precede that of a call. */
    private static final int BATCH_INTERVALS = 10;

    private static final long SMALL_MERGE_BYTES = 1024;

    /** What a forwarded command has beyond its request, at most. */
    private static final long FORWARDING_OVERHEAD_BYTES = 256;

    private static final Set<Cause> TRANSIENT = EnumSet.of(
            Cause.NO_LEADER,
            Cause.TIMED_OUT,
            Cause.OUTCOME_UNKNOWN,
            Cause.CANCELLED,
            Cause.STOPPED,
            Cause.TOO_MANY_REQUESTS,
            Cause.MEMBER_UNHEARD);

    private final ClusterFacts cluster;
    private final CommittedLog log;

    AvailabilityOracle(ClusterFacts cluster, CommittedLog log) {
        this.cluster = cluster;
        this.log = log;
    }

    void ended(CallRecord<?> call) {
        Cause cause = call.outcome.cause();
        long tookNanos = cluster.now() - call.arrivedNanos;
        if (cluster.judges(Check.CALL_SUCCEEDS, excuse(call))
                && (TRANSIENT.contains(cause) || tookNanos > boundNanos(call) && !call.waitsForOthers())) {
            call.report(
                    cluster,
                    ServiceBounds.AVAILABILITY,
                    TRANSIENT.contains(cause) ? cause.name() : "TOO_SLOW",
                    "has ended after " + tookNanos / 1_000_000 + " ms, although a majority is healthy: ",
                    CallFormatter.of(call.outcome));
        }
        long retryNanos = cluster.now()
                - cluster.callNanos()
                - cluster.spec().limits().calls().pauseNanos();
        if (call.request() instanceof KvRequest.Write
                && call.rejection() == Cause.NO_LEADER
                && call.arrivedNanos < retryNanos
                && call.excuse(cluster) != null
                && call.relayHeldUntilNanos < retryNanos
                && cluster.excuse(call.node, retryNanos) == null
                && !mayBeFirstUse(call)) {
            call.report(
                    cluster,
                    ServiceBounds.AVAILABILITY,
                    "NOT_RESUMED",
                    "has waited for a leader that its member has long had");
        }
    }

    private String excuse(CallRecord<?> call) {
        String ofCluster = call.excuse(cluster);

        if (ofCluster != null) {
            return ofCluster;
        } else if (call.rejection() == Cause.MEMBER_UNHEARD && mayBeFirstUse(call)) {
            return "a broken member may run a release without the feature";
        } else if (call.metBlockedRelay) {
            return "its member relays on a connection that a fault blocks";
        } else if (call.cancelled
                && (call.waitsForOthers() || call.cancelledNanos - call.arrivedNanos <= boundNanos(call))) {
            return "the client has cancelled it";
        } else if (call.metLimit
                || !(call.request() instanceof KvRequest.Read) && cluster.logFullNanos() >= call.arrivedNanos) {
            return "a queue or a budget is exhausted";
        } else if (call.timeoutNanos(cluster) / 100 * TIMED_OUT_PERCENT < boundNanos(call)
                && call.timeoutNanos(cluster)
                        < AMPLE_UNITS * cluster.scenario().progressUnitNanos() + capabilityWaitNanos(call)) {
            return "its timeout is below the bound";
        }
        return call.waitsForOthers() && call.hasTimedOut(cluster) ? "it waits for other clients" : null;
    }

    private long boundNanos(CallRecord<?> call) {
        long nanos = cluster.callNanos() + JOB_MEANS * cluster.spec().workerMeanNanos();
        if (call.request() instanceof LeaseRequest.KeepAlive) {
            nanos += BATCH_INTERVALS * cluster.spec().limits().leases().batchIntervalNanos();
        } else if (call.request() instanceof MemberRequest.Change) {
            // The leader waits so long for the voters to answer its roll call.
            nanos += cluster.scenario().progressUnitNanos();
        }
        if (call.request() instanceof MaintenanceRequest.Capture
                && cluster.spec().hasDurableApplication()) {
            // Checkpoints are written one at a time.
            nanos += 2 * cluster.scenario().progressUnitNanos();
        }
        nanos += capabilityWaitNanos(call) + backlogNanos(call) + forwardingNanos(call) + chunksNanos(call);
        return call.request() instanceof MaintenanceRequest.TakeSnapshot
                ? nanos + JOB_MEANS * cluster.scenario().disk().snapshotMeanNanos()
                : nanos;
    }

    /** A disk that merges few entries may need a sync for each one that the leader had appended before the call. */
    private long backlogNanos(CallRecord<?> call) {
        DiskSpec disk = cluster.scenario().disk();
        return disk.mergeBytesMax() != null
                        && disk.mergeBytesMax() < SMALL_MERGE_BYTES
                        && call.uncommittedEntries > LAG_MAX
                ? call.uncommittedEntries * (disk.syncMinNanos() + disk.syncMeanNanos())
                : 0;
    }

    /** Each window before the call takes a commit, of which a progress unit has at least eight. */
    private long forwardingNanos(CallRecord<?> call) {
        return call.windowsAhead > LAG_MAX
                ? call.windowsAhead * cluster.scenario().progressUnitNanos() / 8
                : 0;
    }

    /** A follower fetches a result with one round trip per chunk. A call that has failed may have had any result. */
    private long chunksNanos(CallRecord<?> call) {
        if (call.atLeader || call.onlyReads()) {
            return 0;
        }
        int resultBytes = 0;
        for (CommittedLog.State state : log.after(call.committedIndex)) {
            if (call.done() == null || call.done().index() == state.index()) {
                resultBytes = Math.max(resultBytes, state.resultBytes());
            }
        }
        NetworkSpec network = cluster.scenario().network();
        long roundTripNanos = 2 * (network.delayMinNanos() + network.delayMeanNanos());
        if (cluster.callNanos() > ServiceBounds.of(cluster.scenario()).callNanos()) {
            // A slow leader stays if it answers within a heartbeat.
            roundTripNanos += cluster.scenario().limits().heartbeatNanos();
        }
        return resultBytes / cluster.spec().limits().forwarding().chunkBytes() * roundTripNanos;
    }

    /** How many times the writes among these calls fill the window through which a follower forwards a new one. */
    long windowsAhead(CallRecord<?> call, Stream<CallRecord<?>> before) {
        long windowBytes = cluster.spec().limits().forwarding().windowBytes();
        if (windowBytes >= ServerSpec.AMPLE || call.atLeader || call.onlyReads()) {
            return 0;
        }
        return before.filter(it -> it.request() instanceof KvRequest.Write
                                || it.request() instanceof ApplicationRequest.Submit)
                        .mapToLong(it -> Math.min(windowBytes, it.call.bytes() + FORWARDING_OVERHEAD_BYTES))
                        .sum()
                / windowBytes;
    }

    private long capabilityWaitNanos(CallRecord<?> call) {
        ServerLimits.Calls limits = cluster.spec().limits().calls();
        return mayBeFirstUse(call) ? limits.capabilityWaitNanos() + limits.pauseNanos() : 0;
    }

    /** Whether the writes that wait at the leader for an unheard member may fill the forwarding window of their own. */
    boolean mayBlockForwarding(List<CallRecord<?>> open) {
        long windowBytes = cluster.spec().limits().forwarding().windowBytes();
        return windowBytes < ServerSpec.AMPLE
                && open.stream()
                                .filter(this::mayAwaitUnheardMember)
                                .mapToLong(call -> call.call.bytes() + FORWARDING_OVERHEAD_BYTES)
                                .sum()
                        >= windowBytes;
    }

    private boolean mayAwaitUnheardMember(CallRecord<?> call) {
        return !call.atLeader
                && mayBeFirstUse(call)
                && !cluster.configuration().members().stream().allMatch(it -> call.isServingThroughout(it, cluster));
    }

    /** Before the first use of a feature, the leader waits a while to hear which release each member runs. */
    private boolean mayBeFirstUse(CallRecord<?> call) {
        Request<?> request = call.request();
        boolean lacksLeases = !log.at(call.committedIndex).store().hasLeases();
        if (request instanceof KvRequest.Write write) {
            return write.command() instanceof Transaction it && it.isLarge()
                    || lacksLeases && LeaseCommand.isMentionedIn(write.command());
        }
        return request instanceof ApplicationRequest.Submit
                || lacksLeases
                        && (request instanceof LeaseRequest
                                || request instanceof LockRequest
                                || request instanceof AuthRequest);
    }
}
