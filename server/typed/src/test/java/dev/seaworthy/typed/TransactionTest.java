package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.EVENTS;
import static dev.seaworthy.typed.Sandbox.NUMBERS;
import static dev.seaworthy.typed.Sandbox.TEXTS;
import static dev.seaworthy.typed.Sandbox.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.typed.Sandbox.Calls;
import dev.seaworthy.typed.Sandbox.Pair;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransactionTest {
    private final Sandbox box = new Sandbox();

    private static void doEverything(Transaction tx) {
        assertEquals(1, tx.nextId("ids"));
        assertFalse(tx.isScheduled("t") || tx.contains(TEXTS, "a"));
        tx.put(TEXTS, "a", "b");
        tx.schedule("t", Duration.ZERO, Calls.class, Calls::ring);
        tx.publish(EVENTS, 5L);
    }

    @Test
    void rejectionDiscardsWritesIdsTimersAndEvents() {
        assertThrows(
                RejectedException.class,
                () -> box.command(tx -> {
                    doEverything(tx);
                    throw new RejectedException("no");
                }));
        box.command(TransactionTest::doEverything);
        assertEquals(List.of("schedule t", "publish 5"), box.driver.effects);
    }

    @Test
    void rejectedTimerHasFiredNevertheless() throws Exception {
        box.command(TransactionTest::doEverything);
        box.code = tx -> {
            tx.remove(TEXTS, "a");
            throw new RejectedException("no");
        };
        box.driver.fire("t");
        box.query(tx -> assertTrue(tx.contains(TEXTS, "a") && !tx.isScheduled("t")));
    }

    @Test
    void undeclaredExceptionHalts() {
        assertFails(
                "halted: run threw java.util.NoSuchElementException",
                () -> box.command(tx -> tx.remove(TEXTS, tx.get(TEXTS, "a").orElseThrow())));
    }

    @Test
    void exceededLimitRefusesTheCallEvenIfTheRulesCatchIt() {
        String large = "x".repeat(9 << 20);
        Map<String, Consumer<Transaction>> cases = Map.of(
                "a key", tx -> tx.get(TEXTS, large),
                "a value", tx -> tx.put(TEXTS, "b", large + large),
                "the transaction", tx -> IntStream.range(0, 8).forEach(i -> tx.put(TEXTS, "b", large)));
        cases.forEach((what, body) -> assertFails(
                "was refused: " + what + " exceeds",
                () -> box.command(tx -> {
                    doEverything(tx);
                    assertThrows(RuntimeException.class, () -> body.accept(tx));
                })));
        assertEquals(List.of(), box.driver.effects);
    }

    @Test
    void misuseIsNamed() {
        List<Transaction> kept = new ArrayList<>();
        box.command(kept::add);
        assertTrue(box.driver.send("['ring',[]]").contains("unknown command ring"));
        assertFails("only during its call", () -> kept.get(0).get(TEXTS, "a"));
        assertFails("cannot use put", () -> box.query(tx -> tx.put(TEXTS, "a", "b")));
        assertFails("cannot use now", () -> box.query(Transaction::now));
        assertFails("table texts.value is null", () -> box.command(tx -> tx.put(TEXTS, "a", null)));
        assertFails(
                "the prefix major must be a Long",
                () -> box.query(tx -> tx.scan(NUMBERS).prefix("a")));
        assertFails("other is not part", () -> box.query(tx -> tx.size(Table.of("other", Long.class, Long.class))));
        assertFails(
                "only timers can call ring",
                () -> box.driver.client(Calls.class).ring());
    }

    @Test
    void timeIgnoresSkewButFollowsACorrection() {
        List<Long> seen = new ArrayList<>();
        for (long leader : List.of(5_000_000L, 4_999_000L, 9_000_000L, 5_000_030L)) {
            box.driver.epochMillis = leader;
            box.driver.timeNanos += 10_000_000;
            box.command(tx -> seen.add(tx.now().toEpochMilli()));
        }
        assertEquals(List.of(5_000_000L, 5_000_000L, 9_000_000L, 5_000_030L), seen);
    }

    @Test
    void timerSeesItsDelayPassOnAClockThatIsBehind() throws Exception {
        box.command(tx -> tx.schedule("t", Duration.ofSeconds(5), Calls.class, Calls::ring));
        List<Long> seen = new ArrayList<>();
        box.code = tx -> seen.add(tx.now().toEpochMilli());
        box.driver.fire("t");
        assertEquals(List.of(box.driver.epochMillis + 5_000), seen);
    }

    @Test
    void timerBeyondALimitHaltsNothing() throws Exception {
        box.command(TransactionTest::doEverything);
        box.code = tx -> tx.put(TEXTS, "x".repeat(9_000), "");
        box.driver.fire("t");
        box.query(tx -> assertFalse(tx.isScheduled("t")));
    }

    /** Old logs are applied again, so the generator can never change. */
    @Test
    void randomValuesArePartOfTheFormat() {
        List<Object> seen = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            box.command(tx -> seen.addAll(List.of(tx.randomInt(1000), tx.randomInt(1000), tx.randomUuid())));
        }
        assertEquals(
                "[501, 29, c6abb144-5ccd-4bfa-8648-8ef098d11ea4, 287, 171, bbe43c46-1b75-4d03-985a-19500c6a1c05]",
                seen.toString());
    }

    @Test
    void scanDoesNotSeeLaterWrites() {
        box.command(tx -> {
            tx.put(TEXTS, "a", "");
            tx.put(TEXTS, "b", "");
            tx.scan(TEXTS).keys().forEach(key -> tx.put(TEXTS, key + "x", ""));
            assertEquals(List.of("a", "ax"), tx.scan(TEXTS).prefix("a").keys().toList());
        });
    }

    @Test
    void bothStoresBehaveLikeATreeMapAndHaveTheSameDigest(@TempDir Path directory) throws Exception {
        Sandbox onDisk = new Sandbox();
        DurableStateMachine database = onDisk.open(directory);
        for (Sandbox each : List.of(box, onDisk)) {
            Random random = new Random(1);
            TreeMap<Pair, Long> expected = new TreeMap<>(Pair.ORDER);
            for (int step = 0; step < 500; step++) {
                each.command(tx -> {
                    Pair added = key(random);
                    expected.put(added, tx.put(NUMBERS, added, random.nextLong()));
                    Pair removed = key(random);
                    assertEquals(expected.remove(removed) != null, tx.remove(NUMBERS, removed));
                    compare(expected, tx, key(random));
                });
                if (random.nextInt(10) == 0) {
                    each.query(tx -> compare(expected, tx, key(random)));
                }
            }
        }
        assertEquals(
                ((Digested) box.driver.machine).digest().low(),
                database.stateDigest().orElseThrow());
        database.close();
    }

    private static Pair key(Random random) {
        List<Long> numbers = List.of(Long.MIN_VALUE, -1L, 0L, 255L, Long.MAX_VALUE);
        List<String> texts = List.of("", "\0", "\0\0", "\1", "\2", "a", "a\0", "ab", "é", "😀", "😀".substring(1), "ｚ");
        return new Pair(numbers.get(random.nextInt(numbers.size())), texts.get(random.nextInt(texts.size())));
    }

    private static void compare(TreeMap<Pair, Long> all, Transaction tx, Pair key) {
        assertEquals(all.size(), tx.size(NUMBERS));
        assertEquals(Optional.ofNullable(all.get(key)), tx.get(NUMBERS, key));
        Scan<Pair, Long> scan = tx.scan(NUMBERS);
        compare(all.tailMap(key, true), scan.from(key));
        compare(all.tailMap(key, false), scan.after(key));
        compare(all.headMap(key, true), scan.through(key));
        compare(
                all.subMap(new Pair(key.major(), ""), true, key, false),
                scan.before(key).prefix(key.major()));
        compare(new TreeMap<>(Pair.ORDER), scan.after(key).before(key));
    }

    private static void compare(NavigableMap<Pair, Long> expected, Scan<Pair, Long> scan) {
        assertEquals(List.copyOf(expected.entrySet()), scan.entries().toList());
        assertEquals(
                List.copyOf(expected.descendingKeySet()),
                scan.descending().keys().toList());
    }
}
