package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.PutRequest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Streams over WebSocket, with the JDK's client. */
@Timeout(60)
class WebSocketTest implements WebSocket.Listener {
    @TempDir
    Path home;

    private final WebSocket.Builder client = HttpClient.newHttpClient().newWebSocketBuilder();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final StringBuilder message = new StringBuilder();
    private Servers servers;

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(home, 1, Duration.ofSeconds(20));
        servers.awaitLeader();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    @Override
    public void onOpen(WebSocket socket) {
        socket.request(Long.MAX_VALUE);
    }

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
        message.append(part);
        if (last) {
            events.add(message.toString());
            message.setLength(0);
        }
        return null;
    }

    @Override
    public CompletionStage<?> onPong(WebSocket socket, ByteBuffer data) {
        events.add("pong");
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
        events.add("closed " + status);
        return null;
    }

    private WebSocket open(String path) {
        return client.buildAsync(URI.create("ws://" + servers.address(1) + path), this)
                .join();
    }

    private void assertNextMatches(String pattern) throws InterruptedException {
        String event = events.take();
        assertTrue(event.matches(pattern), () -> event.substring(0, Math.min(300, event.length())));
    }

    @Tag("slow")
    @Test
    void aWatchHasOneMessagePerRequestAndResponse() throws Exception {
        WebSocket socket = open("/v3/watch");
        socket.sendText("{\"create_request\":", false).join();
        socket.sendText("{\"key\":\"YQ==\"}}", true).join();
        assertNextMatches("\\{\"result\":.*\"created\":true}}");
        servers.kv(1)
                .put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setValue(ByteString.copyFrom(new byte[300_000]))
                        .build());
        assertNextMatches("\\{\"result\":.*\"value\":\"A{400000}\"}}]}}");
        socket.sendPing(ByteBuffer.allocate(1)).join();
        assertNextMatches("pong");
        socket.sendText("{\"cancel_request\":{}}", true).join();
        assertNextMatches(".*\"canceled\":true.*");
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
        assertNextMatches("closed 1000");
        while (!servers.metrics(1).contains("etcd_debugging_mvcc_watch_stream_total 0")) {
            Servers.pause();
        }
    }

    @Test
    void theEndOfACallClosesTheSocket() throws Exception {
        open("/v3/lease/keepalive").sendText("{\"ID\":[]}", true).join();
        assertNextMatches("\\{\"error\":.*ID is a single value.*\"code\":3}");
        assertNextMatches("closed 1000");
        open("/v3/maintenance/snapshot").sendText("{}", true).join();
        assertNextMatches(".*\"blob\".*");
        while (!events.take().equals("closed 1000")) {
            // Further parts of the snapshot.
        }
    }

    private int refusalOf(String path) {
        Throwable failure =
                assertThrows(CompletionException.class, () -> open(path)).getCause();
        return assertInstanceOf(WebSocketHandshakeException.class, failure)
                .getResponse()
                .statusCode();
    }

    @Test
    void unaryMethodsAndWebPagesAreRefused() {
        assertEquals(405, refusalOf("/v3/kv/range"));
        client.header("Origin", "http://elsewhere");
        assertEquals(403, refusalOf("/v3/watch"));
    }
}
