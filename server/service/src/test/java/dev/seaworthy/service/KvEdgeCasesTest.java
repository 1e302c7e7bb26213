package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.CompactionResponse;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.service.protocol.EtcdErrors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Unusual requests to a store with one key at revision 2, which are answered as etcd answers them. */
@Timeout(60)
class KvEdgeCasesTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();

    @TempDir
    Path home;

    private Servers servers;

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(home, 1, Duration.ofSeconds(20));
        servers.awaitLeader();
        servers.kv(1).put(PUT);
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private CompactionResponse compact(long revision) {
        return servers.kv(1)
                .compact(CompactionRequest.newBuilder().setRevision(revision).build());
    }

    private static void assertRefused(Status expected, Executable call) {
        Status actual = assertThrows(StatusRuntimeException.class, call).getStatus();
        assertEquals(expected.getCode(), actual.getCode());
        assertEquals(expected.getDescription(), actual.getDescription());
    }

    @Test
    void compactingAtRevisionZeroSucceedsUntilTheStoreIsCompacted() {
        assertEquals(2, compact(0).getHeader().getRevision());
        assertRefused(EtcdErrors.COMPACTED, () -> compact(-1));
        compact(1);
        assertRefused(EtcdErrors.COMPACTED, () -> compact(0));
    }

    @Test
    void aMissingLeaseIsReportedBeforeAMissingKey() {
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("absent"))
                .setIgnoreValue(true);
        assertRefused(EtcdErrors.KEY_NOT_FOUND, () -> servers.kv(1).put(put.build()));
        assertRefused(
                EtcdErrors.LEASE_NOT_FOUND,
                () -> servers.kv(1).put(put.setLease(7).build()));
    }

    @Test
    void aNegativeRevisionCountsAsCompactedOnlyInTheChosenBranchOfATransaction() {
        RangeRequest range =
                RangeRequest.newBuilder().setKey(KEY).setRevision(-1).build();
        RequestOp read = RequestOp.newBuilder().setRequestRange(range).build();
        TxnRequest reads = TxnRequest.newBuilder().addSuccess(read).build();
        assertEquals(
                1, servers.kv(1).txn(reads).getResponses(0).getResponseRange().getCount());
        compact(2);
        assertRefused(EtcdErrors.COMPACTED, () -> servers.kv(1).txn(reads));
        TxnRequest writes = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(PUT))
                .addSuccess(RequestOp.newBuilder().setRequestTxn(reads))
                .build();
        assertRefused(EtcdErrors.COMPACTED, () -> servers.kv(1).txn(writes));
        assertTrue(servers.kv(1)
                .txn(TxnRequest.newBuilder().addFailure(read).build())
                .getSucceeded());
        assertEquals(1, servers.kv(1).range(range).getKvs(0).getVersion());
    }
}
