package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.SnapshotRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What clients of etcd's gateway get at the port for gRPC. The expected answers are those of etcd 3.5. */
@Timeout(120)
class HttpTest {
    private static final String HEADER =
            "\"header\":\\{\"cluster_id\":\"77\",\"member_id\":\"1\",\"revision\":\"(\\d+)\","
                    + "\"raft_term\":\"\\d+\"}";

    @TempDir
    Path home;

    private final HttpClient http = HttpClient.newHttpClient();
    private Servers servers;

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(home.resolve("c"), 1, Duration.ofSeconds(20));
        servers.awaitLeader();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private URI uri(String path) {
        return URI.create("http://" + servers.address(1) + path);
    }

    private HttpResponse<String> post(String path, String body) throws Exception {
        return http.send(
                HttpRequest.newBuilder(uri(path))
                        .POST(BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    /** Posts a body, and returns the answer with {@code H} in place of its header. */
    private String call(String path, String body) throws Exception {
        HttpResponse<String> response = post(path, body);
        assertEquals(200, response.statusCode(), response::body);
        assertEquals(
                "application/json",
                response.headers().firstValue("content-type").orElseThrow());
        return response.body().replaceAll(HEADER, "H");
    }

    private void put(String key, String value) throws Exception {
        assertEquals(
                "{H}", call("/v3/kv/put", "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64(value) + "\"}"));
    }

    @Test
    void keysAndValuesAreAcceptedInBothFieldNameStyles() throws Exception {
        put("foo", "bar");
        String pair = "{\"key\":\"Zm9v\",\"create_revision\":\"2\",\"mod_revision\":\"2\",\"version\":\"1\","
                + "\"value\":\"YmFy\"}";
        assertEquals("{H,\"kvs\":[" + pair + "],\"count\":\"1\"}", call("/v3/kv/range", "{\"key\":\"Zm9v\"}"));
        assertEquals("{H,\"prev_kv\":" + pair + "}", call("/v3beta/kv/put", "{\"key\":\"Zm9v\",\"prevKv\":true}"));
        String txn = "{\"compare\":[{\"key\":\"Zm9v\",\"target\":\"MOD\",\"modRevision\":\"3\"}],"
                + "\"success\":[{\"requestPut\":{\"key\":\"Zm9v\",\"value\":\"YmF6\"}},"
                + "{\"request_delete_range\":{\"key\":\"AA==\",\"range_end\":\"Zg==\"}}]}";
        assertEquals(
                "{H,\"succeeded\":true,\"responses\":[{\"response_put\":{\"header\":{\"revision\":\"4\"}}},"
                        + "{\"response_delete_range\":{\"header\":{\"revision\":\"4\"}}}]}",
                call("/v3/kv/txn", txn));
        assertEquals("{H}", call("/v3/kv/txn", txn.replace("\"3\"", "\"99\"")));
    }

    @Test
    void failuresHaveTheCodesAndTextsOfEtcd() throws Exception {
        failed(400, 3, "etcdserver: key is not provided", post("/v3/kv/range", ""));
        failed(404, 5, "etcdserver: requested lease not found", post("/v3/lease/revoke", "{\"ID\":\"5\"}"));
        failed(
                400,
                11,
                "etcdserver: mvcc: required revision is a future revision",
                post("/v3/kv/range", "{\"key\":\"Zm9v\",\"revision\":999}"));
        call("/v3/lease/grant", "{\"ID\":5,\"TTL\":60}");
        failed(400, 9, "etcdserver: lease already exists", post("/v3/lease/grant", "{\"ID\":5,\"TTL\":60}"));
        for (String keys : List.of("{}", "{\"range_end\":\"AA==\"}", "{\"key\":\"Yg==\",\"range_end\":\"YQ==\"}")) {
            failed(
                    400,
                    3,
                    "etcdserver: invalid auth management",
                    post("/v3/auth/role/grant", "{\"name\":\"r\",\"perm\":" + keys + "}"));
        }
        failed(500, 2, "election: no leader", post("/v3/election/leader", "{\"name\":\"eA==\"}"));
    }

    private static void failed(int status, int code, String text, HttpResponse<String> response) {
        assertEquals(
                status + " {\"error\":\"" + text + "\",\"message\":\"" + text + "\",\"code\":" + code + "}",
                response.statusCode() + " " + response.body());
    }

    @Test
    void badInputIsRefusedWithTheReason() throws Exception {
        String refused = "seaworthy: the request cannot be read: ";
        String key = "{\"key\":\"Zm9v\"";
        failed(400, 3, refused + "it ends too early (line 1, column 14)", post("/v3/kv/range", key));
        failed(400, 3, refused + "key is text in base64 (line 1, column 8)", post("/v3/kv/range", "{\"key\":\"*\"}"));
        failed(
                400,
                3,
                refused + "sort_order is one of [NONE, ASCEND, DESCEND] (line 2, column 14)",
                post("/v3/kv/range", key + ",\n\"sort_order\":\"DOWN\"}"));
        failed(
                400,
                3,
                refused + "limit is a whole number within its range (line 1, column 23)",
                post("/v3/kv/range", key + ",\"limit\":1.5}"));
        failed(
                400,
                3,
                "seaworthy: the method takes one message, and here are 2",
                post("/v3/kv/range", key + "}" + key + "}"));
        assertEquals(404, post("/v3/kv/nothing", "{}").statusCode());
        assertEquals(404, post("/nothing", "{}").statusCode());
        assertEquals(405, get("/v3/kv/range").statusCode());
        assertEquals(404, get("/nothing").statusCode());
        put("foo", "unharmed");
    }

    @Test
    void pagesAreServedAsByEtcd() throws Exception {
        assertEquals(
                "{\"etcdserver\":\"3.5.33\",\"etcdcluster\":\"3.5.0\",\"seaworthy\":\"test\"}",
                get("/version").body());
        assertTrue(get("/health").body().startsWith("{\"health\":\"true\""));
        assertTrue(get("/metrics").body().contains("etcd_server_has_leader 1"));
        HttpRequest head = HttpRequest.newBuilder(uri("/version"))
                .method("HEAD", BodyPublishers.noBody())
                .build();
        HttpResponse<String> headers = http.send(head, BodyHandlers.ofString());
        assertEquals("200 ", headers.statusCode() + " " + headers.body());
    }

    @Test
    void maintenanceRoutesOfEtcd35AreServed() throws Exception {
        assertTrue(call("/v3/maintenance/hashkv", "{\"revision\":1}").startsWith("{H,\"hash\":"));
        assertTrue(post("/v3/maintenance/downgrade", "{}").body().startsWith("{\"error\":"));
    }

    @Test
    void streamsAreLines() throws Exception {
        call("/v3/lease/grant", "{\"ID\":\"5\",\"TTL\":\"60\"}");
        String renewed = "{\"result\":{H,\"ID\":\"5\",\"TTL\":\"60\"}}\n";
        assertEquals(renewed + renewed, call("/v3/lease/keepalive", "{\"ID\":\"5\"} {\"ID\":5}"));
        put("a", "1");
        HttpRequest watch = HttpRequest.newBuilder(uri("/v3/watch"))
                .POST(BodyPublishers.ofString("{\"create_request\":{\"key\":\"YQ==\",\"start_revision\":\"1\"}}"))
                .build();
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                http.send(watch, BodyHandlers.ofInputStream()).body(), StandardCharsets.UTF_8))) {
            assertEquals("{\"result\":{H,\"created\":true}}", lines.readLine().replaceAll(HEADER, "H"));
            String event = "{\"result\":{H,\"events\":[{\"kv\":{\"key\":\"YQ==\",\"create_revision\":\"2\","
                    + "\"mod_revision\":\"2\",\"version\":\"1\",\"value\":\"MQ==\"}}]}}";
            assertEquals(event, lines.readLine().replaceAll(HEADER, "H"));
            assertEquals("{H,\"deleted\":\"1\"}", call("/v3/kv/deleterange", "{\"key\":\"YQ==\"}"));
            assertEquals(
                    "{\"result\":{H,\"events\":[{\"type\":\"DELETE\",\"kv\":{\"key\":\"YQ==\",\"mod_revision\":\"3\"}}]}}",
                    lines.readLine().replaceAll(HEADER, "H"));
        }
        while (!servers.metrics(1).contains("etcd_debugging_mvcc_watch_stream_total 0")) {
            Servers.pause();
        }
    }

    @Test
    void usersLogInWithAToken() throws Exception {
        call("/v3/auth/user/add", "{\"name\":\"root\",\"password\":\"secret\"}");
        call("/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        call("/v3/auth/enable", "{}");
        String get = "{\"key\":\"YQ==\"}";
        failed(400, 3, "etcdserver: user name is empty", post("/v3/kv/range", get));
        String token = call("/v3/auth/authenticate", "{\"name\":\"root\",\"password\":\"secret\"}")
                .replaceFirst(".*\"token\":\"([^\"]+)\".*", "$1");
        HttpRequest authorized = HttpRequest.newBuilder(uri("/v3/kv/range"))
                .header("Authorization", token)
                .POST(BodyPublishers.ofString(get))
                .build();
        HttpResponse<String> response = http.send(authorized, BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response::body);
    }

    @Test
    void aSnapshotIsTheSameAsOverGrpc() throws Exception {
        put("a", "1");
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        for (String line : post("/v3/maintenance/snapshot", "{}").body().split("\n")) {
            json.writeBytes(Base64.getDecoder().decode(line.replaceAll(".*\"blob\":\"([^\"]*)\".*", "$1")));
        }
        ByteArrayOutputStream grpc = new ByteArrayOutputStream();
        ManagedChannel channel = ManagedChannelBuilder.forTarget(
                        servers.address(1).toString())
                .usePlaintext()
                .userAgent("tool")
                .build();
        MaintenanceGrpc.newBlockingStub(channel)
                .snapshot(SnapshotRequest.getDefaultInstance())
                .forEachRemaining(part -> grpc.writeBytes(part.getBlob().toByteArray()));
        channel.shutdownNow();
        assertEquals(grpc.size(), json.size());
        assertTrue(json.toString(StandardCharsets.ISO_8859_1).contains("consistent_index"), "a database of etcd");
    }

    @Test
    void aWebPageCannotCallMethods() throws Exception {
        Socket page = new Socket(servers.address(1).host(), servers.address(1).port());
        try (page) {
            page.getOutputStream()
                    .write(("POST /v3/kv/deleterange HTTP/1.1\r\nHost: x\r\nOrigin: http://elsewhere\r\n"
                                    + "Connection: close\r\nContent-Length: 14\r\n\r\n{\"key\":\"YQ==\"}")
                            .getBytes(StandardCharsets.US_ASCII));
            String response = new String(page.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertTrue(response.startsWith("HTTP/1.1 403 "), response);
        }
    }

    private HttpResponse<String> get(String path) throws Exception {
        return http.send(HttpRequest.newBuilder(uri(path)).build(), BodyHandlers.ofString());
    }
}
