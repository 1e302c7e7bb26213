package dev.seaworthy.service.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.client.StateMachineClient;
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
import dev.seaworthy.server.api.Request;
import dev.seaworthy.service.call.UnaryCalls;
import dev.seaworthy.service.protocol.ApplicationMessages;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.ToEtcd;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** Passes commands and queries on to the application: the state machine beside the store. */
final class StateMachineService extends StateMachineGrpc.StateMachineImplBase {
    private final UnaryCalls calls;
    private final int requestBytesMax;

    /** @param requestBytesMax that of the store. A lowered one applies only to requests for keys */
    StateMachineService(UnaryCalls calls, int requestBytesMax) {
        this.calls = calls;
        this.requestBytesMax = Math.max(requestBytesMax, StateMachineClient.REQUEST_BYTES_MAX);
    }

    @Override
    public void open(OpenRequest request, StreamObserver<OpenResponse> client) {
        calls.of(request, client, ApplicationRequest.Submit::open)
                .serve((opened, header) -> ApplicationMessages.opened(opened, header, opened.leaderId()));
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
        validated(request, client, () -> ApplicationMessages.execute(request, bounded(request.getCommand()), version))
                .serve((executed, header) -> ApplicationMessages.executed(executed, header, executed.leaderId()));
    }

    @Override
    public void close(CloseRequest request, StreamObserver<CloseResponse> client) {
        validated(request, client, () -> ApplicationMessages.close(request))
                .acknowledge(CloseResponse.getDefaultInstance());
    }

    @Override
    public void query(QueryRequest request, StreamObserver<QueryResponse> client) {
        Supplier<Request<byte[]>> query = () -> new ApplicationRequest.Query(
                bounded(request.getQuery()), request.getSerializable(), request.getMinIndex());
        calls.of(request, client, query)
                .serve((result, header) -> QueryResponse.newBuilder()
                        .setHeader(header)
                        .setResult(ToEtcd.bytes(result))
                        .build());
    }

    @Override
    public void awaitEvents(AwaitEventsRequest request, StreamObserver<AwaitEventsResponse> client) {
        validated(request, client, () -> ApplicationMessages.awaitEvents(request))
                .serve(ApplicationMessages::events);
    }

    private <R, M extends Message> UnaryCalls.Unary<R, M> validated(
            Message message, StreamObserver<M> client, Supplier<Request<R>> request) {
        return calls.of(message, client, () -> {
            try {
                return request.get();
            } catch (IllegalArgumentException e) {
                throw ExecutionTracker.notExecuted(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
            }
        });
    }

    private byte[] bounded(ByteString bytes) {
        try {
            return ApplicationMessages.bounded(bytes, requestBytesMax);
        } catch (IllegalArgumentException e) {
            throw ExecutionTracker.tooLarge(EtcdErrors.TOO_LARGE.withDescription(
                    EtcdErrors.TOO_LARGE.getDescription() + ": " + e.getMessage()));
        }
    }
}
