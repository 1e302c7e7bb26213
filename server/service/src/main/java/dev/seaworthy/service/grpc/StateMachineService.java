package dev.seaworthy.service.grpc;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.etcd.machine.AwaitEventsRequest;
import dev.seaworthy.etcd.machine.AwaitEventsResponse;
import dev.seaworthy.etcd.machine.CloseRequest;
import dev.seaworthy.etcd.machine.CloseResponse;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
import dev.seaworthy.etcd.machine.ExecuteVersionedRequest;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.OpenResponse;
import dev.seaworthy.etcd.machine.QueryRequest;
import dev.seaworthy.etcd.machine.QueryResponse;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.service.call.UnaryCalls;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.EventPages;
import dev.seaworthy.service.protocol.ToEtcd;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** Passes commands and queries on to the application: the state machine beside the store. */
final class StateMachineService extends StateMachineGrpc.StateMachineImplBase {
    private final UnaryCalls calls;

    StateMachineService(UnaryCalls calls) {
        this.calls = calls;
    }

    @Override
    public void open(OpenRequest request, StreamObserver<OpenResponse> client) {
        calls.serve(
                request,
                client,
                ApplicationRequest.Submit::open,
                (opened, header) -> OpenResponse.newBuilder()
                        .setHeader(header)
                        .setSession(opened.reply().clientId())
                        .setLeader(opened.leaderId())
                        .build());
    }

    @Override
    public void execute(ExecuteRequest request, StreamObserver<ExecuteResponse> client) {
        submit(request, 1, client);
    }

    @Override
    public void executeVersioned(ExecuteVersionedRequest request, StreamObserver<ExecuteResponse> client) {
        submit(request.getRequest(), request.getVersion(), client);
    }

    private void submit(ExecuteRequest request, int version, StreamObserver<ExecuteResponse> client) {
        Supplier<ApplicationRequest.Submit> command = () -> ApplicationRequest.Submit.execute(
                        request.getClusterId(),
                        request.getSession(),
                        request.getSequence(),
                        request.getFirstUnanswered(),
                        bounded(request.getCommand()))
                .withVersion(version);
        calls.serve(
                request,
                client,
                () -> validated(command),
                (executed, header) -> response(executed).setHeader(header).build());
    }

    private static ExecuteResponse.Builder response(ApplicationRequest.Submitted executed) {
        return ExecuteResponse.newBuilder()
                .setOutcome(ExecuteResponse.Outcome.valueOf(executed.status().name()))
                .setResult(ToEtcd.bytes(executed.result()))
                .setLeader(executed.leaderId());
    }

    @Override
    public void close(CloseRequest request, StreamObserver<CloseResponse> client) {
        calls.serve(
                request,
                client,
                () -> validated(() -> new ApplicationRequest.Submit(
                        new SessionCommand.Close(request.getSession()), request.getClusterId())),
                (closed, header) -> CloseResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void query(QueryRequest request, StreamObserver<QueryResponse> client) {
        calls.serve(
                request,
                client,
                () -> new ApplicationRequest.Query(
                        bounded(request.getQuery()), request.getSerializable(), request.getMinIndex()),
                (result, header) -> QueryResponse.newBuilder()
                        .setHeader(header)
                        .setResult(ToEtcd.bytes(result))
                        .build());
    }

    @Override
    public void awaitEvents(AwaitEventsRequest request, StreamObserver<AwaitEventsResponse> client) {
        calls.serve(request, client, () -> validated(() -> EventPages.parse(request)), EventPages::response);
    }

    private static <Q> Q validated(Supplier<Q> request) {
        try {
            return request.get();
        } catch (IllegalArgumentException e) {
            throw ExecutionTracker.notExecuted(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
        }
    }

    private static byte[] bounded(ByteString bytes) {
        if (bytes.size() > StateMachineClient.REQUEST_BYTES_MAX) {
            throw ExecutionTracker.notExecuted(EtcdErrors.TOO_LARGE);
        }
        return bytes.toByteArray();
    }
}
