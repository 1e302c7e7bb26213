package dev.seaworthy.server.maintenance;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.TransferOutcome;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.ServiceLog;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import java.util.List;

/** Serves the {@link MaintenanceRequest}s. */
public final class MaintenanceHandler {
    private final ServerContext server;
    private final BackupCapture backups;

    /** Creates a handler. */
    public MaintenanceHandler(ServerContext server) {
        this.server = server;
        backups = new BackupCapture(server);
    }

    /** Reads the status. */
    public void getStatus(ActiveCall<MaintenanceRequest.MemberStatus> call, boolean provisional) {
        call.end(server.done(new MaintenanceRequest.MemberStatus(
                server.raft().status(),
                server.replica().condition(),
                server.replica().appliedIndex(),
                server.view().footprint(),
                provisional,
                ServiceLog.of(server.store().hasApplication() ? server.store().application() : null))));
    }

    /** Reads the alarms. */
    public void alarm(MaintenanceRequest.Alarm request, ActiveCall<MaintenanceRequest.Alarms> call) {
        if (!request.modifies() || isRoot(call)) {
            boolean noSpace = server.raft().status().disk() == DiskCondition.FULL || server.isStoreFull();
            List<Long> corrupt = server.replica().condition().divergences().stream()
                    .filter(Divergence::isOfState)
                    .map(it -> it.member().nodeId())
                    .toList();
            call.end(server.done(new MaintenanceRequest.Alarms(noSpace, corrupt)));
        }
    }

    /** Does nothing. */
    public void admit(MaintenanceRequest.Admit request, ActiveCall<Void> call) {
        call.end(server.done(null));
    }

    /** Does nothing for root. */
    public void checkRoot(MaintenanceRequest.CheckRoot request, ActiveCall<Void> call) {
        if (isRoot(call)) {
            call.end(server.done(null));
        }
    }

    /** Transfers the leadership, and waits for the election. */
    public void moveLeader(MaintenanceRequest.MoveLeader request, ActiveCall<Void> call) {
        if (!isRoot(call)) {
            return;
        }
        if (!server.isLeader()) {
            call.reject(Cause.NOT_LEADER);
        } else if (request.nodeId() == 0) {
            call.reject(Cause.BAD_TRANSFEREE);
        } else if (request.nodeId() == server.nodeId()) {
            confirmLeader(request.nodeId(), call);
        } else {
            call.scope().onAbort(cause -> call.end(new Outcome.Unknown<>(Cause.TRANSFER_TIMED_OUT)));
            server.replica().transferLeadership(request.nodeId(), outcome -> onTransfer(outcome, request, call));
        }
    }

    private void onTransfer(TransferOutcome outcome, MaintenanceRequest.MoveLeader request, ActiveCall<Void> call) {
        if (!(outcome instanceof TransferOutcome.Failed failed)) {
            confirmLeader(request.nodeId(), call);
        } else if (failed.reason() == Reason.NO_TARGET) {
            call.reject(Cause.BAD_TRANSFEREE);
        } else {
            call.end(new Outcome.Unknown<>(Cause.TRANSFER_TIMED_OUT));
        }
    }

    /** A completed handover does not show which node won the election. A read waits for the election to finish. */
    private void confirmLeader(long nodeId, ActiveCall<Void> call) {
        ReplicaRead.detachedBarrier(
                server,
                read -> call.end(
                        read.cause() == null && server.raft().leaderId() == nodeId
                                ? server.done(null)
                                : new Outcome.Unknown<>(Cause.TRANSFER_TIMED_OUT)));
    }

    /** Takes a snapshot, however long that takes. */
    public void takeSnapshot(MaintenanceRequest.TakeSnapshot request, ActiveCall<Long> call) {
        Runnable take = () -> server.replica()
                .takeSnapshot(index -> call.end(
                        index.isPresent() ? server.done(index.getAsLong()) : new Outcome.Rejected<>(Cause.STOPPED)));
        if (server.raft().status().disk() == DiskCondition.FULL) {
            // The member may be unable to catch up until this snapshot has let it compact its log. So it tries once.
            server.replica().read(ReplicaRead.BARRIER, outcome -> {
                if (isRoot(call)) {
                    take.run();
                }
            });
        } else {
            whenCurrent(call, take);
        }
    }

    /** Captures the state for a backup. */
    public void capture(MaintenanceRequest.Capture request, ActiveCall<MaintenanceRequest.Captured> call) {
        ReplicaRead.detachedBarrier(server, read -> {
            boolean stale = request.allowStale()
                    && (read.cause() == Cause.NO_LEADER || read.cause() == Cause.TIMED_OUT)
                    && server.view().hasPairs();
            if (!call.isEnded() && (stale || AccessRules.permits(call, read.cause())) && isRoot(call)) {
                backups.capture(call, stale);
            }
        });
    }

    private void whenCurrent(ActiveCall<?> call, Runnable ifRoot) {
        ReplicaRead.detachedBarrier(server, read -> {
            if (!call.isEnded() && AccessRules.permits(call, read.cause()) && isRoot(call)) {
                ifRoot.run();
            }
        });
    }

    private boolean isRoot(ActiveCall<?> call) {
        return AccessRules.permits(call, AccessRules.requireRoot(server.view().auth(), call.user()));
    }
}
