package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The rules of RFC 9110 and RFC 9112, at the port for clients and, where they apply, at the one for probes. */
@Timeout(60)
class HttpRulesTest {
    private static final String CLOSE = "Host: x\r\nConnection: close\r\n";
    private static final String VERSION = "GET /version HTTP/1.1\r\n" + CLOSE + "\r\n";
    private static final int READ_MILLIS = 20_000;

    private static Servers servers;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        servers = new Servers(home, 1, Duration.ofSeconds(20));
        servers.awaitLeader();
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    private static List<HostPort> bothPorts() {
        return List.of(servers.address(1), servers.opsAddress(1));
    }

    /** Sends bytes, and reads until the server closes the connection. */
    private static String exchange(HostPort address, String requests, boolean halfClose) throws IOException {
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout(READ_MILLIS);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            if (halfClose) {
                socket.shutdownOutput();
            }
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private static List<String> statuses(String responses) {
        return Pattern.compile("(?<=HTTP/1.1 )\\d{3}")
                .matcher(responses)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static void assertOnlyStatus(String expected, HostPort address, String requests) throws IOException {
        assertEquals(List.of(expected), statuses(exchange(address, requests, false)), requests);
    }

    private static String post(String target, String headers, String body) {
        return "POST " + target + " HTTP/1.1\r\n" + headers + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }

    @Test
    void aTargetMayBeInAbsoluteForm() throws IOException {
        assertOnlyStatus(
                "200", servers.address(1), post("HTTP://[::1]:2379/v3/kv/range?a", CLOSE, "{\"key\":\"YQ==\"}"));
        for (HostPort port : bothPorts()) {
            assertOnlyStatus("200", port, VERSION.replace("/version", "https://x/livez?verbose"));
            // The path is /, where only the port for clients has a page.
            if (port.equals(servers.address(1))) {
                assertOnlyStatus("200", port, VERSION.replace("/version", "http://x?/nothing"));
            } else {
                assertOnlyStatus("404", port, VERSION.replace("/version", "http://x?/livez"));
            }
        }
    }

    @Test
    void aRequestHasExactlyOneHostAndNothingBehindARefusedOneIsRead() throws IOException {
        for (String hosts : List.of("", "Host: x\r\nHost: y\r\n")) {
            assertOnlyStatus("400", servers.address(1), post("/v3/kv/range", hosts, "{\"key\":\"YQ==\"}") + VERSION);
        }
        assertOnlyStatus("200", servers.address(1), "GET /version HTTP/1.0\r\n\r\n");
    }

    private static String chunked(String codings, String chunks) {
        return "POST /v3/kv/range HTTP/1.1\r\n" + CLOSE + "Transfer-Encoding: " + codings + "\r\n\r\n" + chunks;
    }

    @Test
    void theOnlyTransferCodingIsChunked() throws IOException {
        String chunks = "e\r\n{\"key\":\"YQ==\"}\r\n0\r\n\r\n";
        assertOnlyStatus("200", servers.address(1), chunked("Chunked", chunks));
        assertOnlyStatus("501", servers.address(1), chunked("gzip, chunked", chunks));
        assertOnlyStatus("501", servers.address(1), chunked("gzip\r\nTransfer-Encoding: chunked", chunks));
    }

    @Test
    void aLineFeedAloneEndsALineOfTheHeadButNotOfAChunk() throws IOException {
        for (HostPort port : bothPorts()) {
            assertOnlyStatus("200", port, VERSION.replace("\r", ""));
        }
        // A proxy may find other boundaries in such chunks, which lets a client smuggle requests past it.
        assertOnlyStatus("400", servers.address(1), chunked("chunked", "e;a\n{\"key\":\"YQ==\"}\r\n0\r\n\r\n"));
        assertOnlyStatus("400", servers.address(1), chunked("chunked", "e\r\n{\"key\":\"YQ==\"}\n0\r\n\r\n"));
    }

    @Test
    void aClientThatClosesItsSendingSideGetsItsAnswers() throws IOException {
        String health = "GET /health HTTP/1.1\r\nHost: x\r\n\r\n";
        for (HostPort port : bothPorts()) {
            assertEquals(List.of("200"), statuses(exchange(port, health, true)));
            assertFalse(statuses(exchange(port, "GET /hea", true)).contains("200"));
        }
        String put = post("/v3/kv/put", "Host: x\r\n", "{\"key\":\"YQ==\"}");
        String truncated = put.substring(0, put.length() - 1);
        assertEquals(List.of("200", "200"), statuses(exchange(servers.address(1), put + health + truncated, true)));
    }

    @Test
    void closingTheSendingSideEndsACallThatCouldWaitForever() throws Exception {
        String watch = post("/v3/watch", "Host: x\r\n", "{\"create_request\":{\"key\":\"eg==\"}}");
        assertFalse(exchange(servers.address(1), watch, true).contains("events"));
        String lock = post("/v3/lock/lock", CLOSE, "{\"name\":\"bA==\"}");
        assertOnlyStatus("200", servers.address(1), lock);
        assertEquals("", exchange(servers.address(1), lock, true));
    }

    @Test
    void responsesHaveADate() throws IOException {
        for (HostPort port : bothPorts()) {
            String response = exchange(port, VERSION, false);
            assertTrue(response.contains("\r\ndate: "), response);
            String date = response.replaceFirst("(?s).*\r\ndate: ([^\r]*).*", "$1");
            assertEquals("Thu, 01 Jan 1970 00:00:00 GMT".length(), date.length());
            DateTimeFormatter.RFC_1123_DATE_TIME.parse(date);
        }
    }
}
