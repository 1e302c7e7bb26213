package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Deployment.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.cli.typed.Scripts.Calls;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.typed.ParkedTimer;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.ServiceClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("e2e")
@Timeout(120)
class ParkedTimerTest {
    /** More than a page of the list. */
    private static final int FAILING = 120;

    private final Scripts scripts = new Scripts();

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_ON_DISK", "HOSTS_IN_MEMORY"})
    @DefaultCases(1)
    void failedTimersStayParkedUntilTheyAreRetriedOrReplaced(Kind kind, @TempDir Path home) throws Exception {
        String throwing = scripts.add(tx -> Scripts.append(tx, "lost") + Long.parseLong("x"));
        String rejecting = scripts.add(tx -> {
            throw new RejectedException("sold out");
        });
        String sleeping = scripts.add(tx -> {
            Thread.sleep(Long.MAX_VALUE);
            return "";
        });
        String setUp = scripts.add(tx -> {
            Scripts.schedule(tx, "z", Duration.ofMillis(1), appending("first"));
            Scripts.schedule(tx, "sleeps", Duration.ofMillis(2), sleeping);
            Scripts.schedule(tx, "y", Duration.ofMillis(3), appending("second"));
            Scripts.schedule(tx, "rejects", Duration.ofMillis(4), rejecting);
            ids().forEach(id -> Scripts.schedule(tx, id, Duration.ofMillis(5), throwing));
            return Scripts.schedule(tx, "x", Duration.ofMillis(900), appending("third"));
        });
        String rows = scripts.add(Scripts::rows);
        try (ErrorLog log = new ErrorLog();
                Deployment cluster =
                        new Deployment(kind, home, 3, scripts.service.withCallTimeout(Duration.ofSeconds(1)))) {
            ServiceClient<Calls> client = cluster.client(Calls.class);
            Calls calls = client.blocking();
            calls.run(setUp);
            await(() -> calls.read(rows).contains("third"));
            assertEquals("first second third ", calls.read(rows));
            List<ParkedTimer> parked = client.parkedTimers();
            assertEquals(Stream.concat(Stream.of("rejects", "sleeps"), ids()).toList(), idsOf(parked));
            List<String> reasons = List.of("sold out", "ran for too long", "NumberFormatException");
            for (int i = 0; i < reasons.size(); i++) {
                ParkedTimer timer = parked.get(i);
                assertTrue(timer.method().equals("ring") && timer.failure().contains(reasons.get(i)), timer::toString);
                assertTrue(log.has("the timer \"" + timer.id() + "\", a call of ring", reasons.get(i)), log::toString);
            }
            assertEquals(1, cluster.failures("ring", "timer", "rejected"));
            assertEquals(1, cluster.failures("ring", "timer", "timeout"));
            assertEquals(FAILING, cluster.failures("ring", "timer", "exception"));

            cluster.restartAll();
            assertEquals(parked, client.parkedTimers());
            assertTrue(client.retryTimer("rejects"));
            await(() -> idsOf(client.parkedTimers()).contains("rejects"));
            assertEquals(1, cluster.failures("ring", "timer", "rejected"));

            scripts.replace(sleeping, tx -> Scripts.append(tx, "corrected"));
            assertTrue(client.retryTimer("sleeps"));
            await(() -> calls.read(rows).equals("first second third corrected "));
            assertFalse(client.retryTimer("sleeps"));

            assertEquals("false", calls.run(scripts.add(tx -> {
                ids().forEach(id -> Scripts.schedule(tx, id, Duration.ofDays(1), throwing));
                return "" + tx.cancel("rejects");
            })));
            assertEquals(List.of(), client.parkedTimers());
            assertEquals(List.of(), cluster.halts);
        }
    }

    private String appending(String row) {
        return scripts.add(tx -> Scripts.append(tx, row));
    }

    private static Stream<String> ids() {
        return IntStream.range(0, FAILING).mapToObj(i -> "throws-" + (1_000 + i));
    }

    private static List<String> idsOf(List<ParkedTimer> timers) {
        return timers.stream().map(ParkedTimer::id).toList();
    }
}
