package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.bytes;
import static dev.seaworthy.cli.embedded.CounterLogic.number;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.EmbeddedGroupCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Code of a user that blocks delays only its own request or group. */
@Tag("e2e")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedCodeTest {
    /** More than a pool has threads while nothing blocks. */
    private static final int BLOCKED = Runtime.getRuntime().availableProcessors() + 4;

    private static final long HEALTHY_GROUP = BLOCKED + 1L;
    private static final long PATIENCE_SECONDS = 30;

    @TempDir
    Path home;

    private final CountDownLatch released = new CountDownLatch(1);
    private final CountDownLatch allBlocked = new CountDownLatch(BLOCKED);

    /** The method that blocks in all groups but one; empty for none. */
    private volatile String blockedMethod = "";

    private final class Counter extends LevelDbCounter {
        private final long groupId;
        private volatile boolean hasBlocked;

        Counter(long groupId, Path directory) throws IOException {
            super(directory);
            this.groupId = groupId;
        }

        @Override
        public void commit(int slot, byte[] record) throws IOException {
            blockIn("commit");
            super.commit(slot, record);
        }

        @Override
        public byte[] query(byte[] query) {
            blockIn("query");
            return super.query(query);
        }

        private void blockIn(String method) {
            if (groupId != HEALTHY_GROUP && method.equals(blockedMethod) && !hasBlocked) {
                hasBlocked = true;
                block();
            }
        }
    }

    /** Unlike waiting for a future, this is invisible to a pool, as a call of a database is. */
    private void block() {
        allBlocked.countDown();
        try {
            released.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static long add(StateMachineHandle counter) throws Exception {
        return number(counter.execute(bytes("add")).get(PATIENCE_SECONDS, TimeUnit.SECONDS));
    }

    @Test
    void blockedCallbacksDelayNoOtherRequest() throws Exception {
        try (var cluster = EmbeddedCluster.start(home, 1, (id, server) -> server.stateMachine(new MemoryCounter()))) {
            StateMachineHandle counter = cluster.server(1);
            Thread caller = Thread.currentThread();
            try {
                while (allBlocked.getCount() > 0) {
                    CompletableFuture<Void> _ = counter.query(bytes("")).thenRun(() -> {
                        // A future that is complete already runs its callback on the caller's thread.
                        if (!Thread.currentThread().equals(caller)) {
                            block();
                        }
                    });
                    counter.query(bytes("")).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
                }

                assertEquals(1, add(counter));
            } finally {
                released.countDown();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"query", "commit"})
    @DefaultCases(2)
    void blockedDatabasesDelayNoOtherGroup(String method) throws Exception {
        try (var cluster = EmbeddedGroupCluster.start(
                        home,
                        1,
                        (id, host) -> host.durableStateMachines(group -> directory -> new Counter(group, directory)));
                var client = new GroupClient(cluster.connectOptions())) {
            for (long group = 1; group <= HEALTHY_GROUP; group++) {
                client.createGroup(group, List.of(1L)).join();
                assertEquals(1, add(client.group(group)));
            }
            blockedMethod = method;
            try {
                for (long group = 1; group < HEALTHY_GROUP; group++) {
                    var _ = method.equals("query")
                            ? client.group(group).query(bytes(""))
                            : client.group(group).execute(bytes("add"));
                }
                assertTrue(allBlocked.await(PATIENCE_SECONDS, TimeUnit.SECONDS), "the groups wait for each other");

                assertEquals(2, add(client.group(HEALTHY_GROUP)));
                assertEquals(
                        2, number(client.group(HEALTHY_GROUP).query(bytes("")).join()));
            } finally {
                released.countDown();
            }
        }
    }

    @Test
    void databasesUseNoMoreThreadsThanTheirBound() throws Exception {
        Set<Thread> committing = ConcurrentHashMap.newKeySet();
        LongFunction<DurableStateMachine.Factory> factories = group -> directory -> new LevelDbCounter(directory) {
            @Override
            public void commit(int slot, byte[] record) throws IOException {
                committing.add(Thread.currentThread());
                super.commit(slot, record);
            }
        };
        try (var cluster = EmbeddedGroupCluster.start(
                        home,
                        1,
                        (id, host) -> host.durableStateMachines(factories).databaseThreadsMax(2));
                var client = new GroupClient(cluster.connectOptions())) {
            for (long group = 1; group <= HEALTHY_GROUP; group++) {
                client.createGroup(group, List.of(1L)).join();
                assertEquals(1, add(client.group(group)));
                assertEquals(1, number(client.group(group).query(bytes("")).join()));
            }

            assertEquals(2, committing.size());
        }
    }

    @Test
    void blockedConcurrentListenersDelayNoOtherGroup() throws Exception {
        CountDownLatch notified = new CountDownLatch(1);
        LongFunction<LeadershipListener> listeners = group -> new LeadershipListener() {
            @Override
            public void onLeadershipGained(long term) {
                if (group == HEALTHY_GROUP) {
                    notified.countDown();
                } else {
                    block();
                }
            }

            @Override
            public void onLeadershipLost(long term) {}
        };
        try (var cluster = EmbeddedGroupCluster.start(
                        home,
                        1,
                        (id, host) -> host.stateMachines(group -> new MemoryCounter())
                                .leadershipListeners(listeners)
                                .concurrentListeners());
                var client = new GroupClient(cluster.connectOptions())) {
            try {
                for (long group = 1; group <= HEALTHY_GROUP; group++) {
                    client.createGroup(group, List.of(1L)).join();
                }

                assertTrue(allBlocked.await(PATIENCE_SECONDS, TimeUnit.SECONDS));
                assertTrue(notified.await(PATIENCE_SECONDS, TimeUnit.SECONDS));
            } finally {
                released.countDown();
            }
        }
    }
}
