package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.SimHost;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What the operator learns from the status of each host. A host that is down or paused reports nothing, and one that is
 * cut off reports its own, older copy of the catalog.
 *
 * @param monitored a view of the hosts that the cluster is to have
 */
record OperatorReports(HostCluster cluster, Collection<Long> monitored) {

    private static Stream<GroupHost> answering(SimHost host) {
        return host.process == null || host.isPaused() ? Stream.empty() : Stream.of(host.process.host());
    }

    private Stream<GroupHost> monitoredHosts() {
        return monitored.stream().map(cluster::host).flatMap(OperatorReports::answering);
    }

    /** The host that reports leading a group in the highest term; 0 if none does. */
    int leader(long groupId) {
        return cluster.hosts.stream()
                .flatMap(OperatorReports::answering)
                .map(host -> host.status(groupId).replica())
                .filter(replica -> replica != null && replica.role() == RoleName.LEADER)
                .reduce((first, second) -> first.term() > second.term() ? first : second)
                .map(replica -> (int) replica.self().nodeId())
                .orElse(0);
    }

    /** Where a host says that a group is; empty if it does not say. */
    List<Long> hostsOf(long groupId, SimHost via) {
        return answering(via)
                .map(host -> host.status(groupId).placement())
                .filter(Objects::nonNull)
                .flatMap(placement -> placement.hosts().stream())
                .toList();
    }

    /** The halted replicas of the groups that are placed on a host. */
    List<GroupStatus> halted(SimHost machine) {
        return answering(machine)
                .filter(host -> host.status().halted() > 0)
                .flatMap(host -> host.placementsAfter(GroupCatalog.GROUP_ID, Integer.MAX_VALUE).stream()
                        .filter(placement -> placement.replicaOn(machine.member()) != null)
                        .map(placement -> host.status(placement.groupId())))
                .filter(status -> status.state() == GroupStatus.State.HALTED)
                .toList();
    }

    /** Whether a host reports a group with a replica on a host that is gone. */
    boolean hasDegradedGroup() {
        return monitoredHosts().anyMatch(host -> host.status().degraded() > 0);
    }

    /** Whether a host reports other hosts than these. */
    boolean contradict(Configuration hosts) {
        return monitoredHosts()
                .map(host -> host.status(GroupCatalog.GROUP_ID).replica())
                .filter(Objects::nonNull)
                .map(Status::configuration)
                .anyMatch(reported -> !reported.equals(hosts));
    }
}
