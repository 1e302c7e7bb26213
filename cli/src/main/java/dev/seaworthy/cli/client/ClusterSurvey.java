package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.etcd.ReplicaDetails;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.ListGroupsResponse;
import dev.seaworthy.etcd.groups.ReplicaLoad;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;
import dev.seaworthy.node.transport.HostPort;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Collects the answers to {@code seaworthy status}, and assesses the quorum of each group in them. Not thread-safe. */
final class ClusterSurvey {
    private static final int PRINTED_GROUPS_MAX = 5;

    /** The answers about the members' only group, or about the catalog. */
    private final List<ReplicaReport> processes = new ArrayList<>();

    private final Map<Long, List<ReplicaReport>> groups = new TreeMap<>();
    private final Map<Long, Placement> placements = new TreeMap<>();
    /** By group and host, so that a host with two endpoints counts once. */
    private final Map<Long, Map<Long, ReplicaLoad>> loads = new TreeMap<>();

    private final Set<Long> clusterIds = new TreeSet<>();
    private final Set<HostPort> silent = new HashSet<>();
    /** The hosts that have answered, or from which one of those hears. */
    private final Set<Long> heardHosts = new TreeSet<>();

    private final OptionalLong selected;
    private final List<Long> unasked;
    private boolean hasHosts;

    /** @param catalogIndex how recent the copy of the catalog is that says so */
    private record Placement(long catalogIndex, List<Long> hosts, List<Long> lost) {}

    /**
     * @param selected the only group to assess, if any
     * @param unasked members that are known to have no endpoint
     */
    ClusterSurvey(OptionalLong selected, List<Long> unasked) {
        this.selected = selected;
        this.unasked = unasked;
    }

    void addSilent(HostPort endpoint) {
        silent.add(endpoint);
    }

    void addMember(StatusResponse member) {
        clusterIds.add(member.getHeader().getClusterId());
        processes.add(ReplicaReport.of(member));
    }

    void addHost(HostStatusResponse host) {
        hasHosts = true;
        heardHosts.add(host.getNode());
        heardHosts.addAll(host.getReachableList());
        processes.add(ReplicaReport.of(host, host.getCatalog()));
    }

    /** @param pageAfter asks the same host for its replicas of the groups above this one */
    void addHostWithReplicas(HostStatusResponse first, LongFunction<HostStatusResponse> pageAfter) {
        addHost(first);
        HostStatusResponse page = first;
        while (page.getReplicasCount() > 0) {
            for (ReplicaStatusResponse replica : page.getReplicasList()) {
                addReplica(page, replica);
            }
            page = pageAfter.apply(page.getReplicas(page.getReplicasCount() - 1).getGroup());
        }
    }

    void addReplica(HostStatusResponse host, ReplicaStatusResponse replica) {
        groups.computeIfAbsent(replica.getGroup(), id -> new ArrayList<>()).add(ReplicaReport.of(host, replica));
        if (replica.hasLoad()) {
            loads.computeIfAbsent(replica.getGroup(), id -> new TreeMap<>()).put(host.getNode(), replica.getLoad());
        }
        if (replica.getHostsCount() > 0) {
            placements.merge(
                    replica.getGroup(),
                    new Placement(
                            host.getCatalog().getAppliedIndex(), replica.getHostsList(), replica.getLostHostsList()),
                    (one, other) -> one.catalogIndex() >= other.catalogIndex() ? one : other);
        }
    }

    /** A silent endpoint does not say whose it is. The missing nodes were asked only if there is one for each. */
    private Map<Long, ReplicaFault> silentNodes() {
        ReplicaDetails latest = QuorumAssessment.latest(processes);
        Map<Long, ReplicaFault> missing = new TreeMap<>();
        Stream.of(latest.getVotersList(), latest.getOutgoingList(), latest.getLearnersList())
                .flatMap(List::stream)
                .forEach(it -> missing.put(it.getNode(), ReplicaFault.SILENT));
        processes.forEach(it -> missing.remove(it.node()));
        unasked.forEach(missing::remove);
        return silent.size() >= missing.size() ? missing : Map.of();
    }

    private QuorumAssessment assess(long group) {
        Placement placement = placements.getOrDefault(group, new Placement(0, List.of(), List.of()));
        Map<Long, ReplicaFault> known = new TreeMap<>(silentNodes());
        placement.lost().forEach(node -> known.put(node, ReplicaFault.LOST));
        return new QuorumAssessment(
                OptionalLong.of(group),
                group == GroupOption.CATALOG ? processes : groups.getOrDefault(group, List.of()),
                known,
                placement.hosts());
    }

    GroupAssessment assess(ListGroupsResponse.Group group) {
        List<ReplicaReport> reports = groups.getOrDefault(group.getGroup(), List.of());
        ReplicaDetails latest = QuorumAssessment.latest(reports);
        // The voters that a move replaces are no longer among the listed hosts.
        Stream<Long> voters = Stream.concat(latest.getVotersList().stream(), latest.getOutgoingList().stream())
                .map(ReplicaDetails.Id::getNode);
        Map<Long, ReplicaFault> known = new TreeMap<>();
        Stream.concat(group.getHostsList().stream(), voters)
                .filter(it -> hasHosts && !heardHosts.contains(it))
                .forEach(it -> known.put(it, ReplicaFault.SILENT));
        group.getLostHostsList().forEach(it -> known.put(it, ReplicaFault.LOST));
        QuorumAssessment quorum =
                new QuorumAssessment(OptionalLong.of(group.getGroup()), reports, known, group.getHostsList());
        return GroupAssessment.of(group, quorum, known);
    }

    /** The rates of all replicas of a group together, and the size of the largest; empty if none has reported them. */
    Optional<ReplicaLoad> loadOf(long group) {
        return loads.getOrDefault(group, Map.of()).values().stream()
                .reduce((one, other) -> ReplicaLoad.newBuilder()
                        .setCommandsPerSecond(one.getCommandsPerSecond() + other.getCommandsPerSecond())
                        .setQueriesPerSecond(one.getQueriesPerSecond() + other.getQueriesPerSecond())
                        .setBytes(Math.max(one.getBytes(), other.getBytes()))
                        .build());
    }

    /** The hosts that run, but have not answered here. */
    List<Long> unaskedHosts() {
        return heardHosts.stream()
                .filter(node -> processes.stream().noneMatch(it -> it.node() == node))
                .toList();
    }

    /**
     * Adds the assessment to the command's JSON, and prints the same as text.
     *
     * @return false if a replica is stalled, is damaged or has another state
     */
    boolean report(ObjectNode json, PrintWriter text) {
        QuorumAssessment quorum = hasHosts || selected.isPresent()
                ? assess(selected.orElse(GroupOption.CATALOG))
                : new QuorumAssessment(
                        OptionalLong.empty(), clusterIds.size() > 1 ? List.of() : processes, silentNodes(), List.of());
        json.set("quorum", quorum.toJson());
        quorum.print(text);
        if (clusterIds.size() > 1) {
            text.println("  the endpoints belong to the different clusters " + clusterIds + ": list those of one");
        }
        List<QuorumAssessment> all = groups.keySet().stream().map(this::assess).toList();
        if (hasHosts && selected.isEmpty()) {
            reportGroups(all, json.putObject("groupQuorums"), text);
            ServiceLogSummary.reportGroups(groups, json, text);
        } else if (selected.isPresent()) {
            ServiceLogSummary.reportOne(groups.getOrDefault(selected.getAsLong(), List.of()), true, json, text);
        } else if (clusterIds.size() == 1) {
            ServiceLogSummary.reportOne(processes, false, json, text);
        }
        return Stream.concat(Stream.of(quorum), all.stream()).noneMatch(QuorumAssessment::hasUnsoundReplica);
    }

    private void reportGroups(List<QuorumAssessment> all, ObjectNode json, PrintWriter text) {
        List<QuorumAssessment> unhealthy = all.stream()
                .filter(QuorumAssessment::needsAttention)
                .sorted(Comparator.comparing(QuorumAssessment::state))
                .toList();
        boolean complete = processes.stream().anyMatch(it -> it.leader() != 0);
        Integer tolerated = complete && all.stream().allMatch(it -> it.toleratedFailures() != null)
                ? all.stream()
                        .map(QuorumAssessment::toleratedFailures)
                        .min(Comparator.naturalOrder())
                        .orElse(null)
                : null;
        json.put("count", all.size()).put("complete", complete).put("toleratedFailures", tolerated);
        json.putArray("unhealthy")
                .addAll(unhealthy.stream().map(QuorumAssessment::toJson).toList());

        text.println("Groups known to be healthy: " + (all.size() - unhealthy.size()) + " of " + all.size() + "."
                + (tolerated == null ? "" : " The weakest tolerates " + QuorumAssessment.failures(tolerated) + ".")
                + (complete ? "" : " No current catalog was seen, so groups may be missing: ask with --group."));
        unhealthy.stream().limit(PRINTED_GROUPS_MAX).forEach(it -> it.print(text));
        if (unhealthy.size() > PRINTED_GROUPS_MAX) {
            text.println(
                    "--json lists " + NumberFormats.count(unhealthy.size() - PRINTED_GROUPS_MAX, "more group") + ".");
        }
    }
}
