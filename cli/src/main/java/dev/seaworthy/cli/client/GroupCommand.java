package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.etcd.groups.ChangeGroupResponse;
import dev.seaworthy.etcd.groups.CreateAnywhereRequest;
import dev.seaworthy.etcd.groups.GroupRequest;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.PlaceGroupRequest;
import io.grpc.MethodDescriptor;
import java.util.List;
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
        subcommands = GroupListCommand.class,
        commandListHeading = "%nCommands:%n",
        footer = "0 success, 2 refused, 3 unknown: the change may have been made, 4 not done: no host can be reached, "
                + "or the catalog has no leader.")
public final class GroupCommand implements Runnable {
    private static final String CREATED = "was created on";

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

    /** A new group, and its hosts or their number. */
    static final class Creation {
        @Parameters(paramLabel = "ID", description = "The number of the group, from 1.")
        private long groupId;

        @Option(
                names = "--replicas",
                paramLabel = "N",
                description = "The number of voters. The cluster chooses their hosts.")
        private Integer replicas;

        @Option(
                names = "--hosts",
                paramLabel = "ID",
                split = ",",
                description = "Instead: the numbers of the hosts that are to have a voter each.")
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
    int create(@Mixin Creation creation, @Mixin ClientOptions options) {
        long groupId = creation.groupId;
        if ((creation.hosts == null) == (creation.replicas == null)) {
            throw new BadInputException("give either the number of replicas, as in --replicas 3, or --hosts");
        } else if (creation.hosts != null) {
            return place(GroupsGrpc.getCreateMethod(), groupId, creation.hosts, options, CREATED);
        }
        CreateAnywhereRequest request = CreateAnywhereRequest.newBuilder()
                .setGroup(groupId)
                .setReplicas(creation.replicas)
                .build();
        return options.perform(client -> print(
                groupId,
                client.callMutating(GroupsGrpc.getCreateAnywhereMethod(), request)
                        .getHostsList(),
                options,
                CREATED));
    }

    @Command(
            name = "move",
            mixinStandardHelpOptions = true,
            description =
                    "Begin to move a group to other hosts, while it serves. 'group list' shows when that has ended.")
    int move(@Mixin Placement placement, @Mixin ClientOptions options) {
        return place(GroupsGrpc.getMoveMethod(), placement.groupId, placement.hosts, options, "is moving to");
    }

    private static int place(
            MethodDescriptor<PlaceGroupRequest, ChangeGroupResponse> method,
            long groupId,
            List<Long> nodeIds,
            ClientOptions options,
            String verb) {
        return options.perform(client -> {
            List<Long> hosts = nodeIds.stream().sorted().toList();
            var _ = client.callMutating(
                    method,
                    PlaceGroupRequest.newBuilder()
                            .setGroup(groupId)
                            .addAllHosts(hosts)
                            .build());
            print(groupId, hosts, options, verb);
        });
    }

    private static void print(long groupId, List<Long> hosts, ClientOptions options, String verb) {
        options.print(
                describe(Json.object(), groupId, hosts),
                "Group " + groupId + " " + verb + " hosts " + joined(hosts) + ".");
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = "Delete a group and its data. Its id cannot be used again.")
    int delete(
            @Parameters(paramLabel = "ID", description = "The number of the group.") long groupId,
            @Mixin ClientOptions options) {
        return options.perform(client -> {
            var _ = client.callMutating(
                    GroupsGrpc.getDeleteMethod(),
                    GroupRequest.newBuilder().setGroup(groupId).build());
            options.print(Json.object().put("group", groupId), "Group " + groupId + " was deleted.");
        });
    }

    static ObjectNode describe(ObjectNode json, long groupId, List<Long> hosts) {
        ArrayNode nodes = json.put("group", groupId).putArray("hosts");
        hosts.forEach(nodes::add);
        return json;
    }

    static String joined(List<Long> hosts) {
        return hosts.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
