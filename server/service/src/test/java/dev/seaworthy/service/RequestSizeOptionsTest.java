package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.MoveLeaderRequest;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** {@link ApiOptions#maxRequestBytes} and {@link ApiOptions#maxTxnOps}, also in clusters whose members differ. */
@Timeout(120)
@Tag("e2e")
class RequestSizeOptionsTest {
    private static final int MIB = 1 << 20;
    private static final ApiOptions RAISED =
            ApiOptions.DEFAULT.withMaxRequestBytes(6 * MIB).withMaxTxnOps(10_000);
    private static final String TOO_LARGE = "etcdserver: request is too large";
    private static final String TOO_MANY = "etcdserver: too many operations in txn request";

    @TempDir
    Path home;

    private Servers servers;
    private int keys;

    @AfterEach
    void stop() {
        if (servers != null) {
            servers.close();
        }
    }

    @Test
    void raisedLimitsAreExactAndTheLogOutlivesThem() throws Exception {
        startCluster(3, RAISED);
        long follower = servers.awaitFollower();
        assertTrue(servers.kv(follower).put(putOf(6 * MIB)).hasHeader());
        assertRefused(TOO_LARGE, () -> servers.kv(follower).put(putOf(6 * MIB + 1)));
        assertEquals(10_000, servers.kv(follower).txn(puts(10_000)).getResponsesCount());
        assertRefused(TOO_MANY, () -> servers.kv(follower).txn(puts(10_001)));

        for (long node = 1; node <= 3; node++) {
            servers.stop(node);
        }
        for (long node = 1; node <= 3; node++) {
            servers.start(node);
        }
        for (long node = 1; node <= 3; node++) {
            assertEquals(10_001, count(node));
        }
        assertRefused(TOO_MANY, () -> servers.kv(1).txn(puts(129)));
    }

    @Test
    void loweredLimitsAreExact() throws Exception {
        startCluster(1, ApiOptions.DEFAULT.withMaxRequestBytes(1000).withMaxTxnOps(4));
        assertTrue(servers.kv(1).put(putOf(1000)).hasHeader());
        assertRefused(TOO_LARGE, () -> servers.kv(1).put(putOf(1001)));
        assertTrue(servers.kv(1).txn(nested(1, () -> puts(3))).getSucceeded());
        assertRefused(TOO_MANY, () -> servers.kv(1).txn(nested(1, () -> puts(4))));
    }

    @Test
    void nestedTransactionsAreAcceptedIfEtcdOrTheSecondReleaseAcceptsThem() throws Exception {
        startCluster(1, ApiOptions.DEFAULT);
        assertTrue(servers.kv(1).txn(nested(7, () -> puts(128))).getSucceeded());
        assertTrue(servers.kv(1).txn(nested(64, () -> puts(64))).getSucceeded());
        assertRefused(TOO_MANY, () -> servers.kv(1).txn(nested(64, () -> puts(65))));
        assertTrue(servers.kv(1).txn(deep(40)).getSucceeded());
        assertEquals(7 * 128 + 64 * 64 + 1, count(1));
    }

    @Test
    void limitsOfTheMemberThatIsAskedApply() throws Exception {
        startCluster(3, ApiOptions.DEFAULT);
        long raised = servers.awaitFollower();
        servers.stop(raised);
        startNode(raised, RAISED);
        assertEquals(0, count(raised));
        long lower = raised % 3 + 1;
        moveLeader(lower);

        assertRefused(TOO_LARGE, () -> servers.kv(lower).put(putOf(2 * MIB - 100)));
        assertRefused(TOO_MANY, () -> servers.kv(lower).txn(puts(129)));
        assertTrue(servers.kv(raised).put(putOf(5 * MIB)).hasHeader());
        assertTrue(servers.kv(raised).txn(puts(2000)).getSucceeded());
        assertEquals(2001, count(lower));

        moveLeader(raised);
        assertRefused(TOO_MANY, () -> servers.kv(lower).txn(puts(129)));
    }

    @Test
    void jsonFollowsBothOptions() throws Exception {
        startCluster(1, RAISED);
        assertEquals(
                200,
                post("put", "{\"key\":\"YQ==\",\"value\":\"" + "AAAA".repeat(2 * MIB - 10) + "\"}")
                        .statusCode());
        String tooLarge = post("put", "{\"key\":\"YQ==\",\"value\":\"" + "AAAA".repeat(2 * MIB) + "\"}")
                .body();
        assertTrue(tooLarge.contains(TOO_LARGE), tooLarge);
        String operations = IntStream.range(0, 10_000)
                .mapToObj(i ->
                        "{\"request_put\":{\"key\":\"" + (10_000_000 + i) + "\",\"value\":\"AAAA\",\"prev_kv\":true}}")
                .collect(Collectors.joining(","));
        assertEquals(200, post("txn", "{\"success\":[" + operations + "]}").statusCode());
        assertEquals(10_001, count(1));
    }

    @Test
    void raisedLimitNamesTheHeapThatItNeeds() {
        ApiOptions.DEFAULT.requireHeap(MIB);
        ApiOptions bytes = ApiOptions.DEFAULT.withMaxRequestBytes(32 * MIB);
        bytes.requireHeap(990 * MIB);
        String refusal = assertThrows(IllegalArgumentException.class, () -> bytes.requireHeap(256 * MIB))
                .getMessage();
        assertTrue(refusal.startsWith("max-request-bytes 33554432 needs a heap of 1024 MiB"), refusal);
        ApiOptions operations = ApiOptions.DEFAULT.withMaxTxnOps(65_536);
        refusal = assertThrows(IllegalArgumentException.class, () -> operations.requireHeap(256 * MIB))
                .getMessage();
        assertTrue(refusal.startsWith("max-txn-ops 65536 needs a heap of 512 MiB"), refusal);
    }

    @Test
    void electionTimeoutCoversTheReplicationOfTheLargestRequest() {
        ServerSettings settings = new ServerSettings();
        settings.api = ApiOptions.DEFAULT.withMaxRequestBytes(32 * MIB);
        assertEquals(Duration.ofMillis(2048).toNanos(), settings.limits().electionTimeoutMinNanos());
        settings.api = RAISED;
        assertEquals(ServerSettings.ELECTION_TIMEOUT, settings.effectiveElectionTimeout());
        settings.api = ApiOptions.DEFAULT;
        settings.electionTimeout = Duration.ofMillis(10);
        assertEquals(Duration.ofMillis(10), settings.effectiveElectionTimeout());
    }

    @Test
    void watchFragmentsHaveTheSizeOfARequest() throws Exception {
        startCluster(1, ApiOptions.DEFAULT.withMaxRequestBytes(1000));
        for (int i = 0; i < 3; i++) {
            assertTrue(servers.kv(1).put(putOf(600)).hasHeader());
        }
        BlockingClientCall<WatchRequest, WatchResponse> watch =
                WatchGrpc.newBlockingV2Stub(servers.channel(1)).watch();
        watch.write(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("large"))
                        .setStartRevision(1)
                        .setFragment(true))
                .build());
        assertTrue(watch.read().getCreated());
        assertTrue(watch.read().getFragment());
        assertTrue(watch.read().getFragment());
        assertFalse(watch.read().getFragment());
    }

    private void startCluster(int nodes, ApiOptions api) throws Exception {
        servers = new Servers(home, nodes, Duration.ofSeconds(30), Optional.empty(), false, null, 0);
        for (long node = 1; node <= nodes; node++) {
            startNode(node, api);
        }
        servers.awaitLeader();
    }

    private void startNode(long node, ApiOptions api) throws IOException {
        servers.start(node, it -> it.api = api, null);
    }

    private void moveLeader(long target) throws InterruptedException {
        for (long leader = servers.awaitLeader(); leader != target; leader = servers.awaitLeader()) {
            servers.maintenance(leader)
                    .moveLeader(
                            MoveLeaderRequest.newBuilder().setTargetID(target).build());
        }
    }

    private static void assertRefused(String text, Executable request) {
        Status status = assertThrows(StatusRuntimeException.class, request).getStatus();
        assertEquals(text, status.getDescription());
        assertEquals(Status.Code.INVALID_ARGUMENT, status.getCode());
    }

    private HttpResponse<String> post(String method, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + servers.address(1) + "/v3/kv/" + method))
                .version(HttpClient.Version.HTTP_1_1)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    private long count(long node) {
        ByteString all = ByteString.copyFrom(new byte[1]);
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(all)
                .setRangeEnd(all)
                .setCountOnly(true)
                .build();
        return servers.kv(node).withWaitForReady().range(request).getCount();
    }

    /** A request of exactly this size. */
    private static PutRequest putOf(int bytes) {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("large"));
        int overhead =
                put.setValue(ByteString.copyFrom(new byte[bytes])).build().getSerializedSize() - bytes;
        PutRequest request = put.setValue(put.getValue().substring(overhead)).build();
        assertEquals(bytes, request.getSerializedSize());
        return request;
    }

    private TxnRequest puts(int count) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            request.addSuccessBuilder().getRequestPutBuilder().setKey(ByteString.copyFromUtf8("k" + keys++));
        }
        return request.build();
    }

    private static TxnRequest nested(int count, Supplier<TxnRequest> inner) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            request.addSuccess(RequestOp.newBuilder().setRequestTxn(inner.get()));
        }
        return request.build();
    }

    private TxnRequest deep(int depth) {
        return depth == 1 ? puts(1) : nested(1, () -> deep(depth - 1));
    }
}
