package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.etcd.groups.ChangeGroupResponse;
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

    static ObjectNode describe(ObjectNode json, long groupId, List<Long> hosts) {
        ArrayNode nodes = json.put("group", groupId).putArray("hosts");
        hosts.forEach(nodes::add);
        return json;
    }

    static String joined(List<Long> hosts) {
        return hosts.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
