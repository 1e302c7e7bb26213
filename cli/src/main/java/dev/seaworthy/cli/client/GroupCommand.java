package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.etcd.groups.ChangeGroupResponse;
import dev.seaworthy.etcd.groups.GroupRequest;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.ListGroupsRequest;
import dev.seaworthy.etcd.groups.ListGroupsResponse;
import dev.seaworthy.etcd.groups.PlaceGroupRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.KvClient;
import dev.seaworthy.service.KvClientException;
import io.grpc.MethodDescriptor;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy group}: manages the groups of a cluster of {@code GroupServer}s. */
@Command(
        name = "group",
        description = "Create, move, delete and list the groups of a cluster of many groups.",
        commandListHeading = "%nCommands:%n",
        footer = "0 success, 2 refused, 3 unknown: the change may have been made, 4 not done: no host can be reached, "
                + "or the catalog has no leader.")
public final class GroupCommand implements Runnable {
    private static final String ROW = "%10s  %-8s  %s%n";
    private static final int PAGE = 10_000;

    @Spec
    private CommandSpec spec;

    /** A group and its hosts. */
    static final class Placement {
        @Parameters(paramLabel = "ID", description = "The number of the group, from 1.")
        private long groupId;

        @Option(
                names = "--hosts",
                paramLabel = "ID",
                split = ",",
                required = true,
                description = "The numbers of the hosts that are to have a voter each.")
        private List<Long> hosts;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected create, move, delete or list");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Create a group with an id that was never used.")
    int create(@Mixin Placement placement, @Mixin ClientOptions options) {
        return place(GroupsGrpc.getCreateMethod(), placement, options, "was created on");
    }

    @Command(
            name = "move",
            mixinStandardHelpOptions = true,
            description =
                    "Begin to move a group to other hosts, while it serves. 'group list' shows when that has ended.")
    int move(@Mixin Placement placement, @Mixin ClientOptions options) {
        return place(GroupsGrpc.getMoveMethod(), placement, options, "is moving to");
    }

    private static int place(
            MethodDescriptor<PlaceGroupRequest, ChangeGroupResponse> method,
            Placement placement,
            ClientOptions options,
            String verb) {
        return options.perform(client -> {
            List<Long> hosts = placement.hosts.stream().sorted().toList();
            ChangeGroupResponse unused = client.callMutating(
                    method,
                    PlaceGroupRequest.newBuilder()
                            .setGroup(placement.groupId)
                            .addAllHosts(hosts)
                            .build());
            options.print(
                    describe(Json.object(), placement.groupId, hosts),
                    "Group " + placement.groupId + " " + verb + " hosts " + joined(hosts) + ".");
        });
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = "Delete a group and its data. Its id cannot be used again.")
    int delete(
            @Parameters(paramLabel = "ID", description = "The number of the group.") long groupId,
            @Mixin ClientOptions options) {
        return options.perform(client -> {
            ChangeGroupResponse unused = client.callMutating(
                    GroupsGrpc.getDeleteMethod(),
                    GroupRequest.newBuilder().setGroup(groupId).build());
            options.print(Json.object().put("group", groupId), "Group " + groupId + " was deleted.");
        });
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Print all groups, their hosts, and the replicas that do not work.")
    int list(@Mixin ClientOptions options) {
        return options.perform(client -> {
            List<ListGroupsResponse.Group> groups = allGroups(client);
            ClusterSurvey survey = survey(client, options);
            if (options.json()) {
                ObjectNode json = Json.object();
                ArrayNode all = json.putArray("groups");
                for (ListGroupsResponse.Group group : groups) {
                    ArrayNode faults = describe(all.addObject(), group.getGroup(), group.getHostsList())
                            .put("moving", group.getMoving())
                            .put("degraded", group.getLostHostsCount() > 0)
                            .putArray("faults");
                    survey.faultsOf(group)
                            .forEach((node, fault) -> faults.addObject()
                                    .put("node", node)
                                    .put("fault", fault.name().toLowerCase(Locale.ROOT)));
                }
                Json.print(options.out(), json);
            } else {
                options.out().printf(Locale.ROOT, ROW, "group", "state", "hosts");
                groups.forEach(it -> printRow(options.out(), it, survey.faultsOf(it)));
            }
        });
    }

    /** The catalog has only the placements, so each host is asked about its replicas. */
    private static ClusterSurvey survey(KvClient client, ClientOptions options) {
        ClusterSurvey survey = new ClusterSurvey(OptionalLong.empty(), List.of());
        for (HostPort endpoint : options.allHosts(client)) {
            try {
                LongFunction<HostStatusResponse> pageAfter = after -> StatusCommand.askHost(client, endpoint, after);
                survey.addHostWithReplicas(pageAfter.apply(0), pageAfter);
            } catch (KvClientException e) {
                // The other hosts say whether it is down.
                survey.addSilent(endpoint);
            }
        }
        if (!survey.unaskedHosts().isEmpty()) {
            options.err()
                    .println("The replicas on hosts " + joined(survey.unaskedHosts())
                            + " were not checked: add their addresses to --endpoints.");
        }
        return survey;
    }

    private static void printRow(PrintWriter out, ListGroupsResponse.Group group, Map<Long, ReplicaFault> faults) {
        String problems = faults.entrySet().stream()
                .map(it -> "  host " + it.getKey() + " " + it.getValue().description())
                .collect(Collectors.joining(";"));
        out.printf(Locale.ROOT, ROW, group.getGroup(), stateOf(group, faults), joined(group.getHostsList()) + problems);
    }

    private static String stateOf(ListGroupsResponse.Group group, Map<Long, ReplicaFault> faults) {
        if (group.getLostHostsCount() > 0) {
            return "degraded";
        } else if (group.getMoving()) {
            return "moving";
        }
        return faults.isEmpty() ? "placed" : "impaired";
    }

    private static List<ListGroupsResponse.Group> allGroups(KvClient client) {
        List<ListGroupsResponse.Group> groups = new ArrayList<>();
        ListGroupsRequest.Builder request = ListGroupsRequest.newBuilder().setLimit(PAGE);
        while (true) {
            ListGroupsResponse page = client.callIdempotent(GroupsGrpc.getListMethod(), request.build());
            groups.addAll(page.getGroupsList());
            if (page.getGroupsCount() < PAGE) {
                return groups;
            }
            request.setAfter(page.getGroups(PAGE - 1).getGroup());
        }
    }

    private static ObjectNode describe(ObjectNode json, long groupId, List<Long> hosts) {
        ArrayNode nodes = json.put("group", groupId).putArray("hosts");
        hosts.forEach(nodes::add);
        return json;
    }

    private static String joined(List<Long> hosts) {
        return hosts.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
