package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.Table;
import dev.seaworthy.etcd.groups.AddHostRequest;
import dev.seaworthy.etcd.groups.ChangeMembersRequest;
import dev.seaworthy.etcd.groups.GroupMembersResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * {@code seaworthy member --group}: the members of the catalog are the hosts of the cluster; those of any other group
 * are changed by moving it. Each method returns the exit code.
 */
record GroupMembers(GroupOption group, ClientOptions options) {
    private static final long POLL_NANOS = 100_000_000L;

    int list() {
        return run(this::members);
    }

    /**
     * @param nodeId null if it was not given
     * @param peer the same
     */
    int add(Long nodeId, HostPort peer, boolean learner) {
        if (nodeId == null) {
            throw new BadInputException("with --group, name the host to add: --host ID");
        }
        if (!isCatalog()) {
            if (peer != null || learner) {
                throw new BadInputException("--peer and --learner are for a new host: add it with --group 0 first");
            }
            return move(ChangeMembersRequest.newBuilder().setAdd(requireId(nodeId)));
        }
        if (peer == null) {
            throw new BadInputException("name the address with which the new host asks to join: --peer HOST:PORT");
        }
        AddHostRequest request = AddHostRequest.newBuilder()
                .setNode(nodeId)
                .setPeerAddress(peer.toString())
                .build();
        return run(client -> {
            GroupMembersResponse added = client.callMutating(GroupsGrpc.getAddHostMethod(), request);
            return learner ? added : promoteAdded(client, nodeId);
        });
    }

    private GroupMembersResponse promoteAdded(KvClient client, long nodeId) {
        try {
            return client.callMutating(GroupsGrpc.getPromoteHostMethod(), host(nodeId));
        } catch (KvClientException e) {
            options.err()
                    .println("Node " + nodeId
                            + " was added as a learner. Make it a voter with 'seaworthy member promote " + nodeId
                            + " --group 0'.");
            throw e;
        }
    }

    int promote(long nodeId) {
        if (!isCatalog()) {
            throw new BadInputException("a new replica of a group becomes a voter by itself;"
                    + " only the catalog, --group 0, has learners to promote");
        }
        return run(client -> client.callMutating(GroupsGrpc.getPromoteHostMethod(), host(nodeId)));
    }

    int remove(long nodeId, boolean force) {
        HostRequest request = host(nodeId).toBuilder().setForce(force).build();
        return isCatalog()
                ? run(client -> client.callMutating(GroupsGrpc.getRemoveHostMethod(), request))
                : move(ChangeMembersRequest.newBuilder().setRemove(requireId(nodeId)));
    }

    int replace(long nodeId, long fresh) {
        if (isCatalog()) {
            throw new BadInputException("replace a host with 'seaworthy host replace " + nodeId + "'");
        }
        ChangeMembersRequest.Builder change =
                ChangeMembersRequest.newBuilder().setRemove(requireId(nodeId)).setAdd(requireId(fresh));
        return nodeId == fresh ? options.run(client -> replaceInPlace(client, nodeId)) : move(change);
    }

    /** A host has at most one replica of a group, so the old one must be retired before the new one is added. */
    private int replaceInPlace(KvClient client, long nodeId) {
        long deadline = System.nanoTime() + options.timeout().toNanos();
        GroupMembersResponse.Role role = roleOf(client, nodeId).orElse(null);
        if (role == GroupMembersResponse.Role.LOST) {
            // The node has another disk by now, and so is another host.
            print(change(
                    client, ChangeMembersRequest.newBuilder().setRemove(nodeId).setAdd(nodeId)));
            return ExitCode.CLEAN;
        } else if (role != GroupMembersResponse.Role.LEAVING) {
            change(client, ChangeMembersRequest.newBuilder().setRemove(nodeId));
        }
        boolean isAdded = false;
        try {
            while (roleOf(client, nodeId).isPresent()) {
                if (System.nanoTime() - deadline > 0) {
                    return ExitCode.UNKNOWN;
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
            GroupMembersResponse members =
                    change(client, ChangeMembersRequest.newBuilder().setAdd(nodeId));
            isAdded = true;
            print(members);
            return ExitCode.CLEAN;
        } finally {
            if (!isAdded) {
                options.err()
                        .println("Host " + nodeId
                                + " leaves the group, which needs a quorum. When 'seaworthy member list"
                                + " --group " + group.id() + "' lacks it, run 'seaworthy member add --host " + nodeId
                                + " --group " + group.id() + "'.");
            }
        }
    }

    private Optional<GroupMembersResponse.Role> roleOf(KvClient client, long nodeId) {
        return members(client).getMembersList().stream()
                .filter(it -> it.getNode() == nodeId)
                .map(GroupMembersResponse.Member::getRole)
                .findAny();
    }

    private int move(ChangeMembersRequest.Builder change) {
        return run(client -> change(client, change));
    }

    private GroupMembersResponse change(KvClient client, ChangeMembersRequest.Builder change) {
        var _ = client.callMutating(
                GroupsGrpc.getChangeMembersMethod(), change.setGroup(group.id()).build());
        return members(client);
    }

    private static long requireId(long nodeId) {
        if (nodeId < 1) {
            throw new BadInputException("node ids begin at 1, not at " + nodeId);
        }
        return nodeId;
    }

    private boolean isCatalog() {
        return group.id() == GroupOption.CATALOG;
    }

    private static HostRequest host(long nodeId) {
        return HostRequest.newBuilder().setNode(nodeId).build();
    }

    private GroupMembersResponse members(KvClient client) {
        return client.callIdempotent(GroupsGrpc.getMembersMethod(), group.request());
    }

    private int run(Function<KvClient, GroupMembersResponse> call) {
        return options.perform(client -> print(call.apply(client)));
    }

    private void print(GroupMembersResponse members) {
        ObjectNode json = Json.object().put("group", group.id()).put("moving", members.getMoving());
        ArrayNode all = json.putArray("members");
        Table table = new Table(">node", "role");
        for (GroupMembersResponse.Member member : members.getMembersList()) {
            all.addObject()
                    .put("node", member.getNode())
                    .put("disk", member.getDisk())
                    .put("role", role(member));
            table.row(member.getNode(), role(member));
        }
        String note = members.getMoving() ? "The group is moving: new members vote when they have caught up." : "";
        options.print(json, Stream.concat(table.lines(), note.lines()));
    }

    private static String role(GroupMembersResponse.Member member) {
        return member.getRole().name().toLowerCase(Locale.ROOT);
    }
}
