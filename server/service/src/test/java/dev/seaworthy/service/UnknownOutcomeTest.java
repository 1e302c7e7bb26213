package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.net.ConnectionLimit;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the distinction between requests that were certainly not executed and those with an unknown outcome, with
 * servers that are missing, disappear, or refuse.
 */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("e2e")
class UnknownOutcomeTest {
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

    private final AtomicInteger calls = new AtomicInteger();
    private final ServerThreads threads = new ServerThreads(1);
    private Server server;

    @AfterEach
    void stop() {
        if (server != null) {
            server.shutdownNow();
        }
        threads.shutdown();
    }

    @Test
    void clientDoesNotRetryARequestThatMayHaveBeenExecuted() throws Exception {
        HostPort goes = server(client -> client.onError(Status.UNAVAILABLE.asException()));
        try (KvClient client = new KvClient(List.of(goes), Optional.empty(), Duration.ofSeconds(5))) {
            KvClientException failure =
                    assertThrows(KvClientException.class, () -> client.callMutating(KVGrpc.getPutMethod(), PUT));
            assertEquals(KvClientException.Kind.UNKNOWN, failure.kind());
            assertEquals(1, calls.get());
        }
    }

    @Test
    void timeoutIsReportedInPlainWords() throws Exception {
        HostPort goes = server(client -> {});
        try (KvClient client = new KvClient(List.of(goes), Optional.empty(), Duration.ofSeconds(1))) {
            KvClientException failure =
                    assertThrows(KvClientException.class, () -> client.callMutating(KVGrpc.getPutMethod(), PUT));
            assertEquals(
                    "it is unknown whether the change was made: no answer in time. Check before you repeat it",
                    failure.getMessage());
        }
    }

    @Test
    void unreachableMembersAreReportedWithTheReasonForEach() throws Exception {
        HostPort nobody = new HostPort("127.0.0.1", 1);
        HostPort closes = server(client -> client.onError(Status.UNAVAILABLE.asException()));
        try (KvClient client = new KvClient(List.of(nobody, closes), Optional.empty(), Duration.ofSeconds(1))) {
            KvClientException failure =
                    assertThrows(KvClientException.class, () -> client.callIdempotent(KVGrpc.getPutMethod(), PUT));
            String told = failure.getMessage();
            assertTrue(told.contains("no member answers at 127.0.0.1:1: Connection refused; at " + closes), told);
            assertTrue(told.contains(closes + ": the connection was closed"), told);
        }
    }

    @Test
    void errorFromAMemberIsNotReportedAsNoAnswer() throws Exception {
        HostPort nobody = new HostPort("127.0.0.1", 1);
        HostPort waits = server(client -> client.onError(ExecutionTracker.notExecuted(EtcdErrors.NO_LEADER)));
        try (KvClient client = new KvClient(List.of(nobody, waits), Optional.empty(), Duration.ofSeconds(1))) {
            KvClientException failure =
                    assertThrows(KvClientException.class, () -> client.callIdempotent(KVGrpc.getPutMethod(), PUT));
            assertEquals(
                    "etcdserver: no leader at " + waits + "; no member answers at 127.0.0.1:1: Connection refused",
                    failure.getMessage());
        }
    }

    @Test
    void etcdctlDoesNotRetryARequestThatMayHaveBeenExecuted() throws Exception {
        HostPort goes = server(client -> client.onError(EtcdErrors.OUTCOME_UNKNOWN.asException()));
        ProcessBuilder etcdctl =
                new ProcessBuilder("etcdctl", "--endpoints", goes.toString(), "--command-timeout=3s", "put", "k", "v");
        etcdctl.environment().put("ETCDCTL_API", "3");
        Process process;
        try {
            process = etcdctl.redirectErrorStream(true).start();
        } catch (IOException e) {
            assumeTrue(false, "etcdctl is not on the PATH: Debian's package etcd-client has it");
            return;
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor() != 0, said);
        assertTrue(said.contains("etcdserver: request timed out"), said);
        assertEquals(1, calls.get(), said);
    }

    @Test
    void clientFailsOverIfAMemberIsDown() throws Exception {
        HostPort there = server(client -> {
            client.onNext(PutResponse.getDefaultInstance());
            client.onCompleted();
        });
        try (KvClient client = new KvClient(List.of(nobody(), there), Optional.empty(), Duration.ofSeconds(10))) {
            assertEquals(PutResponse.getDefaultInstance(), client.callMutating(KVGrpc.getPutMethod(), PUT));
        }
    }

    @Test
    void clientFailsOverIfAMemberHangs() throws Exception {
        HostPort there = server(client -> {
            client.onNext(PutResponse.getDefaultInstance());
            client.onCompleted();
        });
        // The operating system accepts connections on this socket, but it never responds.
        try (ServerSocket hangs = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
            List<HostPort> endpoints = List.of(new HostPort("127.0.0.1", hangs.getLocalPort()), there);
            try (KvClient client = new KvClient(endpoints, Optional.empty(), Duration.ofSeconds(10))) {
                assertEquals(PutResponse.getDefaultInstance(), client.callMutating(KVGrpc.getPutMethod(), PUT));
                assertEquals(1, calls.get());
            }
            try (KvClient client = new KvClient(endpoints, Optional.empty(), Duration.ofSeconds(10))) {
                client.read(KVGrpc.getPutMethod(), PUT, piece -> {});
                assertEquals(2, calls.get());
            }
        }
    }

    /** An address on which nothing listens. */
    private static HostPort nobody() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new HostPort("127.0.0.1", socket.getLocalPort());
        }
    }

    private HostPort server(Consumer<StreamObserver<PutResponse>> answer) throws IOException {
        server = GrpcEndpoints.listen(
                        new HostPort("127.0.0.1", 0),
                        Optional.empty(),
                        false,
                        threads.clients(),
                        ConnectionLimit.of(100, new Meters()),
                        Servers.noHttp())
                .addService(new KVGrpc.KVImplBase() {
                    @Override
                    public void put(PutRequest request, StreamObserver<PutResponse> client) {
                        calls.incrementAndGet();
                        answer.accept(client);
                    }
                })
                .build()
                .start();
        InetSocketAddress address =
                (InetSocketAddress) server.getListenSockets().get(0);
        return new HostPort("127.0.0.1", address.getPort());
    }
}
