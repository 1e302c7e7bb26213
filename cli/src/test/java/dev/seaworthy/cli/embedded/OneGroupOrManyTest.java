package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.bytes;
import static dev.seaworthy.cli.embedded.CounterLogic.number;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.RemoteGroup;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.EmbeddedGroupCluster;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.GroupServerBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same service on members and on hosts, inside and outside their processes. */
@Tag("e2e")
@Timeout(300)
class OneGroupOrManyTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    Path home;

    private static void useCounter(StateMachineHandle counter) throws Exception {
        BlockingQueue<Subscription.Event> events = new LinkedBlockingQueue<>();
        try (Subscription subscription = counter.subscribe("values", events::add)) {
            subscription.started().get();
            long value = number(counter.execute(bytes("add")).get());
            assertEquals(value, number(events.take().payload()));
            assertEquals(value, number(counter.query(new byte[0]).get()));
        }
        try (Subscription subscription = counter.subscribe("values", 1, events::add)) {
            subscription.started().get();
            assertEquals(1, number(events.take().payload()));
        }
    }

    @Test
    void membersAndTheirClientServeIt() throws Exception {
        try (var cluster = EmbeddedCluster.start(
                        home,
                        3,
                        (id, server) -> server.stateMachine(new MemoryCounter()).requestTimeout(PATIENCE));
                var client = new StateMachineClient(cluster.connectOptions().withTimeout(PATIENCE))) {
            useCounter(cluster.server(2));
            useCounter(client);
        }
    }

    private static void configure(long nodeId, GroupServerBuilder host) {
        host.stateMachines(groupId -> new MemoryCounter()).requestTimeout(PATIENCE);
    }

    @Test
    void everyHostAndTheirClientServeIt() throws Exception {
        try (var cluster = EmbeddedGroupCluster.start(home, 3, OneGroupOrManyTest::configure)) {
            GroupClient client = cluster.server(3).client();
            client.createGroup(7, List.of(1L, 2L)).join();
            // It is shared, so this must have no effect.
            client.close();
            useCounter(client.group(7));
            useCounter(cluster.server(1).client().group(7));
            useCounter(cluster.restart(2).client().group(7));
            try (var remote = new GroupClient(cluster.connectOptions().withTimeout(PATIENCE))) {
                useCounter(remote.group(7));
            }

            client.group(7).execute(bytes("tomorrow"), 2).join();
            assertEquals(
                    new RemoteGroup.StateMachineStatus(2, 1),
                    client.group(7).stateMachineStatus().join());
            assertTrue(cluster.server(1).takeSnapshot(7).join().orElseThrow() > 0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(2)
    void subscriptionOutlastsMovesAndRestartsButNotARestoreOrADeletion(boolean onDisk) throws Exception {
        try (GroupCluster cluster = new GroupCluster(home, 2, (id, host) -> {
            if (onDisk) {
                host.durableStateMachines(group -> LevelDbCounter::new);
            } else {
                configure(id, host);
            }
        })) {
            cluster.client.createGroup(7, List.of(1L)).join();
            BlockingQueue<Long> values = new LinkedBlockingQueue<>();
            Subscription first =
                    cluster.client.group(7).subscribe("values", 1, event -> values.add(number(event.payload())));
            assertEquals(cluster.execute(7, "add"), values.take());
            cluster.run("snapshot save ~/backup --group 7", home).expect(0);
            cluster.move(7, List.of(2L));
            cluster.restart(2);
            assertEquals(cluster.execute(7, "add"), values.take());

            cluster.run("snapshot restore ~/backup --group 7 --replace", home).expect(0);
            cluster.execute(7, "add");
            assertTrue(failureOf(first).hasMissedEvents());
            // The number that it had reached must not mean another event now.
            assertTrue(failureOf(cluster.client.group(7).subscribe("values", 3, event -> {}))
                    .hasMissedEvents());

            Subscription second =
                    cluster.client.group(7).subscribe("values", event -> values.add(number(event.payload())));
            second.started().get();
            assertEquals(cluster.execute(7, "add"), values.take());
            cluster.client.deleteGroup(7).join();
            assertEquals(StateMachineException.Kind.REFUSED, failureOf(second).kind());
        }
    }

    private static StateMachineException failureOf(Subscription subscription) {
        return (StateMachineException) assertThrows(CompletionException.class, subscription.end()::join)
                .getCause();
    }

    private record Recorder(long groupId, BlockingQueue<String> calls) implements LeadershipListener {
        @Override
        public void onLeadershipGained(long term) {
            calls.add("gained " + groupId);
        }

        @Override
        public void onLeadershipLost(long term) {
            calls.add("lost " + groupId);
        }
    }

    @Test
    void hostReportsTheLeadershipOfEachGroupUntilItCloses() throws Exception {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        BlockingQueue<String> late = new LinkedBlockingQueue<>();
        try (var cluster = EmbeddedGroupCluster.start(
                home, 1, (id, host) -> configure(id, host.leadershipListeners(group -> new Recorder(group, calls))))) {
            GroupServer host = cluster.server(1);
            for (long group = 7; group <= 8; group++) {
                host.client().createGroup(group, List.of(1L)).join();
                assertEquals("gained " + group, calls.take());
            }
            host.client().deleteGroup(7).join();
            assertEquals("lost 7", calls.take());
            host.addLeadershipListeners(group -> new Recorder(group, late));
        }
        assertEquals(List.of("lost 8"), List.copyOf(calls));
        assertEquals(List.of("gained 8", "lost 8"), List.copyOf(late));
    }
}
