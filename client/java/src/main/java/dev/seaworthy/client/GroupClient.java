package dev.seaworthy.client;

import com.google.protobuf.Message;
import dev.seaworthy.etcd.groups.AddHostRequest;
import dev.seaworthy.etcd.groups.CreateAnywhereRequest;
import dev.seaworthy.etcd.groups.GroupMembersResponse;
import dev.seaworthy.etcd.groups.GroupRequest;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostRequest;
import dev.seaworthy.etcd.groups.ListGroupsRequest;
import dev.seaworthy.etcd.groups.PlaceGroupRequest;
import dev.seaworthy.etcd.groups.PlanRequest;
import dev.seaworthy.retry.RetryPolicy;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The client of a cluster of {@code GroupServer}s: reaches each {@linkplain #group group}, and manages the groups and
 * the hosts. All groups share one connection per host and one thread.
 *
 * <p>The {@link ConnectOptions} need the address of any one host. The client learns the other hosts from it, and
 * follows them as they join, leave and move. It prefers the given addresses for the hosts that they reach. Hosts that
 * have not registered their addresses, such as those of release 0.5.0, must all be given.
 *
 * <p>Every future is completed, with its value or with a {@link StateMachineException}; cancelling it does not withdraw
 * the request. A change of groups or hosts that may have been executed is not sent again. Callbacks run on a pool of
 * this client, and may wait for other futures.
 *
 * <p>Thread-safe. One client is enough for a process.
 */
public final class GroupClient implements AutoCloseable {
    private final Duration timeout;
    private final boolean ownedByServer;
    private final GroupLoops loops;
    private final ClientRequests catalog;

    /**
     * A group in the catalog. Immutable.
     *
     * @param hosts the node ids of the hosts where it is, or is moving to, in ascending order
     * @param moving whether a move is in progress
     * @param lostHosts those of the hosts that were removed from the cluster; move the group to replace their replicas
     */
    public record GroupInfo(long groupId, List<Long> hosts, boolean moving, List<Long> lostHosts) {}

    /**
     * A host of the cluster.
     *
     * @param voter whether it votes in the catalog. Any host can hold groups
     */
    public record HostInfo(long nodeId, boolean voter) {}

    /**
     * Creates a client, which connects when it is first used.
     *
     * @throws IllegalArgumentException if a host name, the certificates or the key are malformed, or the options name a
     *     user: these servers authenticate clients only by their certificates
     */
    public GroupClient(ConnectOptions options) {
        this(connect(options), options.timeout(), /* ownedByServer= */ false);
    }

    GroupClient(HostChannels hosts, Duration timeout, boolean ownedByServer) {
        this.ownedByServer = ownedByServer;
        this.timeout = timeout;
        loops = new GroupLoops(hosts);
        catalog = loops.of(GroupLoops.CATALOG);
    }

    private static HostChannels connect(ConnectOptions options) {
        if (options.user().isPresent()) {
            throw new IllegalArgumentException("a GroupServer has no users: omit withUser, and use withTls");
        }
        return new HostChannels(
                MemberChannel.connectAll(options),
                address -> MemberChannel.connect(address, options.security(), Optional.empty())
                        .channel(),
                options.timeout());
    }

    /**
     * The group with this id, whether or not it exists.
     *
     * @throws IllegalArgumentException if the id is not positive
     */
    public RemoteGroup group(long groupId) {
        if (groupId < 1) {
            throw new IllegalArgumentException("a group id is at least 1, not " + groupId);
        }
        return new RemoteGroup(groupId, loops.of(groupId), timeout);
    }

    /**
     * The groups 1 to {@code count}, to reach them by key, whether or not they exist.
     *
     * @param count must be the same in all clients, for as long as the data exists
     * @throws IllegalArgumentException if it is not positive
     */
    public Shards shards(int count) {
        return new Shards(this, new KeyRouter(count));
    }

    /**
     * Creates a group with one voter on each of these hosts. It can be used as soon as the future completes; its first
     * request waits for the election.
     *
     * @param groupId at least 1. The request is refused if the id is or was in use
     * @param hosts the node ids of 1 to 15 different hosts. The request is refused if one has its maximum of groups
     */
    public CompletableFuture<Void> createGroup(long groupId, List<Long> hosts) {
        return change(GroupsGrpc.getCreateMethod(), placement(groupId, hosts));
    }

    /**
     * The same on hosts that the cluster chooses: in as many zones as possible, and there those with the fewest
     * replicas.
     *
     * @param replicas from 1 to 15. The request is refused if fewer hosts have room, and are not drained
     * @return the node ids of the hosts, in ascending order
     */
    public CompletableFuture<List<Long>> createGroup(long groupId, int replicas) {
        CreateAnywhereRequest request = CreateAnywhereRequest.newBuilder()
                .setGroup(groupId)
                .setReplicas(replicas)
                .build();
        return catalog.call(
                GroupsGrpc.getCreateAnywhereMethod(),
                request,
                RetryPolicy.WRITE,
                timeout,
                created -> List.copyOf(created.getHostsList()));
    }

    /** The calls that drain, replace and rebalance hosts. */
    public HostPlans plans() {
        return new HostPlans(catalog, timeout, PlanRequest.getDefaultInstance());
    }

    /**
     * Begins to move a group, while it serves, so that it has one voter on each of these hosts and no other replica.
     * Replaces a move in progress. {@link GroupInfo#moving} shows when the move has ended, which needs a majority of
     * the present voters.
     */
    public CompletableFuture<Void> moveGroup(long groupId, List<Long> hosts) {
        return change(GroupsGrpc.getMoveMethod(), placement(groupId, hosts));
    }

    /**
     * Deletes a group and its data. Its id cannot be used again. Each host stops its replica when it learns of that.
     */
    public CompletableFuture<Void> deleteGroup(long groupId) {
        return change(
                GroupsGrpc.getDeleteMethod(),
                GroupRequest.newBuilder().setGroup(groupId).build());
    }

    private static PlaceGroupRequest placement(long groupId, List<Long> hosts) {
        return PlaceGroupRequest.newBuilder()
                .setGroup(groupId)
                .addAllHosts(hosts)
                .build();
    }

    /**
     * Lists groups linearizably, in ascending order of id.
     *
     * @param afterGroupId 0 for the first page, then the last id of the previous one
     * @param limit the size of a full page, from 1 to 10,000
     */
    public CompletableFuture<List<GroupInfo>> groups(long afterGroupId, int limit) {
        return catalog.call(
                GroupsGrpc.getListMethod(),
                ListGroupsRequest.newBuilder()
                        .setAfter(afterGroupId)
                        .setLimit(limit)
                        .build(),
                RetryPolicy.READ,
                timeout,
                page -> page.getGroupsList().stream()
                        .map(it -> new GroupInfo(
                                it.getGroup(),
                                List.copyOf(it.getHostsList()),
                                it.getMoving(),
                                List.copyOf(it.getLostHostsList())))
                        .toList());
    }

    /** Lists the hosts linearizably, in ascending order of node id. */
    public CompletableFuture<List<HostInfo>> hosts() {
        return catalog.call(
                GroupsGrpc.getMembersMethod(),
                GroupRequest.getDefaultInstance(),
                RetryPolicy.READ,
                timeout,
                list -> list.getMembersList().stream()
                        .map(it -> new HostInfo(it.getNode(), it.getRole() == GroupMembersResponse.Role.VOTER))
                        .toList());
    }

    /**
     * Adds a host that was started with {@code join()}, and waits for that until the timeout. It does not vote in the
     * catalog until it is {@linkplain #promoteHost promoted}.
     *
     * @param peerAddress its address in its own list of hosts, as {@code host:port}
     */
    public CompletableFuture<Void> addHost(long nodeId, String peerAddress) {
        return change(
                GroupsGrpc.getAddHostMethod(),
                AddHostRequest.newBuilder()
                        .setNode(nodeId)
                        .setPeerAddress(peerAddress)
                        .build());
    }

    /** Makes a host a voter of the catalog, when it has caught up. Three or five voters are enough for any cluster. */
    public CompletableFuture<Void> promoteHost(long nodeId) {
        return change(
                GroupsGrpc.getPromoteHostMethod(),
                HostRequest.newBuilder().setNode(nodeId).build());
    }

    /**
     * Removes a host, whose data cannot be used again. This does not move its groups, and is refused while the host
     * runs and has any, or if one of them could lose its majority.
     */
    public CompletableFuture<Void> removeHost(long nodeId) {
        return change(
                GroupsGrpc.getRemoveHostMethod(),
                HostRequest.newBuilder().setNode(nodeId).build());
    }

    /**
     * Like {@link #removeHost}, for a host whose disk is lost. Groups that lose their majority by it never serve again.
     */
    public CompletableFuture<Void> forceRemoveHost(long nodeId) {
        return change(
                GroupsGrpc.getRemoveHostMethod(),
                HostRequest.newBuilder().setNode(nodeId).setForce(true).build());
    }

    private <Q extends Message, R> CompletableFuture<Void> change(MethodDescriptor<Q, R> method, Q request) {
        return catalog.call(method, request, RetryPolicy.WRITE, timeout, response -> null);
    }

    /**
     * Lets pending requests fail as if their time was over, and ends the sessions and the connections. Waits for the
     * cluster for about a second at most. May be called again, and from a callback. Does nothing for a server's own
     * client.
     */
    @Override
    public void close() {
        if (!ownedByServer) {
            shutdown();
        }
    }

    void shutdown() {
        loops.close();
    }
}
