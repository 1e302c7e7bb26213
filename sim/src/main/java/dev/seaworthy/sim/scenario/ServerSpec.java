package dev.seaworthy.sim.scenario;

import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.server.port.CompactionPolicy;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.server.watch.WatchLimits;
import dev.seaworthy.sim.kernel.RecordDraft;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The server that every process runs around its replica, and what clients ask of it beyond the {@link WorkloadSpec}.
 * Shares and probabilities are in parts per million.
 *
 * @param limits the bounds of the server core
 * @param watchLimits the bounds of the watch core
 * @param workerMeanNanos the mean time of a job on another thread: a long query, a password, a turn of the watch core
 * @param etcdClientPpm the share of clients and watchers that follow the rules of etcd's Go client; the others run this
 *     project's client core
 * @param memberPpm the share of operations that list or change the members
 * @param maintenancePpm the share of operations that are about one member, such as its status or a backup
 * @param applicationPpm the share of operations for a state machine beside the store; 0 if there is none
 * @param burstPpm the share of operations that begin right after the previous one
 * @param cancelPpm the share of operations that their client cancels early
 * @param slowReaderPpm the share of responses and watch streams that their client reads slowly
 * @param valueBytesMax the largest padding of a value
 * @param clusterIdChangeNanos from when on the store's replies to the client core name another cluster, as after a
 *     restore from a backup; null for never
 * @param attemptNanos how long the client core waits for one member; null for {@link WorkloadSpec#retryNanos}
 * @param standbyNanos when the first client puts the cluster on standby for a while; null for never
 * @param requestFeatures what requests use beyond the common ones; null for nothing
 * @param storeLimits the bounds of the store; null for those of a node
 * @param compaction the automatic compaction of all members; null for none
 * @param newCluster whether the cluster was created with automatic compaction as its default; null for no
 * @param application the timers, events and versions of the state machine beside the store; null for none
 * @param stress bursts, invalid calls and slow commands; null for none
 */
@ApiStatus.Internal
public record ServerSpec(
        ServerLimits limits,
        WatchLimits watchLimits,
        long workerMeanNanos,
        int etcdClientPpm,
        int memberPpm,
        int maintenancePpm,
        int applicationPpm,
        int burstPpm,
        int cancelPpm,
        int slowReaderPpm,
        int valueBytesMax,
        Long clusterIdChangeNanos,
        Long attemptNanos,
        Long standbyNanos,
        List<RequestFeature> requestFeatures,
        StoreLimits storeLimits,
        CompactionPolicy compaction,
        Boolean newCluster,
        ApplicationSpec application,
        StressSpec stress) {
    /** A count or size from which on a limit is never reached in a simulation. */
    public static final int AMPLE = 1 << 28;

    private static final int CERTAIN_PPM = 1_000_000;
    private static final int VALUE_BYTES_MAX = 1 << 20;

    public ServerSpec {
        requestFeatures = requestFeatures == null ? null : List.copyOf(requestFeatures);
        requirePositive(limits);
        if (application != null) {
            requirePositive(application);
        }
        int[] shares = {etcdClientPpm, memberPpm, maintenancePpm, applicationPpm, burstPpm, cancelPpm, slowReaderPpm};
        for (int ppm : shares) {
            if (ppm < 0 || ppm > CERTAIN_PPM) {
                throw new IllegalArgumentException(
                        "a server's probabilities lie between 0 and 1000000 ppm, not at " + ppm);
            }
        }
        if (attemptNanos != null && attemptNanos < 1) {
            throw new IllegalArgumentException("attemptNanos must be positive, not " + attemptNanos);
        }
        if (standbyNanos != null && standbyNanos < 0) {
            throw new IllegalArgumentException("standbyNanos must not be negative, but is " + standbyNanos);
        }
        if (workerMeanNanos < 0 || valueBytesMax < 0 || valueBytesMax > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException("need workerMeanNanos >= 0 and valueBytesMax from 0 to "
                    + VALUE_BYTES_MAX + ", got " + workerMeanNanos + " and " + valueBytesMax);
        }
    }

    private static void requirePositive(Record limits) {
        for (RecordComponent component : limits.getClass().getRecordComponents()) {
            Object value;
            try {
                value = component.getAccessor().invoke(limits);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("the limits are public records", e);
            }
            if (value instanceof Record group) {
                requirePositive(group);
            } else if (value instanceof Number number && number.longValue() < 1) {
                throw new IllegalArgumentException(component.getName() + " must be positive, not " + value);
            }
        }
    }

    /**
     * A server whose queues and budgets never fill, with clients that neither send bursts nor cancel.
     *
     * @param unitNanos the scenario's {@link Scenario#progressUnitNanos}, to which all times are proportional
     */
    public static ServerSpec plain(long unitNanos) {
        ServerLimits limits = new ServerLimits(
                new ServerLimits.Calls(10 * unitNanos, unitNanos / 8 + 1, AMPLE, AMPLE, 3 * unitNanos, unitNanos),
                new ServerLimits.Responses(AMPLE, AMPLE, 1 << 16, 1 << 10, 1000, AMPLE, AMPLE),
                new ServerLimits.Forwarding(unitNanos / 4 + 1, AMPLE, 1 << 16),
                new ServerLimits.Leases(1, 1, 2 * unitNanos, unitNanos / 8 + 1, 20, KvLimits.RENEWALS_MAX),
                new ServerLimits.Users(3_600_000_000_000L, AMPLE, AMPLE),
                AMPLE);
        return new ServerSpec(
                limits,
                WatchLimits.of(1 << 20, 2 * unitNanos),
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /** For how long the first command of an application may wait for a member that the leader has not heard from. */
    public long firstUseNanos() {
        return limits.calls().capabilityWaitNanos() + limits.calls().pauseNanos();
    }

    /** Whether the queues and budgets are so large that no call needs to be rejected for overload. */
    public boolean hasAmpleCapacity() {
        return limits.calls().waitingMax() >= AMPLE
                && limits.calls().waitingBytesMax() >= AMPLE
                && limits.responses().bytesMax() >= AMPLE
                && limits.responses().connectionBytesMax() >= AMPLE
                && limits.responses().backupsMax() >= AMPLE
                && limits.users().hashingWaitingMax() >= AMPLE;
    }

    /** The bounds of the store; never null. */
    public StoreLimits effectiveStoreLimits() {
        return storeLimits == null ? StoreLimits.DEFAULT : storeLimits;
    }

    /** Whether the cluster was created with automatic compaction as its default. */
    public boolean hasNewClusterMarker() {
        return Boolean.TRUE.equals(newCluster);
    }

    /** Whether the state machine beside the store keeps its state in files. */
    public boolean hasDurableApplication() {
        return application != null && Boolean.TRUE.equals(application.durable());
    }

    /** Whether the cluster id has changed by this virtual time. */
    public boolean hasNewClusterIdAt(long nowNanos) {
        return clusterIdChangeNanos != null && nowNanos >= clusterIdChangeNanos;
    }

    ServerSpec with(ApplicationSpec features, StressSpec load) {
        return new RecordDraft<>(this)
                .set("application", features)
                .set("stress", load)
                .build();
    }
}
