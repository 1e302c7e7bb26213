package dev.seaworthy.cli.client;

import dev.seaworthy.etcd.ReplicaDetails;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;

/**
 * What a member or a host has answered about its replica of one group.
 *
 * @param details empty unless the replica runs
 * @param leader 0 if it knows none
 * @param fault null if the answer shows none
 */
record ReplicaReport(long node, ReplicaDetails details, long leader, ReplicaFault fault) {
    static ReplicaReport of(StatusResponse member) {
        return new ReplicaReport(
                member.getHeader().getMemberId(),
                member.getReplica(),
                member.getLeader(),
                fault(member.hasReplica(), member.getReplica(), member.getDiskCondition()));
    }

    static ReplicaReport of(HostStatusResponse host, ReplicaStatusResponse replica) {
        ReplicaFault fault = switch (replica.getState()) {
            case HALTED -> ReplicaFault.ofHalt(replica.getHalt());
            case NOT_HOSTED -> host.hasCatalog() ? ReplicaFault.NOT_RUNNING : ReplicaFault.UNKNOWN;
            case ACTIVE, QUIET, UNRECOGNIZED ->
                fault(replica.hasReplica(), replica.getReplica(), host.getDiskTrouble());
        };
        return new ReplicaReport(host.getNode(), replica.getReplica(), replica.getLeader(), fault);
    }

    private static ReplicaFault fault(boolean hasDetails, ReplicaDetails details, String disk) {
        if (!hasDetails) {
            return ReplicaFault.UNKNOWN;
        }
        if (details.getRecovering()) {
            return ReplicaFault.RECOVERING;
        }
        return switch (disk) {
            case "full" -> ReplicaFault.DISK_FULL;
            case "stalled", "failed" -> ReplicaFault.DISK_STALLED;
            default -> details.getStalled() ? ReplicaFault.STALLED : null;
        };
    }
}
