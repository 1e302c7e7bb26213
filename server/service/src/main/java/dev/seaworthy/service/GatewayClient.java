package dev.seaworthy.service;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.InProcessClient;
import dev.seaworthy.client.MemberChannel;
import dev.seaworthy.client.UnaryCall;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.etcd.machine.QueryRequest;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.service.application.JsonCaller;
import dev.seaworthy.service.call.CallInterceptor;
import dev.seaworthy.service.http.ServiceGateway;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The client with which a member makes the calls of its typed service that arrive over HTTP. Thread-safe. */
final class GatewayClient implements AutoCloseable {
    private static final QueryRequest WHO_CALLS = QueryRequest.newBuilder()
            .setQuery(ByteString.copyFromUtf8(JsonCaller.WHO_CALLS))
            .build();

    private final ManagedChannel channel;
    private final InProcessClient client;

    /** @param channel to the member itself; this closes it */
    GatewayClient(long nodeId, ManagedChannel channel, Duration timeout) {
        this.channel = channel;
        client = new InProcessClient(new MemberChannel("node " + nodeId, channel), timeout);
    }

    ServiceGateway.Backend backend() {
        return new ServiceGateway.Backend(this::authenticate, group -> group.isEmpty() ? client.stateMachine() : null);
    }

    /** A linearizable query with the client's own credentials, so that the core checks its token and its roles. */
    private CompletableFuture<Principal> authenticate(Attributes connection, Metadata headers) {
        Channel ofClient = ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(CallInterceptor.forClient(connection, headers)));
        return UnaryCall.send(ofClient, StateMachineGrpc.getQueryMethod(), CallOptions.DEFAULT, WHO_CALLS)
                .thenApply(it -> JsonCaller.principalOf(it.getResult().toByteArray()));
    }

    @Override
    public void close() {
        client.close("the server was closed");
    }
}
