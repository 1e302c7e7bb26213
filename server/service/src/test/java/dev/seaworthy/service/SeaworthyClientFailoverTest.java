package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.Lease;
import dev.seaworthy.client.Lock;
import dev.seaworthy.client.SeaworthyClient;
import dev.seaworthy.client.SeaworthyException;
import dev.seaworthy.client.Watch;
import dev.seaworthy.client.store.Bytes;
import dev.seaworthy.client.store.Get;
import dev.seaworthy.client.store.KeyRange;
import dev.seaworthy.client.store.Put;
import dev.seaworthy.client.store.WatchEvent;
import dev.seaworthy.client.store.WatchOptions;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Java client while members stop. It lists the leader first, and so has all its calls there. */
@Timeout(90)
@Tag("e2e")
class SeaworthyClientFailoverTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path home;

    private static SeaworthyClient connect(Servers servers, long... nodes) {
        String[] addresses = Arrays.stream(nodes)
                .mapToObj(it -> servers.address(it).toString())
                .toArray(String[]::new);
        return new SeaworthyClient(ConnectOptions.of(addresses).withTimeout(PATIENCE));
    }

    @Test
    void watchLeaseAndLockWaitOutlastTheLeader() throws Exception {
        try (Servers servers = new Servers(home, 3, Servers.DEFAULT_TIMEOUT)) {
            long leader = servers.awaitLeader();
            BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
            try (SeaworthyClient client = connect(servers, leader, leader % 3 + 1, (leader + 1) % 3 + 1);
                    SeaworthyClient other = connect(servers, leader % 3 + 1);
                    Watch watch = client.watch(WatchOptions.of(KeyRange.prefix("k")), events::addAll);
                    Lease lease = client.lease(Duration.ofSeconds(6)).get()) {
                watch.started().get();
                client.put(Put.of("k1", "").withLease(lease.id())).get();
                Lock first = other.lock("lock", PATIENCE, PATIENCE).get();
                CompletableFuture<Lock> waiting = client.lock("lock", PATIENCE, Duration.ofMinutes(1));
                while (other.get(Get.of(KeyRange.prefix("lock/"))).get().count() < 2) {
                    Servers.pause();
                }

                servers.stop(leader);
                long successor = servers.awaitLeader();
                other.put("k2", "").get();
                assertEquals(Bytes.of("k1"), events.take().keyValue().key());
                assertEquals(Bytes.of("k2"), events.take().keyValue().key());

                // A lease that is granted later, lasts as long, and is not renewed shows when the first would expire.
                long idle = LeaseGrpc.newBlockingStub(servers.channel(successor))
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(6).build())
                        .getID();
                client.put(Put.of("k3", "").withLease(idle)).get();
                assertEquals(Bytes.of("k3"), events.take().keyValue().key());
                assertEquals(Bytes.of("k3"), events.take().keyValue().key());
                assertTrue(client.get("k1").get().isPresent());
                assertFalse(lease.end().isDone());

                assertFalse(waiting.isDone());
                first.close();
                assertTrue(waiting.get().fencingToken() > first.fencingToken());
            }
        }
    }

    @Test
    void withoutMembersALeaseIsLostAndAWriteIsCertainlyNotExecuted() throws Exception {
        try (Servers servers = new Servers(home, 1, PATIENCE);
                SeaworthyClient client = connect(servers, servers.awaitLeader())) {
            Lease lease = client.lease(Duration.ofSeconds(2)).get();
            servers.stop(1);
            assertEquals(
                    SeaworthyException.Kind.UNAVAILABLE,
                    SeaworthyClientTest.failureOf(lease.end()).kind());
            SeaworthyException write = SeaworthyClientTest.failureOf(
                    client.withTimeout(Duration.ofSeconds(1)).put("k", "v"));
            assertTrue(write.isCertainlyNotExecuted(), write::getMessage);
        }
    }
}
