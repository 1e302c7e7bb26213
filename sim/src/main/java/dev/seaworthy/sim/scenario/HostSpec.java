package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.group.HostOptions;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a {@link Scenario} adds when its processes are hosts of many groups. Times are nanoseconds. Immutable.
 *
 * @param memoryBytesMax the memory that the groups of a host share
 * @param snapshotBytesPerSecond the rate at which a host sends snapshots
 * @param groupsPerHostMax how many groups a host may have
 * @param balancesLeaders whether hosts balance their leaderships
 * @param stalledNanos after how long a write makes the disk count as stalled
 * @param pollNanos how often a disk that is busy or full is checked
 * @param packBytesMax the size of packs of entries, up to 1,024; 0 for none
 * @param groupsPerRunMax how many groups have their turn in one run of a host
 * @param appliesPerTurnMax how many commands a group applies in its turn
 * @param wakeNanos how long an input waits for the host's thread
 * @param jobNanos how long a job of the disk takes at most
 * @param fragileHost the only host that loses data, so that every group keeps a majority; 0 for none
 * @param restNanos how long the cluster is left idle after it has recovered
 * @param steps what the operator and the clients do
 */
@ApiStatus.Internal
public record HostSpec(
        long memoryBytesMax,
        long snapshotBytesPerSecond,
        int groupsPerHostMax,
        boolean balancesLeaders,
        long stalledNanos,
        long pollNanos,
        int packBytesMax,
        int groupsPerRunMax,
        int appliesPerTurnMax,
        long wakeNanos,
        long jobNanos,
        int fragileHost,
        long restNanos,
        List<HostStep> steps) {
    private static final int PACK_BYTES_MAX = 1_024;
    private static final long NANOS_MAX = 3_600_000_000_000L;

    private static final Set<FaultKind> ONLY_OF_MEMBERS = EnumSet.of(
            FaultKind.HOLE, FaultKind.IDLE, FaultKind.READ_ONLY, FaultKind.MALFORMED_COMMANDS, FaultKind.LOW_SPACE);

    public HostSpec {
        steps = List.copyOf(steps);
        if (Math.max(restNanos, Math.max(wakeNanos, jobNanos)) > NANOS_MAX) {
            throw new IllegalArgumentException("wakeNanos, jobNanos and restNanos are at most an hour");
        }
        if (stalledNanos < 1 || pollNanos < 1 || groupsPerRunMax < 1 || appliesPerTurnMax < 1 || jobNanos < 1) {
            throw new IllegalArgumentException(
                    "stalledNanos, pollNanos, groupsPerRunMax, appliesPerTurnMax and jobNanos are at least 1");
        }
        if (wakeNanos < 0 || fragileHost < 0 || restNanos < 0 || packBytesMax < 0 || packBytesMax > PACK_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "wakeNanos, fragileHost and restNanos are at least 0, and packBytesMax is 0 to " + PACK_BYTES_MAX);
        }
    }

    /**
     * The options of each host.
     *
     * @throws IllegalArgumentException if they do not fit the limits
     */
    public HostOptions options(Limits limits, ReplicaSpec replica) {
        return new HostOptions(
                limits,
                replica.snapshotEntries(),
                memoryBytesMax,
                snapshotBytesPerSecond,
                groupsPerHostMax,
                balancesLeaders);
    }

    /** The oracles of hosts bound times, and count on a majority of every group. */
    void check(int nodes, NetworkSpec network, DiskSpec disk, List<Fault> faults) {
        if (network.delayMaxNanos() == null
                || network.queueBytesMax() == null
                || !network.hasNoNoise()
                || disk.mergeBytesMax() == null) {
            throw new IllegalArgumentException("hosts need delayMaxNanos, queueBytesMax and mergeBytesMax,"
                    + " and a network whose probabilities are 0");
        }
        if (!disk.equals(disk.withTimes(0, 0, 0, 0))) {
            throw new IllegalArgumentException("the disks of hosts take jobNanos: set their other times to 0");
        }
        if (fragileHost > nodes || steps.stream().anyMatch(step -> step.host() > nodes)) {
            throw new IllegalArgumentException("fragileHost or a step names a host that " + nodes + " nodes lack");
        }
        for (Fault fault : faults) {
            if (fault.trigger() != null && !fault.trigger().event().occursOnHosts()) {
                throw new IllegalArgumentException(
                        "fault " + fault.id() + " would never strike, because hosts have no event "
                                + fault.trigger().event() + ": choose another trigger, or a time");
            }
            if (ONLY_OF_MEMBERS.contains(fault.kind())) {
                throw new IllegalArgumentException(
                        "fault " + fault.id() + ": hosts have none of the faults " + ONLY_OF_MEMBERS);
            }
            if (fault.kind() == FaultKind.LOSE_SUFFIX && disk.markNanos() != null) {
                throw new IllegalArgumentException(
                        "fault " + fault.id() + " would leave no trace on a host with late marks: remove markNanos");
            }

            if (fault.kind().losesData() && (fragileHost == 0 || fault.node() != fragileHost)) {
                throw new IllegalArgumentException(
                        "fault " + fault.id() + " loses data, so its node must be the fragileHost");
            }
        }
    }
}
