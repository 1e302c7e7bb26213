package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.AuthEnableRequest;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeRequest.SortOrder;
import dev.seaworthy.etcd.RangeRequest.SortTarget;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.range.RangeCursor;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** KV.RangeStream, as etcd 3.7 defines it. */
@Timeout(60)
class RangeStreamTest {
    private static final int PAIRS = 10;

    @TempDir
    Path home;

    private Servers servers;

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(home, 1, Duration.ofSeconds(20));
        servers.awaitLeader();
        for (int i = 0; i < PAIRS; i++) {
            servers.kv(1)
                    .put(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k" + i))
                            .setValue(ByteString.copyFrom(new byte[RangeCursor.BATCH_BYTES / 3]))
                            .build());
        }
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private static RangeRequest.Builder all() {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).setRangeEnd(ByteString.copyFromUtf8("l"));
    }

    private static List<RangeResponse> stream(Channel channel, RangeRequest.Builder request) {
        List<RangeResponse> parts = new ArrayList<>();
        KVGrpc.newBlockingStub(channel)
                .rangeStream(request.build())
                .forEachRemaining(part -> parts.add(part.getRangeResponse()));
        return parts;
    }

    private static void assertRefused(Status expected, Channel channel, RangeRequest.Builder request) {
        Status actual = assertThrows(StatusRuntimeException.class, () -> stream(channel, request))
                .getStatus();
        assertEquals(expected.getCode(), actual.getCode());
        assertEquals(expected.getDescription(), actual.getDescription());
    }

    @Test
    void thePartsMergeToTheResponseOfRangeAndOnlyTheLastHasMoreThanPairs() throws Exception {
        List<RangeRequest.Builder> requests = List.of(
                all(),
                all().setLimit(7),
                all().setLimit(PAIRS),
                all().setRevision(6).setSerializable(true),
                all().setKeysOnly(true).setSortOrder(SortOrder.ASCEND),
                all().setCountOnly(true).setLimit(1),
                all().clearRangeEnd(),
                all().clearRangeEnd().setKey(ByteString.copyFromUtf8("k3")));
        for (RangeRequest.Builder request : requests) {
            RangeResponse.Builder merged = RangeResponse.newBuilder();
            for (RangeResponse part : stream(servers.channel(1), request)) {
                assertEquals(
                        RangeResponse.getDefaultInstance(),
                        merged.clone().clearKvs().build());
                merged.mergeFrom(part);
            }
            assertTrue(servers.kv(1).range(request.build()).equals(merged.build()), request::toString);
        }
        assertEquals(4, stream(servers.channel(1), all()).size());
        String handled = "grpc_server_handled_total{grpc_code=\"OK\",grpc_method=\"RangeStream\","
                + "grpc_service=\"etcdserverpb.KV\",grpc_type=\"server_stream\"} 9";
        assertTrue(servers.metrics(1).contains(handled));
    }

    @Test
    void invalidAndUnsupportedRequestsAreRefusedAsByEtcd() {
        Channel channel = servers.channel(1);
        Status sorted = Status.UNIMPLEMENTED.withDescription("RangeStream does not support custom sort orders");
        Status filtered = Status.UNIMPLEMENTED.withDescription("RangeStream does not support revision filters");
        assertRefused(sorted, channel, all().setSortOrder(SortOrder.DESCEND));
        assertRefused(sorted, channel, all().setSortOrder(SortOrder.ASCEND).setSortTarget(SortTarget.MOD));
        assertRefused(filtered, channel, all().setMinModRevision(-1));
        assertRefused(filtered, channel, all().setMaxCreateRevision(3));
        assertRefused(EtcdErrors.KEY_NOT_PROVIDED, channel, all().clearKey());
        assertRefused(EtcdErrors.INVALID_SORT, channel, all().setSortOrderValue(9));
        assertRefused(EtcdErrors.FUTURE_REVISION, channel, all().setRevision(99));
        servers.kv(1).compact(CompactionRequest.newBuilder().setRevision(5).build());
        assertRefused(EtcdErrors.COMPACTED, channel, all().setRevision(4));
    }

    @Tag("slow")
    @Test
    void theCallerNeedsPermissionToRead() {
        AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(servers.channel(1));
        for (String user : List.of("root", "guest")) {
            auth.userAdd(AuthUserAddRequest.newBuilder()
                    .setName(user)
                    .setPassword("pw")
                    .build());
        }
        auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                .setUser("root")
                .setRole("root")
                .build());
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
        assertRefused(EtcdErrors.USER_EMPTY, servers.channel(1), all());
        assertRefused(EtcdErrors.PERMISSION_DENIED, servers.as("guest", 1), all());
        assertEquals(4, stream(servers.as("root", 1), all()).size());
    }
}
