package dev.seaworthy.junit.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The clock and the failures of a {@link ServiceTest}, and idempotency keys, which need its clock. */
class ServiceTestTest {
    private static final Duration HOUR = Duration.ofHours(1);

    interface Till {
        Topic<Instant> RINGS = Topic.of("rings", Instant.class);

        long add(long amount);

        void ringEvery(Duration interval, int times);

        @OnTimer
        void ring(Duration interval, int times);
    }

    record Rules(Transaction tx) implements Till {
        static final Table<String, Long> SUM = Table.of("sum", String.class, Long.class);
        static final Service<Till> SERVICE = Service.of(Till.class, Rules::new);

        @Override
        public long add(long amount) {
            long sum = Math.addExact(tx.get(SUM, "").orElse(0L), amount);
            if (sum < 0) {
                throw new RejectedException("overdrawn");
            }
            return tx.put(SUM, "", sum);
        }

        @Override
        public void ringEvery(Duration interval, int times) {
            tx.schedule("ring", interval, Till.class, it -> it.ring(interval, times));
        }

        @Override
        public void ring(Duration interval, int times) {
            if (times == 0) {
                throw new RejectedException("too often");
            }
            tx.publish(RINGS, tx.now());
            ringEvery(interval, times - 1);
        }
    }

    private final ServiceTest<Till> test = ServiceTest.of(Rules.SERVICE.withKeyRetention(HOUR, 2_000));

    private long add(String key, long amount) {
        return test.client().withIdempotencyKey(key).blocking().add(amount);
    }

    @Test
    void eachTimerFiresAtItsOwnTime() {
        Instant start = test.now();
        test.service().ringEvery(Duration.ofMinutes(1), 9);
        test.service().ringEvery(HOUR, 9);

        test.advance(Duration.ofMinutes(150));

        assertEquals(List.of(start.plus(HOUR), start.plus(HOUR).plus(HOUR)), test.events(Till.RINGS));
        assertEquals(start.plus(Duration.ofMinutes(150)), test.now());
    }

    @Test
    void topicOfAnotherServiceIsRefusedInsteadOfEmpty() {
        assertThrows(IllegalArgumentException.class, () -> test.events(Topic.of("ring", Instant.class)));
    }

    @Test
    void failuresThatProductionContainsFailTheTest() {
        test.service().add(1);
        AssertionError ofCommand =
                assertThrows(AssertionError.class, () -> test.service().add(Long.MAX_VALUE));
        assertTrue(ofCommand.getCause() instanceof ArithmeticException, ofCommand::toString);
        assertThrows(RejectedException.class, () -> test.service().add(-2));

        test.service().ringEvery(HOUR, 0);
        AssertionError ofTimer = assertThrows(AssertionError.class, () -> test.advance(HOUR));
        assertTrue(ofTimer.getMessage().contains("the timer 'ring'"), ofTimer::toString);
    }

    @Test
    void repetitionGetsTheFirstResultOrBusinessError() {
        assertThrows(RejectedException.class, () -> add("withdrawal", -3));
        assertEquals(5, add("deposit", 5));

        assertEquals(5, add("deposit", 5));
        assertThrows(RejectedException.class, () -> add("withdrawal", -3));
        assertEquals(5, test.service().add(0));
    }

    @Test
    void keyOfAnotherCallIsRefused() {
        add("key", 5);

        assertTrue(assertThrows(CallFailedException.class, () -> add("key", 6))
                .getMessage()
                .contains("an earlier call"));
        assertEquals(5, test.service().add(0));
    }

    @Test
    void failedCallLeavesItsKeyUnused() {
        test.service().add(1);
        assertThrows(AssertionError.class, () -> add("key", Long.MAX_VALUE));
        test.service().add(-1);

        assertEquals(Long.MAX_VALUE, add("key", Long.MAX_VALUE));
    }

    @Test
    void keysAreKeptForTheirTimeEvenIfTheirMemoryIsFull() {
        for (int round = 0; round < 3; round++) {
            long before = test.service().add(0);
            String prefix = round % 2 + " ";
            CallFailedException full = assertThrows(
                    CallFailedException.class, () -> IntStream.range(0, 99).forEach(i -> add(prefix + i, 1)));
            assertTrue(full.getMessage().contains("withKeyRetention"), full::toString);
            assertEquals(before + 10, test.service().add(0));

            test.advance(HOUR.minusMillis(1));
            assertEquals(before + 1, add(prefix + 0, 1));
            test.advance(Duration.ofMillis(1));
        }
    }
}
