package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Deployment.assertRefused;
import static dev.seaworthy.cli.typed.Deployment.await;
import static dev.seaworthy.cli.typed.Scripts.EVENTS;
import static dev.seaworthy.cli.typed.Scripts.ROWS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.cli.typed.Scripts.Calls;
import dev.seaworthy.cli.typed.Scripts.Script;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.typed.ServiceClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("e2e")
@Timeout(120)
class FailedCallTest {
    private static final Scripts SCRIPTS = new Scripts();
    private static final Map<Kind, Deployment> CLUSTERS = new EnumMap<>(Kind.class);

    /** In the stack of whatever the rules throw. */
    private static final String FRAME = "FailedCallTest";

    @TempDir
    static Path home;

    private final ErrorLog log = new ErrorLog();

    /** @param logged a part of its stack in the log; empty if it may have none */
    record Bug(String reason, String cause, String logged, Script script) {
        @Override
        public String toString() {
            return reason;
        }
    }

    private static final class Unprintable extends RuntimeException {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new AssertionError();
        }
    }

    /** A business error, whose message is read for the reply. */
    private static final class BrokenRejection extends Scripts.BusinessError {
        private static final long serialVersionUID = 1;

        private final Exception ofMessage;

        BrokenRejection(Exception ofMessage) {
            this.ofMessage = ofMessage;
        }

        @Override
        public String getMessage() {
            throw Scripts.undeclared(ofMessage);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        for (Kind kind : Kind.values()) {
            CLUSTERS.put(kind, new Deployment(kind, home.resolve(kind.name()), 3, SCRIPTS.service));
        }
    }

    @AfterEach
    void noReplicaHasHalted() {
        log.close();
        CLUSTERS.values().forEach(it -> assertEquals(List.of(), it.halts));
    }

    @AfterAll
    static void stop() {
        CLUSTERS.values().forEach(Deployment::close);
    }

    static Stream<Arguments> bugs() {
        List<Bug> bugs = List.of(
                new Bug("NumberFormatException", "exception", FRAME, tx -> "" + Long.parseLong("x")),
                new Bug("For input string: \"y\"", "exception", FRAME, tx -> "" + Long.parseLong("y")),
                new Bug(
                        "AssertionError: impossible",
                        "exception",
                        FRAME,
                        tx -> raise(new AssertionError("impossible"))),
                new Bug("run.result is null", "exception", "InvalidValueException", tx -> null),
                new Bug("rows.key must be a Long, not null", "exception", FRAME, tx -> "" + tx.get(ROWS, null)),
                new Bug("StackOverflowError", "exception", FRAME, tx -> "" + depth(0)),
                new Bug("OutOfMemoryError", "limit", "", tx -> "" + new long[Integer.MAX_VALUE].length),
                new Bug("Unprintable", "exception", "", tx -> raise(new Unprintable())),
                new Bug("not ours", "exception", FRAME, tx -> raise(new StoreException("not ours"))),
                new Bug(
                        "in a getter",
                        "exception",
                        FRAME,
                        tx -> raise(new BrokenRejection(new StoreException("in a getter")))),
                new Bug("IOException", "exception", FRAME, tx -> raise(new BrokenRejection(new IOException()))),
                new Bug("...", "exception", FRAME, tx -> raise(new IllegalStateException("\uD800".repeat(2_000)))));
        return Stream.of(Kind.values()).flatMap(kind -> bugs.stream().map(bug -> Arguments.of(kind, bug)));
    }

    private static String raise(Throwable thrown) {
        throw Scripts.undeclared(thrown);
    }

    private static long depth(long reached) {
        return reached < 0 ? 0 : depth(reached + 1) + 1;
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void bugFailsOnlyItsCommandAndIsLoggedAndCounted(Kind kind, Bug bug) throws Exception {
        Deployment cluster = CLUSTERS.get(kind);
        ServiceClient<Calls> client = cluster.client(Calls.class);
        Calls calls = client.blocking();
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        long counted = cluster.failures("run", "client", bug.cause());
        try (var subscription = client.subscribe(EVENTS, events::add)) {
            subscription.started().join();
            long id = Long.parseLong(calls.run(SCRIPTS.add(tx -> "" + tx.nextId("ids"))));
            String faulty = SCRIPTS.add(tx -> {
                tx.put(ROWS, -tx.nextId("ids"), "lost");
                tx.publish(EVENTS, "lost");
                Scripts.schedule(tx, "lost", Duration.ofDays(1), "");
                return bug.script().run(tx);
            });
            assertRefused("run", bug.reason(), () -> calls.run(faulty));

            assertEquals(id + 1 + " false false", calls.run(SCRIPTS.add(tx -> {
                tx.publish(EVENTS, "next");
                return tx.nextId("ids") + " " + tx.contains(ROWS, -id - 1) + " " + tx.isScheduled("lost");
            })));
            assertEquals("next", events.take());
        }
        assertEquals(counted + 1, cluster.failures("run", "client", bug.cause()));
        assertTrue(log.has("a call of run had no effect", bug.reason(), bug.logged()), log::toString);
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void bugFailsOnlyItsQueryAndIsLoggedAndCounted(Kind kind, Bug bug) {
        Deployment cluster = CLUSTERS.get(kind);
        Calls calls = cluster.client(Calls.class).blocking();
        String reason = bug.reason().replace("run.", "read.");
        long counted = cluster.failures("read", "client", bug.cause());
        assertRefused("read", reason, () -> calls.read(SCRIPTS.add(bug.script())));
        assertEquals("false", calls.read(SCRIPTS.add(tx -> "" + tx.isScheduled("lost"))));
        assertEquals(counted + 1, cluster.failures("read", "client", bug.cause()));
        assertTrue(log.has("a call of read had no effect", reason, bug.logged()), log::toString);
    }

    @ParameterizedTest
    @EnumSource
    void nullInARowFailsTheCallEvenIfTheRulesCatchThat(Kind kind) {
        Calls calls = CLUSTERS.get(kind).client(Calls.class).blocking();
        String catching = SCRIPTS.add(tx -> {
            tx.put(ROWS, 0L, "lost");
            try {
                return tx.put(ROWS, 1L, null);
            } catch (IllegalArgumentException e) {
                return "caught";
            }
        });
        assertRefused("run", "rows.value is null", () -> calls.run(catching));
        assertEquals("false", calls.run(SCRIPTS.add(tx -> "" + tx.contains(ROWS, 0L))));
    }

    /** All clusters at once, because the call lasts for several election timeouts. */
    @Test
    void slowCallRunsOnceAndCausesNoElection() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        String slow = SCRIPTS.add(tx -> {
            runs.incrementAndGet();
            Thread.sleep(3_000);
            return "done";
        });
        for (Deployment cluster : CLUSTERS.values()) {
            cluster.client(Calls.class).blocking().run(SCRIPTS.add(tx -> ""));
            await(() -> cluster.elections.get() > 0);
        }
        List<Integer> before = elections();
        CLUSTERS.values().stream()
                .map(it -> it.client(Calls.class).callAsync(calls -> calls.run(slow)))
                .toList()
                .forEach(it -> assertEquals("done", it.join()));
        assertEquals(CLUSTERS.size(), runs.get());
        assertEquals(before, elections());
    }

    private static List<Integer> elections() {
        return CLUSTERS.values().stream().map(it -> it.elections.get()).toList();
    }
}
