package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.StateMachineException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServiceClientTest {
    abstract static sealed class TillException extends Exception {
        TillException(String message) {
            super(message);
        }
    }

    static final class ShortException extends TillException {
        final long missing;

        ShortException(long missing) {
            super(missing + " are missing");
            this.missing = missing;
        }
    }

    static final class InvalidException extends TillException {
        InvalidException(String what) {
            super("'" + what + "' is invalid");
        }
    }

    interface Till {
        long add(long amount) throws TillException, ArithmeticException;

        @Query
        long total();

        @Query
        boolean isEmpty();
    }

    record Rules(Transaction tx) implements Till {
        static final Table<Boolean, Long> TOTAL = Table.of("total", Boolean.class, Long.class);

        @Override
        public long add(long amount) throws TillException {
            long total = tx.put(TOTAL, true, Math.addExact(total(), amount));
            if (total < 0 || amount == 0) {
                throw total < 0 ? new ShortException(-total) : new InvalidException("zero");
            }
            return total;
        }

        @Override
        public long total() {
            return tx.get(TOTAL, true).orElse(0L);
        }

        @Override
        public boolean isEmpty() {
            return total() == 0;
        }
    }

    private final Service<Till> service = Service.of(Till.class, Rules::new);
    private final Driver driver = new Driver(service.inMemory());
    private final ServiceClient<Till> client = ServiceClient.of(Till.class, driver);
    private final Till till = client.blocking();

    @Test
    void businessErrorKeepsItsTypeFieldAndMessage() throws Exception {
        till.add(1);
        assertEquals(4, assertThrows(ShortException.class, () -> till.add(-5)).missing);
        assertEquals(
                "'zero' is invalid",
                assertThrows(InvalidException.class, () -> till.add(0)).getMessage());
        assertEquals(
                "ArithmeticException",
                assertThrows(ArithmeticException.class, () -> till.add(Long.MAX_VALUE))
                        .getMessage());
        assertInstanceOf(
                ShortException.class,
                client.callAsync(it -> it.add(-5)).handle((result, e) -> e).join());
        assertEquals(1, client.callAsync(Till::total).join());
    }

    @Test
    void functionMayOnlyNameOneCall() {
        assertFails("thenApply", () -> client.callAsync(it -> 2 * it.total()).join());
        assertFails("made 2", () -> client.runAsync(it -> it.add(it.total())).join());
        assertEquals(List.of(), driver.commands);
    }

    @Test
    void functionThatCombinesBooleanResultsIsRefused() {
        ServiceCall<Till, Boolean> either = it -> it.isEmpty() || it.total() > 5;
        ServiceCall<Till, Boolean> plain = Till::isEmpty;

        assertFails(
                "made 2",
                () -> client.callAsync(it -> it.isEmpty() && it.total() > 5).join());
        assertFails(
                "made 2",
                () -> client.callAsync(either)
                        .thenCombine(client.callAsync(either), Boolean::equals)
                        .join());
        assertEquals(
                List.of(true, true),
                List.of(client.callAsync(plain).join(), client.callAsync(plain).join()));
    }

    @Test
    void actionThatDependsOnAResultIsRefused() {
        assertFails(
                "callAsync",
                () -> client.runAsync(it -> {
                            if (it.total() > 0) {
                                it.add(-1);
                            }
                        })
                        .join());
    }

    static final class CodedException extends Exception {
        final String code;

        CodedException(String message) {
            this(message, "unknown");
        }

        CodedException(String message, String code) {
            super(message);
            this.code = code;
        }
    }

    interface Gate {
        void open() throws CodedException;
    }

    record ClosedGate(Transaction tx) implements Gate {
        @Override
        public void open() throws CodedException {
            throw new CodedException("it is closed", "E17");
        }
    }

    @Test
    void fieldOfAnErrorArrivesEvenIfItsConstructorTakesTheMessage() {
        Driver closed = new Driver(Service.of(Gate.class, ClosedGate::new).inMemory());
        Gate gate = ServiceClient.of(Gate.class, closed).blocking();

        assertEquals("E17", assertThrows(CodedException.class, gate::open).code);
    }

    interface OldSeats {
        record OldSeat(int row) {}

        @Query
        Set<OldSeat> free();
    }

    @Version(2)
    interface Seats {
        record Seat(int row, @Since(2) int column) {}

        void reset();

        @Query
        Set<Seat> free();
    }

    record TwoSeats(Transaction tx) implements Seats {
        @Override
        public void reset() {}

        @Override
        public Set<Seat> free() {
            return Set.of(new Seat(1, 1), new Seat(1, 2));
        }
    }

    @Test
    void olderClientDoesNotMergeElementsThatDifferOnlyInANewComponent() {
        Driver upgraded = new Driver(Service.of(Seats.class, TwoSeats::new).inMemory());
        upgraded.clusterVersion = 2;
        Seats seats = ServiceClient.of(Seats.class, upgraded).blocking();
        seats.reset();
        assertEquals(2, seats.free().size());

        OldSeats old = ServiceClient.of(OldSeats.class, upgraded).blocking();
        String message = assertThrows(CallFailedException.class, old::free).getMessage();
        assertTrue(message.contains("current interface"), message);
    }

    @Test
    void commandOfAnotherTermIsRefused() throws Exception {
        CallFailedException refused = assertThrows(
                CallFailedException.class, () -> client.inTerm(6).blocking().add(1));
        assertEquals(StateMachineException.Kind.REFUSED, refused.kind());
        assertEquals(1, client.inTerm(7).blocking().add(1));
    }

    @Test
    void staleReplicaAnswersOnlyClientsThatHaveSeenNoMore() throws Exception {
        driver.nearest = service.inMemory();
        till.add(3);
        assertEquals(3, client.nearest().blocking().total());

        ServiceClient<Till> other = ServiceClient.of(Till.class, driver).nearest();
        assertEquals(0, other.blocking().total());
        other.advanceTo(client.position() + 1_000);
        assertEquals(3, other.blocking().total());
        assertEquals(client.position(), other.position());
    }
}
