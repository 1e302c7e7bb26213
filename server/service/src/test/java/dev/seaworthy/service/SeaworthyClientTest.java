package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.Lease;
import dev.seaworthy.client.Lock;
import dev.seaworthy.client.SeaworthyClient;
import dev.seaworthy.client.SeaworthyException;
import dev.seaworthy.client.Watch;
import dev.seaworthy.client.store.Bytes;
import dev.seaworthy.client.store.Condition;
import dev.seaworthy.client.store.Delete;
import dev.seaworthy.client.store.Get;
import dev.seaworthy.client.store.KeyRange;
import dev.seaworthy.client.store.KeyValue;
import dev.seaworthy.client.store.Put;
import dev.seaworthy.client.store.Transaction;
import dev.seaworthy.client.store.WatchEvent;
import dev.seaworthy.client.store.WatchOptions;
import dev.seaworthy.etcd.CompactionRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Java client against one healthy member. */
@Timeout(60)
class SeaworthyClientTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    static Path home;

    private static Servers servers;
    private static SeaworthyClient client;

    @BeforeAll
    static void start() throws IOException {
        servers = new Servers(home, 1, PATIENCE, Optional.empty(), false, StateMachineClientTest.Tickets::new);
        client = new SeaworthyClient(options(servers));
    }

    @AfterAll
    static void stop() {
        client.close();
        servers.close();
    }

    private static ConnectOptions options(Servers cluster) {
        return ConnectOptions.of(cluster.address(1).toString()).withTimeout(PATIENCE);
    }

    static SeaworthyException failureOf(CompletableFuture<?> future) {
        return assertInstanceOf(
                SeaworthyException.class,
                assertThrows(ExecutionException.class, future::get).getCause());
    }

    private static List<String> read(Get get) {
        return client.get(get).join().keyValues().stream()
                .map(it -> it.key() + "=" + it.value())
                .toList();
    }

    @Test
    void theDocumentedExampleRuns() throws Exception {
        JavaClientExample.run(servers.address(1).toString());
        assertEquals(List.of("config/colour=green"), read(Get.of(KeyRange.prefix("config/"))));
        assertEquals(List.of(), read(Get.of(KeyRange.prefix("painter"))));
    }

    @Test
    void getReadsRangesAtRevisionsAndDeleteReturnsWhatWasThere() {
        long first = client.put("range/a", "1").join().revision();
        client.put("range/b", "2").join();
        client.put("range0", "outside").join();
        Put.Result replaced = client.put(Put.of("range/a", "3").withPrevious()).join();
        assertEquals(
                Optional.of(new KeyValue(Bytes.of("range/a"), Bytes.of("1"), first, first, 1, 0)), replaced.previous());

        Get all = Get.of(KeyRange.prefix("range/"));
        assertEquals(List.of("range/a=3", "range/b=2"), read(all.asSerializable()));
        assertEquals(List.of("range/a=1"), read(all.atRevision(first)));
        assertEquals(List.of("range/a="), read(all.withLimit(1).withoutValues()));
        assertEquals(2, client.get(all.withLimit(1)).join().count());

        Delete.Result deleted =
                client.delete(Delete.of(all.keys()).withPrevious()).join();
        assertEquals(2, deleted.count());
        assertEquals(Bytes.of("3"), deleted.previous().get(0).value());
        assertEquals(Optional.empty(), client.get("range/a").join());
    }

    @Test
    void prefixThatEndsInTheLargestByteCoversItsKeysOnly() {
        Bytes prefix = Bytes.of(new byte[] {1, -1});
        client.put(Put.of(Bytes.of(new byte[] {1, -1, -1}), Bytes.EMPTY)).join();
        client.put(Put.of(Bytes.of(new byte[] {2}), Bytes.EMPTY)).join();
        assertEquals(1, client.get(Get.of(KeyRange.prefix(prefix))).join().count());
    }

    @Test
    void transactionExecutesTheBranchThatItsConditionsSelect() {
        Bytes key = Bytes.of("txn");
        Transaction create = Transaction.when(Condition.isAbsent(key))
                .then(Put.of("txn", "1"))
                .otherwise(Get.of(KeyRange.key(key)));
        assertTrue(client.transact(create).join().succeeded());
        Transaction.Result second = client.transact(create).join();
        assertFalse(second.succeeded());

        KeyValue found = ((Get.Result) second.results().get(0)).keyValues().get(0);
        Transaction update = Transaction.when(Condition.isUnchanged(found)).then(Put.of("txn", "2"));
        assertTrue(client.transact(update).join().succeeded());
        assertFalse(client.transact(update).join().succeeded());
        assertTrue(client.transact(Transaction.when(Condition.hasValue(key, Bytes.of("2"))))
                .join()
                .succeeded());
    }

    @Test
    void refusalsAreCertainlyNotExecuted() {
        SeaworthyException noLease = failureOf(client.put(Put.of("k", "v").withLease(1)));
        assertEquals(servers.address(1) + ": etcdserver: requested lease not found", noLease.getMessage());
        assertTrue(noLease.isCertainlyNotExecuted());
        SeaworthyException large = failureOf(client.put(Put.of(Bytes.of("k"), Bytes.of(new byte[3 << 20]))));
        assertEquals(SeaworthyException.Kind.REFUSED, large.kind(), large::getMessage);
    }

    @Test
    void watchFromNowDeliversChangesInOrderToAListenerThatBlocks() throws Exception {
        BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        CompletableFuture<Void> written = new CompletableFuture<>();
        client.put("watched", "before").join();
        try (Watch watch = client.watch(WatchOptions.of(KeyRange.key("watched")).withPrevious(), batch -> {
            written.join();
            events.addAll(batch);
        })) {
            watch.started().get();
            client.put("watched", "after").join();
            client.delete(Delete.of(KeyRange.key("watched"))).join();
            written.complete(null);
            assertEquals(
                    Bytes.of("before"), events.take().previous().orElseThrow().value());
            assertEquals(WatchEvent.Type.DELETE, events.take().type());
        }
    }

    @Test
    void watchOfCompactedRevisionsReportsTheOldestOne() {
        client.put("compacted", "1").join();
        long last = client.put("compacted", "2").join().revision();
        assertTrue(servers.kv(1)
                .compact(CompactionRequest.newBuilder().setRevision(last).build())
                .hasHeader());
        Watch watch = client.watch(WatchOptions.of(KeyRange.all()).fromRevision(last - 1), events -> {});
        assertEquals(OptionalLong.of(last), failureOf(watch.end()).compactRevision());
    }

    @Test
    void lockExcludesTheSameClientAndItsGuardEndsWithIt() {
        Lock first = client.lock("mutex", PATIENCE, PATIENCE).join();
        SeaworthyException timedOut = failureOf(client.lock("mutex", PATIENCE, Duration.ofMillis(300)));
        assertEquals(SeaworthyException.Kind.UNAVAILABLE, timedOut.kind(), timedOut::getMessage);
        assertTrue(client.transact(Transaction.when(first.guard())).join().succeeded());
        first.close();
        try (Lock second = client.lock("mutex", PATIENCE, PATIENCE).join()) {
            assertTrue(second.fencingToken() > first.fencingToken());
            assertFalse(client.transact(Transaction.when(first.guard())).join().succeeded());
        }
    }

    @Test
    void cancelledLockLeavesTheQueue() throws Exception {
        BlockingQueue<WatchEvent> queue = new LinkedBlockingQueue<>();
        try (Lock held = client.lock("queue", PATIENCE, PATIENCE).join();
                Watch watch = client.watch(
                        WatchOptions.of(KeyRange.prefix("queue/")).fromRevision(held.fencingToken() + 1),
                        queue::addAll)) {
            CompletableFuture<Lock> waiting = client.lock("queue", PATIENCE, Duration.ofDays(1));
            assertEquals(WatchEvent.Type.PUT, queue.take().type());
            waiting.cancel(false);
            assertEquals(WatchEvent.Type.DELETE, queue.take().type());
            assertFalse(watch.end().isDone());
        }
    }

    @Test
    void stateMachineIsReachedThroughTheSameClient() {
        assertArrayEquals(
                client.execute(new byte[0]).join(), client.query(new byte[0]).join());
    }

    @Test
    void closingEndsWatchesAndLeasesAndRefusesRequests() {
        SeaworthyClient own = new SeaworthyClient(options(servers));
        Lease lease = own.lease(PATIENCE).join();
        Watch watch = own.watch(WatchOptions.of(KeyRange.all()), events -> {});
        own.close();
        assertEquals("the client was closed", failureOf(lease.end()).getMessage());
        assertEquals("the client was closed", failureOf(watch.end()).getMessage());
        assertEquals("the client was closed", failureOf(own.put("k", "v")).getMessage());
        assertEquals("the client was closed", failureOf(own.lease(PATIENCE)).getMessage());
        lease.close();
    }

    @Test
    void clientLogsInOnceAuthenticationIsEnabled(@TempDir Path other) throws IOException {
        try (Servers cluster = new Servers(other, 1, PATIENCE);
                SeaworthyClient root = new SeaworthyClient(options(cluster).withUser("root", "pw"));
                SeaworthyClient wrong = new SeaworthyClient(options(cluster).withUser("root", "wrong"))) {
            root.put("k", "1").join();
            Users.enable(cluster.channel(1));
            root.put("k", "2").join();
            assertEquals(2, root.get("k").join().orElseThrow().version());
            assertEquals(
                    SeaworthyException.Kind.REFUSED,
                    failureOf(wrong.put("k", "3")).kind());
        }
    }
}
