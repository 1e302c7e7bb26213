package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CallerPrivacyTest {
    private static final String SECRET = "measles";

    interface Clinic {
        UUID admit();

        void treat() throws RuntimeException;

        @Query
        void count();
    }

    private final class Rules implements Clinic {
        private final Transaction tx;

        Rules(Transaction tx) {
            this.tx = tx;
        }

        @Override
        public UUID admit() {
            code.run();
            return tx.randomUuid();
        }

        @Override
        public void treat() {
            code.run();
        }

        @Override
        public void count() {
            code.run();
        }
    }

    private Runnable code = () -> {};
    private final Driver driver =
            new Driver(Service.of(Clinic.class, Rules::new).inMemory());
    private final ServiceClient<Clinic> client = ServiceClient.of(Clinic.class, driver);

    @BeforeEach
    void useOutcomes() {
        driver.hasOutcomes = true;
    }

    /** Only root is an administrator. */
    private UUID admitAs(String user) {
        driver.caller = user;
        driver.isRestricted = !user.equals("root");
        return client.withIdempotencyKey("order 1").blocking().admit();
    }

    @ParameterizedTest
    @CsvSource({"ann, bob", "ann, root", "root, bob", "ann, ''"})
    void idempotencyKeyGivesItsAnswerOnlyToItsFirstUser(String first, String other) {
        UUID answer = admitAs(first);
        assertFails("idempotency key belongs to an earlier call", () -> admitAs(other));
        assertEquals(answer, admitAs(first));
    }

    static Stream<Named<Consumer<Clinic>>> calls() {
        return Stream.of(
                Named.of("command", Clinic::admit),
                Named.of("query", Clinic::count),
                Named.of("wide throws clause", Clinic::treat));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void onlyAnAdministratorGetsTheMessageOfABug(Consumer<Clinic> call) {
        code = () -> {
            throw new IllegalStateException(SECRET);
        };
        assertFails(SECRET, () -> call.accept(client.blocking()));

        driver.isRestricted = true;
        String message = assertThrows(RuntimeException.class, () -> call.accept(client.blocking()))
                .getMessage();
        assertFalse(message.contains(SECRET), message);
        assertTrue(message.contains("IllegalStateException"), message);
        assertTrue(driver.failures.getLast().description().contains(SECRET));
        // A log that omits the second failure still has its id.
        assertTrue(message.endsWith("failure " + driver.failures.getFirst().id()), message);
    }

    @Test
    void businessErrorKeepsItsMessage() {
        driver.isRestricted = true;
        code = () -> {
            throw new RejectedException("sold out");
        };
        assertFails("sold out", client.blocking()::admit);
    }

    @Test
    void randomUuidIsACryptographicHashOfTheSeed() throws Exception {
        // The driver's first seed is 0, and the counter of a call's values begins at 1.
        byte[] input = ByteBuffer.allocate(24).putLong(16, 1).array();
        ByteBuffer hash = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(input));
        UUID uuid = client.blocking().admit();
        assertEquals(hash.getLong() & ~0xF000L | 0x4000L, uuid.getMostSignificantBits());
        assertEquals(hash.getLong() >>> 2 | Long.MIN_VALUE, uuid.getLeastSignificantBits());
    }
}
