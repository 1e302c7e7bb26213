package dev.seaworthy.server.group;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.host.AbandonableListener;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.ApplicationRequest.Submitted;
import dev.seaworthy.server.api.ServiceLog;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Serves the commands, queries and subscriptions of the groups' applications. See {@link GroupServerCore} for the
 * thread rule.
 */
public final class ApplicationCalls {
    private final GroupHost host;
    private final long clusterId;
    private final RunningApplications running;
    private final CatalogReads catalog;
    private final RequestObserver observer;

    /** Why no call may wait for events; empty until the shutdown. */
    private Optional<ReadOutcome.Failed> shutdown = Optional.empty();

    ApplicationCalls(
            GroupHost host,
            long clusterId,
            RunningApplications running,
            CatalogReads catalog,
            RequestObserver observer) {
        this.host = host;
        this.clusterId = clusterId;
        this.running = running;
        this.catalog = catalog;
        this.observer = observer;
    }

    /**
     * Executes a command of a session, if this host leads the group. The reply names no leader.
     *
     * @param abandoned see {@link ProposalOutcome.Listener#isAbandoned}
     */
    public void submit(
            long groupId,
            ApplicationRequest.Submit request,
            Principal caller,
            BooleanSupplier abandoned,
            Consumer<GroupReply<Submitted>> done) {
        catalog.whenFound(groupId, done, () -> {
            HostedApplication application = running.of(groupId);
            if (!(request.command() instanceof SessionCommand.Open) && request.clusterId() != clusterId) {
                // Another cluster at these addresses may have a session with the same number.
                done.accept(new GroupReply.Done<>(new Submitted(null, 0)));
            } else if (application != null
                    && request.version() > application.view().version()
                    // The application exists before its replica, whose opening can be postponed.
                    && host.status(groupId).replica() != null) {
                done.accept(versionRefusal(groupId, request.version(), application));
            } else {
                propose(groupId, request, caller, abandoned, done);
            }
        });
    }

    private void propose(
            long groupId,
            ApplicationRequest.Submit request,
            Principal caller,
            BooleanSupplier abandoned,
            Consumer<GroupReply<Submitted>> done) {
        byte[] command = new ApplicationCommand.Submit(
                        request.version(), request.command().encode())
                .encode();
        observer.onProposed(request, command);
        boolean isCall = request.command() instanceof SessionCommand.Execute;
        host.requests()
                .propose(
                        groupId,
                        isCall ? authenticate(groupId, caller, command) : command,
                        new AbandonableListener(abandoned, outcome -> {
                            observer.onProposalEnded(request, outcome);
                            done.accept(namingFullDisk(GroupReply.of(
                                    groupId, outcome, result -> new Submitted(SessionReply.decode(result), 0))));
                        }));
    }

    /** A client reports its last failure, which may be the redirection of a follower. */
    private <T> GroupReply<T> namingFullDisk(GroupReply<T> reply) {
        return reply instanceof GroupReply.Failed<T> failed && host.disk() == DiskCondition.FULL
                ? new GroupReply.Failed<>(
                        failed.failure(), failed.message() + " (this host's disk is full)", failed.nextNodeId())
                : reply;
    }

    /** A group begins at version 1, and its leader raises that when all replicas support more. */
    private GroupReply<Submitted> versionRefusal(long groupId, int version, HostedApplication application) {
        String message =
                "group " + groupId + " runs version " + application.view().version() + " of the state machine, not "
                        + version + ": upgrade all its hosts first";
        if (version > application.supportedVersion()) {
            return new GroupReply.Failed<>(GroupReply.Failure.REFUSED, message);
        }
        Status replica = host.status(groupId).replica();
        List<Long> hosts =
                replica.configuration().members().stream().map(Member::nodeId).toList();
        return new GroupReply.Failed<>(
                GroupReply.Failure.UNAVAILABLE,
                message + ". Each of its hosts " + hosts + " must run; move the group off one that is lost or removed",
                replica.leaderId());
    }

    /** Without an application, the host refuses the request. */
    private byte[] authenticate(long groupId, Principal caller, byte[] request) {
        HostedApplication application = running.of(groupId);
        return application == null ? request : application.authenticate(caller, request);
    }

    /** Queries this host's replica. */
    public void query(
            long groupId, ApplicationRequest.Query request, Principal caller, Consumer<GroupReply<byte[]>> done) {
        ReadOutcome.Listener listener = outcome -> {
            observer.onReadEnded(request, outcome);
            done.accept(GroupReply.of(groupId, outcome));
        };
        catalog.whenFound(groupId, done, () -> {
            byte[] query = authenticate(groupId, caller, request.query());
            if (request.serializable()) {
                host.requests().readAt(groupId, query, 0, listener);
            } else {
                host.requests().read(groupId, query, listener);
            }
        });
    }

    /** Waits for the next events at this host's replica. */
    public void awaitEvents(
            long groupId, ApplicationRequest.AwaitEvents request, Consumer<GroupReply<EventLog.Page>> done) {
        catalog.whenFound(
                groupId,
                done,
                () -> shutdown.or(() -> host.requests().refusalOfReads(groupId))
                        .ifPresentOrElse(
                                refusal ->
                                        done.accept(GroupReply.refusal(groupId, refusal.reason(), refusal.leaderId())),
                                () -> running.subscriptionsOf(groupId).await(request, done)));
    }

    /** Ends the calls that wait for events, and refuses further ones, so that they do not delay a shutdown. */
    public void beginShutdown() {
        shutdown = Optional.of(new ReadOutcome.Failed(Reason.STOPPED, 0));
        running.endSubscriptions();
    }

    /** What the log of this host's replica carries. */
    public ServiceLog serviceLog(long groupId) {
        return ServiceLog.of(running.of(groupId));
    }

    /** The version, timers and events of this host's replica; empty if it has none. */
    public Optional<ApplicationView> view(long groupId) {
        return Optional.ofNullable(running.of(groupId)).map(HostedApplication::view);
    }
}
