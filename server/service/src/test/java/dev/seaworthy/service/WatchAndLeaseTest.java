package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseTimeToLiveRequest;
import dev.seaworthy.etcd.LeaseTimeToLiveResponse;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.election.ElectionGrpc;
import dev.seaworthy.etcd.election.LeaderRequest;
import dev.seaworthy.etcd.election.LeaderResponse;
import dev.seaworthy.etcd.lock.LockGrpc;
import dev.seaworthy.etcd.lock.LockRequest;
import dev.seaworthy.etcd.lock.LockResponse;
import dev.seaworthy.etcd.lock.UnlockRequest;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.service.call.CallInterceptor;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvSession;
import dev.seaworthy.service.remote.KvWatch;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watches, leases, locks and leaderships through the Java client, while members come and go. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("e2e")
class WatchAndLeaseTest {
    @TempDir
    static Path home;

    private static Servers servers;
    private static KvClient client;

    @BeforeAll
    static void start() throws Exception {
        servers = new Servers(home.resolve("c"), 3, Duration.ofSeconds(20));
        servers.awaitLeader();
        client = client();
    }

    private static KvClient client() throws Exception {
        return new KvClient(servers.addresses(), Optional.empty(), Duration.ofSeconds(20));
    }

    @AfterAll
    static void stop() {
        client.close();
        servers.close();
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static long put(String key, String value) {
        PutRequest put =
                PutRequest.newBuilder().setKey(text(key)).setValue(text(value)).build();
        return client.callMutating(KVGrpc.getPutMethod(), put).getHeader().getRevision();
    }

    private static WatchCreateRequest under(String prefix) {
        return WatchCreateRequest.newBuilder()
                .setKey(text(prefix + "/"))
                .setRangeEnd(text(prefix + "0"))
                .setPrevKv(true)
                .build();
    }

    @Test
    void watchResumesAtAnotherMemberWithoutLossOrDuplicates() throws Exception {
        long before = put("w/before", "");
        BlockingQueue<Event> events = new LinkedBlockingQueue<>();
        WatchCreateRequest what =
                under("w").toBuilder().setStartRevision(before).build();
        try (KvWatch watch = client.watch(what, response -> events.addAll(response.getEventsList()))) {
            List<String> seen =
                    new ArrayList<>(List.of(events.take().getKv().getKey().toStringUtf8()));
            List<String> expected = new ArrayList<>(List.of("w/before"));
            for (long node = 1; node <= 3; node++) {
                for (int i = 0; i < 20; i++) {
                    put("w/" + node + "-" + i, "x");
                    expected.add("w/" + node + "-" + i);
                }
                servers.stop(node);
                put("w/without-" + node, "x");
                expected.add("w/without-" + node);
                servers.start(node);
                servers.awaitLeader();
            }
            while (seen.size() < expected.size()) {
                seen.add(events.take().getKv().getKey().toStringUtf8());
            }
            assertEquals(expected, seen);
            assertFalse(watch.end().isDone());
        }
    }

    @Test
    void eventsCarryPreviousValuesAndThoseOfATransactionArriveTogether() throws Exception {
        BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
        long first = put("t/a", "1");
        put("t/b", "2");
        WatchCreateRequest what = under("t").toBuilder().setStartRevision(first).build();
        try (KvWatch watch = client.watch(what, responses::add)) {
            DeleteRangeRequest both = DeleteRangeRequest.newBuilder()
                    .setKey(text("t/"))
                    .setRangeEnd(text("t0"))
                    .build();
            client.callMutating(KVGrpc.getDeleteRangeMethod(), both);
            List<Event> events = new ArrayList<>();
            while (events.size() < 4) {
                events.addAll(responses.take().getEventsList());
            }
            assertEquals(Event.EventType.PUT, events.get(1).getType());
            assertEquals(Event.EventType.DELETE, events.get(2).getType());
            assertEquals(text("1"), events.get(2).getPrevKv().getValue());
            assertEquals(text("2"), events.get(3).getPrevKv().getValue());
            assertEquals(
                    events.get(2).getKv().getModRevision(),
                    events.get(3).getKv().getModRevision());
            assertFalse(watch.end().isDone());
        }
    }

    @Test
    void watchOfCompactedEventsEndsAndReportsTheCompaction() throws Exception {
        long first = put("c/a", "1");
        put("c/a", "2");
        long last = put("c/a", "3");
        client.callMutating(
                KVGrpc.getCompactMethod(),
                CompactionRequest.newBuilder().setRevision(last).build());
        WatchCreateRequest what = under("c").toBuilder().setStartRevision(first).build();
        try (KvWatch watch = client.watch(what, response -> true)) {
            ExecutionException end =
                    assertThrows(ExecutionException.class, () -> watch.end().get(60, TimeUnit.SECONDS));
            assertTrue(
                    end.getCause().getMessage().contains("compacted"),
                    end.getCause().getMessage());
        }
    }

    @Test
    void writeIsVisibleAtTheMemberThatAcknowledgedIt() throws Exception {
        for (int i = 0; i < 30; i++) {
            long node = 1L + i % 3;
            PutRequest put = PutRequest.newBuilder()
                    .setKey(text("own"))
                    .setValue(text("" + i))
                    .build();
            long revision = servers.kv(node).put(put).getHeader().getRevision();
            RangeRequest stale = RangeRequest.newBuilder()
                    .setKey(text("own"))
                    .setSerializable(true)
                    .build();
            assertEquals(text("" + i), servers.kv(node).range(stale).getKvs(0).getValue());
            assertTrue(servers.kv(node).range(stale).getHeader().getRevision() >= revision);
        }
    }

    @Test
    void keysEndWithTheirLease() throws Exception {
        long asked = System.nanoTime();
        long lease = client.callMutating(
                        LeaseGrpc.getLeaseGrantMethod(),
                        LeaseGrantRequest.newBuilder().setTTL(2).build())
                .getID();
        PutRequest put =
                PutRequest.newBuilder().setKey(text("l/a")).setLease(lease).build();
        long revision =
                client.callMutating(KVGrpc.getPutMethod(), put).getHeader().getRevision();
        LeaseTimeToLiveRequest ask =
                LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
        LeaseTimeToLiveResponse left = client.callIdempotent(LeaseGrpc.getLeaseTimeToLiveMethod(), ask);
        assertEquals(List.of(text("l/a")), left.getKeysList());
        assertEquals(2, left.getGrantedTTL());
        BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
        WatchCreateRequest what =
                under("l").toBuilder().setStartRevision(revision + 1).build();
        try (KvWatch watch = client.watch(what, responses::add)) {
            assertEquals(Event.EventType.DELETE, responses.take().getEvents(0).getType());
            assertTrue(System.nanoTime() - asked >= TimeUnit.SECONDS.toNanos(2), "it ended too early");
            assertFalse(watch.end().isDone());
        }
        assertEquals(
                -1,
                client.callIdempotent(LeaseGrpc.getLeaseTimeToLiveMethod(), ask).getTTL());
    }

    @Test
    void theTimeThatPassedInAnIdleClusterCountsForALeaseUnderTheNextLeader() throws Exception {
        try (Servers one = new Servers(home.resolve("idle"), 1, Duration.ofSeconds(20));
                KvClient own = new KvClient(one.addresses(), Optional.empty(), Duration.ofSeconds(20))) {
            LeaseGrantRequest grant =
                    LeaseGrantRequest.newBuilder().setTTL(1000).build();
            long lease =
                    own.callMutating(LeaseGrpc.getLeaseGrantMethod(), grant).getID();
            LeaseTimeToLiveRequest ask =
                    LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
            long fresh = own.callIdempotent(LeaseGrpc.getLeaseTimeToLiveMethod(), ask)
                    .getTTL();
            while (own.callIdempotent(LeaseGrpc.getLeaseTimeToLiveMethod(), ask).getTTL() > fresh - 7) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
            one.stop(1);
            one.start(1);
            assertTrue(own.callIdempotent(LeaseGrpc.getLeaseTimeToLiveMethod(), ask)
                            .getTTL()
                    <= fresh - 4);
        }
    }

    @Test
    void lockIsGrantedInQueueOrderWhileLeadersChange() throws Exception {
        List<Long> revisions = new ArrayList<>();
        List<CompletableFuture<Void>> holders = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            holders.add(CompletableFuture.runAsync(() -> {
                try (KvSession session = client.session(Duration.ofSeconds(10))) {
                    KvSession.Held held = session.lock(text("one"));
                    synchronized (revisions) {
                        revisions.add(held.revision());
                    }
                    assertFalse(session.end().isDone());
                    session.release(held);
                }
            }));
        }
        long leader = servers.awaitLeader();
        servers.stop(leader);
        servers.start(leader);
        CompletableFuture.allOf(holders.toArray(CompletableFuture[]::new)).get(60, TimeUnit.SECONDS);
        assertEquals(4, revisions.size());
        assertEquals(revisions.stream().sorted().toList(), revisions);
    }

    private static long lease() {
        LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setTTL(60).build();
        return client.callMutating(LeaseGrpc.getLeaseGrantMethod(), grant).getID();
    }

    private static Future<LockResponse> lock(long node, String name, long lease) {
        LockRequest request =
                LockRequest.newBuilder().setName(text(name)).setLease(lease).build();
        return LockGrpc.newFutureStub(servers.channel(node)).lock(request);
    }

    private static long keys(String prefix) {
        RangeRequest range = RangeRequest.newBuilder()
                .setKey(text(prefix + "/"))
                .setRangeEnd(text(prefix + "0"))
                .build();
        return client.callIdempotent(KVGrpc.getRangeMethod(), range).getCount();
    }

    @Test
    void lostCallDoesNotReleaseTheLockOfItsRetry() throws Exception {
        LockResponse held = lock(1, "again", lease()).get();
        long lease = lease();
        Future<LockResponse> lost = lock(1, "again", lease);
        while (keys("again") < 2) {
            Servers.pause();
        }
        Future<LockResponse> repeated = lock(2, "again", lease);
        long revision = put("between", "");
        while (put("between", "") < revision + 20) {
            Servers.pause();
        }
        lost.cancel(true);
        Future<LockResponse> third = lock(3, "again", lease());
        while (keys("again") < 3) {
            Servers.pause();
        }
        DeleteRangeRequest release =
                DeleteRangeRequest.newBuilder().setKey(held.getKey()).build();
        client.callMutating(KVGrpc.getDeleteRangeMethod(), release);
        assertEquals(text("again/" + Long.toHexString(lease)), repeated.get().getKey());
        assertFalse(third.isDone());
        third.cancel(true);
    }

    @Test
    void cancelledCallsNeitherReleaseAHeldLockNorLeaveQueueEntries() throws Exception {
        long holder = lease();
        lock(1, "twice", holder).get();
        for (int i = 0; i < 200; i++) {
            Future<LockResponse> again = lock(i % 3 + 1, "twice", holder);
            // Some calls are to end between their write and their read.
            LockSupport.parkNanos(i * 50_000L);
            again.cancel(true);
            assertEquals(1, keys("twice"));
        }
        long waiter = lease();
        ByteString place = text("twice/" + Long.toHexString(waiter));
        long before = client.callMutating(
                        KVGrpc.getPutMethod(),
                        PutRequest.newBuilder().setKey(place).build())
                .getHeader()
                .getRevision();
        Future<LockResponse> waits = lock(1, "twice", waiter);
        RangeRequest own = RangeRequest.newBuilder().setKey(place).build();
        while (client.callIdempotent(KVGrpc.getRangeMethod(), own).getKvs(0).getModRevision() == before) {
            Servers.pause();
        }
        waits.cancel(true);
        while (keys("twice") > 1) {
            Servers.pause();
        }
        assertEquals(0, client.callIdempotent(KVGrpc.getRangeMethod(), own).getCount());
    }

    @Test
    void waiterThatRequiresALeaderIsRejectedByAnIsolatedMember() throws Exception {
        try (Servers two = new Servers(home.resolve("cut"), 2, Duration.ofSeconds(3));
                KvClient other = new KvClient(two.addresses(), Optional.empty(), Duration.ofSeconds(20))) {
            two.awaitLeader();
            LockRequest request = LockRequest.newBuilder().setName(text("cut")).build();
            other.callMutating(LockGrpc.getLockMethod(), request);
            Future<LockResponse> waits = LockGrpc.newFutureStub(
                            Users.withHeader(two.channel(1), CallInterceptor.HAS_LEADER, "true"))
                    .lock(request);
            RangeRequest all = RangeRequest.newBuilder()
                    .setKey(text("cut/"))
                    .setRangeEnd(text("cut0"))
                    .build();
            while (two.kv(1).range(all).getCount() < 2) {
                Servers.pause();
            }
            two.stop(2);
            ExecutionException sent = assertThrows(ExecutionException.class, () -> waits.get(20, TimeUnit.SECONDS));
            // Its place is still there, until there is a leader again.
            assertEquals(Status.Code.UNKNOWN, Status.fromThrowable(sent).getCode());
            two.start(2);
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(40);
            while (other.callIdempotent(KVGrpc.getRangeMethod(), all).getCount() > 1) {
                assertTrue(System.nanoTime() < end, "it is left to its lease");
                Servers.pause();
            }
        }
    }

    @Test
    void clientsWithoutALeaseExcludeEachOtherToo() throws Exception {
        LockResponse first = lock(1, "none", 0).get();
        Future<LockResponse> second = lock(2, "none", 0);
        while (!second.isDone() && keys("none") < 2) {
            Servers.pause();
        }
        assertFalse(second.isDone());
        UnlockRequest unlock = UnlockRequest.newBuilder().setKey(first.getKey()).build();
        client.callMutating(LockGrpc.getUnlockMethod(), unlock);
        assertNotEquals(first.getKey(), second.get().getKey());
    }

    @Test
    void aSessionKeepsNothingOfTheLocksItHad() {
        try (KvSession session = client.session(Duration.ofSeconds(60))) {
            int before = session.end().getNumberOfDependents();
            for (int i = 0; i < 5; i++) {
                session.release(session.lock(text("often")));
            }
            assertEquals(before, session.end().getNumberOfDependents());
        }
    }

    @Test
    void watchContinuesAfterItsClientHalfCloses() throws Exception {
        BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
        StreamObserver<WatchRequest> requests =
                WatchGrpc.newStub(servers.channel(1)).watch(observer(responses::add));
        requests.onNext(WatchRequest.newBuilder().setCreateRequest(under("h")).build());
        requests.onCompleted();
        assertTrue(responses.take().getCreated());
        put("h/a", "");
        WatchResponse event = responses.poll(20, TimeUnit.SECONDS);
        assertNotNull(event, "the watch has ended");
        assertEquals(1, event.getEventsCount());
    }

    private static <R> StreamObserver<R> observer(Consumer<R> taker) {
        return new StreamObserver<>() {
            @Override
            public void onNext(R response) {
                taker.accept(response);
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {}
        };
    }

    @Test
    void anObserverThatDoesNotReadMissesLeadersInsteadOfFillingTheMemory() throws Exception {
        String large = "x".repeat(100 << 10);
        put("o/1", large);
        LeaderRequest request = LeaderRequest.newBuilder().setName(text("o")).build();
        Iterator<LeaderResponse> said = ElectionGrpc.newBlockingStub(servers.channel(1))
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .observe(request);
        said.next();
        for (int i = 0; i < 100; i++) {
            put("o/1", large);
        }
        long last = put("o/1", "last");
        int read = 1;
        while (said.next().getKv().getModRevision() < last) {
            read++;
        }
        assertTrue(read < 70, read + " were kept");
    }

    @Test
    void aMemberThatStartsFromASnapshotServesWatches() throws Exception {
        try (Servers one = new Servers(home.resolve("s"), 1, Duration.ofSeconds(20))) {
            one.awaitLeader();
            one.stop(1);
            ServerSettings options = one.options(1, Optional.empty(), one.address(1), false);
            options.snapshotEntries = OptionalInt.of(1);
            for (int i = 0; i < 3; i++) {
                try (KvServer server = KvServer.start(options)) {
                    for (int j = 0; j < 10; j++) {
                        one.kv(server.nodeId())
                                .put(PutRequest.newBuilder().setKey(text("k")).build());
                    }
                }
            }
            one.start(1);
        }
    }

    @Test
    void aLeadershipEndsWithItsSession() throws Exception {
        KvSession first = client.session(Duration.ofSeconds(10));
        KvSession.Held held = first.campaign(text("chair"), text("first"));
        CompletableFuture<KvSession.Held> next = CompletableFuture.supplyAsync(() -> {
            KvSession second = client.session(Duration.ofSeconds(10));
            return second.campaign(text("chair"), text("second"));
        });
        assertThrows(java.util.concurrent.TimeoutException.class, () -> next.get(300, TimeUnit.MILLISECONDS));
        first.close();
        assertTrue(next.get(60, TimeUnit.SECONDS).revision() > held.revision());
    }
}
