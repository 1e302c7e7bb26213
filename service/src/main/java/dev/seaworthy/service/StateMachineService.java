package dev.seaworthy.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.client.Certainty;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.machine.CloseRequest;
import dev.seaworthy.etcd.machine.CloseResponse;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.OpenResponse;
import dev.seaworthy.etcd.machine.QueryRequest;
import dev.seaworthy.etcd.machine.QueryResponse;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.members.ServedStateMachine;
import dev.seaworthy.service.ops.MeteredStateMachine;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Passes commands and queries on to the application: the state machine beside the store. */
final class StateMachineService extends StateMachineGrpc.StateMachineImplBase {
    /** The role that users other than root need. */
    private static final String ROLE = "state-machine";

    private final Requests requests;
    private final CapabilityGate gate;
    private final MeteredStateMachine store;
    private final Headers headers;

    StateMachineService(Requests requests, CapabilityGate gate, MeteredStateMachine store, Headers headers) {
        this.requests = requests;
        this.gate = gate;
        this.store = store;
        this.headers = headers;
    }

    @Override
    public void open(OpenRequest request, StreamObserver<OpenResponse> client) {
        serve(
                client,
                () -> propose(StateMachineGrpc.getOpenMethod(), request, new SessionCommand.Open(0), this::opened));
    }

    private OpenResponse opened(SessionReply reply) {
        return OpenResponse.newBuilder()
                .setHeader(header())
                .setSession(reply.clientId())
                .setLeader(headers.nodeId())
                .build();
    }

    @Override
    public void execute(ExecuteRequest request, StreamObserver<ExecuteResponse> client) {
        serve(client, () -> {
            SessionCommand command = valid(() -> new SessionCommand.Execute(
                    request.getSession(),
                    request.getSequence(),
                    request.getFirstUnanswered(),
                    bounded(request.getCommand())));
            if (request.getClusterId() != headers.clusterId()) {
                return CompletableFuture.completedFuture(ExecuteResponse.newBuilder()
                        .setHeader(header())
                        .setOutcome(ExecuteResponse.Outcome.EXPIRED)
                        .build());
            }
            return propose(StateMachineGrpc.getExecuteMethod(), request, command, this::executed);
        });
    }

    private ExecuteResponse executed(SessionReply reply) {
        ExecuteResponse.Outcome outcome = switch (reply.status()) {
            case APPLIED, REPEATED -> ExecuteResponse.Outcome.EXECUTED;
            case EXPIRED -> ExecuteResponse.Outcome.EXPIRED;
            case OVERRUN -> ExecuteResponse.Outcome.OVERRUN;
            case STALE -> ExecuteResponse.Outcome.STALE;
            case MALFORMED, OPENED, ALIVE, CLOSED ->
                throw new IllegalStateException("no answer to a command: " + reply);
        };
        return ExecuteResponse.newBuilder()
                .setHeader(header())
                .setOutcome(outcome)
                .setResult(UnsafeByteOperations.unsafeWrap(reply.result()))
                .setLeader(headers.nodeId())
                .build();
    }

    @Override
    public void close(CloseRequest request, StreamObserver<CloseResponse> client) {
        serve(client, () -> {
            SessionCommand command = valid(() -> new SessionCommand.Close(request.getSession()));
            CloseResponse closed =
                    CloseResponse.newBuilder().setHeader(header()).build();
            return request.getClusterId() == headers.clusterId()
                    ? propose(StateMachineGrpc.getCloseMethod(), request, command, reply -> closed)
                    : CompletableFuture.completedFuture(closed);
        });
    }

    @Override
    public void query(QueryRequest request, StreamObserver<QueryResponse> client) {
        serve(client, () -> {
            AnswerMemory.Place room = UnreadAnswers.place();
            byte[] query = ServedStateMachine.forApplication(bounded(request.getQuery()));
            Identity caller = Callers.current();
            return requests.query(query, request.getSerializable()).thenApply(result -> {
                // The state that has answered may be newer than the one that has admitted the call.
                requireRole(caller);
                if (!room.take(result.length)) {
                    throw Certainty.notExecuted(EtcdErrors.TOO_MANY);
                }
                return QueryResponse.newBuilder()
                        .setHeader(header())
                        .setResult(UnsafeByteOperations.unsafeWrap(result))
                        .build();
            });
        });
    }

    private <R> void serve(StreamObserver<R> client, Supplier<CompletableFuture<R>> call) {
        CallResults.give(client, () -> {
            requireRole(Callers.current());
            if (!store.hasApplication()) {
                throw Certainty.notExecuted(EtcdErrors.NO_STATE_MACHINE);
            }
            return call.get();
        });
    }

    private void requireRole(Identity caller) {
        Callers.require(store.view().auth(), caller, user -> user.roles().contains(ROLE));
    }

    private <Q extends Message, R extends Message> CompletableFuture<R> propose(
            MethodDescriptor<Q, R> method, Q request, SessionCommand command, Function<SessionReply, R> response) {
        byte[] bytes = ServedStateMachine.forApplication(command.encode());
        Identity caller = Callers.current();
        return requests.carryOut(new Mutation<>(
                method,
                request,
                () -> {
                    requireRole(caller);
                    return store.hasApplicationState()
                            ? requests.propose(bytes)
                            : gate.proposeFirstForApplication(bytes);
                },
                result -> response.apply(SessionReply.decode(result)),
                CallMarks.isForwarded()));
    }

    private ResponseHeader header() {
        return headers.at(store.view().revision());
    }

    private static byte[] bounded(ByteString bytes) {
        if (bytes.size() > StateMachineClient.REQUEST_BYTES_MAX) {
            throw Certainty.notExecuted(EtcdErrors.TOO_LARGE);
        }
        return bytes.toByteArray();
    }

    private static SessionCommand valid(Supplier<SessionCommand> command) {
        try {
            return command.get();
        } catch (IllegalArgumentException e) {
            throw Certainty.notExecuted(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
        }
    }
}
