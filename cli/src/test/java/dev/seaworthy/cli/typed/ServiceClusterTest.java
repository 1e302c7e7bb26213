package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.EmbeddedGroupCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
@Timeout(300)
class ServiceClusterTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path home;

    private volatile LongFunction<Service<?>> services = id -> Notes.Rules.SERVICE;

    private EmbeddedCluster start(boolean onDisk) throws IOException {
        return EmbeddedCluster.start(home, 3, (id, server) -> {
            server.requestTimeout(Duration.ofMinutes(1));
            if (onDisk) {
                server.durableStateMachine(services.apply(id).onDisk());
            } else {
                server.stateMachine(services.apply(id).inMemory());
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientGetsTimeEventsAndFencing(boolean onDisk) throws Exception {
        try (EmbeddedCluster cluster = start(onDisk);
                StateMachineClient handle = new StateMachineClient(cluster.connectOptions())) {
            Instant before = Instant.now().minusSeconds(1);
            BlockingQueue<Long> expired = new LinkedBlockingQueue<>();
            ServiceClient<Notes> client = ServiceClient.of(Notes.class, handle);
            client.subscribe(Notes.EXPIRED, expired::add).started().join();
            Notes.Note note = client.blocking().write("tea", DAY);
            CompletableFuture<Notes.Note> other = client.callAsync(notes -> notes.write("milk", Duration.ZERO));
            assertEquals(Optional.of(note), client.nearest().blocking().read(note.id()));
            assertEquals(other.join().id(), expired.take());
            assertTrue(note.written().isAfter(before) && note.written().isBefore(before.plusSeconds(300)));

            BlockingQueue<Long> terms = new LinkedBlockingQueue<>();
            long leader = cluster.server(1).leaderId();
            cluster.server(leader % 3 + 1).addLeadershipListener(new LeadershipListener() {
                @Override
                public void onLeadershipGained(long term) {
                    terms.add(term);
                }

                @Override
                public void onLeadershipLost(long term) {}
            });
            cluster.server(leader).transferLeadership(leader % 3 + 1).join();
            Notes fenced = client.inTerm(terms.take()).blocking();
            assertEquals(3, fenced.write("sugar", DAY).id());
            cluster.stop(leader % 3 + 1);
            assertEquals(
                    StateMachineException.Kind.REFUSED,
                    assertThrows(CallFailedException.class, () -> fenced.write("salt", DAY))
                            .kind());
        }
    }

    private static NewNotes.Note writeWhenPossible(NewNotes notes) {
        while (true) {
            try {
                return notes.write("tea", DAY);
            } catch (CallFailedException e) {
                assertEquals(StateMachineException.Kind.UNAVAILABLE, e.kind(), e::toString);
            }
        }
    }

    /** Lets an upgraded member lead. */
    private static void postponeAWriteAt(EmbeddedCluster cluster, long id) throws InterruptedException {
        RaftServer upgraded = cluster.server(id);
        Deployment.await(() -> {
            long leader = upgraded.leaderId();
            if (leader != 0 && leader != id) {
                cluster.server(leader)
                        .transferLeadership(id)
                        .exceptionally(_ -> null)
                        .join();
            }
            return leader == id;
        });
        NewNotes notes = ServiceClient.of(NewNotes.class, upgraded).blocking();
        String refusal = assertThrows(CallFailedException.class, () -> notes.write("tea", DAY))
                .getMessage();
        assertTrue(refusal.contains("needs version 2"), refusal);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(2)
    void compatibleCodeUpgradesAndOtherCodeDoesNotStart(boolean onDisk) throws Exception {
        try (EmbeddedCluster cluster = start(onDisk)) {
            services = id -> NewNotes.Rules.SERVICE;
            for (long id = 1; id <= 3; id++) {
                NewNotes notes =
                        ServiceClient.of(NewNotes.class, cluster.server(id)).blocking();
                // The new code stores nothing without its expiry, so it lets a member with the old code lead.
                assertEquals(Optional.empty(), writeWhenPossible(notes).expires());
                assertEquals(
                        StateMachineException.Kind.REFUSED,
                        assertThrows(CallFailedException.class, () -> notes.delete(1))
                                .kind());
                cluster.stop(id);
                cluster.restart(id);
                if (id < 3) {
                    postponeAWriteAt(cluster, id);
                }
            }
            NewNotes notes = ServiceClient.of(NewNotes.class, cluster.server(1)).blocking();
            NewNotes.Note written = writeWhenPossible(notes);
            assertTrue(written.expires().isPresent());
            long last = written.id();
            assertTrue(notes.delete(1) && notes.delete(last));

            cluster.stop(1);
            services = id -> Service.of(NewNotes.class, NewNotes.Rules::new);
            String refusal =
                    assertThrows(Exception.class, () -> cluster.restart(1)).getMessage();
            assertTrue(refusal.contains("topic expired was removed or renamed"), refusal);
            services = id -> NewNotes.Rules.SERVICE;
            assertTrue(ServiceClient.of(NewNotes.class, cluster.restart(1))
                    .blocking()
                    .delete(2));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(1)
    void replicasWithDifferentRulesStoreTheRowsOfTheLeader(boolean onDisk) throws Exception {
        services = id -> Service.of(Author.class, tx -> new AuthorRules(tx, id));
        try (EmbeddedCluster cluster = start(onDisk)) {
            long author =
                    ServiceClient.of(Author.class, cluster.server(1)).blocking().sign();
            for (long id = 1; id <= 3; id++) {
                assertEquals(
                        author,
                        ServiceClient.of(Author.class, cluster.server(id))
                                .blocking()
                                .read());
            }
        }
    }

    interface Author {
        long sign();

        @Query
        long read();
    }

    record AuthorRules(Transaction tx, long member) implements Author {
        static final Table<Long, Long> AUTHORS = Table.of("authors", Long.class, Long.class);

        @Override
        public long sign() {
            return tx.put(AUTHORS, 0L, member);
        }

        @Override
        public long read() {
            return tx.get(AUTHORS, 0L).orElseThrow();
        }
    }

    @Test
    void firstCommandsOfNewGroupsGetTheNewestVersion() throws Exception {
        try (var hosts = EmbeddedGroupCluster.start(
                        home, 3, (id, host) -> host.durableStateMachines(group -> NewNotes.Rules.SERVICE.onDisk()));
                GroupClient client = new GroupClient(hosts.connectOptions().withTimeout(Duration.ofMinutes(2)))) {
            LongStream.rangeClosed(1, 100)
                    .mapToObj(id -> client.createGroup(id, List.of(1L, 2L, 3L))
                            .thenCompose(created -> ServiceClient.of(NewNotes.class, client.group(id))
                                    .callAsync(it -> it.write("tea", DAY))))
                    .toList()
                    .forEach(note -> assertTrue(
                            note.join().id() == 1 && note.join().expires().isPresent()));
        }
    }

    @Test
    void wrongCodeIsNoDamageThatCouldBeAccepted() throws Exception {
        services = id -> NewNotes.Rules.SERVICE;
        Path data;
        try (EmbeddedCluster cluster = start(true)) {
            ServiceClient.of(NewNotes.class, cluster.server(1)).blocking().write("tea", DAY);
            data = cluster.directory(cluster.server(1).leaderId());
        }
        Function<String, Shell.Outcome> save = method -> Shell.run(
                "snapshot",
                "save",
                home.resolve("backup").toString(),
                "--data",
                data.toString(),
                "--allow-stale",
                "--accept-damaged-database",
                "--state-machine",
                getClass().getName() + "::" + method);
        assertTrue(save.apply("start").err().contains("must be static"));
        String refusal = save.apply("oldCode").err();
        assertTrue(refusal.contains("nothing was changed") && refusal.contains("version 2"), refusal);
        assertFalse(Files.exists(home.resolve("backup")));
        assertTrue(save.apply("newCode").out().contains("and a state machine"));
    }

    static DurableStateMachine.Factory oldCode() {
        return Notes.Rules.SERVICE.onDisk();
    }

    static DurableStateMachine.Factory newCode() {
        return NewNotes.Rules.SERVICE.onDisk();
    }
}
