package dev.seaworthy.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.typed.CallFailedException.Reason;
import dev.seaworthy.typed.runtime.MemoryMachine;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A group of a service that is divided by key keeps to its own keys. */
class OwnedKeysTest {
    private static final KeyRouter FOUR = new KeyRouter(4);
    private static final String ANN = "ann";
    private static final String FOREIGN = IntStream.range(0, 9)
            .mapToObj(it -> "user" + it)
            .filter(it -> FOUR.groupOf(it) != FOUR.groupOf(ANN))
            .findFirst()
            .orElseThrow();

    interface Users {
        record User(String login, String nickname) {}

        void put(String name, String login, String nickname);

        void copy(String from, String to);

        void touch(int times, @Key String name);

        void touchLater(String name, String other);

        long newId(String name);

        void newIdLater(String name);

        UUID newUuid(String name);

        @Query
        boolean has(String name);
    }

    record Rules(Transaction tx) implements Users {
        static final Table<String, User> USERS = Table.of("users", String.class, User.class);
        static final Index<String, String, User> LOGINS =
                USERS.index("byLogin", String.class, User::login).unique();
        static final Index<String, String, User> NICKNAMES =
                USERS.index("byNickname", String.class, User::nickname).uniquePerGroup();

        @Override
        public void put(String name, String login, String nickname) {
            tx.put(USERS, name, new User(login, nickname));
        }

        @Override
        public void copy(String from, String to) {
            put(to, from, from);
        }

        @Override
        public void touch(int times, String name) {
            put(name, name, name);
        }

        @Override
        public void touchLater(String name, String other) {
            tx.schedule("touch", Duration.ZERO, Users.class, it -> it.touch(1, other));
        }

        @Override
        public long newId(String name) {
            return tx.nextId("id");
        }

        @Override
        public void newIdLater(String name) {
            tx.schedule("id", Duration.ZERO, Users.class, it -> it.newId("other"));
        }

        @Override
        public UUID newUuid(String name) {
            return tx.randomUuid();
        }

        @Override
        public boolean has(String name) {
            return tx.contains(USERS, name);
        }
    }

    private final Map<Long, Driver> groups = new HashMap<>();
    private final Map<Long, StateMachineHandle> others = new HashMap<>();
    private final Users users = clientOf(4).blocking();

    private Driver group(long id) {
        return groups.computeIfAbsent(id, _ -> {
            Driver driver = new Driver(Service.of(Users.class, Rules::new).inMemory());
            driver.hasOutcomes = true;
            return driver;
        });
    }

    private ServiceClient<Users> clientOf(int count) {
        return ServiceClient.of(
                Users.class,
                new KeyRouter(count),
                id -> id <= count ? group(id) : others.getOrDefault(id, groups.get(id)));
    }

    /** Creates groups, and routes as release 0.6.0 has: in the same way, but without recording the number. */
    private void routeAsEarlierRelease(int count, List<String> names, BiConsumer<Users, String> call) {
        LongStream.rangeClosed(1, count).forEach(this::group);
        names.forEach(it -> call.accept(group(new KeyRouter(count).groupOf(it)).client(Users.class), it));
    }

    private static List<String> namesIn(int count, long groupId, int names) {
        return IntStream.range(0, 10_000)
                .mapToObj(it -> "user" + it)
                .filter(it -> new KeyRouter(count).groupOf(it) == groupId)
                .limit(names)
                .toList();
    }

    private static void assertRefused(String reason, Executable call) {
        CallFailedException failure = assertThrows(CallFailedException.class, call);
        assertEquals(StateMachineException.Kind.REFUSED, failure.kind());
        assertTrue(failure.getMessage().contains(reason), failure::getMessage);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 8})
    void clientWithAnotherNumberIsRefusedAlsoByGroupsThatAreStillEmpty(int other) {
        users.touch(1, ANN);
        for (int i = 0; i < 20; i++) {
            String name = "user" + i;
            assertRefused(
                    "has 4 groups, not " + other,
                    () -> clientOf(other).blocking().touch(1, name));
            assertRefused(
                    "has 4 groups, not " + other,
                    () -> clientOf(other).blocking().has(name));
        }
        IntStream.range(0, 20).forEach(i -> users.touch(1, "user" + i));
    }

    /** Release 0.6.0 has routed in the same way, but has not recorded the number. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 8})
    void rowsOfAnEarlierReleaseShowTheNumber(int other) {
        for (int i = 0; i < 100; i++) {
            group(FOUR.groupOf("user" + i)).client(Users.class).touch(1, "user" + i);
        }
        assertRefused(
                "has 4 groups, not " + other, () -> clientOf(other).blocking().touch(1, ANN));
        assertTrue(users.has("user7"));
    }

    /** The keys of one group have no pattern, and a few keys have too little. The unused groups show the number. */
    @ParameterizedTest
    @CsvSource({"1, 1", "1, 100", "2, 6"})
    void rowsOfAnEarlierReleaseAreNotSpreadOverFurtherGroups(int count, int rows) {
        KeyRouter earlier = new KeyRouter(count);
        List<String> names = IntStream.range(0, rows)
                .mapToObj(it -> FOREIGN + "x".repeat(it))
                .toList();
        names.forEach(it -> group(earlier.groupOf(it)).client(Users.class).touch(1, it));
        String reason = "has " + count + " groups, not 4";

        assertRefused(reason, () -> users.has(ANN));
        assertRefused(reason, () -> users.touch(1, ANN));
        assertRefused(reason, () -> users.touch(1, FOREIGN));

        clientOf(count).blocking().touch(1, ANN);
        names.forEach(it -> assertTrue(clientOf(count).blocking().has(it)));
    }

    /** Whichever groups have the few rows, no other number may hide one of them. */
    @ParameterizedTest
    @CsvSource({"8, 4", "8, 1", "4, 3", "100, 50", "4, 8", "3, 4"})
    void fewRowsOfAnEarlierReleaseAreNeverHidden(int count, int other) {
        for (int first = 0; first < 30; first++) {
            groups.clear();
            List<String> names = IntStream.rangeClosed(first, first + first % 3)
                    .mapToObj(it -> "user" + it)
                    .toList();
            routeAsEarlierRelease(count, names, (group, name) -> group.touch(1, name));
            if (names.stream().anyMatch(it -> new KeyRouter(count).groupOf(it) != new KeyRouter(other).groupOf(it))) {
                assertRefused(
                        "groups, not " + other, () -> clientOf(other).blocking().has(ANN));
                assertRefused(
                        "groups, not " + other, () -> clientOf(other).blocking().touch(1, ANN));
            }
            clientOf(count).blocking().touch(1, ANN);
            names.forEach(it -> assertTrue(clientOf(count).blocking().has(it)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 8})
    void usedGroupsShowTheNumberIfNoTableIsKeyedLikeTheCalls(int other) {
        List<String> names = IntStream.range(0, 40).mapToObj(it -> "user" + it).toList();
        routeAsEarlierRelease(4, names, (group, name) -> group.copy(name, name.hashCode() % 997 + "th copy"));

        assertRefused(
                "has 4 groups, not " + other, () -> clientOf(other).blocking().touch(1, ANN));
        users.touch(1, ANN);
    }

    @Test
    void furtherGroupOfTheSameServiceIsIgnoredIfTheClientIsNotGivenIt() {
        group(5).client(Users.class).touch(1, ANN);
        assertRefused("If the further groups belong to something else", () -> users.touch(1, ANN));

        ServiceClient.of(Users.class, FOUR, id -> group(Objects.checkIndex(id - 1, 4) + 1))
                .assignGroups()
                .join();
        users.touch(1, ANN);
    }

    @Test
    void furtherGroupIsIgnoredIfManyKeysShowTheNumber() {
        routeAsEarlierRelease(4, namesIn(4, 3, 20), (group, name) -> group.touch(1, name));
        namesIn(4, 1, 20).forEach(it -> group(5).client(Users.class).touch(1, it));
        users.touch(1, ANN);
    }

    interface Visits {
        void visit(String name);
    }

    record VisitRules(Transaction tx) implements Visits {
        static final Table<String, String> VISITS = Table.of("visits", String.class, String.class);

        @Override
        public void visit(String name) {
            tx.put(VISITS, name, name);
        }
    }

    @Test
    void furtherGroupOfAnotherServiceIsIgnored() {
        Driver other = new Driver(Service.of(Visits.class, VisitRules::new).inMemory());
        other.client(Visits.class).visit(ANN);
        others.put(5L, other);
        users.touch(1, ANN);
    }

    @Test
    void furtherGroupWithAStateMachineOfBytesIsIgnored() {
        others.put(5L, answering(() -> CompletableFuture.completedFuture(new byte[] {42})));
        users.touch(1, ANN);
    }

    @Test
    void numberIsNotStoredWhileAFurtherGroupIsDown() {
        others.put(
                5L,
                answering(() -> CompletableFuture.failedFuture(
                        new CallFailedException(Reason.UNAVAILABLE, "no leader", null))));
        assertEquals(
                StateMachineException.Kind.UNAVAILABLE,
                assertThrows(CallFailedException.class, () -> users.touch(1, ANN))
                        .kind());

        others.clear();
        users.touch(1, ANN);
    }

    private static StateMachineHandle answering(Supplier<CompletableFuture<byte[]>> answer) {
        return (StateMachineHandle) Proxy.newProxyInstance(
                StateMachineHandle.class.getClassLoader(),
                new Class<?>[] {StateMachineHandle.class},
                (_, _, _) -> answer.get());
    }

    @Test
    void foreignRowsInTheFirstGroupAreAcceptedOnceTheLastGroupHasARow() {
        IntStream.range(0, 100).forEach(it -> group(1).client(Users.class).touch(1, "user" + it));
        group(4).client(Users.class).newUuid(ANN);
        assertRefused("write a row directly to group 4", () -> users.touch(1, ANN));

        group(4).client(Users.class).touch(1, ANN);
        users.touch(1, ANN);
        assertTrue(users.has(ANN));
    }

    /** As when the backup of a member has replaced group 1 of a new service. */
    @Test
    void groupsThatHaveOnlyStoredTheirPlaceDoNotConfirmTheNumber() {
        clientOf(4).assignGroups().join();
        groups.remove(1L);
        IntStream.range(0, 100).forEach(it -> group(1).client(Users.class).touch(1, "user" + it));

        assertRefused(
                "has 1 groups, not 4", () -> clientOf(4).inGroup(1).blocking().copy(ANN, ANN));
    }

    @Test
    void refusalsHaveTheirReasons() {
        Function<Executable, Reason> reasonOf =
                call -> assertThrows(CallFailedException.class, call).reason();
        clientOf(4).withIdempotencyHeader("\"\u00c3\u00bc\"").blocking().touch(1, ANN);
        Users keyed = clientOf(4).withIdempotencyKey("ü").blocking();
        Users ofOtherTerm = clientOf(4).forKey(ANN).inTerm(1).blocking();

        assertEquals(Reason.KEY_IN_USE, reasonOf.apply(() -> keyed.touch(2, ANN)));
        assertEquals(
                Reason.OTHER_GROUP, reasonOf.apply(() -> clientOf(3).blocking().touch(1, ANN)));
        assertEquals(Reason.OTHER_TERM, reasonOf.apply(() -> ofOtherTerm.touch(1, ANN)));
        assertEquals(Reason.INVALID_ARGUMENT, reasonOf.apply(() -> users.put(ANN, null, null)));
        assertEquals(Reason.BUG, reasonOf.apply(() -> users.copy(ANN, FOREIGN)));
    }

    @Test
    void queryDoesNotFixTheNumber() {
        assertFalse(clientOf(3).blocking().has(ANN));
        users.touch(1, ANN);
        assertTrue(users.has(ANN));
    }

    @Test
    void timerOfACallThatWasNotRoutedHasTheKeyOfThatCall() {
        clientOf(4).assignGroups().join();
        Driver own = group(FOUR.groupOf(ANN));
        own.client(Users.class).newIdLater(ANN);
        String timers = ((MemoryMachine) own.machine).dump();
        assertTrue(timers.contains("\"$key\":\"ann\""), timers);
    }

    @Test
    void markedKeyChoosesTheGroupAndIsCheckedForEveryClient() {
        clientOf(4).assignGroups().join();
        users.touch(1, ANN);
        assertTrue(group(FOUR.groupOf(ANN)).client(Users.class).has(ANN));
        assertRefused(
                "belongs to group",
                () -> group(FOUR.groupOf(ANN)).client(Users.class).touch(1, FOREIGN));
        assertRefused("send the call through a GroupOutbox", () -> users.touchLater(ANN, FOREIGN));
    }

    @Test
    void rowUnderTheKeyOfAnotherGroupIsRefusedUnlessTheCallerHasChosenTheGroup() {
        assertRefused("the key of the table users", () -> users.copy(ANN, FOREIGN));
        clientOf(4).forKey(ANN).blocking().copy(ANN, FOREIGN);
    }

    @Test
    void uniqueIndexHoldsInAllGroupsUnlessItIsPerGroup() {
        users.put(ANN, ANN, "boss");
        assertRefused("the unique index users.byLogin", () -> users.put(FOREIGN, ANN, "other"));
        users.put(FOREIGN, FOREIGN, "boss");
    }

    @Test
    void idsLeadBackToTheirGroups() {
        for (String name : List.of(ANN, ANN, FOREIGN, FOREIGN, ANN)) {
            assertEquals(FOUR.groupOf(name), FOUR.groupOf(users.newId(name)));
            UUID uuid = users.newUuid(name);
            assertEquals(List.of(FOUR.groupOf(name), 4L), List.of(FOUR.groupOf(uuid), (long) uuid.version()));
        }
    }
}
