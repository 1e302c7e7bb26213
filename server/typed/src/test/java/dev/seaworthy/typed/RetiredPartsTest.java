package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

@SuppressWarnings("SameNameButDifferent") // two versions of the same types
class RetiredPartsTest {
    interface One {
        record Contact(String name, Fax fax) {}

        record Fax(long number) {}

        Table<Long, Contact> CONTACTS = Table.of("contacts", Long.class, Contact.class);
        Table<Long, String> COUPONS = Table.of("coupons", Long.class, String.class);
        Index<String, Long, String> BY_CODE = COUPONS.index("byCode", String.class, it -> it);

        /** Returns the contact that it replaces. */
        Optional<Contact> save(Contact contact);

        void printCoupons();
    }

    record OldRules(Transaction tx) implements One {
        @Override
        public Optional<Contact> save(Contact contact) {
            Optional<Contact> before = tx.get(CONTACTS, 1L);
            tx.put(CONTACTS, 1L, contact);
            return before;
        }

        @Override
        public void printCoupons() {
            LongStream.range(0, 2_500).forEach(it -> tx.put(COUPONS, it, "rebate" + it));
        }
    }

    @Version(2)
    @Retired(name = "command printCoupons", since = 2)
    @Retired(name = "table coupons", since = 2)
    @Retired(name = "index coupons.byCode", since = 2)
    interface Two {
        @Retired(name = "fax", since = 2, placeholder = "{\"number\":0}")
        record Contact(String name) {}

        Table<Long, Contact> CONTACTS = Table.of("contacts", Long.class, Contact.class);

        Optional<Contact> save(Contact contact);
    }

    record NewRules(Transaction tx) implements Two {
        @Override
        public Optional<Contact> save(Contact contact) {
            Optional<Contact> before = tx.get(CONTACTS, 1L);
            tx.put(CONTACTS, 1L, contact);
            return before;
        }
    }

    private static final Service<One> OLD = Service.of(One.class, OldRules::new);
    private static final Service<Two> NEW = Service.of(Two.class, NewRules::new);
    private static final One.Contact ANN = new One.Contact("ann", new One.Fax(7));

    private final Driver driver = new Driver(OLD.inMemory());

    private void deploy(Service<?> service) throws IOException {
        InMemoryStateMachine machine = service.inMemory();
        machine.restore(new ByteArrayInputStream(driver.snapshot()));
        driver.machine = machine;
    }

    private boolean hasCoupons() {
        return new String(driver.snapshot(), StandardCharsets.ISO_8859_1).contains("rebate");
    }

    @Test
    void oldCodeAndOldClientsReadWhatTheNewCodeWrites() throws IOException {
        driver.hasOutcomes = true;
        driver.client(One.class).printCoupons();
        driver.client(One.class).save(ANN);

        deploy(NEW);
        assertEquals(
                "ann",
                driver.client(Two.class)
                        .save(new Two.Contact("bob"))
                        .orElseThrow()
                        .name());
        assertFails(
                "printCoupons was refused: the service has retired this command",
                driver.client(One.class)::printCoupons);
        deploy(OLD);

        assertEquals(
                Optional.of(new One.Contact("bob", new One.Fax(0))),
                driver.client(One.class).save(ANN));
        assertTrue(hasCoupons());
        assertEquals(List.of("schedule $fillIndex coupons.byCode"), driver.effects, "the new code did not maintain it");
    }

    @Test
    void oldCodeUsesAStateThatTheNewCodeHasBegun() throws IOException {
        driver.machine = NEW.inMemory();
        driver.hasOutcomes = true;
        driver.client(Two.class).save(new Two.Contact("bob"));

        deploy(OLD);

        assertEquals(
                Optional.of(new One.Contact("bob", new One.Fax(0))),
                driver.client(One.class).save(ANN));
        driver.client(One.class).printCoupons();
        assertTrue(hasCoupons());
        deploy(NEW);
        assertEquals(
                "ann",
                driver.client(Two.class)
                        .save(new Two.Contact("bob"))
                        .orElseThrow()
                        .name());
    }

    @Test
    void newVersionDeletesTheRowsInStepsAndKeepsTheNames() throws Exception {
        driver.hasOutcomes = true;
        driver.client(One.class).printCoupons();
        deploy(NEW);
        driver.clusterVersion = 2;

        driver.client(One.class).save(ANN);
        for (int fired = 0; fired < driver.effects.size(); fired++) {
            assertTrue(hasCoupons());
            driver.fire(driver.effects.get(fired).substring("schedule ".length()));
        }

        assertEquals(6, driver.effects.size());
        assertFalse(hasCoupons());
        @Version(2)
        interface Forgetful extends Two {}
        assertFails(
                "command printCoupons was removed",
                () -> deploy(Service.of(Forgetful.class, tx -> it -> Optional.empty())));
        deploy(NEW);
    }

    @Test
    void logWithCommandsIsRefused() throws IOException {
        driver.client(One.class).save(ANN);
        deploy(NEW);

        assertFails(
                "is retired, but the log still has commands",
                () -> driver.client(One.class).save(ANN));
    }

    @Test
    void mistakesAreRefusedByName() throws IOException {
        record Full(String name, long fax) {}
        @Retired(name = "fax", since = 2, placeholder = "[]")
        record WrongType(String name) {}
        @Retired(name = "fax", since = 2)
        record NoPlaceholder(String name) {}
        @Retired(name = "fax", since = 2, placeholder = "0")
        record Right(String name) {}
        @Version(2)
        @Retired(name = "table contacts", since = 2)
        interface Declaring extends Runnable {}
        driver.machine = storing(Full.class).inMemory();
        driver.send("['run',[]]");

        assertFails("fax had the type Long, so its placeholder cannot be []", () -> deploy(storing(WrongType.class)));
        assertFails("the placeholder of fax", () -> storing(NoPlaceholder.class));
        assertFails(
                "a key cannot change",
                () -> Service.of(Second.class, tx -> () -> {}, Table.of("t", Right.class, Long.class)));
        assertFails("still declared", () -> Service.of(Declaring.class, tx -> () -> {}, Two.CONTACTS));
        driver.clusterVersion = 2;
        driver.send("['run',[]]");
        assertFails("retire it in version 3", () -> deploy(storing(Right.class)));
    }

    @Version(2)
    interface Second extends Runnable {}

    private static Service<?> storing(Class<?> type) {
        return Service.of(Second.class, tx -> () -> {}, Table.of("contacts", Long.class, type));
    }
}
