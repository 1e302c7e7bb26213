package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertPostponed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PostponedTimerTest {
    private static final Outbox<String> MAILS = Outbox.of("mails", String.class);

    private Consumer<Transaction> code;
    private final Service<Runnable> service = Service.of(Runnable.class, tx -> () -> code.accept(tx), MAILS);
    private final Driver driver = new Driver(service.withOutboxBytesMax(1).inMemory());
    private final ServiceClient<Runnable> client = ServiceClient.of(Runnable.class, driver);

    private void command(Consumer<Transaction> body) {
        driver.hasOutcomes = true;
        code = body;
        client.blocking().run();
    }

    @Test
    void timerThatMeetsAFullOutboxFiresAgainWithGrowingPauses() throws Exception {
        command(tx -> tx.schedule("t", Duration.ZERO, Runnable.class, Runnable::run));
        command(tx -> tx.send(MAILS, "first"));
        assertPostponed("the outbox mails", client.blocking()::run);

        List<Long> pauses = new ArrayList<>();
        for (long overdueMillis : List.of(0L, 3_000L, 3_600_000L)) {
            driver.epochMillis = 1_000_000_000 + overdueMillis;
            driver.delays.clear();
            driver.fire("t");
            pauses.add(driver.delays.getOrDefault("t", Duration.ZERO).toMillis());
        }
        assertEquals(List.of(100L, 1_500L, 10_000L), pauses);
        assertEquals(List.of(), client.parkedTimers());
        assertEquals(List.of(), driver.failures);

        InMemoryStateMachine withRoom = service.inMemory();
        withRoom.restore(new ByteArrayInputStream(driver.snapshot()));
        driver.machine = withRoom;
        driver.fire("t");
        command(tx -> assertFalse(tx.isScheduled("t")));
        assertEquals(2, Evaluator.of(withRoom).statistics().outboxBytes().get("mails") / 200);
    }

    @Test
    void everyTimerWithABusinessErrorIsKept() throws Exception {
        int count = 1_100;
        command(tx -> IntStream.range(0, count)
                .forEach(it -> tx.schedule("t" + it, Duration.ZERO, Runnable.class, Runnable::run)));
        code = _ -> {
            throw new RejectedException("no");
        };
        for (int i = 0; i < count; i++) {
            driver.fire("t" + i);
        }
        assertEquals(count, client.parkedTimers().size());
    }

    @Test
    void newKeyWaitsForMemoryAndStaysUnused() {
        driver.machine = service.withKeyRetention(Duration.ofSeconds(1), 1).inMemory();
        command(_ -> {});
        client.withIdempotencyKey("a").blocking().run();
        assertPostponed("idempotency keys", client.withIdempotencyKey("b").blocking()::run);
        driver.epochMillis += 1_000;
        client.withIdempotencyKey("b").blocking().run();
    }
}
