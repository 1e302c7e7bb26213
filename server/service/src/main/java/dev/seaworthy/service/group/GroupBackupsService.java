package dev.seaworthy.service.group;

import static dev.seaworthy.service.group.GroupMessages.members;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.etcd.SnapshotResponse;
import dev.seaworthy.etcd.groups.ChangeGroupResponse;
import dev.seaworthy.etcd.groups.FenceRequest;
import dev.seaworthy.etcd.groups.GroupBackupsGrpc;
import dev.seaworthy.etcd.groups.GroupRequest;
import dev.seaworthy.etcd.groups.ReplicaPositionResponse;
import dev.seaworthy.etcd.groups.RestoreGroupRequest;
import dev.seaworthy.etcd.groups.SaveGroupRequest;
import dev.seaworthy.etcd.groups.UnfenceCatalogRequest;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.repair.HostBackups;
import dev.seaworthy.service.call.BlobStream;
import dev.seaworthy.service.group.HostCalls.Call;
import dev.seaworthy.service.group.HostCalls.Start;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Converts the requests of the service {@code GroupBackups} to calls for the core. Thread-safe. */
public final class GroupBackupsService extends GroupBackupsGrpc.GroupBackupsImplBase {
    private final HostCalls calls;
    private final GroupRestorer restorer;
    private final HostBackups files;

    public GroupBackupsService(HostCalls calls, GroupRestorer restorer, HostBackups files) {
        this.calls = calls;
        this.restorer = restorer;
        this.files = files;
    }

    @Override
    public void position(GroupRequest request, StreamObserver<ReplicaPositionResponse> client) {
        Call<ReplicaPositionResponse> call = new Call<>(
                GroupCatalog.GROUP_ID,
                false,
                (core, done) -> done.accept(new GroupReply.Done<>(positionOf(request.getGroup(), core.backups()))));
        calls.serve(request, client, call, response -> response);
    }

    private ReplicaPositionResponse positionOf(long groupId, BackupCalls backups) {
        ReplicaPositionResponse.Builder response = ReplicaPositionResponse.newBuilder()
                .setCluster(calls.header().getClusterId())
                .setNode(calls.nodeId())
                .setStoredReplica(backups.storedReplicaId(groupId));
        backups.position(groupId)
                .ifPresent(it -> response.setReplica(it.member().diskId())
                        .setLastTerm(it.last().term())
                        .setLastIndex(it.last().index())
                        .setRecovering(it.recovering())
                        .addAllVoters(GroupMessages.voters(it.configuration().voters()))
                        .addAllOutgoing(GroupMessages.voters(it.configuration().outgoing())));
        return response.build();
    }

    @Override
    public void save(SaveGroupRequest request, StreamObserver<SnapshotResponse> client) {
        BlobStream blobs = new BlobStream((ServerCallStreamObserver<SnapshotResponse>) client, () -> false);
        Start<BackupCalls.Captured> capture =
                (core, done) -> core.backups().capture(request.getGroup(), request.getAllowStale(), done);
        CompletableFuture<Void> _ = calls.submit(request.getGroup(), capture).thenAccept(reply -> {
            if (reply instanceof GroupReply.Done<BackupCalls.Captured> captured) {
                DaemonThreads.daemon("seaworthy-snapshot", () -> send(captured.value(), blobs))
                        .start();
            } else {
                calls.respond(client, ((GroupReply.Failed<?>) reply).retyped());
            }
        });
    }

    private void send(BackupCalls.Captured captured, BlobStream blobs) {
        try {
            files.write(captured, index -> readLog(captured, index), blobs);
            blobs.end();
        } catch (IOException | RuntimeException e) {
            blobs.fail(Status.UNAVAILABLE
                    .withDescription("the backup has broken off: " + e.getMessage())
                    .asRuntimeException());
        } finally {
            calls.execute(captured.release());
        }
    }

    private List<LogEntry> readLog(BackupCalls.Captured captured, long firstIndex) {
        Start<List<LogEntry>> start = (core, done) ->
                core.backups().readLog(captured, firstIndex, entries -> done.accept(new GroupReply.Done<>(entries)));
        GroupReply<List<LogEntry>> reply =
                calls.submit(captured.head().groupId(), start).join();
        return reply instanceof GroupReply.Done<List<LogEntry>> read ? read.value() : List.of();
    }

    @Override
    public void fence(FenceRequest request, StreamObserver<ChangeGroupResponse> client) {
        calls.parse(client, () -> new RecoveryFence(request.getVersion(), members(request.getLostHostsList())))
                .ifPresent(fence -> {
                    EntryId saved = new EntryId(request.getSavedTerm(), request.getSavedIndex());
                    calls.change(
                            request,
                            client,
                            (core, done) -> core.backups().fence(request.getGroup(), fence, saved, done));
                });
    }

    @Override
    public void unfenceCatalog(UnfenceCatalogRequest request, StreamObserver<ChangeGroupResponse> client) {
        calls.parse(client, () -> members(request.getHostsList()))
                .ifPresent(hosts -> calls.change(
                        request, client, (core, done) -> core.backups().unfenceCatalog(hosts, done)));
    }

    @Override
    public StreamObserver<RestoreGroupRequest> restore(StreamObserver<ChangeGroupResponse> client) {
        BackupUpload upload = new BackupUpload((ServerCallStreamObserver<?>) client);
        restorer.start(
                upload,
                reply -> calls.respond(
                        client,
                        reply instanceof GroupReply.Failed<Void> failed
                                ? failed.retyped()
                                : new GroupReply.Done<>(ChangeGroupResponse.getDefaultInstance())));
        return upload;
    }
}
