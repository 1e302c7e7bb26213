package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.client.LoginInterceptor;
import dev.seaworthy.etcd.AuthenticateRequest;
import dev.seaworthy.etcd.AuthenticateResponse;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.remote.KvClient;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How often a client logs in. The server gives every answer itself, when the test wants it. */
@Timeout(30)
class LoginTest {
    private final AtomicInteger logins = new AtomicInteger();
    private final CompletableFuture<Void> loginArrived = new CompletableFuture<>();
    private final CompletableFuture<Void> admitting = new CompletableFuture<>();
    private final CompletableFuture<Void> lateArrived = new CompletableFuture<>();
    private final CompletableFuture<Void> lateRefused = new CompletableFuture<>();

    private InterceptingProxy server() throws IOException {
        return new InterceptingProxy(HostPort.anyLoopback(), (request, nobody) -> {
            if (request instanceof AuthenticateRequest) {
                String token = "token-" + logins.incrementAndGet();
                loginArrived.complete(null);
                admitting.get();
                return AuthenticateResponse.newBuilder().setToken(token).build();
            }
            String key = ((PutRequest) request).getKey().toStringUtf8();
            if (key.equals("late")) {
                lateArrived.complete(null);
                lateRefused.get();
            }
            if (key.equals("jwt")) {
                if (logins.get() == 1) {
                    throw Status.INVALID_ARGUMENT
                            .withDescription("etcdserver: revision of auth store is old")
                            .asRuntimeException();
                }
            } else if (!key.equals("welcome")) {
                throw LoginInterceptor.INVALID_TOKEN.asRuntimeException();
            }
            return PutResponse.getDefaultInstance();
        });
    }

    private static KvClient client(InterceptingProxy server) throws IOException {
        return new KvClient(
                List.of(server.address()),
                Optional.empty(),
                Duration.ofSeconds(20),
                Optional.of(new Credentials("ann", "pw")));
    }

    private static CompletableFuture<PutResponse> put(KvClient client, String key) {
        return client.send(
                KVGrpc.getPutMethod(),
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
    }

    @Test
    void aJwtFromBeforeAChangeOfRolesIsReplaced() throws Exception {
        admitting.complete(null);
        try (InterceptingProxy server = server();
                KvClient client = client(server)) {
            client.callMutating(
                    KVGrpc.getPutMethod(),
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("jwt"))
                            .build());
            assertEquals(2, logins.get());
        }
    }

    @Test
    void callsAtTheSameTimeShareOneLogin() throws Exception {
        try (InterceptingProxy server = server();
                KvClient client = client(server)) {
            var answers =
                    Stream.generate(() -> put(client, "welcome")).limit(20).toList();
            admitting.complete(null);
            answers.forEach(CompletableFuture::join);
            assertEquals(1, logins.get());
        }
    }

    @Test
    void aLateRefusalOfTheOldTokenLeavesTheNewOne() throws Exception {
        admitting.complete(null);
        try (InterceptingProxy server = server();
                KvClient client = client(server)) {
            CompletableFuture<PutResponse> late = put(client, "late");
            lateArrived.get();
            assertThrows(ExecutionException.class, put(client, "early")::get);
            put(client, "welcome").get();
            lateRefused.complete(null);
            assertThrows(ExecutionException.class, late::get);
            put(client, "welcome").get();
            assertEquals(2, logins.get());
        }
    }

    @Test
    void aCallThatFindsNoTokenJustBeforeALoginEndsUsesThatLogin() throws Exception {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("welcome"))
                .build();
        try (InterceptingProxy server = server()) {
            ManagedChannel channel = GrpcEndpoints.connect(server.address(), Optional.empty());
            try {
                Interrupting member = new Interrupting(channel);
                var kv = KVGrpc.newFutureStub(member)
                        .withInterceptors(new LoginInterceptor(new Credentials("ann", "pw")));
                var first = kv.put(put);
                loginArrived.get();
                CompletableFuture<Void> firstEnded = new CompletableFuture<>();
                first.addListener(() -> firstEnded.complete(null), Runnable::run);
                member.atNextLookUp.set(() -> {
                    admitting.complete(null);
                    firstEnded.join();
                });
                kv.put(put).get();
                first.get();
                assertEquals(1, logins.get());
            } finally {
                channel.shutdownNow();
            }
        }
    }

    /**
     * Lets something happen after a call has found no token, and before it finds the member's login under way: that is
     * when it asks for the hash code of the channel.
     */
    private static final class Interrupting extends Channel {
        private final AtomicReference<Runnable> atNextLookUp = new AtomicReference<>(() -> {});
        private final Channel real;

        Interrupting(Channel real) {
            this.real = real;
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return real.newCall(method, options);
        }

        @Override
        public String authority() {
            return real.authority();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Interrupting that && real.equals(that.real);
        }

        @Override
        public int hashCode() {
            atNextLookUp.getAndSet(() -> {}).run();
            return real.hashCode();
        }
    }
}
