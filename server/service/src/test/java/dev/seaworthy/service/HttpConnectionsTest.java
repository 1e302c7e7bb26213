package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.http.HttpGateway;
import dev.seaworthy.service.net.ConnectionLimit;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.ops.Meters;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.stub.StreamObserver;
import io.netty.util.internal.PlatformDependent;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Connections of HTTP/1.1 at the port for clients: how they are used, and misused. */
@Timeout(120)
@Tag("e2e")
class HttpConnectionsTest {
    private static final int MEGABYTE = 1_000_000;
    private static final String WATCH = "{\"create_request\":{\"key\":\"YQ==\"}}";
    private static final String GET = "{\"key\":\"YQ==\"}";

    @TempDir
    Path home;

    private final List<Socket> sockets = new ArrayList<>();
    private Servers servers;

    /** A client's end of a connection. */
    private record Client(Socket socket, InputStream in) {
        static Client of(Socket socket) throws IOException {
            return new Client(socket, new BufferedInputStream(socket.getInputStream()));
        }
    }

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(home.resolve("c"), 1, Duration.ofSeconds(20));
        servers.awaitLeader();
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        servers.close();
    }

    private Client connect() throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        // Must be set before the connection exists, to count.
        socket.setReceiveBufferSize(10_000);
        socket.connect(new InetSocketAddress(
                servers.address(1).host(), servers.address(1).port()));
        return Client.of(socket);
    }

    private static void send(Client client, String text) throws IOException {
        client.socket().getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String request(String path, String body) {
        return head(path, body.length(), "") + body;
    }

    private static String head(String path, int bodyBytes, String headers) {
        return "POST " + path + " HTTP/1.1\r\nHost: x\r\n" + headers + "Content-Length: " + bodyBytes + "\r\n\r\n";
    }

    /** Reads up to the end of a line; empty at the end of the connection. */
    private static String line(Client client) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            for (int octet = client.in().read(); octet >= 0; octet = client.in().read()) {
                line.write(octet);
                if (octet == '\n') {
                    break;
                }
            }
        } catch (SocketException reset) {
            assertTrue(reset.getMessage().contains("reset"), reset::toString);
        }
        return line.toString(StandardCharsets.US_ASCII);
    }

    /** Reads the status line and the body of a response with a length. */
    private static String response(Client client) throws IOException {
        String status = line(client).strip();
        int length = 0;
        for (String header = line(client); !header.isBlank(); header = line(client)) {
            if (header.startsWith("content-length: ")) {
                length = Integer.parseInt(header.split(" ")[1].strip());
            }
        }
        return status + " " + new String(client.in().readNBytes(length), StandardCharsets.US_ASCII);
    }

    private void put(String key, int valueBytes) {
        assertTrue(servers.kv(1)
                .put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(new byte[valueBytes]))
                        .build())
                .hasHeader());
    }

    private int metric(String name) throws IOException {
        Matcher metric = Pattern.compile("(?m)^" + name + " (\\d+)").matcher(servers.metrics(1));
        assertTrue(metric.find(), name);
        return Integer.parseInt(metric.group(1));
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws Exception {
        int requests = 200;
        Client client = connect();
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < requests; i++) {
            all.append(request("/v3/kv/put", "{\"key\":\"YQ==\"}"));
        }
        send(client, all.toString());
        for (int i = 0; i < requests; i++) {
            String response = response(client);
            assertTrue(response.startsWith("HTTP/1.1 200 OK {"), response);
            assertTrue(response.contains("\"revision\":\"" + (i + 2) + "\""), response);
        }
    }

    @Test
    void aRequestMayArriveInPieces() throws Exception {
        Client client = connect();
        String request = request("/v3/kv/range", GET);
        for (int i = 0; i < request.length(); i++) {
            send(client, request.substring(i, i + 1));
        }
        String response = response(client);
        assertTrue(response.startsWith("HTTP/1.1 200 OK {\"header\""), response);
    }

    @Test
    void clientThatPipelinesTooMuchIsDisconnected() throws Exception {
        Client client = connect();
        send(client, request("/v3/watch", WATCH));
        assertEquals("HTTP/1.1 200 OK\r\n", line(client));
        try {
            send(client, "x".repeat(MEGABYTE));
        } catch (SocketException hungUpAlready) {
            return;
        }
        while (!line(client).isEmpty()) {
            // The rest of the head, and the beginning of the stream.
        }
    }

    @Test
    void oversizedBodyIsRefusedAndTheConnectionStaysOpen() throws Exception {
        Client client = connect();
        send(client, head("/v3/kv/put", 5 * MEGABYTE, ""));
        send(client, "x".repeat(5 * MEGABYTE));
        String refused = "HTTP/1.1 400 Bad Request {\"error\":\"etcdserver: request is too large\","
                + "\"message\":\"etcdserver: request is too large\",\"code\":3}";
        assertEquals(refused, response(client));
        send(client, request("/v3/kv/range", GET));
        assertTrue(response(client).startsWith("HTTP/1.1 200 OK "));
        // A client that asks first need not send it.
        send(client, head("/v3/kv/put", 5 * MEGABYTE, "Expect: 100-continue\r\n"));
        assertEquals(refused, response(client));
        assertEquals("", line(client));
    }

    @Test
    void expectContinueIsAnswered() throws Exception {
        Client client = connect();
        send(client, head("/v3/kv/range", GET.length(), "Expect: 100-continue\r\n"));
        assertEquals("HTTP/1.1 100 Continue ", response(client));
        send(client, GET);
        assertTrue(response(client).startsWith("HTTP/1.1 200 OK "));
    }

    @Test
    void malformedRequestIsAnsweredAndTheConnectionClosed() throws Exception {
        Client client = connect();
        send(client, "WHAT is this\r\n\r\n");
        assertEquals("HTTP/1.1 400 Bad Request this is no request of HTTP/1.1\n", response(client));
        assertEquals("", line(client));
    }

    private static String chunk(String text) {
        return Integer.toHexString(text.length()) + "\r\n" + text + "\r\n";
    }

    private static String chunkedHead(String path) {
        return "POST " + path + " HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n";
    }

    /** Skips lines up to one that contains this text. */
    private static void awaitLine(Client client, String text) throws IOException {
        for (String line = line(client); !line.contains(text); line = line(client)) {
            assertFalse(line.isEmpty(), "the connection has ended before " + text);
        }
    }

    @Test
    void streamedRenewalsAreAnsweredOneByOneAndTheConnectionStaysOpen() throws Exception {
        Client client = connect();
        send(client, request("/v3/lease/grant", "{\"ID\":5,\"TTL\":60}"));
        assertTrue(response(client).startsWith("HTTP/1.1 200 OK "));
        send(client, chunkedHead("/v3/lease/keepalive") + chunk("{\"ID\":5}\n{\"note\":\"\\\"}\\\\"));
        awaitLine(client, "\"ID\":\"5\",\"TTL\":\"60\"");
        send(client, chunk("\",\"other\":{},") + chunk("\"ID\":6}"));
        awaitLine(client, "\"ID\":\"6\"}");
        // The limit applies to each message, not to their sum.
        for (int i = 0; i < 4; i++) {
            send(client, chunk("{\"ID\":5,\"note\":\"" + "x".repeat(MEGABYTE) + "\"}"));
            awaitLine(client, "\"ID\":\"5\",\"TTL\":\"60\"");
        }
        send(client, chunk("") + request("/v3/kv/range", GET));
        awaitLine(client, "HTTP/1.1 200 OK");
    }

    @Test
    void aStreamedWatchTakesFurtherRequestsAndEndsAtAMalformedOne() throws Exception {
        Client client = connect();
        send(client, chunkedHead("/v3/watch") + chunk(WATCH));
        awaitLine(client, "\"created\":true");
        send(client, chunk("{\"cancel_request\":{}}"));
        awaitLine(client, "\"canceled\":true");
        send(client, chunk("]"));
        awaitLine(client, "\"grpc_code\":3");
        while (metric("etcd_debugging_mvcc_watch_stream_total") > 0) {
            Servers.pause();
        }
    }

    @Test
    void aWatchThatIsNotReadOccupiesLittleAndMissesNothing() throws Exception {
        int events = 40;
        Client watcher = connect();
        send(watcher, request("/v3/watch", WATCH));
        while (!line(watcher).contains("created")) {
            // The head of the response.
        }
        for (int i = 0; i < events; i++) {
            put("a", MEGABYTE);
        }
        // Socket buffers may hold a few of them.
        int sent = metric("etcd_debugging_mvcc_events_total");
        assertTrue(sent < events / 2, sent + " events sent to a client that reads none");
        int read = 0;
        while (read < events) {
            String line = line(watcher);
            read += line.split("\"mod_revision\"", -1).length - 1;
        }
        assertEquals(events, read);
    }

    @Test
    void answersThatAreNotReadOccupyNoDirectMemory() throws Exception {
        int clients = 10;
        // More than the buffers of a socket hold.
        int pairs = 8;
        for (int i = 0; i < pairs; i++) {
            put("a" + i, MEGABYTE);
        }
        long before = PlatformDependent.usedDirectMemory();
        for (int i = 0; i < clients; i++) {
            send(connect(), request("/v3/kv/range", "{\"key\":\"YQ==\",\"range_end\":\"Yg==\"}"));
        }
        while (servers.answerBytes(1) < (long) clients * pairs * MEGABYTE) {
            Servers.pause();
        }
        long grown = PlatformDependent.usedDirectMemory() - before;
        assertTrue(grown < (long) clients * MEGABYTE, grown + " bytes");
        for (Socket socket : sockets) {
            Client client = Client.of(socket);
            assertTrue(response(client).length() > pairs * MEGABYTE);
        }
        while (servers.answerBytes(1) > 0) {
            Servers.pause();
        }
    }

    @Test
    void serverShutdownEndsIdleConnectionsAndWatches() throws Exception {
        Client idle = connect();
        send(idle, request("/v3/kv/range", GET));
        assertTrue(response(idle).startsWith("HTTP/1.1 200 OK "));
        Client watcher = connect();
        send(watcher, request("/v3/watch", WATCH));
        while (!line(watcher).contains("created")) {
            // The head of the response.
        }
        servers.stop(1);
        assertEquals("", line(idle));
        StringBuilder last = new StringBuilder();
        for (String line = line(watcher); !line.isEmpty(); line = line(watcher)) {
            last.append(line);
        }
        assertTrue(
                last.toString()
                        .contains(
                                "{\"error\":{\"grpc_code\":14,\"http_code\":503,"
                                        + "\"message\":\"etcdserver: server stopped\",\"http_status\":\"Service Unavailable\"}}"),
                last::toString);
    }

    /** Answers with the token and the address of the caller. */
    private static final class WhoAsks extends KVGrpc.KVImplBase implements ServerInterceptor {
        private static final Metadata.Key<String> TOKEN =
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

        private final CompletableFuture<String> asker = new CompletableFuture<>();

        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            asker.complete(headers.get(TOKEN) + " " + call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
            return next.startCall(call, headers);
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
            throw new IllegalStateException("a bug");
        }
    }

    @Test
    void servicesSeeTheCallerAndTheirBugsGetAnErrorResponse() throws Exception {
        WhoAsks service = new WhoAsks();
        HttpGateway http = new HttpGateway(
                (wanted, accept) -> new CompletableFuture<>(),
                List.of(ServerInterceptors.intercept(service, service)),
                List.of());
        ServerThreads threads = new ServerThreads(1);
        Server server = GrpcEndpoints.listen(
                        HostPort.anyLoopback(),
                        Optional.empty(),
                        false,
                        threads.clients(),
                        ConnectionLimit.of(100, new Meters()),
                        http)
                .build()
                .start();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort())) {
            Client client = Client.of(socket);
            send(client, head("/v3/kv/range", 2, "Authorization: secret.1\r\n") + "{}");
            assertEquals(
                    "HTTP/1.1 500 Internal Server Error {\"error\":\"seaworthy: a bug, see the node's log\","
                            + "\"message\":\"seaworthy: a bug, see the node's log\",\"code\":2}",
                    response(client));
            assertEquals("secret.1 /127.0.0.1:" + socket.getLocalPort(), service.asker.get());
        } finally {
            server.shutdownNow();
            threads.shutdown();
        }
    }
}
