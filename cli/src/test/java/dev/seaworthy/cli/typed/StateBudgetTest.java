package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Deployment.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.service.ops.SharedHeap;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(300)
class StateBudgetTest {
    private static final String USED = "seaworthy_service_state_bytes";

    @TempDir
    private Path home;

    interface Depot {
        void put(long id, int bytes);

        void remove(long id);

        void remind(long from, int count);

        void mail(int bytes);

        void putSoon(long id, int bytes);

        @Query
        long size();
    }

    record Rules(Transaction tx) implements Depot {
        static final Table<Long, String> ROWS = Table.of("rows", Long.class, String.class);
        static final Outbox<String> MAILS = Outbox.of("mails", String.class);
        static final Service<Depot> SERVICE = Service.of(Depot.class, Rules::new);

        @Override
        public void put(long id, int bytes) {
            tx.put(ROWS, id, "x".repeat(bytes));
        }

        @Override
        public void remove(long id) {
            tx.remove(ROWS, id);
        }

        @Override
        public void remind(long from, int count) {
            LongStream.range(from, from + count)
                    .forEach(id -> tx.schedule("t" + id, Duration.ofDays(1), Depot.class, it -> it.remove(id)));
        }

        @Override
        public void mail(int bytes) {
            tx.send(MAILS, "x".repeat(bytes));
        }

        @Override
        public void putSoon(long id, int bytes) {
            tx.schedule("soon", Duration.ZERO, Depot.class, it -> it.put(id, bytes));
        }

        @Override
        public long size() {
            return tx.size(ROWS);
        }
    }

    /** Returns how many calls have succeeded before the first was refused. */
    private static long fill(String reason, long countMax, LongConsumer call) {
        long[] count = {0};
        CallFailedException refusal = assertThrows(CallFailedException.class, () -> {
            for (; count[0] < countMax; count[0]++) {
                call.accept(count[0]);
            }
        });
        assertEquals(StateMachineException.Kind.UNAVAILABLE, refusal.kind(), refusal::toString);
        assertTrue(refusal.getMessage().contains(reason), refusal::toString);
        return count[0];
    }

    @Test
    void fullProcessKeepsServingAndStartsAgainWithTheSameHeap() throws Exception {
        ChildJvm.assertSucceeds(
                StateBudgetTest.class, home, "-Xmx96m", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1");
    }

    public static void main(String[] args) throws Exception {
        try (Deployment host = new Deployment(Deployment.Kind.HOSTS_IN_MEMORY, Path.of(args[0]), 1, Rules.SERVICE)) {
            Depot first = host.client(Depot.class).blocking();
            Depot second =
                    ServiceClient.of(Depot.class, host.createGroup(2).join()).blocking();
            long mails = fill("outboxes", 500, it -> (it % 2 == 0 ? first : second).mail(400_000));
            long rows = fill("memory budget", 2_000, id -> first.put(id, 100_000));
            fill("memory budget", 1, id -> second.put(id, 100_000));
            assertTrue(mails > 20 && rows > 100, mails + " messages and " + rows + " rows");

            host.restartAll();
            assertEquals(List.of(rows, 0L), List.of(first.size(), second.size()));
            fill("memory budget", 1, id -> second.put(id, 100_000));
            first.remove(0);
            second.putSoon(0, 1_000_000);
            await(() -> MetricsPage.count(host.clientAddress(1), "put", "postponed") > 1);
            host.addRelay(Relay.of(Rules.SERVICE).to(Rules.MAILS, (_, _) -> {}));
            await(() -> second.size() == 1);
        }
        assertEquals(0, SharedHeap.STATE.usedBytes());
        System.exit(0);
    }

    @Test
    void timersOfTablesOnDiskCountAndHttpAsksForARetry() throws Exception {
        long before = SharedHeap.STATE.usedBytes();
        Service<Depot> small = Rules.SERVICE.withStateBytesMax(before + 100_000);
        try (Deployment member = new Deployment(Deployment.Kind.MEMBERS_ON_DISK, home, 1, small);
                HttpClient http = HttpClient.newHttpClient()) {
            Depot depot = member.client(Depot.class).blocking();
            assertEquals(5, fill("memory budget", 100, it -> depot.remind(100 * it, 100)));
            depot.put(1, 1_000_000);
            assertEquals(SharedHeap.STATE.usedBytes(), MetricsPage.valueOf(member.clientAddress(1), USED));

            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://" + member.clientAddress(1) + "/service/remind"))
                    .POST(HttpRequest.BodyPublishers.ofString("[1000,100]"))
                    .build();
            assertEquals(
                    503,
                    http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode());
        }
        assertEquals(before, SharedHeap.STATE.usedBytes());
    }

    @Test
    void leaderRespectsTheBudgetOfAFollowerWhileThatRuns() throws Exception {
        try (Deployment hosts = new Deployment(Deployment.Kind.HOSTS_IN_MEMORY, home, 3, Rules.SERVICE)) {
            Depot depot = hosts.client(Depot.class).blocking();
            depot.put(-1, 1);
            long follower = hosts.leader() % 3 + 1;
            hosts.service = Rules.SERVICE.withStateBytesMax(1);
            hosts.restart(follower);
            fill("memory budget on node " + follower, Long.MAX_VALUE, id -> depot.put(id, 1));
            depot.remove(-1);

            hosts.stop(follower);
            await(() -> hosts.client(Depot.class)
                    .runAsync(it -> it.put(-1, 1))
                    .handle((_, e) -> e == null)
                    .join());
        }
    }
}
