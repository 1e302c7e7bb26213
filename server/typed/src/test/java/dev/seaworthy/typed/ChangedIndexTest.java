package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertFails;
import static dev.seaworthy.typed.Sandbox.assertPostponed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangedIndexTest {
    private static final Table<Long, String> USERS = Table.of("users", Long.class, String.class);
    private static final Index<String, Long, String> EXACT = USERS.index("byEmail", String.class, it -> it);
    private static final Index<String, Long, String> LOWER =
            USERS.index("byEmail", String.class, it -> it.toLowerCase(Locale.ROOT));
    private static final String MISMATCH = "the index users.byEmail lacks the row ";

    @Version(2)
    interface Calls {
        void run();

        @Query
        void read();
    }

    private final class Rules implements Calls {
        private final Transaction tx;

        Rules(Transaction tx) {
            this.tx = tx;
        }

        @Override
        public void run() {
            code.accept(tx);
        }

        @Override
        public void read() {
            run();
        }
    }

    private Consumer<Transaction> code;
    private final Driver driver = new Driver(null);

    /** Continues with other code. */
    private void deploy(Declaration index) throws IOException {
        InMemoryStateMachine machine =
                Service.of(Calls.class, Rules::new, USERS, index).inMemory();
        if (driver.machine != null) {
            machine.restore(new ByteArrayInputStream(driver.snapshot()));
        }
        driver.machine = machine;
        driver.hasOutcomes = true;
    }

    private void command(Consumer<Transaction> body) {
        code = body;
        driver.client(Calls.class).run();
    }

    private List<Long> find(Index<String, Long, String> index, String email) {
        List<Long> found = new ArrayList<>();
        code = tx -> tx.find(index, email).keys().forEach(found::add);
        driver.client(Calls.class).read();
        return found;
    }

    private void addUsers(long count) {
        command(tx -> LongStream.range(0, count).forEach(id -> tx.put(USERS, id, "user" + id)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changedKeyFunctionFailsEveryUseUntilItIsRestored(boolean isUnique) throws Exception {
        Index<String, Long, String> before = isUnique ? EXACT.unique() : EXACT;
        Index<String, Long, String> after = isUnique ? LOWER.unique() : LOWER;
        deploy(before);
        addUsers(3_000);
        command(tx -> tx.put(USERS, 2_500L, "Ann"));
        command(tx -> tx.schedule("t", Duration.ZERO, Calls.class, Calls::run));

        deploy(after);
        assertFails(MISMATCH + 2_500, () -> find(after, "ann"));
        assertFails(MISMATCH, () -> command(tx -> tx.scan(after)));
        assertFails(MISMATCH, () -> command(tx -> tx.put(USERS, -1L, "Ann")));
        driver.fire("t");

        deploy(before);
        assertEquals(List.of(2_500L), find(before, "Ann"));
        command(tx -> assertTrue(tx.isScheduled("t")));
    }

    @Test
    void widerConditionIsRefusedAndANarrowerOneGivesRightAnswers() throws Exception {
        Index<String, Long, String> narrow = EXACT.where(it -> it.startsWith("a"));
        deploy(EXACT);
        command(tx -> tx.put(USERS, 1L, "bob"));

        deploy(narrow);
        assertEquals(List.of(), find(narrow, "bob"));
        command(tx -> tx.put(USERS, 2L, "cy"));

        deploy(EXACT);
        assertFails(MISMATCH + 2, () -> find(EXACT, "cy"));
        command(tx -> tx.remove(USERS, 2L));
        assertEquals(List.of(1L), find(EXACT, "bob"));
    }

    @Test
    void followerChecksWhatALeaderWithOtherCodeWritesLater() throws Exception {
        deploy(LOWER);
        addUsers(10);
        assertEquals(List.of(3L), find(LOWER, "user3"));
        InMemoryStateMachine follower = (InMemoryStateMachine) driver.machine;
        deploy(EXACT);
        driver.leader = driver.machine;
        driver.machine = follower;

        command(tx -> tx.put(USERS, 5L, "Ann"));
        assertFails(MISMATCH + 5, () -> find(LOWER, "ann"));
    }

    @Test
    void followerChecksInTheBackgroundWhatIsTooMuchToRemember() throws Exception {
        deploy(LOWER);
        addUsers(10);
        assertEquals(List.of(3L), find(LOWER, "user3"));
        InMemoryStateMachine follower = (InMemoryStateMachine) driver.machine;
        deploy(EXACT);
        driver.leader = driver.machine;
        driver.machine = follower;
        addUsers(1_000);
        command(tx -> tx.put(USERS, 2_000L, "Ann"));

        assertEquals(List.of(3L), find(LOWER, "user3"));
        byte[] check = Evaluator.of(follower).backgroundQuery();
        assertNotNull(check);
        driver.query(check).join();

        assertFails(MISMATCH + 2_000, () -> find(LOWER, "ann"));
    }

    @Test
    void largeTableIsCheckedInStepsAndAgainByANewLeader() throws Exception {
        deploy(EXACT);
        addUsers(25_000);
        command(tx -> tx.put(USERS, 24_000L, "Ann"));
        deploy(LOWER);
        Evaluator evaluator = Evaluator.of(driver.machine);
        assertNull(evaluator.backgroundQuery());

        for (int term = 1; term <= 2; term++) {
            evaluator.onLeadership(true);
            int steps = 0;
            for (; evaluator.backgroundQuery() != null; steps++) {
                driver.query(evaluator.backgroundQuery()).join();
            }
            assertEquals(3, steps);
            assertFails(MISMATCH + 24_000, () -> find(LOWER, "user1"));
            evaluator.onLeadership(false);
        }
    }

    @Test
    void newUniqueIndexRefusesADuplicateBeforeItIsFilled() throws Exception {
        deploy(EXACT.unique().since(2));
        addUsers(5);
        assertFails("another row has this key", () -> command(tx -> tx.put(USERS, 9L, "user3")));
        command(tx -> tx.put(USERS, 3L, "user3"));
        driver.clusterVersion = 2;
        assertFails("another row has this key", () -> command(tx -> tx.put(USERS, 9L, "user3")));
    }

    @Test
    void newKeyWaitsForTheUniqueIndexOfALargeTableButADuplicateCanBeCorrected() throws Exception {
        deploy(Table.of("other", Long.class, Long.class));
        addUsers(2_500);
        command(tx -> tx.put(USERS, 7L, "user6"));
        InMemoryStateMachine indexed = Service.of(
                        Next.class,
                        tx -> () -> code.accept(tx),
                        USERS,
                        Table.of("other", Long.class, Long.class),
                        EXACT.unique().since(3))
                .inMemory();
        indexed.restore(new ByteArrayInputStream(driver.snapshot()));
        driver.machine = indexed;
        driver.clusterVersion = 3;
        assertPostponed("is not ready", () -> command(tx -> tx.put(USERS, -1L, "user2499")));

        String fill = "$fillIndex users.byEmail";
        driver.fire(fill);
        assertFails("another row has this key", () -> command(tx -> tx.put(USERS, 7L, "user2499")));
        command(tx -> tx.put(USERS, 7L, "user7"));
        assertTrue(ServiceClient.of(Calls.class, driver).retryTimer(fill));
        for (int step = 0; step < 3; step++) {
            driver.fire(fill);
        }
        command(tx -> tx.put(USERS, -1L, "new"));
    }

    @Version(3)
    interface Next extends Runnable {}
}
