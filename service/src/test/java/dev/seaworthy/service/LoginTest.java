package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.client.Login;
import dev.seaworthy.etcd.AuthenticateRequest;
import dev.seaworthy.etcd.AuthenticateResponse;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How often a client logs in. The server gives every answer itself, when the test wants it. */
@Timeout(30)
class LoginTest {
    private final AtomicInteger logins = new AtomicInteger();
    private final CompletableFuture<Void> admitting = new CompletableFuture<>();
    private final CompletableFuture<Void> lateArrived = new CompletableFuture<>();
    private final CompletableFuture<Void> lateRefused = new CompletableFuture<>();

    private Relay server() throws IOException {
        return new Relay(HostPort.anyLoopback(), (request, nobody) -> {
            if (request instanceof AuthenticateRequest) {
                String token = "token-" + logins.incrementAndGet();
                admitting.get();
                return AuthenticateResponse.newBuilder().setToken(token).build();
            }
            String key = ((PutRequest) request).getKey().toStringUtf8();
            if (key.equals("late")) {
                lateArrived.complete(null);
                lateRefused.get();
            }
            if (!key.equals("welcome")) {
                throw Login.INVALID_TOKEN.asRuntimeException();
            }
            return PutResponse.getDefaultInstance();
        });
    }

    private static KvClient client(Relay server) throws IOException {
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
    void callsAtTheSameTimeShareOneLogin() throws Exception {
        try (Relay server = server();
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
        try (Relay server = server();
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
}
