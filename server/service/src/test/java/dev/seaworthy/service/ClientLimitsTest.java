package dev.seaworthy.service;

import static dev.seaworthy.service.JetcdTest.bytes;
import static dev.seaworthy.service.JetcdTest.got;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.node.transport.HostPort;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The limits on connections and streams, as jetcd meets them: it opens a stream for each watcher. */
@Tag("e2e")
@Timeout(120)
class ClientLimitsTest {
    private static final String CREATED = "created";

    @TempDir
    Path home;

    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

    private Servers start(ClientLimits limits) throws IOException {
        Servers servers = new Servers(home, 1, Duration.ofSeconds(20), Optional.empty(), false, null, 0);
        servers.start(1, it -> it.clientLimits = limits, null);
        return servers;
    }

    private static Client connect(Servers servers) {
        return Client.builder().endpoints("http://" + servers.address(1)).build();
    }

    private Watch.Watcher watch(Client client) {
        return client.getWatchClient()
                .watch(
                        bytes("watched"),
                        WatchOption.builder().withCreateNotify(true).build(),
                        response -> answers.add(CREATED),
                        failure -> answers.add(failure.getMessage()));
    }

    @Test
    void oneConnectionCarriesMoreThanAThousandWatchersAndOtherCalls() throws Exception {
        try (Servers servers = start(ClientLimits.DEFAULT);
                Client client = connect(servers)) {
            for (int i = 0; i < 1_100; i++) {
                watch(client);
                assertEquals(CREATED, answers.take());
            }

            assertTrue(got(client.getKVClient().put(bytes("k"), bytes("v")))
                            .getHeader()
                            .getRevision()
                    > 1);
        }
    }

    @Test
    void watcherBeyondTheLimitLearnsOfItAndIsServedWhenAnotherEnds() throws Exception {
        try (Servers servers = start(ClientLimits.DEFAULT.withMaxWatchStreams(1));
                Client second = connect(servers)) {
            try (Client first = connect(servers)) {
                watch(first);
                assertEquals(CREATED, answers.take());

                watch(second);

                String refusal = answers.take();
                assertTrue(refusal.contains("limit of 1 watch streams: raise max-watch-streams"), refusal);
                assertTrue(Servers.metric(servers.server(1), "seaworthy_refused_watch_streams") >= 1);
                got(second.getKVClient().put(bytes("k"), bytes("v")));
            }
            while (!answers.take().equals(CREATED)) {
                // It retries until the member has noticed that the first client is gone.
            }
        }
    }

    @Test
    void connectionBeyondTheLimitIsCounted() throws Exception {
        try (Servers servers = start(ClientLimits.DEFAULT.withMaxConnections(1));
                Client client = connect(servers)) {
            got(client.getKVClient().put(bytes("k"), bytes("v")));
            HostPort address = servers.address(1);

            try (Socket refused = new Socket(address.host(), address.port())) {
                assertEquals(-1, refused.getInputStream().read());
            }

            assertEquals(1, Servers.metric(servers.server(1), "seaworthy_refused_connections"));
            assertEquals(1, Servers.metric(servers.server(1), "seaworthy_client_connections"));
            assertEquals(1, Servers.metric(servers.server(1), "seaworthy_client_connections_max"));
        }
    }

    @Test
    void streamThatDoesNotReadIsResetWhenAnotherNeedsItsMemory() throws Exception {
        try (Servers servers = start(ClientLimits.DEFAULT.withMaxWatchBufferBytes(1));
                Client client = connect(servers)) {
            // Beyond the window of HTTP/2.
            for (int i = 0; i < 4; i++) {
                got(client.getKVClient().put(bytes("large"), ByteSequence.from(new byte[1 << 20])));
            }
            HostPort address = servers.address(1);
            ManagedChannel channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                    .usePlaintext()
                    .flowControlWindow(65_535)
                    .build();
            try {
                CompletableFuture<Status> closed = new CompletableFuture<>();
                ClientCall<WatchRequest, WatchResponse> stalled = watchWithoutReading(channel, closed);
                while (Servers.metric(servers.server(1), "seaworthy_watch_buffer_bytes") == 0) {
                    Thread.onSpinWait();
                }
                watch(client);
                assertEquals(CREATED, answers.take());

                got(client.getKVClient().put(bytes("watched"), bytes("v")));

                assertEquals(CREATED, answers.take(), "the event");
                assertEquals(1, Servers.metric(servers.server(1), "seaworthy_aborted_watch_streams"));
                stalled.request(Integer.MAX_VALUE);
                assertEquals(Status.Code.INTERNAL, closed.get().getCode(), "after which etcd's clients resume");
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static ClientCall<WatchRequest, WatchResponse> watchWithoutReading(
            ManagedChannel channel, CompletableFuture<Status> closed) {
        ClientCall<WatchRequest, WatchResponse> call = channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        closed.complete(status);
                    }
                },
                new Metadata());
        call.sendMessage(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("large"))
                        .setStartRevision(1))
                .build());
        return call;
    }
}
