package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.StoreIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what a server keeps: nothing of its directory when it has ended, and nothing of answers when they have gone.
 */
@Timeout(120)
class KvServerTest {
    private static final StoreIdentity ONE = new StoreIdentity(Servers.CLUSTER, new Member(1, 11));
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build();

    @Test
    void interruptedThreadStillWaitsForShutdown(@TempDir Path home) throws Exception {
        try (Servers servers = new Servers(home, 1, Servers.DEFAULT_TIMEOUT)) {
            Thread.currentThread().interrupt();
            servers.stop(1);
            assertTrue(Thread.interrupted());
            // Refused as long as the directory is in use.
            try (DataDirectory free = DataDirectory.open(home.resolve("node-1"), ONE)) {
                assertEquals(ONE, free.identity());
            }
        }
    }

    @Tag("slow")
    @Test
    void responseBudgetIsReleasedHoweverACallEnds(@TempDir Path home) throws Exception {
        // Some calls get their response budget in time, and others do not.
        try (Servers servers = new Servers(home, 1, Duration.ofSeconds(5))) {
            servers.awaitLeader();
            for (int i = 0; i < 100; i++) {
                assertTrue(servers.kv(1).put(put("a" + i)).hasHeader());
            }
            assertEquals(100, servers.kv(1).range(ALL).getKvsCount());
            KVGrpc.KVFutureStub client = KVGrpc.newFutureStub(servers.channel(1));
            List<Future<?>> calls = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                KVGrpc.KVFutureStub patient =
                        client.withDeadlineAfter(i % 2 == 0 ? 100 : 60_000, TimeUnit.MILLISECONDS);
                calls.add(patient.range(ALL));
                calls.add(patient.txn(TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder().setRequestPut(put("b" + i)))
                        .addSuccess(RequestOp.newBuilder().setRequestRange(ALL))
                        .build()));
                calls.add(patient.deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a" + i))
                        .setPrevKv(true)
                        .build()));
                calls.get(i).cancel(false);
            }
            for (Future<?> call : calls) {
                try {
                    call.get();
                } catch (ExecutionException | CancellationException refused) {
                    // One of the outcomes that must not keep a place.
                }
            }
            while (servers.answerBytes(1) > 0) {
                Servers.pause();
            }
        }
    }

    private static PutRequest put(String key) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[100_000]))
                .build();
    }
}
