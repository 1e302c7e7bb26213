package dev.seaworthy.junit.typed;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Transaction;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CodeCheckTest {
    interface Offers {
        long accept(long id);

        @Query
        long age(long id);
    }

    record Offer(long id, long createdMillis) {
        Offer(long id) {
            this(id, System.currentTimeMillis());
        }

        boolean isOver() {
            return isOverAt(Instant.now());
        }

        boolean isOverAt(Instant now) {
            return now.toEpochMilli() > createdMillis;
        }

        long depth(long left) {
            return left <= 0 ? id : depth(left - 1);
        }
    }

    /** Commands use only deterministic overloads, and the query may use the clock. */
    static class Correct implements Offers {
        @Override
        public long accept(long id) {
            return new Offer(id, 0).isOverAt(Instant.EPOCH) ? new Offer(id, 0).depth(3) : bonus();
        }

        long bonus() {
            return 0;
        }

        @Override
        public long age(long id) {
            return LongStream.of(id)
                    .filter(it -> new Offer(it).isOver())
                    .map(it -> System.currentTimeMillis() - it)
                    .sum();
        }
    }

    static class ThroughHelper extends Correct {
        @Override
        long bonus() {
            return new Offer(1, 0).isOver() ? 1 : 0;
        }
    }

    static final class Inheriting extends ThroughHelper {}

    static final class Overriding extends ThroughHelper {
        @Override
        long bonus() {
            return 1;
        }
    }

    static final class ThroughConstructor extends Correct {
        @Override
        public long accept(long id) {
            return LongStream.of(id).map(it -> new Offer(it).id()).sum();
        }
    }

    static final class ThroughReference extends Correct {
        @Override
        public long accept(long id) {
            return Optional.<UUID>empty().orElseGet(UUID::randomUUID).getLeastSignificantBits();
        }
    }

    static final class ThroughQuery extends Correct {
        @Override
        public long accept(long id) {
            return age(id);
        }
    }

    static final class ThroughAnonymousClass extends Correct {
        @Override
        public long accept(long id) {
            LongSupplier clock = new LongSupplier() {
                @Override
                public long getAsLong() {
                    return System.currentTimeMillis();
                }
            };
            return clock.getAsLong();
        }
    }

    static final class InConstructor extends Correct {
        private final long createdMillis;

        InConstructor() {
            createdMillis = System.currentTimeMillis();
        }

        @Override
        long bonus() {
            return createdMillis;
        }
    }

    static final class WithUnusedMethods extends Correct {
        static String address() {
            return System.getenv("ADDRESS");
        }

        @Override
        public long age(long id) {
            return view(id);
        }

        private long view(long id) {
            return new Offer(id).createdMillis();
        }
    }

    interface Timed {
        default long extra() {
            return System.currentTimeMillis();
        }

        default long other() {
            return 0;
        }
    }

    interface Untimed extends Timed {
        @Override
        default long extra() {
            return 0;
        }
    }

    static class WithTimed extends Correct implements Timed {
        @Override
        long bonus() {
            return other() + extra();
        }
    }

    static final class WithUntimed extends WithTimed implements Untimed {}

    static class InPrivateMethod extends Correct {
        @Override
        long bonus() {
            return stamp();
        }

        private long stamp() {
            return age(0);
        }
    }

    static final class WithSamePrivateMethod extends InPrivateMethod {
        @Override
        public long accept(long id) {
            return stamp() + bonus();
        }

        @Override
        public long age(long id) {
            return "\u2028".repeat((int) id).length() + System.currentTimeMillis();
        }

        private long stamp() {
            return 0;
        }
    }

    static class InStaticField extends Correct {
        static final long START_MILLIS = System.currentTimeMillis();
    }

    static final class WithOwnStaticField extends InStaticField {
        static final Offer FIRST = new Offer(1, START_MILLIS);
    }

    record Dice() implements LongUnaryOperator {
        @Override
        public long applyAsLong(long sides) {
            return (long) (Math.random() * sides);
        }
    }

    static final class ThroughLibrary extends Correct {
        @Override
        public long accept(long id) {
            return LongStream.of(id).map(new Dice()).sum();
        }
    }

    static final class OwnFunction extends Correct implements LongUnaryOperator {
        @Override
        public long accept(long id) {
            return LongStream.of(id).map(this).sum();
        }

        @Override
        public long applyAsLong(long id) {
            return id + System.currentTimeMillis();
        }
    }

    @Test
    void codeThatNoCommandReachesIsNotBlamed() {
        assertDoesNotThrow(() -> check(tx -> new Correct() {
            @Override
            public long age(long id) {
                return LongStream.of(id)
                        .map(it -> System.currentTimeMillis() - it)
                        .sum();
            }
        }));
        assertDoesNotThrow(() -> check(tx -> new WithUnusedMethods()));
        assertDoesNotThrow(() -> check(tx -> new WithUntimed()));
        assertDoesNotThrow(() -> check(tx -> new Correct()));
        assertDoesNotThrow(() -> check(tx -> new Overriding()));
    }

    @Test
    void callInAnotherClassIsFound() {
        assertFinds("Offer.isOver calls Instant.now during Correct.accept", tx -> new ThroughHelper());
        assertFinds(
                "new Offer calls System.currentTimeMillis during ThroughConstructor.accept",
                tx -> new ThroughConstructor());
        assertFinds(
                "CodeCheckTest$ThroughAnonymousClass$1.getAsLong calls System.currentTimeMillis during"
                        + " ThroughAnonymousClass.accept",
                tx -> new ThroughAnonymousClass());
    }

    @Test
    void callInAnInheritedMethodIsFound() {
        assertFinds("Offer.isOver calls Instant.now during Correct.accept", tx -> new Inheriting());
        assertFinds("Timed.extra calls System.currentTimeMillis during Correct.accept", tx -> new WithTimed());
    }

    /** A line separator of Unicode precedes the call, too. */
    @Test
    void privateMethodIsNotOverridden() {
        assertFinds(
                "WithSamePrivateMethod.age calls System.currentTimeMillis during WithSamePrivateMethod.accept",
                tx -> new WithSamePrivateMethod());
    }

    @Test
    void callInAFunctionForALibraryIsFound() {
        assertFinds("Dice.applyAsLong calls Math.random during ThroughLibrary.accept", tx -> new ThroughLibrary());
        assertFinds("OwnFunction.applyAsLong calls System.currentTimeMillis", tx -> new OwnFunction());
    }

    @Test
    void callInAQueryIsFoundIfACommandUsesIt() {
        assertFinds("new Offer calls System.currentTimeMillis during ThroughQuery.accept", tx -> new ThroughQuery());
    }

    @Test
    void methodReferenceIsFound() {
        assertFinds("ThroughReference.accept calls UUID.randomUUID", tx -> new ThroughReference());
    }

    @Test
    void callInAnInitializerIsFound() {
        assertFinds("InStaticField.<clinit> calls System.currentTimeMillis", tx -> new WithOwnStaticField());
        assertFinds("new InConstructor calls System.currentTimeMillis", tx -> new InConstructor());
    }

    private static void assertFinds(String expected, Function<Transaction, Offers> rules) {
        String message =
                assertThrows(IllegalStateException.class, () -> check(rules)).getMessage();
        assertEquals(expected, message.substring(0, message.indexOf(", so two runs of a call can differ")));
    }

    private static void check(Function<Transaction, Offers> rules) {
        ServiceSimulation.of(Service.of(Offers.class, rules))
                .calls((offers, turn) -> offers.accept(1))
                .inOneGroup();
    }
}
