package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import io.grpc.stub.BlockingClientCall;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class LargeRevisionWatchTest {
    private static final int KEYS = 26_000;

    @TempDir
    Path home;

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("k" + (100_000 + number));
    }

    @Test
    void revisionThatIsEncodedLazilyArrivesInOneResponse() throws Exception {
        try (Servers servers = new Servers(home, 1, Duration.ofSeconds(20))) {
            for (int first = 0; first < KEYS; first += 125) {
                TxnRequest.Builder puts = TxnRequest.newBuilder();
                for (int i = first; i < first + 125; i++) {
                    puts.addSuccessBuilder()
                            .getRequestPutBuilder()
                            .setKey(key(i))
                            .setValue(key(i));
                }
                assertTrue(servers.kv(1).txn(puts.build()).getSucceeded());
            }
            BlockingClientCall<WatchRequest, WatchResponse> stream =
                    WatchGrpc.newBlockingV2Stub(servers.channel(1)).watch();
            stream.write(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setWatchId(7)
                            .setKey(key(0))
                            .setRangeEnd(key(KEYS))
                            .setPrevKv(true))
                    .build());
            assertTrue(stream.read().getCreated());
            DeleteRangeRequest all = DeleteRangeRequest.newBuilder()
                    .setKey(key(0))
                    .setRangeEnd(key(KEYS))
                    .build();
            long revision = servers.kv(1).deleteRange(all).getHeader().getRevision();

            WatchResponse response = stream.read();
            assertEquals(7, response.getWatchId());
            assertEquals(revision, response.getHeader().getRevision());
            assertEquals(KEYS, response.getEventsCount());
            for (int i = 0; i < KEYS; i++) {
                assertEquals(key(i), response.getEvents(i).getPrevKv().getValue());
            }
        }
    }
}
