package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.Compare;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.RangeStreamResponse;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.ResponseOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.service.http.GatewayText;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.util.internal.PlatformDependent;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reads of more than the 64 MiB that the reply to a write may have. */
@Timeout(120)
@Tag("e2e")
class LargeRangeTest {
    private static final int PAIRS = 70;
    private static final int VALUE_BYTES = 1_000_000;
    private static final RangeRequest ALL = prefix("large/").build();
    private static final List<KeyValue> STORED = new ArrayList<>();

    private static Servers servers;

    @BeforeAll
    static void fill(@TempDir Path home) throws Exception {
        servers = new Servers(home, 1, Duration.ofSeconds(20));
        servers.awaitLeader();
        for (int i = 0; i < PAIRS; i++) {
            byte[] value = new byte[VALUE_BYTES];
            Arrays.fill(value, (byte) i);
            STORED.add(put("large/" + (100 + i), ByteString.copyFrom(value)));
        }
    }

    @AfterAll
    static void stop() {
        servers.close();
        STORED.clear();
    }

    private static KeyValue put(String key, ByteString value) {
        ByteString name = ByteString.copyFromUtf8(key);
        PutRequest put = PutRequest.newBuilder().setKey(name).setValue(value).build();
        long revision = servers.kv(1).put(put).getHeader().getRevision();
        return KeyValue.newBuilder()
                .setKey(name)
                .setValue(value)
                .setCreateRevision(revision)
                .setModRevision(revision)
                .setVersion(1)
                .build();
    }

    private static RangeRequest.Builder prefix(String prefix) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix.replace('/', '0')));
    }

    private static ResponseHeader header() {
        return servers.kv(1).range(prefix("none/").build()).getHeader();
    }

    private static RangeResponse response(List<KeyValue> pairs, boolean more) {
        return RangeResponse.newBuilder()
                .setHeader(header())
                .addAllKvs(pairs)
                .setMore(more)
                .setCount(PAIRS)
                .build();
    }

    /** Unlike {@code assertEquals}, does not print the messages. */
    private static void assertSameMessage(Message expected, Message actual) {
        assertEquals(expected.getSerializedSize(), actual.getSerializedSize());
        assertTrue(expected.equals(actual), "the responses differ");
    }

    @Test
    void aRangeWithoutALimitIsAnsweredCompletely() {
        assertSameMessage(response(STORED, false), servers.kv(1).range(ALL));
    }

    @Test
    void aSortedPageAtAPastRevisionIsAsLongAsItsLimit() {
        KeyValue later = put("large/later", ByteString.EMPTY);
        servers.kv(1)
                .deleteRange(
                        DeleteRangeRequest.newBuilder().setKey(later.getKey()).build());
        RangeRequest page = ALL.toBuilder()
                .setRevision(later.getModRevision())
                .setSortTarget(RangeRequest.SortTarget.MOD)
                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                .setLimit(PAIRS)
                .build();
        List<KeyValue> expected = new ArrayList<>(STORED.subList(1, PAIRS));
        expected.add(later);
        Collections.reverse(expected);
        assertSameMessage(
                response(expected, true).toBuilder().setCount(PAIRS + 1).build(),
                servers.kv(1).range(page));
    }

    private static RequestOp op(RangeRequest range) {
        return RequestOp.newBuilder().setRequestRange(range).build();
    }

    /** Takes its second branch, and reads the ranges there; the last one in a nested transaction. */
    private static TxnRequest transaction(RangeRequest first, RangeRequest last) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(STORED.get(0).getKey()).setVersion(7))
                .addFailure(op(first))
                .addFailure(op(prefix("none/").build()))
                .addFailure(RequestOp.newBuilder()
                        .setRequestTxn(TxnRequest.newBuilder().addSuccess(op(last))))
                .build();
    }

    private static TxnResponse response(RangeResponse first, RangeResponse last) {
        ResponseHeader nested =
                ResponseHeader.newBuilder().setRevision(header().getRevision()).build();
        TxnResponse inner = TxnResponse.newBuilder()
                .setHeader(nested)
                .setSucceeded(true)
                .addResponses(ResponseOp.newBuilder()
                        .setResponseRange(last.toBuilder().setHeader(nested)))
                .build();
        return TxnResponse.newBuilder()
                .setHeader(header())
                .addResponses(ResponseOp.newBuilder()
                        .setResponseRange(first.toBuilder().setHeader(nested)))
                .addResponses(ResponseOp.newBuilder()
                        .setResponseRange(RangeResponse.newBuilder().setHeader(nested)))
                .addResponses(ResponseOp.newBuilder().setResponseTxn(inner))
                .build();
    }

    @Test
    void aReadOnlyTransactionIsAnsweredCompletely() {
        RangeRequest filtered = ALL.toBuilder()
                .setMinModRevision(STORED.get(35).getModRevision())
                .build();
        assertSameMessage(
                response(response(STORED, false), response(STORED.subList(35, PAIRS), false)),
                servers.kv(1).txn(transaction(ALL, filtered)));
    }

    @Test
    void theJsonIsThatOfTheWholeMessage() throws Exception {
        RangeRequest twoKeys = ALL.toBuilder().setKeysOnly(true).setLimit(2).build();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + servers.address(1) + "/v3/kv/txn"))
                .POST(HttpRequest.BodyPublishers.ofByteArray(GatewayText.of(transaction(ALL, twoKeys))))
                .build();
        HttpResponse<byte[]> response =
                HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofByteArray());
        assertEquals(200, response.statusCode());
        byte[] expected =
                GatewayText.of(response(response(STORED, false), servers.kv(1).range(twoKeys)));
        assertEquals(-1, Arrays.mismatch(expected, response.body()));
    }

    @Test
    void anAnswerBeyondTheSizeOfAMessageIsRefusedWithTheRemedy() {
        TxnRequest reads = TxnRequest.newBuilder()
                .addAllSuccess(Collections.nCopies(32, op(ALL)))
                .build();
        Status refusal = assertThrows(
                        StatusRuntimeException.class, () -> servers.kv(1).txn(reads))
                .getStatus();
        assertEquals(Status.Code.RESOURCE_EXHAUSTED, refusal.getCode());
        assertTrue(refusal.getDescription().contains("2 GiB; ask for fewer keys"), refusal::toString);
    }

    @Test
    void aWriteWithALargeAnswerIsRefusedAndHasNoEffect() {
        DeleteRangeRequest delete = DeleteRangeRequest.newBuilder()
                .setKey(ALL.getKey())
                .setRangeEnd(ALL.getRangeEnd())
                .setPrevKv(true)
                .build();
        ResponseHeader before = header();
        StatusRuntimeException refusal =
                assertThrows(StatusRuntimeException.class, () -> servers.kv(1).deleteRange(delete));
        assertEquals(Status.Code.RESOURCE_EXHAUSTED, refusal.getStatus().getCode());
        assertEquals(before, header());
    }

    /** A call that reads nothing until it is resumed. */
    private static final class PausedCall<R> extends ClientCall.Listener<R> {
        private final ClientCall<RangeRequest, R> call;
        private final CompletableFuture<Void> begun = new CompletableFuture<>();
        private final CompletableFuture<Status> ended = new CompletableFuture<>();
        private final List<R> responses = new ArrayList<>();

        /** Returns when the server has begun to respond. */
        PausedCall(ManagedChannel channel, MethodDescriptor<RangeRequest, R> method) {
            call = channel.newCall(method, CallOptions.DEFAULT);
            call.start(this, new Metadata());
            call.sendMessage(ALL);
            call.halfClose();
            CompletableFuture.anyOf(begun, ended).join();
            assertFalse(ended.isDone(), () -> ended.join().toString());
        }

        List<R> resume() {
            call.request(Integer.MAX_VALUE);
            assertEquals(Status.Code.OK, ended.join().getCode());
            return responses;
        }

        @Override
        public void onHeaders(Metadata headers) {
            begun.complete(null);
        }

        @Override
        public void onMessage(R response) {
            responses.add(response);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            ended.complete(status);
        }
    }

    private static ManagedChannel smallWindowChannel() {
        return NettyChannelBuilder.forAddress(
                        servers.address(1).host(), servers.address(1).port())
                .usePlaintext()
                .flowControlWindow(100_000)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    private static long heapAndDirectMemory() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
                + Math.max(0, PlatformDependent.usedDirectMemory())
                + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .sum();
    }

    @Test
    void clientsThatDoNotReadTakeLittleMemoryAndDoNotDelayOthers() throws Exception {
        List<ManagedChannel> channels = new ArrayList<>();
        long before = heapAndDirectMemory();
        try {
            for (int i = 0; i < 5; i++) {
                channels.add(smallWindowChannel());
                var _ = new PausedCall<>(channels.get(i), KVGrpc.getRangeMethod());
                PausedCall<?> unusedToo = new PausedCall<>(channels.get(i), KVGrpc.getRangeStreamMethod());
            }
            long grown = heapAndDirectMemory() - before;
            assertTrue(grown < (long) PAIRS * VALUE_BYTES, "ten unread answers take " + grown + " bytes");
            assertTrue(servers.answerBytes(1) > 10L * VALUE_BYTES, "their batches are accounted for");
            assertEquals(PAIRS, servers.kv(1).range(ALL).getKvsCount());
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
        while (servers.answerBytes(1) > 0) {
            Servers.pause();
        }
    }

    @Test
    void slowClientsReadOneRevisionDespiteWritesAndCompaction() {
        RangeResponse expected = response(STORED, false);
        ManagedChannel channel = smallWindowChannel();
        ManagedChannel other = smallWindowChannel();
        try {
            PausedCall<RangeResponse> unary = new PausedCall<>(channel, KVGrpc.getRangeMethod());
            PausedCall<RangeStreamResponse> stream = new PausedCall<>(other, KVGrpc.getRangeStreamMethod());
            KeyValue later = put("large/later", ByteString.EMPTY);
            servers.kv(1)
                    .compact(CompactionRequest.newBuilder()
                            .setRevision(later.getModRevision())
                            .build());
            assertSameMessage(expected, unary.resume().get(0));
            RangeResponse.Builder merged = RangeResponse.newBuilder();
            stream.resume().forEach(part -> merged.mergeFrom(part.getRangeResponse()));
            assertSameMessage(expected, merged.build());
        } finally {
            channel.shutdownNow();
            other.shutdownNow();
            servers.kv(1)
                    .deleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("large/later"))
                            .build());
        }
    }
}
