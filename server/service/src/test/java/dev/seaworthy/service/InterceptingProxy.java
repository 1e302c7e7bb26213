package dev.seaworthy.service;

import com.google.protobuf.Message;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Stands before a member, and passes calls on when a test lets it. Headers and streams are not passed on. */
final class InterceptingProxy implements AutoCloseable {
    /** What happens to each request, on a thread that may wait. */
    interface Passage {
        Message answer(Message request, Supplier<Message> member) throws Exception;
    }

    private final KvClient member;
    private final Passage passage;
    private final Server server;

    InterceptingProxy(HostPort to, Passage passage) throws IOException {
        this.passage = passage;
        member = new KvClient(List.of(to), Optional.empty(), Duration.ofSeconds(20));
        NettyServerBuilder building =
                NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        for (var service : List.of(
                KVGrpc.getServiceDescriptor(), LeaseGrpc.getServiceDescriptor(), AuthGrpc.getServiceDescriptor())) {
            ServerServiceDefinition.Builder methods = ServerServiceDefinition.builder(service);
            service.getMethods().forEach(method -> add(methods, method));
            building.addService(methods.build());
        }
        server = building.build().start();
    }

    @SuppressWarnings("unchecked") // All requests and answers are messages.
    private void add(ServerServiceDefinition.Builder methods, MethodDescriptor<?, ?> any) {
        var method = (MethodDescriptor<Message, Message>) any;
        methods.addMethod(method, ServerCalls.asyncUnaryCall((request, client) -> {
            try {
                client.onNext(passage.answer(
                        request, () -> member.send(method, request).join()));
                client.onCompleted();
            } catch (Exception e) {
                client.onError(e);
            }
        }));
    }

    HostPort address() {
        return new HostPort("127.0.0.1", server.getPort());
    }

    @Override
    public void close() {
        server.shutdownNow();
        member.close();
    }
}
