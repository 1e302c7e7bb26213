package dev.seaworthy.service;

import static dev.seaworthy.service.MirroredClusters.client;
import static dev.seaworthy.service.MirroredClusters.pair;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseLeasesRequest;
import dev.seaworthy.etcd.LeaseRevokeRequest;
import dev.seaworthy.etcd.LeaseTimeToLiveRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.Standby;
import dev.seaworthy.service.move.Mirror;
import dev.seaworthy.service.move.MoveException;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that follows another one has the same revisions. Our own stands for an etcd here. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("e2e")
class MirrorTest {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final Mirror.Listener NOBODY = new Mirror.Listener() {
        @Override
        public void onProgress(long revision, long newest) {}

        @Override
        public void onUnreachable(String reason) {}
    };

    @TempDir
    Path home;

    private MirroredClusters clusters;
    private KvClient source;
    private KvClient target;

    @BeforeEach
    void begin() throws Exception {
        clusters = new MirroredClusters(home);
        source = clusters.source;
        target = clusters.target;
    }

    @AfterEach
    void end() {
        clusters.close();
    }

    @Test
    void everyRevisionIsMirroredWithItsNumber() throws Exception {
        for (int i = 0; i < 300; i++) {
            clusters.put("k" + i % 7, "v" + i, 0);
        }
        long lease = clusters.grant(0, 500);
        // Between the keys of the lease are others: more ranges than a transaction can have operations.
        for (int from = 0; from < 1100; from += 50) {
            TxnRequest.Builder both = TxnRequest.newBuilder();
            for (int i = from; i < from + 50; i++) {
                both.addSuccess(RequestOp.newBuilder().setRequestPut(pair("s" + (10_000 + i) + "a", "stays", 0)));
                both.addSuccess(RequestOp.newBuilder().setRequestPut(pair("s" + (10_000 + i) + "b", "goes", lease)));
            }
            source.callMutating(KVGrpc.getTxnMethod(), both.build());
        }
        source.callMutating(
                LeaseGrpc.getLeaseRevokeMethod(),
                LeaseRevokeRequest.newBuilder().setID(lease).build());
        long kept = clusters.grant(0, 700);
        clusters.put("s2", "between the removed ones", kept);
        delete("s10", "s11");
        delete("first", "");
        long revision = follow();
        assertEquals(revision(source), revision);
        for (long at : new long[] {5, 200, 306, revision - 4, revision - 3, revision - 2, revision - 1, revision}) {
            assertEquals(pairs(source, at), pairs(target, at), "revision " + at);
        }
        assertTrue(timeToLive(target, kept) > 600);
        String told = assertThrows(MoveException.class, this::follow).getMessage();
        assertTrue(told.contains("its content is its own"), told);
    }

    @Test
    void leasesDoNotExpireDuringMirroring() throws Exception {
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setID(5).setTTL(2).build();
        target.callMutating(LeaseGrpc.getLeaseGrantMethod(), request);
        while (timeToLive(target, 5) > 0) {
            Servers.pause();
        }
        // Its time is over. In the old cluster, another lease ends meanwhile, which takes longer than a leader
        // with leases stays idle.
        long another = clusters.grant(0, 5);
        while (timeToLive(source, another) >= 0) {
            Servers.pause();
        }
        assertEquals(0, timeToLive(target, 5));
        clusters.put("later", "y", 0);
        assertEquals(5, follow());
        assertEquals(pairs(source, 0), pairs(target, 0));
        assertEquals(-1, timeToLive(target, 5), "the old cluster has none");
    }

    private static long timeToLive(KvClient client, long lease) {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        return client.callIdempotent(LeaseGrpc.getLeaseTimeToLiveMethod(), request)
                .getTTL();
    }

    @Test
    void backupTakenDuringMirroringIsNotOnStandby() throws IOException {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        EntryId last = clusters.snapshot(state);
        EntryId begun = Standby.begin(state, last);
        assertTrue(state.store().view().lease(Standby.LEASE) != null);
        assertEquals(last.index() + 2, begun.index());
        EntryId ended = Standby.end(state, begun);
        assertEquals(
                List.of(3L),
                state.store().view().leases().stream().map(Lease::id).toList());
        assertEquals(ended, Standby.end(state, ended));
    }

    @Test
    void foreignWritesAreDetected() throws Exception {
        target.callMutating(KVGrpc.getPutMethod(), pair("stranger", "1", 0));
        clusters.put("a", "1", 0);
        clusters.put("b", "1", 0);
        String told = assertThrows(MoveException.class, this::follow).getMessage();
        assertTrue(told.startsWith("revision 5 is not the same in both clusters"), told);
    }

    @Test
    void foreignWriteIsNotMistakenForTheDeletionOfAnUnmirroredKey() {
        target.callMutating(KVGrpc.getPutMethod(), pair("first", "3", 0));
        target.callMutating(KVGrpc.getPutMethod(), pair("first", "4", 0));
        clusters.put("lock", "1", 0);
        delete("lock", "");
        String told = assertThrows(MoveException.class, this::follow).getMessage();
        assertTrue(told.startsWith("revision 6 is not the same in both clusters"), told);
    }

    @Test
    void clustersThatOnlyEndInTheSameRevisionAreNotTakenForEqual() {
        target.callMutating(KVGrpc.getPutMethod(), pair("stranger", "1", 0));
        target.callMutating(KVGrpc.getPutMethod(), pair("b", "1", 0));
        clusters.put("first", "3", 0);
        clusters.put("b", "1", 0);
        String told = assertThrows(MoveException.class, this::follow).getMessage();
        assertTrue(told.startsWith("at revision 6, the old cluster has 3 keys and the new one 4"), told);
    }

    @Test
    void foreignWriteBetweenTwoRevisionsIsDetected() {
        clusters.put("a", "1", 0);
        clusters.put("b", "1", 0);
        InterceptingProxy.Passage strangerFirst = (request, member) -> {
            if (puts(request, "a")) {
                target.callMutating(KVGrpc.getPutMethod(), pair("stranger", "1", 0));
            }
            return member.get();
        };
        String told =
                assertThrows(MoveException.class, () -> follow(strangerFirst)).getMessage();
        assertTrue(told.startsWith("revision 5 is not the same in both clusters"), told);
    }

    @Test
    void foreignWriteIsNotMistakenForARevisionWhoseResponseWasLost() {
        clusters.put("a", "1", 0);
        InterceptingProxy.Passage strangerInstead = (request, member) -> {
            if (puts(request, "a")) {
                target.callMutating(KVGrpc.getPutMethod(), pair("stranger", "1", 0));
                throw Status.UNAVAILABLE.asRuntimeException();
            }
            return member.get();
        };
        String told =
                assertThrows(MoveException.class, () -> follow(strangerInstead)).getMessage();
        assertTrue(told.startsWith("revision 5 is not the same in both clusters"), told);
    }

    @Test
    void foreignWriteAfterTheLastRevisionIsDetected() {
        clusters.put("a", "1", 0);
        InterceptingProxy.Passage strangerLast = (request, member) -> {
            Message answer = member.get();
            if (puts(request, "a")) {
                target.callMutating(KVGrpc.getPutMethod(), pair("stranger", "1", 0));
            }
            return answer;
        };
        String told =
                assertThrows(MoveException.class, () -> follow(strangerLast)).getMessage();
        assertTrue(told.startsWith("revision 6 is not the same in both clusters"), told);
    }

    private static boolean puts(Message request, String key) {
        return request instanceof TxnRequest transaction
                && transaction
                        .getSuccess(0)
                        .getRequestPut()
                        .getKey()
                        .toStringUtf8()
                        .equals(key);
    }

    private long follow(InterceptingProxy.Passage passage) throws Exception {
        try (InterceptingProxy relay = new InterceptingProxy(clusters.standby.clientAddress(), passage);
                KvClient relayed = client(relay.address())) {
            return new Mirror(source, relayed, NOBODY).follow(0, false);
        }
    }

    @Test
    void aRevisionAfterARemovalDoesNotOvertakeThePutOfTheRemovedKey() throws Exception {
        clusters.put("slow", "1", 0);
        delete("slow", "");
        clusters.put("fast", "1", 0);
        assertEquals(7, follow(overtaking()));
        assertEquals(pairs(source, 0), pairs(target, 0));
    }

    @Test
    void aRevisionTooLargeForItsGuardOvertakesNothing() throws Exception {
        clusters.put("slow", "1", 0);
        clusters.put("fast", "x".repeat(ApiOptions.DEFAULT.maxRequestBytes() - 20), 0);
        assertEquals(6, follow(overtaking()));
        assertTrue(pairs(source, 0).equals(pairs(target, 0)), "the same pairs");
    }

    /** Holds the put of "slow" back until that of "fast" has been answered, if that is sent meanwhile. */
    private static InterceptingProxy.Passage overtaking() {
        CompletableFuture<Void> overtaken = new CompletableFuture<>();
        return (request, member) -> {
            if (puts(request, "slow")) {
                overtaken.completeOnTimeout(null, 700, TimeUnit.MILLISECONDS).get();
            }
            Message answer = member.get();
            if (puts(request, "fast")) {
                overtaken.complete(null);
            }
            return answer;
        };
    }

    @Test
    void leasesAreNotListedForEachOneThatHasEnded() throws Exception {
        for (long id = 100; id < 120; id++) {
            target.callMutating(
                    LeaseGrpc.getLeaseGrantMethod(),
                    LeaseGrantRequest.newBuilder().setID(id).setTTL(600).build());
        }
        AtomicInteger lists = new AtomicInteger();
        assertEquals(4, follow((request, member) -> {
            lists.addAndGet(request instanceof LeaseLeasesRequest ? 1 : 0);
            return member.get();
        }));
        assertEquals(-1, timeToLive(target, 119));
        assertTrue(lists.get() < 10, lists + " lists");
    }

    @Test
    @Timeout(20)
    void leasesEndWhileMirroringContinues() {
        source.callMutating(
                LeaseGrpc.getLeaseRevokeMethod(),
                LeaseRevokeRequest.newBuilder().setID(3).build());
        followUntil(() -> timeToLive(target, 3) < 0);
        assertEquals(5, revision(target));
    }

    private void followUntil(BooleanSupplier enough) {
        Mirror.Listener ending = new Mirror.Listener() {
            @Override
            public void onProgress(long revision, long newest) {
                if (enough.getAsBoolean()) {
                    throw new CancellationException();
                }
            }

            @Override
            public void onUnreachable(String reason) {}
        };
        assertThrows(CancellationException.class, () -> new Mirror(source, target, ending).follow(0, true));
    }

    @Test
    void theNewClusterIsCompactedAsFarAsTheOldOne() throws Exception {
        clusters.put("a", "1", 0);
        source.callMutating(
                KVGrpc.getCompactMethod(),
                CompactionRequest.newBuilder().setRevision(3).build());
        followUntil(() -> true);
        assertThrows(KvClientException.class, () -> pairs(target, 2));
        assertEquals(5, follow(), "it goes on, although that compaction has been made");
        assertEquals(pairs(source, 3), pairs(target, 3));
    }

    @Test
    void compactedRevisionsCannotBeFollowed() {
        clusters.put("a", "1", 0);
        clusters.put("a", "2", 0);
        clusters.put("a", "3", 0);
        source.callMutating(
                KVGrpc.getCompactMethod(),
                CompactionRequest.newBuilder().setRevision(7).build());
        String told = assertThrows(MoveException.class, this::follow).getMessage();
        assertTrue(told.contains("the changes after revision 4 cannot be read"), told);
        assertTrue(told.contains("begin again with a new snapshot"), told);
    }

    private long follow() throws InterruptedException {
        return new Mirror(source, target, NOBODY).follow(0, false);
    }

    private void delete(String first, String end) {
        source.callMutating(
                KVGrpc.getDeleteRangeMethod(),
                DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(first))
                        .setRangeEnd(ByteString.copyFromUtf8(end))
                        .build());
    }

    private static long revision(KvClient client) {
        return client.callIdempotent(
                        KVGrpc.getRangeMethod(),
                        RangeRequest.newBuilder().setKey(ALL).build())
                .getHeader()
                .getRevision();
    }

    private static List<KeyValue> pairs(KvClient client, long revision) {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ALL)
                .setRangeEnd(ALL)
                .setRevision(revision)
                .build();
        return client.callIdempotent(KVGrpc.getRangeMethod(), all).getKvsList();
    }
}
