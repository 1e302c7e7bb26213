package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertFails;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@SuppressWarnings("SameNameButDifferent") // two versions of the same types
class EvolutionTest {
    interface One {
        enum Plan {
            FREE,
            PAID
        }

        record User(String name, Plan plan) {}

        Table<String, User> USERS = Table.of("users", String.class, User.class);
        Service<One> SERVICE = Service.of(One.class, tx -> user -> tx.put(USERS, user.name(), user));

        User save(User user);
    }

    @Version(2)
    interface Two {
        enum Plan {
            FREE,
            PAID,
            @Since(2)
            TRIAL
        }

        record Person(@Since(2) long logins, Plan plan, String name) {}

        Person save(Person person);

        @Since(2)
        default void reset() {}

        @Query
        Person find(String name);
    }

    record NewRules(Transaction tx) implements Two {
        static final Table<String, Two.Person> USERS = Table.of("users", String.class, Two.Person.class);
        static final Table<String, Boolean> SEEN =
                Table.of("seen", String.class, Boolean.class).since(2);
        static final Service<Two> SERVICE = Service.of(Two.class, NewRules::new);

        @Override
        public Person save(Person person) {
            tx.put(SEEN, person.name(), true);
            Plan plan = person.name().equals("guest") ? Plan.TRIAL : person.plan();
            return tx.put(USERS, person.name(), new Person(person.logins() + 1, plan, person.name()));
        }

        @Override
        public Person find(String name) {
            return tx.get(USERS, name).orElseThrow();
        }
    }

    private static final String SAVE = "['save',[{'name':'ann','plan':'PAID'}]]";

    private final Driver old = new Driver(One.SERVICE.inMemory());
    private final Driver upgraded = new Driver(NewRules.SERVICE.inMemory());
    private final Two client = upgraded.client(Two.class);

    @Test
    void oldAndNewCodeAgreeUntilTheVersionRises() {
        for (Service<?> leader : List.of(One.SERVICE, NewRules.SERVICE, One.SERVICE)) {
            old.leader = leader.inMemory();
            upgraded.leader = old.leader;
            for (String command : List.of(
                    SAVE,
                    "['reset',[]]",
                    "['find',['ann']]",
                    SAVE.replace("PAID", "TRIAL"),
                    SAVE.replace("{", "{'logins':1,"))) {
                assertEquals(old.send(command), upgraded.send(command));
                assertArrayEquals(old.snapshot(), upgraded.snapshot());
            }
        }
        assertEquals(0, client.find("ann").logins());

        upgraded.clusterVersion = 2;
        One.User ann = new One.User("ann", One.Plan.FREE);
        assertEquals(ann, upgraded.client(One.class).save(ann));
        assertEquals(1, client.find("ann").logins());
        assertFails("the cluster runs version 2", () -> restore(One.SERVICE, upgraded.snapshot()));
    }

    @Test
    void commandStatesTheLowestVersionThatCanReadIt() {
        upgraded.clusterVersion = 2;
        Map.of(
                        new Two.Person(0, Two.Plan.FREE, ""),
                        1,
                        new Two.Person(1, Two.Plan.FREE, ""),
                        2,
                        new Two.Person(0, Two.Plan.TRIAL, ""),
                        2)
                .forEach((person, version) -> {
                    client.save(person);
                    assertEquals(version, upgraded.commandVersion);
                });
    }

    @Test
    void onlyTheFirstCommandOfAClusterWaitsForTheNewestVersion() {
        Two.Person ann = new Two.Person(0, Two.Plan.FREE, "ann");
        client.save(ann);
        assertEquals(2, upgraded.commandVersion);
        client.save(ann);
        assertEquals(1, upgraded.commandVersion);
    }

    @Test
    void commandStatesAtLeastTheMinimumVersion() {
        @Version(value = 2, minimum = 2)
        interface Strict extends Two {}
        upgraded.clusterVersion = 2;
        upgraded.client(Strict.class).save(new Two.Person(0, Two.Plan.FREE, ""));
        assertEquals(2, upgraded.commandVersion);
    }

    @Test
    void newConstantCannotBeStoredEarly() {
        assertFails(
                "table users.value.plan uses TRIAL of version 2", () -> upgraded.send(SAVE.replace("ann", "guest")));
    }

    @Test
    void incompatibleCodeIsRefusedByName() {
        enum Reordered {
            PAID,
            FREE
        }
        record Renamed(String login, One.Plan plan) {}
        record Retyped(long name, One.Plan plan) {}
        record Extended(String name, One.Plan plan, int age) {}
        record Replanned(String name, Reordered plan) {}
        Driver stored = new Driver(storing(One.User.class).inMemory());
        stored.send("['run',[]]");
        Map.of(
                        Renamed.class,
                        "table users.value.name was removed or renamed",
                        Retyped.class,
                        "name was changed from String to Long",
                        Extended.class,
                        "age is new: mark it with @Since(2)",
                        Replanned.class,
                        "plan.FREE was changed from constant 1 to constant 2")
                .forEach((type, message) -> {
                    assertFails(message, () -> restore(storing(type), stored.snapshot()));

                    Driver replaying = new Driver(storing(type).inMemory());
                    replaying.leader = storing(One.User.class).inMemory();
                    assertFails(message, () -> replaying.send("['run',[]]"));

                    stored.leader = storing(type).inMemory();
                    assertTrue(stored.send("['run',[]]").contains("+ok"), "such a leader halts no other replica");
                });
    }

    /** Every later release must read these bytes, and write the same ones. */
    @Test
    void snapshotHasTheReleasedFormat() throws IOException {
        byte[] released = Files.readAllBytes(Path.of("src/test/resources/formats/snapshot-1.bin"));
        old.send(SAVE);
        assertArrayEquals(released, old.snapshot());
        upgraded.machine = restore(NewRules.SERVICE, released);
        assertEquals(Two.Plan.PAID, client.find("ann").plan());
    }

    private static Service<?> storing(Class<?> type) {
        return Service.of(Runnable.class, tx -> () -> {}, Table.of("users", String.class, type));
    }

    private static InMemoryStateMachine restore(Service<?> service, byte[] snapshot) throws IOException {
        InMemoryStateMachine machine = service.inMemory();
        machine.restore(new ByteArrayInputStream(snapshot));
        return machine;
    }
}
