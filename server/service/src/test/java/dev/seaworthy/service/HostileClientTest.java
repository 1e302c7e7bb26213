package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.call.ResponseLimits;
import dev.seaworthy.service.net.ConnectionLimit;
import dev.seaworthy.service.net.FileDescriptors;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.netty.util.internal.PlatformDependent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests hostile and broken clients, and that others are still served. */
@Timeout(120)
@Tag("e2e")
class HostileClientTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final RangeRequest GET =
            RangeRequest.newBuilder().setKey(KEY).build();
    private static final int MEGABYTE = 1_000_000;
    /** Far longer than any handshake timeout. A read that takes longer fails; an interrupt would not end it. */
    private static final int HUNG_UP_MILLIS = 30_000;

    private static final int HTTP_HEAD_BYTES = 9;
    private static final int HTTP_PING = 6;

    @TempDir
    Path home;

    private final List<Socket> sockets = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        channels.forEach(ManagedChannel::shutdownNow);
    }

    private Servers alone(Optional<TlsFiles> tls) throws Exception {
        return alone(tls, Duration.ofSeconds(20));
    }

    private Servers alone(Optional<TlsFiles> tls, Duration requestTimeout) throws Exception {
        Servers servers = new Servers(home.resolve("c"), 1, requestTimeout, tls);
        servers.awaitLeader();
        return servers;
    }

    private static PutRequest put(int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(KEY)
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
    }

    private Socket say(HostPort address, byte[] bytes) throws IOException {
        Socket socket = new Socket(address.host(), address.port());
        sockets.add(socket);
        socket.getOutputStream().write(bytes);
        return socket;
    }

    private ManagedChannel channel(HostPort address) throws IOException {
        ManagedChannel channel = GrpcEndpoints.connect(address, Optional.empty());
        channels.add(channel);
        return channel;
    }

    private static void assertHungUpOn(Socket socket) throws IOException {
        int read = readToTheEnd(socket).length;
        assertTrue(read < 1_000, "a few frames of farewell at most, not " + read + " bytes");
    }

    /** Reads until the other side closes the connection. */
    private static byte[] readToTheEnd(Socket socket) throws IOException {
        socket.setSoTimeout(HUNG_UP_MILLIS);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] some = new byte[1_000];
        try {
            for (int count = 0; count >= 0; count = socket.getInputStream().read(some)) {
                all.write(some, 0, count);
            }
        } catch (SocketException reset) {
            assertTrue(reset.getMessage().contains("reset"), reset::toString);
        }
        return all.toByteArray();
    }

    /** Whether these HTTP/2 frames include a ping. */
    private static boolean hasPing(byte[] frames) {
        ByteBuffer rest = ByteBuffer.wrap(frames);
        while (rest.remaining() >= HTTP_HEAD_BYTES) {
            int lengthAndType = rest.getInt(rest.position());
            if ((lengthAndType & 0xff) == HTTP_PING) {
                return true;
            }
            int next = rest.position() + HTTP_HEAD_BYTES + (lengthAndType >>> Byte.SIZE);
            rest.position(Math.min(rest.limit(), next));
        }
        return false;
    }

    @Test
    void garbageClosesTheConnection() throws Exception {
        try (Servers servers = alone(Optional.empty())) {
            byte[] garbage = new byte[100_000];
            new Random(1).nextBytes(garbage);
            byte[] web = "GET / and so on\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
            byte[] preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
            byte[] frames = new byte[preface.length + 5_000];
            new Random(2).nextBytes(frames);
            System.arraycopy(preface, 0, frames, 0, preface.length);
            // A frame with the maximum length that its header can express.
            frames[preface.length] = frames[preface.length + 1] = frames[preface.length + 2] = -1;
            for (byte[] bytes : List.of(garbage, web, frames)) {
                Socket socket =
                        new Socket(servers.address(1).host(), servers.address(1).port());
                sockets.add(socket);
                try {
                    socket.getOutputStream().write(bytes);
                } catch (IOException hungUpAlready) {
                    continue;
                }
                assertHungUpOn(socket);
            }
            assertTrue(servers.kv(1).put(put(1)).hasHeader());
        }
    }

    @Test
    void clientThatDoesNotFinishTheHandshakeIsDisconnected() throws Exception {
        TlsFiles files =
                new Certificates(home.resolve("ours")).certificate("ours", "dns:localhost,ip:127.0.0.1", "-1H");
        try (Servers servers = alone(Optional.of(files))) {
            // The header of a TLS record of 512 bytes, and the beginning of the ClientHello in it.
            byte[] half = {22, 3, 1, 2, 0, 1, 0, 1, -4, 3, 3};
            List<Socket> silent = List.of(
                    say(servers.address(1), half),
                    say(servers.address(1), new byte[0]),
                    say(servers.opsAddress(1), half));
            assertTrue(servers.kv(1).put(put(1)).hasHeader());
            for (Socket socket : silent) {
                assertHungUpOn(socket);
            }
        }
    }

    @Test
    void clientThatDoesNotFinishTheHttpHandshakeIsDisconnected() throws Exception {
        try (Servers servers = alone(Optional.empty())) {
            byte[] half = "PRI * HTTP/2.0\r\n".getBytes(StandardCharsets.US_ASCII);
            byte[] older = "GET /health HTTP/1.1\r\nHost:".getBytes(StandardCharsets.US_ASCII);
            List<Socket> silent = List.of(
                    say(servers.address(1), half),
                    say(servers.address(1), older),
                    say(servers.address(1), new byte[0]));
            assertTrue(servers.kv(1).put(put(1)).hasHeader());
            for (Socket socket : silent) {
                // Clients that answer no pings are disconnected too, but much later.
                assertFalse(hasPing(readToTheEnd(socket)), "it was taken for a client");
            }
        }
    }

    @Test
    void aMessageOverTheLimitIsRefusedAndNothingIsDone() throws Exception {
        try (Servers servers = alone(Optional.empty())) {
            long before = servers.kv(1).put(put(1)).getHeader().getRevision();
            StatusRuntimeException larger = assertThrows(
                    StatusRuntimeException.class, () -> servers.kv(1).put(put(ApiOptions.DEFAULT.maxRequestBytes())));
            assertEquals(
                    EtcdErrors.TOO_LARGE.getDescription(), larger.getStatus().getDescription());
            try (KvClient client =
                    new KvClient(List.of(servers.address(1)), Optional.empty(), Duration.ofSeconds(30))) {
                PutRequest large = put(ApiOptions.DEFAULT.maxRequestBytes());
                KvClientException told =
                        assertThrows(KvClientException.class, () -> client.callMutating(KVGrpc.getPutMethod(), large));
                assertEquals(KvClientException.Kind.REFUSED, told.kind());
                assertEquals(
                        "etcdserver: request is too large: it has " + large.getSerializedSize()
                                + " bytes, more than the member's --max-request-bytes",
                        told.getMessage());
            }
            StatusRuntimeException far = assertThrows(
                    StatusRuntimeException.class, () -> servers.kv(1).put(put(3 * MEGABYTE)));
            assertEquals(Status.Code.RESOURCE_EXHAUSTED, far.getStatus().getCode());
            RangeResponse now = servers.kv(1).range(GET);
            assertEquals(before, now.getHeader().getRevision());
            assertEquals(1, now.getKvs(0).getValue().size());
        }
    }

    @Test
    void unreadResponsesAreBoundedAndOtherClientsAreServed() throws Exception {
        int calls = 100;
        int clients = 6;
        // How long a read waits for memory budget for its response.
        Duration patience = Duration.ofSeconds(2);
        try (Servers servers = alone(Optional.empty(), patience)) {
            assertTrue(servers.kv(1).put(put(MEGABYTE)).hasHeader());
            AtomicInteger refused = new AtomicInteger();
            long most = 0;
            long before = memory();
            for (int i = 0; i < clients; i++) {
                ManagedChannel channel = grudging(servers.address(1));
                for (int call = 0; call < calls; call++) {
                    askAndNotRead(channel, refused);
                }
                assertEquals(Status.Code.RESOURCE_EXHAUSTED, refusalOf(channel, refused));
                most = Math.max(most, servers.answerBytes(1));
                assertTrue(most <= (i + 1) * ResponseLimits.CONNECTION_BYTES_MAX, most + " bytes of " + (i + 1));
                RangeRequest small = GET.toBuilder().setKeysOnly(true).build();
                assertEquals(1, servers.kv(1).range(small).getKvsCount());
                assertTrue(servers.kv(1).put(put(MEGABYTE)).hasHeader());
            }
            assertTrue(most > 0 && most <= ResponseLimits.BYTES_MAX, most + " bytes");
            long grown = memory() - before;
            assertTrue(
                    grown < 2 * ResponseLimits.BYTES_MAX, grown + " bytes more than before, of which unread " + most);
            assertTrue(refused.get() > calls * clients / 2, refused + " refused");
            channels.forEach(ManagedChannel::shutdownNow);
            while (servers.answerBytes(1) > 0) {
                Servers.pause();
            }
            assertEquals(MEGABYTE, servers.kv(1).range(GET).getKvs(0).getValue().size());
        }
    }

    /** The used heap after garbage collection, plus Netty's direct memory. */
    private static long memory() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory() + Math.max(0, PlatformDependent.usedDirectMemory());
    }

    /** A client with a small flow-control window, which receives only as much of a response as it requests. */
    private ManagedChannel grudging(HostPort address) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .flowControlWindow(1_000)
                .build();
        channels.add(channel);
        return channel;
    }

    private static void askAndNotRead(ManagedChannel channel, AtomicInteger refused) {
        ClientCall<RangeRequest, RangeResponse> call = channel.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
                            refused.incrementAndGet();
                        }
                    }
                },
                new Metadata());
        // The call requests no messages, so the response stays unread.
        call.sendMessage(GET);
        call.halfClose();
    }

    /** Reads until a request is refused, on a connection on which other responses stay unread. */
    private static Status.Code refusalOf(ManagedChannel channel, AtomicInteger refused) {
        KVGrpc.KVBlockingStub stub = KVGrpc.newBlockingStub(channel);
        while (true) {
            try {
                assertEquals(
                        1,
                        stub.withDeadlineAfter(30, TimeUnit.SECONDS).range(GET).getKvsCount());
                // The read may have succeeded only because an unread response was missing; add another one.
                askAndNotRead(channel, refused);
            } catch (StatusRuntimeException failure) {
                assertTrue(failure.getTrailers().containsKey(ExecutionTracker.NOT_EXECUTED));
                return failure.getStatus().getCode();
            }
        }
    }

    @Test
    void leaderlessMemberRejectsRequestsBeyondQueueLimit() throws Exception {
        int more = 100;
        try (Servers servers = new Servers(home.resolve("c"), 3, Duration.ofMinutes(10))) {
            long survivor = servers.awaitFollower();
            // A member that has not caught up since its start would hold the writes in its queue of reads instead.
            assertTrue(servers.kv(survivor).put(put(1)).hasHeader());
            for (long node = 1; node <= 3; node++) {
                if (node != survivor) {
                    servers.stop(node);
                }
            }
            servers.awaitNoLeader(survivor);
            AtomicInteger refused = new AtomicInteger();
            Queue<Object> otherwise = new ConcurrentLinkedQueue<>();
            int sent = 0;
            while (sent < CoreLimits.WAITING_MAX + more) {
                ManagedChannel channel = channel(servers.address(survivor));
                for (int i = 0; i < 1_024 && sent < CoreLimits.WAITING_MAX + more; i++) {
                    ClientCalls.asyncUnaryCall(
                            channel.newCall(KVGrpc.getPutMethod(), CallOptions.DEFAULT),
                            put(10),
                            new StreamObserver<>() {
                                @Override
                                public void onNext(dev.seaworthy.etcd.PutResponse response) {
                                    otherwise.add(response);
                                }

                                @Override
                                public void onError(Throwable failure) {
                                    Status status = Status.fromThrowable(failure);
                                    if ("etcdserver: too many requests".equals(status.getDescription())) {
                                        refused.incrementAndGet();
                                    } else {
                                        otherwise.add(status);
                                    }
                                }

                                @Override
                                public void onCompleted() {
                                    // The response has been counted in onNext.
                                }
                            });
                    sent++;
                }
            }
            while (refused.get() < more && otherwise.isEmpty()) {
                Servers.pause();
            }
            assertEquals(List.of(), List.copyOf(otherwise));
            // The update of the member's own record, if still pending, occupies a place like any other request.
            assertTrue(refused.get() <= more + 1, refused + " refused");
            // Disconnected clients free their places.
            channels.forEach(ManagedChannel::shutdownNow);
            servers.start(survivor == 1 ? 2 : 1);
            while (!isServed(servers, survivor)) {
                Servers.pause();
            }
        }
    }

    /** Fails while the leader is overloaded by all the requests that were waiting. */
    private static boolean isServed(Servers servers, long node) {
        try {
            return servers.kv(node).put(put(1)).hasHeader();
        } catch (StatusRuntimeException failure) {
            return false;
        }
    }

    /** Checks with a server that lets in this many connections. */
    private interface Crowd {
        void check(HostPort address) throws Exception;
    }

    private static void withRoomFor(int connectionsMax, FileDescriptors descriptors, Crowd crowd) throws Exception {
        ServerThreads threads = new ServerThreads(1);
        ConnectionLimit limit = new ConnectionLimit(connectionsMax, descriptors, new Meters().refusedConnections());
        Server server = GrpcEndpoints.listen(
                        HostPort.anyLoopback(), Optional.empty(), false, threads.clients(), limit, Servers.noHttp())
                // No connection may be closed for another reason, however slow the test is.
                .handshakeTimeout(10, TimeUnit.MINUTES)
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
        try {
            crowd.check(new HostPort("127.0.0.1", server.getPort()));
        } finally {
            server.shutdownNow();
            threads.shutdown();
        }
    }

    @Test
    void clientsBeyondTheLimitAreRefusedUntilOthersDisconnect() throws Exception {
        AtomicLong open = new AtomicLong();
        withRoomFor(8, FileDescriptors.OF_PROCESS, address -> assertNoMoreThanEightEnter(address, open));
        open.set(12);
        // Of 30 files, a third is reserved.
        FileDescriptors few = new FileDescriptors(30, open::get);
        withRoomFor(Integer.MAX_VALUE, few, address -> assertNoMoreThanEightEnter(address, open));
    }

    /** @param open also counts the admitted connections */
    private void assertNoMoreThanEightEnter(HostPort address, AtomicLong open) throws IOException {
        List<ManagedChannel> inside = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            ManagedChannel client = channel(address);
            assertTrue(isServed(client), "client " + i);
            inside.add(client);
            open.incrementAndGet();
        }
        for (int i = 0; i < 200; i++) {
            try (Socket surplus = new Socket(address.host(), address.port())) {
                assertHungUpOn(surplus);
            }
        }
        for (ManagedChannel client : inside) {
            assertTrue(isServed(client), "who was there before notices nothing");
        }
        inside.get(0).shutdownNow();
        open.decrementAndGet();
        while (!isServed(address)) {
            Thread.onSpinWait();
        }
    }

    @Test
    void silentConnectionsAreEvictedForANewClient() throws Exception {
        withRoomFor(8, FileDescriptors.OF_PROCESS, address -> {
            assertTrue(isServed(address));
            for (int i = 0; i < 100; i++) {
                say(address, new byte[0]);
            }
            assertTrue(isServed(address), "a new one");
            assertTrue(isServed(channels.get(0)), "the one from before");
            assertHungUpOn(sockets.get(0));
        });
    }

    private boolean isServed(HostPort address) throws IOException {
        return isServed(channel(address));
    }

    private static boolean isServed(ManagedChannel channel) {
        try {
            return HealthGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(10, TimeUnit.SECONDS)
                            .check(HealthCheckRequest.getDefaultInstance())
                            .getStatusValue()
                    > 0;
        } catch (StatusRuntimeException refused) {
            return false;
        }
    }
}
