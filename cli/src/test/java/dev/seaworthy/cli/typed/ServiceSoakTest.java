package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Deployment.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.ServiceClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a service on disk on three processes, with slow queries, backups, kills and a rolling change of its schema. The
 * property {@code seaworthy.soak.seconds} sets the time.
 */
@Tag("e2e")
@Tag("release")
class ServiceSoakTest {
    private static final Duration TIME = Duration.ofSeconds(Long.getLong("seaworthy.soak.seconds", 600));
    private static final int CLIENTS = 4;
    private static final int ORDERS_PER_CLIENT = 200;
    private static final long REMINDERS_PER_CLIENT = 1_000_000;

    private final Random random = new Random(1);
    private final AtomicInteger retries = new AtomicInteger();
    private volatile boolean isOver;

    // What the clients have been told. No two clients use the same id.
    private final Map<Long, Long> open = new ConcurrentHashMap<>();
    private final Map<Long, Long> closed = new ConcurrentHashMap<>();
    private final Map<Long, Long> reminders = new ConcurrentHashMap<>();

    @TempDir
    private Path home;

    @Test
    @Timeout(3_600)
    void endsWithExactlyTheAcknowledgedRowsAndTimers() throws Exception {
        try (ServiceProcesses cluster = new ServiceProcesses(home, ServiceProcess.Kind.MEMBER_ON_DISK);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            cluster.form(ServiceProcesses.Code.current(Orders.OldRules.class));
            ServiceClient<Orders> client = cluster.client(Orders.class);
            List<Future<Long>> writers = new ArrayList<>();
            IntStream.range(0, CLIENTS).forEach(it -> writers.add(threads.submit(() -> write(client, it))));
            Future<Long> reports = threads.submit(() -> report(client));
            String faults;
            try {
                faults = disturb(cluster);
            } finally {
                isOver = true;
            }
            List<Long> calls = new ArrayList<>();
            for (Future<Long> writer : writers) {
                calls.add(writer.get());
            }
            assertTrue(reports.get() > 0);
            await(client.blocking()::isUpgraded);
            for (int number = 0; number < CLIENTS; number++) {
                checkReminders(client.blocking(), number * REMINDERS_PER_CLIENT, calls.get(number));
            }
            assertEquals(List.of(), client.parkedTimers());
            for (int id : ServiceProcesses.IDS) {
                Orders replica = cluster.replica(id, Orders.class, client.position());
                assertEquals(open, replica.open());
                assertEquals(closed, replica.closed());
                assertFalse(cluster.log(id).contains("halted"), cluster.log(id));
            }
            System.out.println("soak: " + calls + " calls, " + retries + " retries, " + reminders.size() + " timers, "
                    + reports.get() + " slow queries, " + faults);
        }
    }

    /** Each member gets the new code at the end of a quarter of the time. */
    private String disturb(ServiceProcesses cluster) throws Exception {
        long begunNanos = System.nanoTime();
        int upgraded = 0;
        int kills = 0;
        int backups = 0;
        while (System.nanoTime() - begunNanos < TIME.toNanos() || upgraded < 3) {
            Path backup = home.resolve("backup");
            Shell.run("snapshot", "save", backup.toString(), cluster.endpointsOption(), "--timeout=2m")
                    .expect(0);
            Files.delete(backup);
            backups++;
            Thread.sleep(random.nextLong(TIME.toMillis() / 30));
            if (upgraded < 3 && System.nanoTime() - begunNanos > (upgraded + 1) * TIME.toNanos() / 4) {
                cluster.deploy(++upgraded, ServiceProcesses.Code.current(Orders.NewRules.class));
            } else {
                int id = 1 + random.nextInt(3);
                cluster.kill(id);
                kills++;
                cluster.start(
                        id,
                        ServiceProcesses.Code.current(id <= upgraded ? Orders.NewRules.class : Orders.OldRules.class));
                cluster.awaitHealth();
            }
        }
        return backups + " backups, " + kills + " kills";
    }

    /** Returns the number of its calls. */
    private long write(ServiceClient<Orders> client, int number) {
        Random choices = new Random(number);
        long count = 0;
        for (; !isOver; count++) {
            long id = (long) number * ORDERS_PER_CLIENT + choices.nextInt(ORDERS_PER_CLIENT);
            long unique = number * REMINDERS_PER_CLIENT + count;
            Orders once = client.withIdempotencyKey("call " + unique).blocking();
            int choice = choices.nextInt(20);
            if (choice == 0) {
                repeat(() -> once.close(id));
                open.remove(id);
                closed.merge(id, 1L, Long::sum);
            } else if (choice < 4) {
                Duration delay = choice == 1 ? Duration.ofDays(1) : Duration.ofMillis(choices.nextInt(10_000));
                repeat(() -> once.remind(unique, id, delay));
                reminders.put(unique, choice == 1 ? 0L : 1L);
            } else {
                long expected = open.merge(id, 1L, Long::sum);
                // Large rows keep LevelDB compacting.
                repeat(() -> assertEquals(expected, once.change(id, 30_000), "order " + id));
            }
        }
        return count;
    }

    private long report(ServiceClient<Orders> client) {
        long count = 0;
        for (; !isOver; count++) {
            repeat(() -> assertTrue(client.blocking().slowReport()));
        }
        return count;
    }

    /** Until it is answered, as the manual says for each kind of failure. */
    private void repeat(Runnable call) {
        for (long endNanos = System.nanoTime() + TIME.toNanos(); ; LockSupport.parkNanos(50_000_000)) {
            try {
                call.run();
                return;
            } catch (CallFailedException e) {
                if (e.kind() == StateMachineException.Kind.REFUSED || System.nanoTime() - endNanos > 0) {
                    throw e;
                }
                retries.incrementAndGet();
            }
        }
    }

    private void checkReminders(Orders orders, long from, long count) throws InterruptedException {
        Map<Long, Long> expected = new TreeMap<>(reminders).subMap(from, from + count);
        await(() -> orders.reminders(from, from + count).entrySet().stream()
                .noneMatch(it -> it.getValue() == 0 && expected.getOrDefault(it.getKey(), 0L) == 1));
        assertEquals(expected, orders.reminders(from, from + count));
    }
}
