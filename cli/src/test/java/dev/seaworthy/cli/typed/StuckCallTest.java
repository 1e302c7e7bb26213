package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Deployment.assertRefused;
import static dev.seaworthy.cli.typed.Deployment.await;
import static dev.seaworthy.cli.typed.Scripts.ROWS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.cli.typed.Scripts.Calls;
import dev.seaworthy.cli.typed.Scripts.Script;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.ServiceClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("e2e")
@Timeout(120)
class StuckCallTest {
    private static final String TOO_LONG = "it ran for too long";

    @TempDir
    Path home;

    private final Scripts scripts = new Scripts();
    private final ErrorLog log = new ErrorLog();
    private final AtomicInteger running = new AtomicInteger();
    private final Semaphore release = new Semaphore(0);
    private volatile boolean released;

    /** Like an endless loop, it ignores interrupts. But it leaves the processor to the servers. */
    private final String stuck = scripts.add(counted(tx -> {
        release.acquireUninterruptibly();
        release.release();
        return "late";
    }));

    private Script counted(Script script) {
        return tx -> {
            running.incrementAndGet();
            try {
                return script.run(tx);
            } finally {
                running.decrementAndGet();
            }
        };
    }

    @AfterEach
    void releaseCalls() {
        released = true;
        release.release();
        log.close();
    }

    private Deployment start(Kind kind, int size, Duration timeout) throws IOException {
        return new Deployment(kind, home, size, scripts.service.withCallTimeout(timeout));
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_ON_DISK", "HOSTS_IN_MEMORY"})
    @DefaultCases(1)
    void callsThatSleepOrLoopTimeOutButAScanThatMakesProgressDoesNot(Kind kind) throws Exception {
        Script sleeping = tx -> {
            Thread.sleep(Long.MAX_VALUE);
            return "";
        };
        Script reading = tx -> {
            while (!released) {
                tx.get(ROWS, 1L);
                Thread.onSpinWait();
            }
            return "";
        };
        Script spinning = tx -> {
            while (!released) {
                Thread.onSpinWait();
            }
            return "";
        };
        String scan = scripts.add(tx -> {
            for (var rows = tx.scan(ROWS).keys().iterator(); rows.hasNext(); rows.next()) {
                Thread.sleep(50);
            }
            return "scanned";
        });
        try (Deployment cluster = start(kind, 3, Duration.ofMillis(600))) {
            ServiceClient<Calls> client = cluster.client(Calls.class);
            fill(client.blocking());
            List<CompletableFuture<String>> commands = new ArrayList<>();
            List<CompletableFuture<String>> queries = new ArrayList<>();
            for (Script bug : List.of(counted(sleeping), counted(reading), counted(spinning))) {
                String query = scripts.add(bug);
                String command = scripts.add(tx -> Scripts.append(tx, "lost") + bug.run(tx));
                queries.add(client.callAsync(it -> it.read(query)));
                commands.add(client.callAsync(it -> it.run(command)));
            }
            commands.forEach(it -> assertRefused("run", TOO_LONG, it));
            queries.forEach(it -> assertRefused("read", TOO_LONG, it));
            assertEquals(3, cluster.failures("run", "client", "timeout"));
            assertEquals(3, cluster.failures("read", "client", "timeout"));
            assertTrue(
                    log.has("a call of run had no effect", TOO_LONG, "Thread.sleep", "StuckCallTest"), log::toString);
            assertTrue(log.has("a call of read had no effect", TOO_LONG, "StuckCallTest"), log::toString);

            // Only the two calls that neither wait nor use their transaction cannot be ended.
            await(() -> running.get() == 2);
            released = true;
            await(() -> running.get() == 0);
            CompletableFuture<String> query = client.callAsync(it -> it.read(scan));
            assertEquals("scanned", client.blocking().run(scan));
            assertEquals("scanned", query.join());
            assertEquals("25 26", client.blocking().run(scripts.add(tx -> tx.size(ROWS) + " " + tx.nextId("rows"))));
            assertEquals(List.of(), cluster.halts);
        }
    }

    private void fill(Calls calls) {
        calls.run(scripts.add(tx -> {
            IntStream.range(0, 25).forEach(i -> Scripts.append(tx, "row"));
            return "";
        }));
    }

    @ParameterizedTest
    @CsvSource({"MEMBERS_IN_MEMORY, run", "HOSTS_ON_DISK, read"})
    void methodIsRefusedWhileEightOfItsCallsAreStuck(Kind kind, String method) throws Exception {
        try (Deployment cluster = start(kind, 1, Duration.ofMillis(200))) {
            Calls calls = cluster.client(Calls.class).blocking();
            UnaryOperator<String> faulty = method.equals("run") ? calls::run : calls::read;
            UnaryOperator<String> other = method.equals("run") ? calls::read : calls::run;
            String fine = scripts.add(tx -> "fine");
            await(() -> succeeds(faulty, fine));
            while (running.get() < 8) {
                assertRefused(method, TOO_LONG, () -> faulty.apply(stuck));
            }
            assertRefused(method, "8 earlier calls of it have timed out", () -> faulty.apply(stuck));
            assertEquals(8, running.get());
            await(() -> succeeds(other, fine));
            release.release();
            await(() -> succeeds(faulty, fine));
        }
    }

    @Test
    void methodThatIsStuckInManyGroupsAtOnceKeepsOnlySomeThreads() throws Exception {
        try (Deployment cluster = start(Kind.HOSTS_IN_MEMORY, 1, Duration.ofSeconds(3))) {
            List<ServiceClient<Calls>> groups = LongStream.rangeClosed(2, 9)
                    .mapToObj(id -> ServiceClient.of(
                            Calls.class, cluster.createGroup(id).join()))
                    .toList();
            groups.stream()
                    .flatMap(it -> Stream.generate(() -> it.callAsync(c -> c.read(stuck)))
                            .limit(12))
                    .toList()
                    .forEach(it -> assertRefused("read", "", it));

            assertTrue(running.get() <= Math.max(64, Runtime.getRuntime().availableProcessors()), running::toString);
            assertEquals("fine", groups.get(0).blocking().run(scripts.add(tx -> "fine")));
        }
    }

    @Test
    void timerFiresAlthoughSlowCommandsAreAlwaysWaiting() throws Exception {
        try (Deployment cluster = start(Kind.MEMBERS_IN_MEMORY, 1, Duration.ofMinutes(1))) {
            ServiceClient<Calls> client = cluster.client(Calls.class);
            String ring = scripts.add(tx -> Scripts.append(tx, "rung"));
            // Longer than a heartbeat interval, so that each job ends after one of them.
            String slow = scripts.add(tx -> {
                Thread.sleep(300);
                return Scripts.rows(tx);
            });
            Queue<CompletableFuture<String>> calls = new ArrayDeque<>();
            client.blocking().run(scripts.add(tx -> Scripts.schedule(tx, "due", Duration.ofMillis(500), ring)));
            for (int sent = 0; calls.size() < 3 || calls.remove().join().isEmpty(); sent++) {
                assertTrue(sent < 30, "the timer has not fired");
                calls.add(client.callAsync(it -> it.run(slow)));
            }
        }
    }

    /** On a busy machine, any call can exceed a short timeout. */
    private static boolean succeeds(UnaryOperator<String> call, String script) {
        try {
            return call.apply(script).equals("fine");
        } catch (CallFailedException e) {
            return false;
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"HOSTS_IN_MEMORY", "HOSTS_ON_DISK"})
    @DefaultCases(2)
    void stuckGroupsDoNotDelayAnother(Kind kind) throws Exception {
        // More than the threads that a host begins with.
        int groups = Math.max(4, Runtime.getRuntime().availableProcessors()) + 1;
        try (Deployment cluster = start(kind, 1, Duration.ofDays(1))) {
            List<CompletableFuture<String>> waiting = LongStream.rangeClosed(2, groups + 1)
                    .mapToObj(id -> ServiceClient.of(
                            Calls.class, cluster.createGroup(id).join()))
                    .flatMap(it -> Stream.of(it.callAsync(c -> c.run(stuck)), it.callAsync(c -> c.read(stuck))))
                    .toList();
            await(() -> running.get() >= 2 * groups);
            Calls calls = cluster.client(Calls.class).blocking();
            calls.run(scripts.add(tx -> Scripts.append(tx, "served")));
            assertEquals("served ", calls.read(scripts.add(Scripts::rows)));
            assertTrue(waiting.stream().noneMatch(CompletableFuture::isDone));
            release.release();
            waiting.forEach(it -> assertEquals("late", it.join()));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_IN_MEMORY", "MEMBERS_ON_DISK", "HOSTS_ON_DISK"})
    @DefaultCases({1, 3})
    void serverClosesAndStartsAgainWhileItsCallsAreStuck(Kind kind) throws Exception {
        try (Deployment cluster = start(kind, 1, Duration.ofDays(1))) {
            ServiceClient<Calls> client = cluster.client(Calls.class);
            String late = scripts.add(counted(tx -> {
                release.acquireUninterruptibly();
                release.release();
                return Scripts.append(tx, "stale");
            }));
            CompletableFuture<String> command = client.callAsync(it -> it.run(late));
            CompletableFuture<String> query = client.callAsync(it -> it.read(stuck));
            await(() -> running.get() == 2);
            cluster.stop(1);
            scripts.replace(late, tx -> Scripts.append(tx, "repeated"));
            scripts.replace(stuck, tx -> "repeated");
            cluster.restart(1);
            assertEquals("repeated repeated", command.join() + " " + query.join());
            assertEquals(2, running.get());

            release.release();
            await(() -> running.get() == 0);
            assertEquals("repeated ", client.blocking().read(scripts.add(Scripts::rows)));
            assertEquals(List.of(), cluster.halts);
        }
    }
}
