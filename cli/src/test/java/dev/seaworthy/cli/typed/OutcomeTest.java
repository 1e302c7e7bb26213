package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Deployment.await;
import static dev.seaworthy.cli.typed.Scripts.ROWS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.cli.typed.Scripts.Calls;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("e2e")
@Timeout(180)
class OutcomeTest {
    @TempDir
    Path home;

    private final Scripts scripts = new Scripts();

    interface Seats {
        long book(String guest);

        @Query
        List<String> guests();
    }

    record Booking(String guest) {
        static final AtomicInteger CREATED = new AtomicInteger();

        Booking {
            CREATED.incrementAndGet();
        }
    }

    /** @param isCorrected whether it refuses a school, and marks the names that it stores */
    record SeatRules(Transaction tx, boolean isCorrected) implements Seats {
        static final Table<Long, Booking> SEATS = Table.of("seats", Long.class, Booking.class);
        static final AtomicInteger CALLED = new AtomicInteger();

        static Service<Seats> service(boolean isCorrected) {
            return Service.of(Seats.class, tx -> {
                CALLED.incrementAndGet();
                return new SeatRules(tx, isCorrected);
            });
        }

        @Override
        public long book(String guest) {
            if (isCorrected && guest.equals("school")) {
                throw new RejectedException("no groups");
            }
            long seat = tx.nextId("seats");
            tx.put(SEATS, seat, new Booking(isCorrected ? guest + "!" : guest));
            return seat;
        }

        @Override
        public List<String> guests() {
            return tx.scan(SEATS).values().map(Booking::guest).toList();
        }
    }

    private static int usersCodeRuns() {
        return SeatRules.CALLED.get() + Booking.CREATED.get();
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_IN_MEMORY", "HOSTS_ON_DISK"})
    @DefaultCases(2)
    void correctionWithoutAVersionChangesNoAcknowledgedRow(Kind kind) throws Exception {
        try (Deployment cluster = new Deployment(kind, home, 3, SeatRules.service(false))) {
            ServiceClient<Seats> client = cluster.client(Seats.class);
            Seats seats = client.blocking();
            List<String> expected = new ArrayList<>(List.of("ann", "school", "bob"));
            expected.forEach(seats::book);

            cluster.service = SeatRules.service(true);
            int runs = usersCodeRuns();
            cluster.restartAll();
            // This query waits for the replay, and is the library's own.
            assertEquals(List.of(), client.parkedTimers());
            assertEquals(runs, usersCodeRuns());
            assertEquals(expected, seats.guests());
            assertThrows(RejectedException.class, () -> seats.book("school"));

            // Back to the first code, node by node. Each call follows the code of its leader.
            cluster.service = SeatRules.service(false);
            for (long node : cluster.nodes()) {
                cluster.restart(node);
                assertEquals(expected.size() + 1, seats.book("cy"));
                expected.add(seats.guests().get(expected.size()));
            }
            for (int i = 0; i < 3; i++) {
                assertEquals(expected, seats.guests());
                cluster.transferLeadership();
            }
            assertEquals(7, seats.book("school"));
            assertEquals(List.of(), cluster.halts);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_IN_MEMORY", "MEMBERS_ON_DISK"})
    void newReplicaAndRestoreRunNoneOfTheUsersCode(Kind kind) throws Exception {
        Service<Seats> corrected = SeatRules.service(true);
        Path backup = home.resolve("backup");
        Path directory;
        int runs;
        try (Deployment cluster = new Deployment(kind, home.resolve("cluster"), 1, SeatRules.service(false))) {
            List.of("ann", "school").forEach(cluster.client(Seats.class).blocking()::book);
            runs = usersCodeRuns();
            cluster.service = corrected;
            RaftServer learner = cluster.members.addLearner();
            assertEquals(List.of(), ServiceClient.of(Seats.class, learner).parkedTimers());
            learner.saveBackup(backup);
            directory = cluster.directory(1);
        }
        Directories.delete(home.resolve("cluster"));
        RaftServer.restoreBackup(backup, directory);
        try (Deployment cluster = new Deployment(kind, home.resolve("cluster"), 1, corrected)) {
            assertEquals(List.of(), cluster.client(Seats.class).parkedTimers());
            assertEquals(runs, usersCodeRuns());
            assertEquals(
                    List.of("ann", "school"),
                    cluster.client(Seats.class).blocking().guests());
        }
    }

    @Test
    void groupsDrawDifferentUuids() throws Exception {
        String draw = scripts.add(tx -> tx.randomUuid().toString());
        try (Deployment cluster = new Deployment(Kind.HOSTS_IN_MEMORY, home, 3, scripts.service)) {
            List<CompletableFuture<String>> drawn =
                    LongStream.rangeClosed(2, 51).mapToObj(cluster::createGroup).toList().stream()
                            .map(it -> ServiceClient.of(Calls.class, it.join()))
                            .flatMap(client -> Stream.generate(() -> client.callAsync(it -> it.run(draw)))
                                    .limit(10))
                            .toList();
            assertEquals(
                    500, drawn.stream().map(CompletableFuture::join).distinct().count());
        }
    }

    @ParameterizedTest
    @EnumSource
    @DefaultCases({2, 3})
    void everyCallSeesItsPredecessorAcrossTransfersAndRestarts(Kind kind) throws Exception {
        // Row 0 is the newest link. Each link is its predecessor's UUID, a clock, and its own UUID.
        String link = scripts.add(tx -> {
            String previous = tx.get(ROWS, 0L).orElse("start");
            String own = tx.put(ROWS, 0L, UUID.randomUUID() + "/" + tx.randomUuid());
            return Scripts.append(tx, previous + "," + System.nanoTime() + "," + own);
        });
        List<String> acknowledged = Collections.synchronizedList(new ArrayList<>());
        AtomicBoolean ended = new AtomicBoolean();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Deployment cluster = new Deployment(kind, home, 3, scripts.service)) {
            Calls calls = cluster.client(Calls.class).blocking();
            List<Future<Boolean>> callers = Stream.generate(() -> threads.submit(() -> {
                        while (!ended.get()) {
                            acknowledged.add(calls.run(link));
                        }
                        return true;
                    }))
                    .limit(8)
                    .toList();
            for (int step = 0; step < 8; step++) {
                int goal = acknowledged.size() + 100;
                await(() -> acknowledged.size() >= goal
                        || !cluster.halts.isEmpty()
                        || callers.stream().anyMatch(Future::isDone));
                assertEquals(List.of(), cluster.halts);
                if (step % 4 == 2) {
                    cluster.restart(cluster.leader());
                } else {
                    cluster.transferLeadership();
                }
            }
            ended.set(true);
            for (Future<Boolean> caller : callers) {
                caller.get();
            }
            List<String> links = new ArrayList<>();
            for (long page = 1; page == links.size() + 1; page += 1_000) {
                long from = page;
                calls.read(scripts.add(tx ->
                                tx.scan(ROWS).from(from).values().limit(1_000).collect(Collectors.joining("\n"))))
                        .lines()
                        .forEach(links::add);
            }
            assertEquals(acknowledged.size(), links.size());
            assertEquals(Set.copyOf(acknowledged), Set.copyOf(links));
            String previous = "start";
            for (String row : links) {
                assertEquals(previous, row.substring(0, row.indexOf(',')));
                previous = row.substring(row.lastIndexOf(',') + 1);
            }
            assertEquals(List.of(), cluster.halts);
        } finally {
            threads.shutdownNow();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_ON_DISK", "HOSTS_ON_DISK"})
    void damagedTableHaltsTheReplicaWhateverTheRulesMakeOfIt(Kind kind) throws Exception {
        byte[] noise = new byte[1 << 16];
        new Random(1).nextBytes(noise);
        String row = Base64.getEncoder().encodeToString(noise);
        String rows = scripts.add(tx -> {
            try {
                return "" + Scripts.rows(tx).length();
            } catch (RuntimeException e) {
                throw new AssertionError("the rules hide the cause");
            }
        });
        try (Deployment cluster = new Deployment(kind, home, 1, scripts.service)) {
            ServiceClient<Calls> client = cluster.client(Calls.class);
            client.blocking().run(scripts.add(tx -> {
                IntStream.range(0, 5).forEach(i -> Scripts.append(tx, row));
                return "";
            }));
            // Opening a database moves its newest rows into a table file.
            cluster.restart(1);
            assertEquals("" + 5 * (row.length() + 1), client.blocking().read(rows));
            cluster.stop(1);
            damageLargestTable(cluster.directory(1));
            cluster.restart(1);

            assertEquals(List.of(), client.parkedTimers());
            CompletableFuture<String> call = client.callAsync(it -> it.run(rows));
            await(() -> !cluster.halts.isEmpty() || cluster.failures("run", "client", "exception") > 0);
            assertEquals(
                    List.of(HaltCode.STATE_MACHINE_FAILED),
                    cluster.halts.stream().map(NodeHalt::code).toList());
            assertTrue(cluster.halts.get(0).evidence().contains("checksum mismatch"), cluster.halts::toString);
            assertFalse(call.isDone() && !call.isCompletedExceptionally());
        }
    }

    private static void damageLargestTable(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            Path table = files.filter(it ->
                            it.toString().endsWith(".sst") && it.getParent().endsWith("tables"))
                    .max(Comparator.comparingLong(it -> it.toFile().length()))
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(table);
            bytes[bytes.length / 2] ^= 1;
            Files.write(table, bytes);
        }
    }
}
