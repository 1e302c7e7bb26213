package dev.seaworthy.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.junit.typed.ServiceTest;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.CallTracer;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The caller, the tracer and the wall clock of a call. */
class CallContextTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    interface Context {
        Topic<Instant> RINGS = Topic.of("rings", Instant.class);

        String sign();

        @Query
        String whoAmI();

        long count(boolean rejects);

        void ringAt(Instant time);

        @OnTimer
        void ring();
    }

    record Rules(Transaction tx) implements Context {
        static final Service<Context> SERVICE = Service.of(Context.class, Rules::new);

        @Override
        public String sign() {
            return whoAmI();
        }

        @Override
        public String whoAmI() {
            return tx.caller().orElse("anonymous");
        }

        @Override
        public long count(boolean rejects) {
            if (rejects) {
                throw new RejectedException("no");
            }
            return tx.nextId("count");
        }

        @Override
        public void ringAt(Instant time) {
            tx.scheduleAt("ring", time, Context.class, Context::ring);
        }

        @Override
        public void ring() {
            tx.publish(RINGS, tx.now());
        }
    }

    private final List<String> spans = new ArrayList<>();

    @Test
    void idempotencyKeyOfAnAdministratorBelongsToItOnlyIfTheRulesHaveReadThat() {
        ServiceTest<Context> test = ServiceTest.of(Rules.SERVICE);
        for (int i = 0; i < 2; i++) {
            assertEquals(
                    "ann",
                    test.clientOf("ann").withIdempotencyKey("1").blocking().sign());
        }
        assertThrows(
                CallFailedException.class,
                test.clientOf("bob").withIdempotencyKey("1").blocking()::sign);

        assertEquals(1, test.clientOf("ann").withIdempotencyKey("2").blocking().count(false));
        assertEquals(1, test.clientOf("bob").withIdempotencyKey("2").blocking().count(false));
    }

    @Test
    void tracerSeesBothSidesAndPassesItsHeaders() {
        CallTracer tracer = (side, method, headers) -> {
            if (side == CallTracer.Side.CLIENT) {
                headers.put("traceparent", "17");
            }
            return failure -> spans.add(side + " " + method + " " + headers + " " + (failure == null));
        };
        ServiceClient<Context> client =
                ServiceTest.of(Rules.SERVICE.withTracer(tracer)).client().withTracer(tracer);

        client.withIdempotencyKey("1").blocking().count(false);
        assertThrows(RejectedException.class, () -> client.blocking().count(true));
        client.blocking().whoAmI();

        assertEquals(
                Stream.of("count {traceparent=17} true", "count {traceparent=17} false", "whoAmI {traceparent=17} true")
                        .flatMap(it -> Stream.of("SERVER " + it, "CLIENT " + it))
                        .toList(),
                spans);
    }

    @Test
    void failingTracerAffectsNoCall() {
        CallTracer broken = (side, method, headers) -> failure -> {
            throw new NoSuchMethodError("a test of the tracer");
        };
        assertEquals(
                1,
                ServiceTest.of(Rules.SERVICE.withTracer(broken))
                        .client()
                        .withTracer(broken)
                        .blocking()
                        .count(false));
    }

    @Test
    void timerFiresOnceAtItsLastTime() {
        ServiceTest<Context> test = ServiceTest.of(Rules.SERVICE);
        Instant time = test.now().plus(Duration.ofDays(300));
        test.service().ringAt(test.now().plus(MINUTE));
        test.service().ringAt(time);
        test.advance(Duration.ofDays(1_000));
        assertEquals(List.of(time), test.events(Context.RINGS));
    }
}
