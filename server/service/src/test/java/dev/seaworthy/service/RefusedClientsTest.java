package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.grpc.MalformedRequestHandler;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.net.ClientTls;
import dev.seaworthy.service.net.ConnectionLimit;
import dev.seaworthy.service.net.FileDescriptors;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.net.TlsRestrictions;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.ops.RefusedConnections;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Codec;
import io.grpc.CompressorRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what is reported to operators about refused clients, and the errors that these clients get. */
@Timeout(120)
@Tag("e2e")
class RefusedClientsTest {
    private static final String HERE = "dns:localhost,ip:127.0.0.1";
    /** A TLS client hello that is never completed. */
    private static final byte[] HALF_A_HELLO = {22, 3, 1, 2, 0, 1, 0, 1, -4, 3, 3};

    @TempDir
    static Path home;

    private static TlsFiles ours;
    private static TlsFiles expired;
    private static TlsFiles theirs;
    private static Servers servers;

    private final List<ManagedChannel> channels = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        Certificates authority = new Certificates(home.resolve("ours"));
        ours = authority.certificate("ours", HERE, "-1H");
        expired = authority.certificate("expired", HERE, "-9d");
        theirs = new Certificates(home.resolve("theirs")).certificate("theirs", HERE, "-1H");
        servers = new Servers(home, 1, Servers.DEFAULT_TIMEOUT, Optional.of(ours));
        servers.awaitLeader();
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @AfterEach
    void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    private ManagedChannel opened(ManagedChannel channel) {
        channels.add(channel);
        return channel;
    }

    private static Status statusOf(ManagedChannel channel) {
        try {
            HealthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(20, TimeUnit.SECONDS)
                    .check(HealthCheckRequest.getDefaultInstance());
            return Status.OK;
        } catch (StatusRuntimeException failure) {
            return failure.getStatus();
        }
    }

    private static ManagedChannel withoutCertificate(HostPort address) throws IOException {
        return NettyChannelBuilder.forAddress(address.host(), address.port())
                .sslContext(GrpcSslContexts.forClient()
                        .trustManager(ours.authorities().toFile())
                        .build())
                .build();
    }

    @Test
    void refusedConnectionsAreLoggedWithAddressAndReasonAndCounted() throws Exception {
        HostPort clients = servers.address(1);
        HostPort metrics = servers.opsAddress(1);
        TlsFiles forged = TlsFiles.of(theirs.certificate(), theirs.key(), ours.authorities());
        TlsFiles suspicious = TlsFiles.of(ours.certificate(), ours.key(), theirs.authorities());
        try (LogCapture said = new LogCapture(RefusedConnections.class)) {
            for (HostPort address : List.of(clients, metrics)) {
                String port = " at the port for " + (address.equals(clients) ? "clients: " : "metrics: ");
                assertRefused(withoutCertificate(address));
                said.await(port + "it shows no certificate");
                assertRefused(GrpcEndpoints.connect(address, Optional.empty()));
                said.await(port + "it speaks plaintext");
                assertRefused(GrpcEndpoints.connect(address, Optional.of(expired)));
                said.await(port + "its certificate is not valid now");
                assertRefused(GrpcEndpoints.connect(address, Optional.of(forged)));
                said.await(port + "its certificate is not signed by one of the authorities");
                assertRefused(GrpcEndpoints.connect(address, Optional.of(suspicious)));
                said.await(port + "it does not accept this node's certificate");
                said.await("refused /127.0.0.1:");
            }
        }
        String page = GrpcEndpointsTest.get(URI.create("https://" + metrics + "/metrics"), ours)
                .body();
        for (String port : List.of("clients", "metrics")) {
            for (String reason : List.of("plaintext", "no_certificate", "invalid_certificate", "refused_by_client")) {
                String line = "seaworthy_refused_connections_total{port=\"" + port + "\",reason=\"" + reason + "\"} ";
                assertTrue(page.contains(line), () -> line + " in\n" + page);
            }
        }
    }

    private void assertRefused(ManagedChannel channel) {
        assertEquals(Status.Code.UNAVAILABLE, statusOf(opened(channel)).getCode());
    }

    @Test
    void connectionsWithoutACertificateAreEvictedForAClientWithOne() throws Exception {
        ServerThreads threads = new ServerThreads(1);
        RefusedConnections refused = new Meters().refusedConnections();
        Server server = GrpcEndpoints.listen(
                        HostPort.anyLoopback(),
                        Optional.of(ClientTls.load(
                                ours, 1, ClientCertificates.REQUIRED, TlsRestrictions.NONE, threads.files())),
                        false,
                        threads.clients(),
                        new ConnectionLimit(8, FileDescriptors.OF_PROCESS, refused),
                        Servers.noHttp())
                // No connection may be closed for another reason, however slow the test is.
                .handshakeTimeout(10, TimeUnit.MINUTES)
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
        List<Socket> strangers = new ArrayList<>();
        try {
            HostPort address = new HostPort("127.0.0.1", server.getPort());
            ManagedChannel before = opened(GrpcEndpoints.connect(address, Optional.of(ours)));
            assertEquals(Status.OK, statusOf(before));
            for (int i = 0; i < 100; i++) {
                Socket stranger = new Socket(address.host(), address.port());
                strangers.add(stranger);
                if (i % 2 == 0) {
                    stranger.getOutputStream().write(HALF_A_HELLO);
                }
            }
            assertRefused(withoutCertificate(address));
            assertEquals(Status.OK, statusOf(opened(GrpcEndpoints.connect(address, Optional.of(ours)))));
            assertEquals(Status.OK, statusOf(before));
        } finally {
            for (Socket stranger : strangers) {
                stranger.close();
            }
            server.shutdownNow();
            threads.shutdown();
        }
    }

    @Test
    void aRequestThatCannotBeDecodedIsCertainlyNotExecutedAndLoggedOnce() throws Exception {
        ManagedChannel channel = opened(GrpcEndpoints.connect(servers.address(1), Optional.of(ours)));
        Logger library = Logger.getLogger("io.grpc");
        Outbursts outbursts = new Outbursts();
        library.addHandler(outbursts);
        try (LogCapture said = new LogCapture(MalformedRequestHandler.class)) {
            for (int i = 0; i < 20; i++) {
                assertUnreadable(() -> ClientCalls.blockingUnaryCall(
                        channel, anything("etcdserverpb.KV/Put"), CallOptions.DEFAULT, new byte[] {-1, -1}));
            }
            assertUnreadable(() -> ClientCalls.blockingServerStreamingCall(
                            channel, anything("etcdserverpb.Maintenance/Snapshot"), CallOptions.DEFAULT, new byte[] {-1
                            })
                    .next());
            assertUnreadable(() -> KVGrpc.newBlockingStub(channel).txn(nested(90)));
            said.await(" for etcdserverpb.KV/Txn that cannot be decoded");
            assertEquals(3, said.count(), "one for each method");
            assertEquals(List.of(), outbursts.messages);
        } finally {
            library.removeHandler(outbursts);
        }
    }

    @Test
    void aCallWithoutARequestIsCertainlyNotExecuted() throws Exception {
        ManagedChannel channel = opened(GrpcEndpoints.connect(servers.address(1), Optional.of(ours)));
        CompletableFuture<Status> answer = new CompletableFuture<>();
        ClientCall<byte[], byte[]> call = channel.newCall(anything("etcdserverpb.KV/Compact"), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        answer.complete(status);
                    }
                },
                new Metadata());
        call.halfClose();
        assertEquals(Status.Code.INVALID_ARGUMENT, answer.get().getCode());
    }

    @Test
    void aMessageThatCannotBeDecompressedEndsItsCallOnly() throws Exception {
        CompressorRegistry broken = CompressorRegistry.newEmptyInstance();
        broken.register(new NotCompressing());
        ManagedChannel channel = opened(NettyChannelBuilder.forAddress(
                        servers.address(1).host(), servers.address(1).port())
                .sslContext(ClientTls.client(ours))
                .compressorRegistry(broken)
                .build());
        assertUnreadable(() -> KVGrpc.newBlockingStub(channel)
                .withCompression("gzip")
                .put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key"))
                        .build()));
        assertEquals(Status.OK, statusOf(channel));
    }

    private static void assertUnreadable(org.junit.jupiter.api.function.Executable call) {
        StatusRuntimeException refused = assertThrows(StatusRuntimeException.class, call);
        assertEquals(Status.Code.INVALID_ARGUMENT, refused.getStatus().getCode(), refused::toString);
        assertTrue(refused.getTrailers().containsKey(ExecutionTracker.NOT_EXECUTED));
    }

    private static TxnRequest nested(int levels) {
        TxnRequest inner = TxnRequest.getDefaultInstance();
        for (int i = 1; i < levels; i++) {
            inner = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(inner))
                    .build();
        }
        return inner;
    }

    /** What the library logs as severe. */
    private static final class Outbursts extends Handler {
        private final List<String> messages = new CopyOnWriteArrayList<>();

        @Override
        public void publish(LogRecord record) {
            if (record.getLevel().intValue() >= Level.SEVERE.intValue()) {
                messages.add(record.getMessage());
            }
        }

        @Override
        public void flush() {
            // Nothing is held back.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }

    /** Calls itself gzip. */
    private static final class NotCompressing implements io.grpc.Compressor {
        @Override
        public String getMessageEncoding() {
            return new Codec.Gzip().getMessageEncoding();
        }

        @Override
        public OutputStream compress(OutputStream to) {
            return to;
        }
    }

    private static MethodDescriptor<byte[], byte[]> anything(String method) {
        return MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(
                        method.endsWith("Snapshot")
                                ? MethodDescriptor.MethodType.SERVER_STREAMING
                                : MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(method)
                .setRequestMarshaller(new Bytes())
                .setResponseMarshaller(new Bytes())
                .build();
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
