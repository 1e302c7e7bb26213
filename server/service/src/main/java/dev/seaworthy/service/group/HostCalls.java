package dev.seaworthy.service.group;

import com.google.protobuf.Message;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.client.GroupTrailers;
import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.groups.ChangeGroupResponse;
import dev.seaworthy.node.RaftHost;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.JoinReply;
import dev.seaworthy.retry.RefusalCause;
import dev.seaworthy.server.api.ServiceLog;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.group.GroupResponseBudget;
import dev.seaworthy.server.group.GroupServerCore;
import dev.seaworthy.server.group.HostMembership;
import dev.seaworthy.service.ops.HostMetrics;
import dev.seaworthy.service.protocol.ApplicationMessages;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Carries calls from the client port to the host's thread, and their replies back. Thread-safe.
 *
 * <p>The host charges a request to its group's share of the memory until it has ended. Its response is charged to a
 * {@link GroupResponseBudget} until it has left the process.
 */
public final class HostCalls {
    private static final int UNCHARGED_RESPONSE_BYTES_MAX = 1 << 10;

    /**
     * A call for the core.
     *
     * @param groupId the group whose share it uses
     * @param writes whether it may change the state
     * @param start begins it on the host's thread
     */
    record Call<T>(long groupId, boolean writes, Start<T> start) {}

    /** Begins a call, and later passes its reply to the listener, once. */
    interface Start<T> {
        void accept(GroupServerCore core, Consumer<GroupReply<T>> done);
    }

    private final RaftHost host;
    private final long clusterId;
    private final HostMetrics metrics;
    private final GroupResponseBudget responses;

    /** Used only on the host's thread. */
    private GroupServerCore core;

    private GroupHost loop;

    /**
     * Creates the core on the host's thread, and lets it answer the hosts that ask to join.
     *
     * @param newCore called once, on that thread
     */
    public HostCalls(
            RaftHost host,
            long clusterId,
            Function<GroupHost, GroupServerCore> newCore,
            long responseBytesMax,
            HostMetrics metrics) {
        this.host = host;
        this.clusterId = clusterId;
        this.metrics = metrics;
        responses = new GroupResponseBudget(responseBytesMax, UNCHARGED_RESPONSE_BYTES_MAX);
        host.onHostThread(it -> {
            loop = it;
            core = newCore.apply(it);
        });
        host.serveJoins(this::onJoin);
    }

    private void onJoin(HostPort address, long diskId, List<Long> certifiedNodeIds, Consumer<JoinReply> reply) {
        HostMembership.Applicant applicant = new HostMembership.Applicant(address.toString(), diskId, certifiedNodeIds);
        CompletableFuture<Void> _ = host.<JoinReply>submit(
                        GroupCatalog.GROUP_ID,
                        0,
                        failure -> new JoinReply.Failed("the host is stopping or overloaded"),
                        (it, done) -> {
                            OptionalLong nodeId = core.hosts().onJoinRequest(applicant);
                            done.accept(
                                    nodeId.isPresent()
                                            ? new JoinReply.Admitted(clusterId, nodeId.getAsLong())
                                            : new JoinReply.Failed("this host has not been added"));
                        })
                .thenAccept(reply);
    }

    long nodeId() {
        return host.self().nodeId();
    }

    /** For inspection, and only on the host's thread. */
    GroupHost loop() {
        return loop;
    }

    /** Only on the host's thread. */
    Optional<ApplicationView> view(long groupId) {
        return core.applications().view(groupId);
    }

    /** Only on the host's thread. */
    ServiceLog serviceLog(long groupId) {
        return core.applications().serviceLog(groupId);
    }

    /** Ends the calls that would delay a shutdown. */
    public void beginShutdown() {
        execute(() -> core.applications().beginShutdown());
    }

    long leaderId(long groupId) {
        return host.group(groupId).leaderId();
    }

    ResponseHeader header() {
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMemberId(nodeId())
                .build();
    }

    /**
     * Serves a call.
     *
     * @param encode runs on the host's thread, and must not copy payloads
     */
    <T, R extends Message> void serve(Message request, StreamObserver<R> client, Call<T> call, Function<T, R> encode) {
        // Completed when the response has been written, or the client has gone.
        CompletableFuture<Void> ended = new CompletableFuture<>();
        ServerCallStreamObserver<R> stream = (ServerCallStreamObserver<R>) client;
        stream.setOnCloseHandler(() -> ended.complete(null));
        stream.setOnCancelHandler(() -> ended.complete(null));
        Function<GroupReply<T>, GroupReply<R>> toResponse = reply -> reply instanceof GroupReply.Done<T> value
                ? charge(call, encode.apply(value.value()), ended)
                : ((GroupReply.Failed<T>) reply).retyped();
        Start<R> start = (core, done) -> call.start().accept(core, reply -> done.accept(toResponse.apply(reply)));
        CompletableFuture<Void> _ =
                submit(call.groupId(), request.getSerializedSize(), start).thenAccept(reply -> respond(client, reply));
    }

    /** Serves a change of the catalog that has no value. */
    void change(Message request, StreamObserver<ChangeGroupResponse> client, Start<Void> start) {
        Call<Void> call = new Call<>(GroupCatalog.GROUP_ID, true, start);
        serve(request, client, call, none -> ChangeGroupResponse.getDefaultInstance());
    }

    /** Returns the parsed request, or refuses the call. */
    <Q> Optional<Q> parse(StreamObserver<?> client, Supplier<Q> parser) {
        try {
            return Optional.of(parser.get());
        } catch (IllegalArgumentException e) {
            reject(
                    client,
                    e instanceof ApplicationMessages.TooLargeException ? RefusalCause.TOO_LARGE : RefusalCause.OTHER,
                    e.getMessage());
            return Optional.empty();
        }
    }

    private <R extends Message> GroupReply<R> charge(Call<?> call, R response, CompletableFuture<Void> ended) {
        int bytes = response.getSerializedSize();
        GroupReply<R> reply = responses.charge(call.groupId(), call.writes(), response, bytes);
        if (reply instanceof GroupReply.Done) {
            CompletableFuture<Void> _ = ended.thenRun(() -> responses.release(call.groupId(), bytes));
        }
        return reply;
    }

    <R> void respond(StreamObserver<R> client, GroupReply<R> reply) {
        metrics.recordReply(reply);
        if (reply instanceof GroupReply.Done<R> done) {
            client.onNext(done.value());
            client.onCompleted();
        } else {
            client.onError(toException((GroupReply.Failed<R>) reply));
        }
    }

    /** Refuses a malformed request. */
    void reject(StreamObserver<?> client, RefusalCause cause, String message) {
        metrics.recordReply(new GroupReply.Failed<>(GroupReply.Failure.REFUSED, message));
        client.onError(Status.INVALID_ARGUMENT
                .withDescription(message)
                .asRuntimeException(ExecutionTracker.withCause(trailers(true, 0), cause)));
    }

    /** Runs a call whose reply is not a single response. The future completes on a thread that must not block. */
    <T> CompletableFuture<GroupReply<T>> submit(long groupId, Start<T> start) {
        return submit(groupId, 0, start);
    }

    private <T> CompletableFuture<GroupReply<T>> submit(long groupId, int bytes, Start<T> start) {
        return host.submit(
                groupId,
                bytes,
                outcome -> GroupReply.failure(groupId, outcome),
                (it, done) -> start.accept(core, done));
    }

    /** Runs a task on the host's thread, unless the host has stopped. */
    void execute(Runnable task) {
        boolean _ = host.onHostThread(it -> task.run());
    }

    private StatusRuntimeException toException(GroupReply.Failed<?> failed) {
        return statusOf(failed).asRuntimeException(trailers(failed.notExecuted(), failed.redirectFrom(nodeId())));
    }

    /** The status with which a call fails. */
    public static Status statusOf(GroupReply.Failed<?> failed) {
        Status status = switch (failed.failure()) {
            case NOT_LEADER, OVERLOADED, UNAVAILABLE -> Status.UNAVAILABLE;
            case NO_GROUP -> Status.NOT_FOUND;
            case REFUSED -> Status.FAILED_PRECONDITION;
            case EVENTS_UNAVAILABLE -> Status.OUT_OF_RANGE;
            case UNKNOWN -> Status.UNKNOWN;
        };
        return status.withDescription(failed.message());
    }

    private Metadata trailers(boolean notExecuted, long nextNodeId) {
        Metadata trailers = new Metadata();
        trailers.put(GroupTrailers.NODE, Long.toString(nodeId()));
        if (notExecuted) {
            trailers.put(ExecutionTracker.NOT_EXECUTED, "true");
        }
        if (nextNodeId != 0) {
            trailers.put(GroupTrailers.LEADER, Long.toString(nextNodeId));
        }
        return trailers;
    }
}
