package dev.seaworthy.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What needs a leader's clock or log that a {@code ServiceTest} does not have. */
class CallOptionsTest {
    private final Sandbox box = new Sandbox();

    @Test
    void timerGetsItsDelayAgainFromTheWallClock() throws Exception {
        box.driver.hasOutcomes = true;
        Instant start = Instant.ofEpochMilli(box.driver.epochMillis);
        box.command(tx -> {
            for (String id : List.of("due", "cancelled", "replaced")) {
                tx.scheduleAt(id, start.plusSeconds(3_600), Sandbox.Calls.class, Sandbox.Calls::ring);
            }
            tx.scheduleAt("later", start.plusSeconds(7_200), Sandbox.Calls.class, Sandbox.Calls::ring);
            tx.cancel("cancelled");
            tx.schedule("replaced", Duration.ofHours(1), Sandbox.Calls.class, Sandbox.Calls::ring);
        });

        assertEquals(List.of("schedule $adjustTimers"), adjustAt(start.plusSeconds(10)));
        assertEquals(List.of("schedule due", "schedule $adjustTimers"), adjustAt(start.plusSeconds(4_000)));
        assertEquals(List.of("schedule later"), adjustAt(start.plusSeconds(7_195)));
    }

    @Test
    void overdueTimersKeepTheirOrder() throws Exception {
        box.driver.hasOutcomes = true;
        Instant start = Instant.ofEpochMilli(box.driver.epochMillis);
        box.command(tx -> {
            tx.scheduleAt("open", start.plusSeconds(100), Sandbox.Calls.class, Sandbox.Calls::ring);
            tx.scheduleAt("close", start.plusSeconds(200), Sandbox.Calls.class, Sandbox.Calls::ring);
        });

        adjustAt(start.plusSeconds(300));

        Duration first = box.driver.delays.get("open");
        assertTrue(!first.isNegative() && first.compareTo(box.driver.delays.get("close")) < 0);
    }

    private List<String> adjustAt(Instant now) throws Exception {
        box.driver.effects.clear();
        box.driver.epochMillis = now.toEpochMilli();
        box.driver.fire("$adjustTimers");
        return box.driver.effects;
    }

    @Test
    void headersAreOmittedForAClusterThatRefusesThem() {
        box.code = tx -> tx.nextId("runs");
        Sandbox.Calls calls = ServiceClient.of(Sandbox.Calls.class, box.driver)
                .withTracer((side, method, headers) -> {
                    headers.put("id", "1");
                    return failure -> {};
                })
                .blocking();

        calls.run();
        calls.run();

        assertEquals(List.of("['run',[],0,0,{'headers':{'id':'1'}}]", "['run',[]]", "['run',[]]"), box.driver.commands);
        box.command(tx -> assertEquals(3, tx.nextId("runs")));
    }
}
