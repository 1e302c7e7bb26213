package dev.seaworthy.service;

import static dev.seaworthy.service.JetcdTest.bytes;
import static dev.seaworthy.service.JetcdTest.got;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthUserChangePasswordRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvWatch;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watches that a member cannot open at first. jetcd takes many refusals as final, as does the Go client. */
@Timeout(60)
@SuppressWarnings("try") // a watch works by being open
@Tag("e2e")
class WatchRetryTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    @TempDir
    Path home;

    private final BlockingQueue<String> values = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> failures = new LinkedBlockingQueue<>();

    @Test
    void watchSurvivesAMemberThatRestartsAlone() throws Exception {
        try (Servers servers = new Servers(home, 2, Duration.ofSeconds(3));
                Client client = Client.builder()
                        .endpoints("http://" + servers.address(1))
                        .build()) {
            servers.awaitLeader();
            try (Watch.Watcher watcher = watch(client)) {
                putUntilAnswered(servers, "before");
                await("before");
                servers.stop(2);
                servers.stop(1);
                servers.start(1);
                while (!failures.take().matches(".*(no leader|request timed out)")) {
                    // The stop is reported, too.
                }
                servers.start(2);
                putUntilAnswered(servers, "after");
                await("after");
            }
        }
    }

    @Test
    void watchesLogInAgainWhenTheirTokensHaveEnded() throws Exception {
        BlockingQueue<String> own = new LinkedBlockingQueue<>();
        try (Servers servers = new Servers(home, 1, Duration.ofSeconds(20))) {
            CaughtUpTest.enableUsers(servers.channel(servers.awaitLeader()));
            try (Client client = Client.builder()
                            .endpoints("http://" + servers.address(1))
                            .user(bytes("root"))
                            .password(bytes("pw"))
                            .build();
                    KvClient ours = new KvClient(
                            List.of(servers.address(1)),
                            Optional.empty(),
                            Duration.ofSeconds(20),
                            Optional.of(new Credentials("root", "pw")))) {
                got(client.getKVClient().get(bytes("k")));
                ours.callMutating(KVGrpc.getPutMethod(), put("before"));
                endTokens(servers);
                WatchCreateRequest fromStart = WatchCreateRequest.newBuilder()
                        .setKey(KEY)
                        .setStartRevision(1)
                        .build();
                try (Watch.Watcher watcher = watch(client);
                        KvWatch watch = ours.watch(
                                fromStart,
                                news -> own.add(
                                        news.getEvents(0).getKv().getValue().toStringUtf8()))) {
                    await("before");
                    assertEquals("before", own.take());
                }
            }
        }
    }

    @Test
    void aStreamThatTakesNoMoreRequestsEndsWithItsLastWatch() throws Exception {
        try (Servers servers = new Servers(home, 1, Duration.ofSeconds(20))) {
            CaughtUpTest.enableUsers(servers.channel(servers.awaitLeader()));
            Channel root = servers.as("root", 1);
            // One request, as over HTTP.
            Iterator<WatchResponse> responses = ClientCalls.blockingServerStreamingCall(
                    root,
                    WatchGrpc.getWatchMethod(),
                    CallOptions.DEFAULT,
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                            .build());
            assertFalse(responses.next().getCanceled());
            endTokens(servers);
            assertTrue(responses.next().getCanceled());
            assertFalse(responses.hasNext());
            // As in etcd, listing the members takes a valid token, too.
            assertEquals("etcdserver: invalid auth token", AnyMethod.outcome(root, "Cluster/MemberList", ""));
        }
    }

    private static void endTokens(Servers servers) {
        AuthGrpc.newBlockingStub(servers.as("root", 1))
                .userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                        .setName("root")
                        .setPassword("pw")
                        .build());
    }

    private Watch.Watcher watch(Client client) {
        return client.getWatchClient()
                .watch(
                        bytes("k"),
                        WatchOption.builder().withRevision(1).build(),
                        news -> news.getEvents()
                                .forEach(it ->
                                        values.add(it.getKeyValue().getValue().toString())),
                        failure -> failures.add(String.valueOf(failure.getMessage())));
    }

    private void await(String value) throws InterruptedException {
        while (!values.take().equals(value)) {
            // A put may have been repeated.
        }
    }

    private static void putUntilAnswered(Servers servers, String value) throws IOException {
        try (KvClient client = new KvClient(servers.addresses(), Optional.empty(), Duration.ofSeconds(30))) {
            client.callIdempotent(KVGrpc.getPutMethod(), put(value));
        }
    }

    private static PutRequest put(String value) {
        return PutRequest.newBuilder()
                .setKey(KEY)
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }
}
