package dev.seaworthy.torture.workload;

import com.google.protobuf.Message;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthenticateRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * One user's connections to all nodes. Each call goes to a random node, also if that is down or cut off. Thread-safe.
 *
 * <p>Streams use gRPC directly: a client library would hide repeated events and lost renewals from the oracles.
 */
final class Connections implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final List<KvClient> clients = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final Optional<Credentials> user;
    /** The token for streams; null until the first one is opened. */
    private volatile String token;

    Connections(List<HostPort> nodes, Optional<Credentials> user) throws IOException {
        this.user = user;
        for (HostPort node : nodes) {
            clients.add(new KvClient(List.of(node), Optional.empty(), TIMEOUT, user));
            channels.add(Grpc.newChannelBuilder("dns:///" + node, InsecureChannelCredentials.create())
                    .proxyDetector(address -> null)
                    .maxInboundMessageSize(Integer.MAX_VALUE)
                    .directExecutor()
                    .build());
        }
    }

    /** A client of one random node. */
    KvClient any() {
        return clients.get(ThreadLocalRandom.current().nextInt(clients.size()));
    }

    /** Sends a request that changes something to a random node. */
    <Q extends Message, R extends Message> R write(MethodDescriptor<Q, R> method, Q request) {
        return any().callMutating(method, request);
    }

    /** Sends a request that may be repeated to a random node. */
    <Q extends Message, R extends Message> R read(MethodDescriptor<Q, R> method, Q request) {
        return any().callIdempotent(method, request);
    }

    /** Reads keys at a random node. */
    RangeResponse range(RangeRequest request) {
        return read(KVGrpc.getRangeMethod(), request);
    }

    /** One client for each node. */
    List<KvClient> each() {
        return clients;
    }

    /** Opens a stream to a random node. */
    <Q, R> BidiStream<Q, R> open(MethodDescriptor<Q, R> method) {
        Metadata headers = new Metadata();
        user.ifPresent(credentials -> headers.put(TOKEN, token(credentials)));
        int node = ThreadLocalRandom.current().nextInt(channels.size());
        ManagedChannel channel = channels.get(node);
        channel.resetConnectBackoff();
        return new BidiStream<>(
                node + 1,
                ClientCalls.blockingBidiStreamingCall(
                        ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                        method,
                        CallOptions.DEFAULT));
    }

    private String token(Credentials credentials) {
        if (token == null) {
            AuthenticateRequest login = AuthenticateRequest.newBuilder()
                    .setName(credentials.user())
                    .setPassword(credentials.password())
                    .build();
            token = read(AuthGrpc.getAuthenticateMethod(), login).getToken();
        }
        return token;
    }

    @Override
    public void close() {
        clients.forEach(KvClient::close);
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
