package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.HostPortConverter;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.Member;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostStatusRequest;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import io.grpc.Status;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code seaworthy status}: how each of the members does. */
@Command(
        name = "status",
        description = {
            "Ask every endpoint for its status, and print a table. Of a cluster of hosts, ask all.",
            "Below it, say what is degraded, how many more failures are tolerated, and what repairs it.",
            "For a typed service, say whether its log has outcomes or commands.",
            "The lag is the number of entries that any member knows to be committed and this one "
                    + "has not applied yet.",
            "Without --group, a host of many groups reports the numbers of its replicas."
        },
        footer = "0 all answer, know a leader and report no problem, 1 one of them does not, 2 bad "
                + "usage, or a user is required; with --cluster: 4 no member can be reached.")
public final class StatusCommand implements Callable<Integer> {
    @Option(names = "--cluster", description = "Ask every member of the cluster, not only the given endpoints.")
    private boolean cluster;

    @Mixin
    private GroupOption group;

    @Mixin
    private ClientOptions options;

    @Override
    public Integer call() {
        if (!cluster) {
            return fetchStatuses(options.endpoints(), List.of());
        }
        group.reject("all hosts are asked in any case, so omit --cluster");
        List<HostPort> everywhere = new ArrayList<>();
        List<Long> silent = new ArrayList<>();
        int code = options.perform(client -> {
            MemberListRequest whateverItKnows = MemberListRequest.getDefaultInstance();
            HostPortConverter reading = new HostPortConverter();
            for (Member member : client.callIdempotent(ClusterGrpc.getMemberListMethod(), whateverItKnows)
                    .getMembersList()) {
                if (member.getClientURLsCount() == 0) {
                    silent.add(member.getID());
                } else {
                    everywhere.add(reading.convert(member.getClientURLs(0)));
                }
            }
        });
        return code == ExitCode.CLEAN ? fetchStatuses(everywhere, silent) : code;
    }

    /** @param silent members whose client address is unknown */
    private int fetchStatuses(List<HostPort> endpoints, List<Long> silent) {
        PrintWriter err = options.err();
        ObjectNode json = Json.object();
        ArrayNode members = json.putArray("members");
        ClusterSurvey survey =
                new ClusterSurvey(group.isGiven() ? OptionalLong.of(group.id()) : OptionalLong.empty(), silent);
        int asked = options.runAt(endpoints, client -> {
            (cluster ? endpoints : options.allHosts(client))
                    .forEach(endpoint -> describe(client, endpoint, members.addObject(), survey));
            return ExitCode.CLEAN;
        });
        if (asked != ExitCode.CLEAN) {
            return asked;
        }
        for (long node : silent) {
            ObjectNode member = members.addObject().put("endpoint", "").put("node", node);
            printError(member.put("reachable", false), "its client address is unknown: was it ever started?");
        }
        if (group.isGiven()) {
            HostStatusRows.reportIfNoneHasReplica(members, group.id());
        }
        String withoutGroup = members.findValue("groups") == null ? StatusTable.MEMBERS : StatusTable.HOSTS;
        StatusTable table = new StatusTable(members, group.isGiven() ? StatusTable.REPLICAS : withoutGroup);
        table.addLag();
        StringWriter assessment = new StringWriter();
        boolean isSound = survey.report(json, new PrintWriter(assessment));
        options.print(json, Stream.concat(table.lines(), ("\n" + assessment).lines()));
        String trouble = table.problemSummary();
        if (trouble.isEmpty() && !isSound) {
            trouble = "a replica makes no progress, is damaged, runs twice, or has another state than others";
        }
        if (!trouble.isEmpty()) {
            err.println("seaworthy status: " + trouble + " (exit code " + ExitCode.FOUND + ")");
        }
        return trouble.isEmpty() ? ExitCode.CLEAN : ExitCode.FOUND;
    }

    private void describe(KvClient client, HostPort endpoint, ObjectNode member, ClusterSurvey survey) {
        member.put("endpoint", endpoint.toString());
        try {
            if (group.isGiven()) {
                describeReplica(client, endpoint, member, survey);
            } else {
                describeMemberOrHost(client, endpoint, member, survey);
            }
        } catch (KvClientException e) {
            boolean wrongGroup = group.isGiven() && e.kind() == KvClientException.Kind.REFUSED;
            if (wrongGroup || e.is(Cause.NOT_AUTHENTICATED)) {
                // The member is reachable, and nothing is known to be wrong with it.
                throw e;
            }
            printError(member.put("reachable", false), e.getMessage());
            if (!member.has("node")) {
                survey.addSilent(endpoint);
            }
        }
    }

    private void describeReplica(KvClient client, HostPort endpoint, ObjectNode row, ClusterSurvey survey) {
        HostStatusResponse host = askHost(client, endpoint, group.id() - 1);
        row.put("node", host.getNode());
        survey.addHost(host);
        // After a restart without a quorum, a host runs groups that its copy of the catalog lacks.
        ReplicaStatusResponse replica =
                host.getReplicasCount() > 0 && host.getReplicas(0).getGroup() == group.id()
                        ? host.getReplicas(0)
                        : client.askAt(endpoint, GroupsGrpc.getReplicaStatusMethod(), group.request());
        HostStatusRows.describe(replica, row);
        survey.addReplica(host, replica);
    }

    private static void describeMemberOrHost(KvClient client, HostPort endpoint, ObjectNode row, ClusterSurvey survey) {
        try {
            StatusResponse status =
                    client.askAt(endpoint, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
            describeMember(status, row);
            survey.addMember(status);
        } catch (KvClientException e) {
            if (Status.fromThrowable(e).getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            HostStatusResponse host = askHost(client, endpoint, 0);
            HostStatusRows.describe(host, row);
            survey.addHostWithReplicas(host, after -> askHost(client, endpoint, after));
        }
    }

    static HostStatusResponse askHost(KvClient client, HostPort endpoint, long afterGroup) {
        return client.askAt(
                endpoint,
                GroupsGrpc.getHostStatusMethod(),
                HostStatusRequest.newBuilder()
                        .setWithReplicas(true)
                        .setAfter(afterGroup)
                        .build());
    }

    private static void describeMember(StatusResponse status, ObjectNode member) {
        long node = status.getHeader().getMemberId();
        String role = status.getIsLearner() ? "learner" : status.getLeader() == node ? "leader" : "follower";
        // An earlier release gives the size of its directory as that of its database.
        long bytesOnDisk = status.getDirectoryBytes() == 0 ? status.getDbSize() : status.getDirectoryBytes();
        member.put("reachable", true)
                .put("node", node)
                .put("role", role)
                .put("leader", status.getLeader())
                .put("term", status.getRaftTerm())
                .put("commitIndex", status.getRaftIndex())
                .put("appliedIndex", status.getRaftAppliedIndex())
                .put("revision", status.getHeader().getRevision())
                .put("bytesOnDisk", bytesOnDisk)
                .put("disk", status.getDiskCondition())
                // An earlier release gives its own version where others expect etcd's.
                .put("version", status.getRelease().isEmpty() ? status.getVersion() : status.getRelease());
        StatusTable.addLogEnd(status.getReplica(), member);
        ServiceLogSummary.addToRow(status.getReplica(), member);
        if (status.getHeader().getRevision() == 0) {
            // It has not caught up since its start.
            member.putNull("revision");
            if (status.getLeader() == 0) {
                member.putNull("commitIndex").putNull("appliedIndex").putNull("lag");
            }
        }
        ArrayNode errors = member.putArray("errors");
        status.getErrorsList().forEach(errors::add);
    }

    private static void printError(ObjectNode member, String error) {
        member.putArray("errors").add(error);
    }
}
