package dev.seaworthy.checker.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.Checker;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.Verdict;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The models that are not registers. */
class OtherModelsTest {
    @Test
    void aMutexIsAcquiredWhereItIsFreeAndReleasedWhereItIsHeld() {
        Mutex mutex = new Mutex();
        assertEquals(true, mutex.step(false, ok("acquire", null, null)));
        assertNull(mutex.step(true, ok("acquire", null, null)));
        assertEquals(false, mutex.step(true, ok("release", null, null)));
        assertNull(mutex.step(false, ok("release", null, null)));
        assertEquals(true, mutex.step(true, info("acquire", null)));
    }

    @Test
    void aLockThatRefusesWithFalseIsNotAcquired() {
        Mutex mutex = new Mutex();
        assertEquals(true, mutex.step(true, ok("acquire", null, false)));
        assertNull(mutex.step(false, ok("acquire", null, false)));
        assertEquals(false, mutex.step(false, ok("release", null, false)));
        assertNull(mutex.step(true, ok("release", null, false)));
        assertEquals(true, mutex.step(false, ok("acquire", null, true)));
        assertTrue(mutex.isReadOnly(ok("acquire", null, false)));
    }

    @Test
    void refusedEnqueueDoesNotCountAsEnqueued() {
        Model<?> queue = Models.fifoQueue();
        assertTrue(queue.objectionTo(ok("enqueue", 1L, false)).isPresent());
        assertTrue(queue.objectionTo(ok("enqueue", 1L, true)).isEmpty());
        assertTrue(queue.objectionTo(ok("enqueue", false, false)).isEmpty(), "the answer repeats the argument");
    }

    @Test
    void registersStartUnsetIfATransactionFoundNothing() {
        for (Object initial : Arrays.asList(null, 0L)) {
            History.Builder history = History.builder();
            List<Object> asked = List.of(Arrays.asList(new Keyword("r"), "x", null));
            history.ok(history.invoke(0, "txn", asked), List.of(Arrays.asList(new Keyword("r"), "x", initial)));
            Model<?> model = Models.named("multi-register", history.build()).orElseThrow();
            assertTrue(new Checker().check(history.build(), model, Budget.SMALL).isLinearizable(), "" + initial);
        }
    }

    @Test
    void nilResultIsDescribedAsNil() {
        assertEquals("dequeue → nil", Models.fifoQueue().describe(ok("dequeue", null, null)));
        assertEquals("dequeue → 3", Models.fifoQueue().describe(ok("dequeue", null, 3L)));
        assertEquals("read → nil", Models.register().describe(ok("read", null, null)));
    }

    @Test
    void counterAddsAndReturnsTheSum() {
        Counter counter = new Counter(false);
        assertEquals(5L, counter.step(2L, ok("add", 3L, null)));
        assertEquals(5L, counter.step(2L, ok("add", 3L, 5L)));
        assertNull(counter.step(2L, ok("add", 3L, 6L)));
        assertEquals(-1L, counter.step(2L, info("add", -3L)));
        assertEquals(2L, counter.step(2L, ok("read", null, 2L)));
        assertNull(counter.step(2L, ok("read", null, 3L)));
        assertTrue(counter.objectionTo(ok("add", "x", null)).isPresent());
        assertTrue(counter.objectionTo(ok("read", null, "x")).isPresent());
    }

    @Test
    void aCounterOrSetThatDoesNotExistYetIsReadAsNil() {
        Operation absent = ok("read", null, null);
        Counter counter = new Counter(false);
        assertTrue(counter.objectionTo(absent).isEmpty());
        assertEquals(0L, counter.step(0L, absent));
        assertNull(counter.step(5L, absent));
        SetModel set = new SetModel(false);
        assertTrue(set.objectionTo(absent).isEmpty());
        assertEquals(set.initial(), set.step(set.initial(), absent));
        assertNull(set.step(set.step(set.initial(), ok("add", 1L, null)), absent));
    }

    @Test
    void addResultsThatEchoTheirArgumentAreNotTreatedAsSums() {
        History.Builder history = History.builder();
        history.ok(history.invoke(0, "add", 1L), 1L);
        history.ok(history.invoke(0, "add", 1L), 1L);
        Model<?> echoes = Models.named("counter", history.build()).orElseThrow();
        assertTrue(new Checker().check(history.build(), echoes, Budget.SMALL).isLinearizable());
        history.ok(history.invoke(0, "add", 1L), 3L);
        Model<?> sums = Models.named("counter", history.build()).orElseThrow();
        assertEquals(
                Verdict.NOT_LINEARIZABLE,
                new Checker().check(history.build(), sums, Budget.SMALL).verdict());
    }

    @Test
    void aTransactionIsAnsweredWithItself() {
        Model<?> registers = Models.multiRegister(0L);
        List<Object> asked = List.of(Arrays.asList(new Keyword("read"), "x", null));
        List<Object> read = List.of(Arrays.asList(new Keyword("read"), "x", 5L));
        List<Object> written = List.of(Arrays.asList(new Keyword("write"), "x", 5L));
        assertTrue(registers.objectionTo(ok("txn", asked, read)).isEmpty());
        assertTrue(registers.objectionTo(ok("txn", written, written)).isEmpty());
        // Otherwise an operation that changes a register could pass for a read.
        assertTrue(registers.objectionTo(ok("txn", asked, written)).isPresent());
        assertTrue(registers.objectionTo(ok("txn", written, read)).isPresent());
        assertTrue(registers.objectionTo(ok("txn", asked, List.of())).isPresent());
    }

    @Test
    void registersWhoseNamesLookAlikeAreDifferent() {
        List<Object> names = Arrays.asList(1L, "1", new Keyword("x"), ":x", "x", null, "null");
        History.Builder history = History.builder();
        for (Object name : names) {
            List<Object> unset = List.of(Arrays.asList(new Keyword("r"), name, 0L));
            history.ok(history.invoke(0, "txn", unset), unset);
            List<Object> set = List.of(Arrays.asList(new Keyword("w"), name, 5L));
            history.ok(history.invoke(0, "txn", set), set);
        }
        Model<?> divided = Models.named("multi-register", history.build()).orElseThrow();
        for (Model<?> registers : List.of(Models.multiRegister(0L), divided)) {
            assertTrue(new Checker()
                    .check(history.build(), registers, Budget.SMALL)
                    .isLinearizable());
        }
    }

    @Test
    void aTransactionMayNameItsFunctionsByOneLetter() {
        Model<?> registers = Models.multiRegister(0L);
        List<Object> asked = List.of(Arrays.asList(new Keyword("r"), "x", null));
        List<Object> read = List.of(Arrays.asList(new Keyword("r"), "x", 5L));
        List<Object> written = List.of(Arrays.asList(new Keyword("w"), "x", 5L));
        assertTrue(registers.objectionTo(ok("txn", asked, read)).isEmpty());
        assertTrue(registers.isReadOnly(ok("txn", asked, read)));
        assertFalse(registers.isReadOnly(ok("txn", written, written)));
        assertTrue(registers.objectionTo(ok("txn", asked, written)).isPresent());
    }

    @Test
    void queueIsFirstInFirstOut() {
        FifoQueue queue = new FifoQueue();
        FifoQueue.State empty = queue.initial();
        FifoQueue.State second = queue.step(empty, ok("enqueue", 2L, null));
        FifoQueue.State two = queue.step(queue.step(empty, ok("enqueue", 1L, null)), ok("enqueue", 2L, null));
        assertEquals("the queue holds [1, 2]", queue.describeState(two));
        assertEquals(second, queue.step(two, ok("dequeue", null, 1L)));
        assertNull(queue.step(two, ok("dequeue", null, 2L)));
        assertNull(queue.step(two, ok("dequeue", null, null)));
        assertEquals(empty, queue.step(empty, ok("dequeue", null, Keyword.ABSENT)));
        assertNull(queue.step(empty, ok("dequeue", null, 1L)));
        assertEquals(second, queue.step(two, info("dequeue", null)));
        assertEquals(empty, queue.step(empty, info("dequeue", null)));
        assertTrue(queue.objectionTo(ok("enqueue", null, null)).isPresent());
    }

    @Test
    void setReportsItsElements() {
        SetModel set = new SetModel(false);
        ValueMap one = set.step(set.initial(), ok("add", 1L, true));
        assertTrue(one.contains(1L));
        assertNull(set.step(one, ok("add", 1L, true)));
        assertEquals(one, set.step(one, ok("add", 1L, false)));
        assertEquals(one, set.step(one, ok("contains", 1L, true)));
        assertNull(set.step(one, ok("contains", 2L, true)));
        assertEquals(set.initial(), set.step(one, ok("remove", 1L, true)));
        assertNull(set.step(one, ok("remove", 2L, true)));
        assertEquals(one, set.step(one, ok("read", null, List.of(1L))));
        assertNull(set.step(one, ok("read", null, List.of())));
        assertNull(set.step(one, ok("read", null, List.of(1L, 1L))));
        assertNull(set.step(one, ok("read", null, List.of(1L, 2L))));
        assertEquals(one, set.step(one, info("remove", 2L)));
    }

    @Test
    void eachKeyIsASeparateObject() {
        Operation keyed = new Operation(0, 1, "acquire", "k", null, null, 0, 1, Outcome.OK);
        for (Model<?> model : List.of(
                new Mutex(), new Counter(false), new FifoQueue(), Models.casRegister(), new MultiRegister(0L, false))) {
            assertEquals("k", model.partitionOf(keyed));
            assertEquals("", model.partitionOf(ok("acquire", null, null)));
        }
        List<?> write = List.of(List.of("w", "x", 5L));
        Operation txn = new Operation(0, 1, "txn", "k", write, write, 0, 1, Outcome.OK);
        assertEquals(List.of("k", "x"), new MultiRegister(0L, true).partitionOf(txn));
    }

    @Test
    void setThatIsNeverReadAsAWholeIsPartitionedByValue() {
        History.Builder history = History.builder();
        int add = history.invoke(1, "add", 7L);
        history.ok(add, null);
        Model<?> divided = Models.named("set", history.build()).orElseThrow();
        assertNotEquals(divided.partitionOf(ok("add", 7L, null)), divided.partitionOf(ok("contains", 8L, true)));
        history.ok(history.invoke(1, "read", null), List.of(7L));
        Model<?> whole = Models.named("set", history.build()).orElseThrow();
        assertEquals(whole.partitionOf(ok("add", 7L, null)), whole.partitionOf(ok("contains", 8L, true)));
    }

    @Test
    void registersThatAreNeverAccessedTogetherArePartitioned() {
        History.Builder history = History.builder();
        List<Object> x = List.of(Arrays.asList(new Keyword("write"), "x", 1L));
        List<Object> y = List.of(Arrays.asList(new Keyword("write"), "y", 1L));
        history.ok(history.invoke(1, "txn", x), x);
        Model<?> divided = Models.named("multi-register", history.build()).orElseThrow();
        assertNotEquals(divided.partitionOf(ok("txn", x, x)), divided.partitionOf(ok("txn", y, y)));
        List<Object> both = List.of(x.get(0), y.get(0));
        history.ok(history.invoke(1, "txn", both), both);
        Model<?> whole = Models.named("multi-register", history.build()).orElseThrow();
        assertEquals(whole.partitionOf(ok("txn", x, x)), whole.partitionOf(ok("txn", y, y)));
    }

    private record Colliding(int number) {
        @Override
        public int hashCode() {
            return 7;
        }
    }

    @Test
    void valueMapsAreEqualExactlyIfTheyHoldTheSame() {
        SplittableRandom random = new SplittableRandom(5);
        for (int round = 0; round < 300; round++) {
            ValueMap one = ValueMap.EMPTY;
            TreeSet<Integer> expected = new TreeSet<>();
            int range = 1 + random.nextInt(60);
            for (int step = 0; step < 80; step++) {
                int number = random.nextInt(range);
                boolean adds = random.nextInt(3) > 0;
                one = adds ? one.with(value(number), step).with(value(number), true) : one.without(value(number));
                boolean changed = adds ? expected.add(number) : expected.remove(number);
                assertEquals(expected.size(), one.size(), () -> "after a change: " + changed);
            }
            ValueMap other = ValueMap.EMPTY;
            for (int number : expected.descendingSet()) {
                other = other.with(value(number), true);
            }
            assertEquals(one, other);
            assertEquals(one.hashCode(), other.hashCode());
            assertSame(one, one.without(value(1_000)));
            assertNotEquals(one, one.with(value(1_000), true));
            for (int number = 0; number < range; number++) {
                assertEquals(expected.contains(number), one.contains(value(number)));
            }
        }
    }

    /** Every third value has the same hash. */
    private static Object value(int number) {
        return number % 3 == 0 ? new Colliding(number) : (Object) (long) number;
    }

    private static Operation ok(String function, Object input, Object output) {
        return new Operation(0, 1, function, null, input, output, 0, 1, Outcome.OK);
    }

    private static Operation info(String function, Object input) {
        return new Operation(0, 1, function, null, input, null, 0, Operation.NEVER, Outcome.INFO);
    }
}
