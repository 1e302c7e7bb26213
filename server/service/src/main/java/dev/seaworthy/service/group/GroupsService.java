package dev.seaworthy.service.group;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostHealth;
import dev.seaworthy.engine.placement.MovePlan;
import dev.seaworthy.etcd.groups.AddHostRequest;
import dev.seaworthy.etcd.groups.CancelPlanRequest;
import dev.seaworthy.etcd.groups.ChangeGroupResponse;
import dev.seaworthy.etcd.groups.ChangeMembersRequest;
import dev.seaworthy.etcd.groups.CreateAnywhereRequest;
import dev.seaworthy.etcd.groups.CreateAnywhereResponse;
import dev.seaworthy.etcd.groups.DrainLeadersRequest;
import dev.seaworthy.etcd.groups.DrainLeadersResponse;
import dev.seaworthy.etcd.groups.GroupCloseRequest;
import dev.seaworthy.etcd.groups.GroupEventsRequest;
import dev.seaworthy.etcd.groups.GroupExecuteRequest;
import dev.seaworthy.etcd.groups.GroupMembersResponse;
import dev.seaworthy.etcd.groups.GroupQueryRequest;
import dev.seaworthy.etcd.groups.GroupQueryResponse;
import dev.seaworthy.etcd.groups.GroupRequest;
import dev.seaworthy.etcd.groups.GroupSnapshotResponse;
import dev.seaworthy.etcd.groups.GroupTransferRequest;
import dev.seaworthy.etcd.groups.GroupTransferResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostRequest;
import dev.seaworthy.etcd.groups.HostStatusRequest;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.HostsRequest;
import dev.seaworthy.etcd.groups.HostsResponse;
import dev.seaworthy.etcd.groups.ListGroupsRequest;
import dev.seaworthy.etcd.groups.ListGroupsResponse;
import dev.seaworthy.etcd.groups.PlaceGroupRequest;
import dev.seaworthy.etcd.groups.PlanRequest;
import dev.seaworthy.etcd.groups.PlanResponse;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;
import dev.seaworthy.etcd.machine.AwaitEventsResponse;
import dev.seaworthy.etcd.machine.CloseResponse;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
import dev.seaworthy.etcd.machine.OpenResponse;
import dev.seaworthy.etcd.machine.QueryRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.retry.RefusalCause;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.ApplicationRequest.Submit;
import dev.seaworthy.server.api.ApplicationRequest.Submitted;
import dev.seaworthy.server.group.CatalogCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.group.PlanCalls;
import dev.seaworthy.service.application.DurableGroups;
import dev.seaworthy.service.group.HostCalls.Call;
import dev.seaworthy.service.group.HostCalls.Start;
import dev.seaworthy.service.protocol.ApplicationMessages;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.util.List;

/** Converts the requests of the service {@code Groups} to calls for the core. Thread-safe. */
public final class GroupsService extends GroupsGrpc.GroupsImplBase {
    private static final long CATALOG = GroupCatalog.GROUP_ID;

    private final HostCalls calls;
    private final int requestBytesMax;
    private final ReplicaLoads loads;

    /**
     * Creates the service of a host, which takes commands and queries of up to so many bytes.
     *
     * @param databases null if the state machines are in memory
     */
    public GroupsService(HostCalls calls, int requestBytesMax, DurableGroups databases) {
        loads = new ReplicaLoads(calls, databases);
        this.calls = calls;
        this.requestBytesMax = requestBytesMax;
    }

    @Override
    public void open(GroupRequest request, StreamObserver<OpenResponse> client) {
        Call<Submitted> call = submit(request.getGroup(), Submit.open());
        calls.serve(request, client, call, it -> ApplicationMessages.opened(it, calls.header(), calls.nodeId()));
    }

    @Override
    public void execute(GroupExecuteRequest request, StreamObserver<ExecuteResponse> client) {
        ExecuteRequest inner = request.getRequest();
        calls.parse(client, () -> ApplicationMessages.execute(inner, bounded(inner.getCommand()), request.getVersion()))
                .ifPresent(
                        command -> calls.serve(request, client, submit(request.getGroup(), command), this::executed));
    }

    private ExecuteResponse executed(Submitted executed) {
        return ApplicationMessages.executed(executed, calls.header(), calls.nodeId());
    }

    @Override
    public void close(GroupCloseRequest request, StreamObserver<CloseResponse> client) {
        CloseResponse response =
                CloseResponse.newBuilder().setHeader(calls.header()).build();
        calls.parse(client, () -> submit(request.getGroup(), ApplicationMessages.close(request.getRequest())))
                .ifPresent(call -> calls.serve(request, client, call, closed -> response));
    }

    private static Call<Submitted> submit(long groupId, Submit command) {
        Principal caller = CallerNames.current();
        // It is cancelled at the client's deadline, too.
        Context call = Context.current();
        return new Call<>(
                groupId,
                true,
                (core, done) -> core.applications().submit(groupId, command, caller, call::isCancelled, done));
    }

    @Override
    public void query(GroupQueryRequest request, StreamObserver<GroupQueryResponse> client) {
        long groupId = request.getGroup();
        QueryRequest inner = request.getRequest();
        if (inner.getMinIndex() != 0) {
            calls.reject(client, RefusalCause.OTHER, "a host takes no min_index: omit it, and read linearizably");
            return;
        }
        Principal caller = CallerNames.current();
        calls.parse(client, () -> new ApplicationRequest.Query(bounded(inner.getQuery()), inner.getSerializable()))
                .map(query -> new Call<byte[]>(
                        groupId, false, (core, done) -> core.applications().query(groupId, query, caller, done)))
                .ifPresent(call -> calls.serve(request, client, call, result -> answer(groupId, result)));
    }

    private GroupQueryResponse answer(long groupId, byte[] result) {
        return GroupQueryResponse.newBuilder()
                .setNode(calls.nodeId())
                .setLeader(calls.leaderId(groupId))
                .setResult(UnsafeByteOperations.unsafeWrap(result))
                .build();
    }

    @Override
    public void awaitEvents(GroupEventsRequest request, StreamObserver<AwaitEventsResponse> client) {
        long groupId = request.getGroup();
        calls.parse(client, () -> ApplicationMessages.awaitEvents(request.getRequest()))
                .map(poll -> new Call<EventLog.Page>(
                        groupId, false, (core, done) -> core.applications().awaitEvents(groupId, poll, done)))
                .ifPresent(call ->
                        calls.serve(request, client, call, page -> ApplicationMessages.events(page, calls.header())));
    }

    @Override
    public void create(PlaceGroupRequest request, StreamObserver<ChangeGroupResponse> client) {
        calls.change(
                request,
                client,
                (core, done) -> core.catalog().create(request.getGroup(), request.getHostsList(), done));
    }

    @Override
    public void move(PlaceGroupRequest request, StreamObserver<ChangeGroupResponse> client) {
        calls.change(
                request, client, (core, done) -> core.catalog().move(request.getGroup(), request.getHostsList(), done));
    }

    @Override
    public void changeMembers(ChangeMembersRequest request, StreamObserver<ChangeGroupResponse> client) {
        calls.change(
                request,
                client,
                (core, done) ->
                        core.catalog().changeMembers(request.getGroup(), request.getRemove(), request.getAdd(), done));
    }

    @Override
    public void delete(GroupRequest request, StreamObserver<ChangeGroupResponse> client) {
        calls.change(request, client, (core, done) -> core.catalog().delete(request.getGroup(), done));
    }

    @Override
    public void list(ListGroupsRequest request, StreamObserver<ListGroupsResponse> client) {
        Call<CatalogCalls.Placements> call = new Call<>(
                CATALOG, false, (core, done) -> core.catalog().list(request.getAfter(), request.getLimit(), done));
        calls.serve(
                request,
                client,
                call,
                page -> GroupMessages.page(page, calls.loop().registry().topology()));
    }

    @Override
    public void members(GroupRequest request, StreamObserver<GroupMembersResponse> client) {
        long groupId = request.getGroup();
        if (groupId == CATALOG) {
            Call<Configuration> call =
                    new Call<>(CATALOG, false, (core, done) -> core.hosts().list(done));
            calls.serve(request, client, call, GroupMessages::hosts);
        } else {
            Call<CatalogCalls.Placements> call =
                    new Call<>(CATALOG, false, (core, done) -> core.catalog().placement(groupId, done));
            calls.serve(request, client, call, GroupMessages::replicas);
        }
    }

    @Override
    public void hosts(HostsRequest request, StreamObserver<HostsResponse> client) {
        Call<PlanCalls.Layout> call =
                new Call<>(CATALOG, false, (core, done) -> core.plans().layout(request.getStale(), done));
        calls.serve(request, client, call, layout -> PlanMessages.layout(calls.nodeId(), layout));
    }

    @Override
    public void createAnywhere(CreateAnywhereRequest request, StreamObserver<CreateAnywhereResponse> client) {
        Call<List<Long>> call = new Call<>(
                CATALOG, true, (core, done) -> core.catalog().create(request.getGroup(), request.getReplicas(), done));
        calls.serve(
                request,
                client,
                call,
                hosts -> CreateAnywhereResponse.newBuilder().addAllHosts(hosts).build());
    }

    @Override
    public void plan(PlanRequest request, StreamObserver<PlanResponse> client) {
        calls.parse(client, () -> PlanMessages.requestOf(request))
                .map(goal -> new Call<MovePlan>(
                        CATALOG, !goal.isDryRun(), (core, done) -> core.plans().plan(goal, done)))
                .ifPresent(call -> calls.serve(request, client, call, PlanMessages::plan));
    }

    @Override
    public void cancelPlan(CancelPlanRequest request, StreamObserver<ChangeGroupResponse> client) {
        calls.change(request, client, (core, done) -> core.plans().cancel(done));
    }

    @Override
    public void undrain(HostRequest request, StreamObserver<ChangeGroupResponse> client) {
        calls.change(request, client, (core, done) -> core.plans().undrain(request.getNode(), done));
    }

    @Override
    public void drainLeaders(DrainLeadersRequest request, StreamObserver<DrainLeadersResponse> client) {
        Call<List<Long>> call = new Call<>(
                CATALOG,
                true,
                (core, done) -> core.plans().yieldLeaderships(request.getNode(), !request.getResume(), done));
        calls.serve(request, client, call, PlanMessages::leaders);
    }

    @Override
    public void addHost(AddHostRequest request, StreamObserver<GroupMembersResponse> client) {
        calls.parse(client, () -> HostPort.parse(request.getPeerAddress()).toString())
                .ifPresent(address -> changeHosts(
                        request, client, (core, done) -> core.hosts().add(request.getNode(), address, done)));
    }

    @Override
    public void promoteHost(HostRequest request, StreamObserver<GroupMembersResponse> client) {
        changeHosts(request, client, (core, done) -> core.hosts().promote(request.getNode(), done));
    }

    @Override
    public void removeHost(HostRequest request, StreamObserver<GroupMembersResponse> client) {
        changeHosts(request, client, (core, done) -> core.hosts().remove(request.getNode(), request.getForce(), done));
    }

    private void changeHosts(
            Message request, StreamObserver<GroupMembersResponse> client, Start<Configuration> change) {
        calls.serve(request, client, new Call<>(CATALOG, true, change), GroupMessages::hosts);
    }

    @Override
    public void transfer(GroupTransferRequest request, StreamObserver<GroupTransferResponse> client) {
        long groupId = request.getGroup();
        Call<Long> call =
                new Call<>(groupId, true, (core, done) -> core.replicas().transfer(groupId, request.getTarget(), done));
        calls.serve(
                request,
                client,
                call,
                to -> GroupTransferResponse.newBuilder()
                        .setFrom(calls.nodeId())
                        .setTo(to)
                        .build());
    }

    @Override
    public void takeSnapshot(GroupRequest request, StreamObserver<GroupSnapshotResponse> client) {
        long groupId = request.getGroup();
        Call<Long> call =
                new Call<>(groupId, false, (core, done) -> core.replicas().takeSnapshot(groupId, done));
        calls.serve(
                request,
                client,
                call,
                index -> GroupSnapshotResponse.newBuilder()
                        .setNode(calls.nodeId())
                        .setIndex(index)
                        .build());
    }

    @Override
    public void leaderStatus(GroupRequest request, StreamObserver<ReplicaStatusResponse> client) {
        long groupId = request.getGroup();
        Call<GroupStatus> call =
                new Call<>(groupId, false, (core, done) -> core.replicas().leaderStatus(groupId, done));
        calls.serve(request, client, call, status -> {
            ReplicaStatusResponse.Builder response = GroupMessages.status(calls, status).toBuilder();
            calls.view(groupId)
                    .ifPresent(it -> response.setVersion(it.version())
                            .setTimers(it.timers().size()));
            return response.build();
        });
    }

    @Override
    public void replicaStatus(GroupRequest request, StreamObserver<ReplicaStatusResponse> client) {
        long groupId = request.getGroup();
        Call<GroupStatus> call =
                new Call<>(groupId, false, (core, done) -> core.replicas().status(groupId, done));
        calls.serve(request, client, call, status -> GroupMessages.status(calls, status));
    }

    @Override
    public void hostStatus(HostStatusRequest request, StreamObserver<HostStatusResponse> client) {
        if (request.getWithLoad()) {
            Start<HostStatusResponse> measure = (core, done) -> loads.addTo(
                    GroupMessages.status(calls.loop().health(), calls, request),
                    status -> done.accept(new GroupReply.Done<>(status)));
            calls.serve(request, client, new Call<>(CATALOG, false, measure), status -> status);
            return;
        }
        Call<HostHealth> call =
                new Call<>(CATALOG, false, (core, done) -> core.replicas().hostStatus(done));
        calls.serve(request, client, call, health -> GroupMessages.status(health, calls, request));
    }

    private byte[] bounded(ByteString bytes) {
        return ApplicationMessages.bounded(bytes, requestBytesMax);
    }
}
