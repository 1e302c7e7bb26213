package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;
import java.util.List;
import java.util.Locale;

/** Converts what hosts of many groups report to the JSON of {@code seaworthy status}. */
final class HostStatusRows {
    private HostStatusRows() {}

    /** Describes a host. Its role is that in the catalog. */
    static void describe(HostStatusResponse host, ObjectNode row) {
        row.put("reachable", true)
                .put("node", host.getNode())
                .put("role", host.getCatalogLeader() == host.getNode() ? "leader" : "follower")
                .put("leader", host.getCatalogLeader())
                .put("groups", host.getGroups())
                .put("leaders", host.getLeaders())
                .put("leaderless", host.getLeaderless())
                .put("quiet", host.getQuiet())
                .put("halted", host.getHalted());
        ArrayNode errors = row.putArray("errors");
        if (!host.getHostsList().isEmpty() && !host.getHostsList().contains(host.getNode())) {
            errors.add("it is not a host of the cluster: stop it, and delete its directory if it was removed");
            return;
        }
        if (!host.getDiskTrouble().isEmpty()) {
            errors.add("its disk is " + host.getDiskTrouble() + ", and takes no writes");
        }
        if (host.getDegraded() > 0) {
            errors.add("replicas were lost in " + NumberFormats.count(host.getDegraded(), "group")
                    + ": see 'seaworthy group list', and move each degraded one");
        }
        if (host.getCatalogLeader() == 0) {
            errors.add("the catalog has no leader");
        }
        List<Long> silent = host.getHostsList().stream()
                .filter(it -> it != host.getNode() && !host.getReachableList().contains(it))
                .toList();
        if (!silent.isEmpty()) {
            errors.add("it does not hear from hosts " + silent);
        }
        if (host.getLeaderless() > 0) {
            errors.add("no leader in " + NumberFormats.count(host.getLeaderless(), "group"));
        }
        if (host.getHalted() > 0) {
            errors.add(NumberFormats.count(host.getHalted(), "replica") + " halted: see its log");
        }
    }

    /** Describes a host's replica of one group. */
    static void describe(ReplicaStatusResponse replica, ObjectNode row) {
        ReplicaStatusResponse.State state = replica.getState();
        row.put("reachable", true)
                .put("node", replica.getNode())
                .put("state", state.name().toLowerCase(Locale.ROOT));
        ArrayNode errors = row.putArray("errors");
        if (state == ReplicaStatusResponse.State.HALTED) {
            errors.add("it has halted: " + replica.getDetail());
        } else if (state != ReplicaStatusResponse.State.NOT_HOSTED) {
            String follower = replica.getVotersList().contains(replica.getNode()) ? "follower" : "learner";
            row.put("role", replica.getLeader() == replica.getNode() ? "leader" : follower)
                    .put("leader", replica.getLeader())
                    .put("term", replica.getTerm())
                    .put("commitIndex", replica.getCommitIndex())
                    .put("appliedIndex", replica.getAppliedIndex());
            if (replica.getProvisional()) {
                row.putNull("commitIndex").putNull("appliedIndex");
            }
            StatusTable.addLogEnd(replica.getReplica(), row);
            ServiceLogSummary.addToRow(replica.getReplica(), row);
            if (replica.getLeader() == 0) {
                errors.add("it knows no leader");
                if (!replica.getDetail().isEmpty()) {
                    errors.add(replica.getDetail());
                }
            }
        }
    }

    /** A host without a replica is no problem, unless the table then says nothing about the group. */
    static void reportIfNoneHasReplica(ArrayNode rows, long groupId) {
        if (rows.findValuesAsText("state").stream().allMatch("not_hosted"::equals)) {
            for (JsonNode row : rows.findParents("state")) {
                ((ArrayNode) row.get("errors"))
                        .add("it has no replica; see 'seaworthy member list --group " + groupId + "'");
            }
        }
    }
}
