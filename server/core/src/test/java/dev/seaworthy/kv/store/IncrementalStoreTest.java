package dev.seaworthy.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.ByteText;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.EventBatch;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Snapshots;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.ChangeQueue;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.mvcc.StoredPair;
import dev.seaworthy.kv.mvcc.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;

/** Work that is done in steps has the results of work that is done at once. */
class IncrementalStoreTest {
    private static final int KEYS = 40;
    private static final int LEASES = 3;
    private static final long SECOND_NANOS = 1_000_000_000;

    private KvStateMachine sliced = new KvStateMachine(limits(4, 10));
    private long index;

    private static StoreLimits limits(int chunk, int batch) {
        return new StoreLimits(KvLimits.REPLY_BYTES_MAX, KvLimits.EXPIRIES_MAX, chunk, batch);
    }

    @Tag("slow")
    @Property(tries = 100)
    void stepsAndCleanupAreInvisible(@ForAll long seed) {
        Random random = new Random(seed);
        KvStateMachine whole = new KvStateMachine();
        sliced = new KvStateMachine(limits(1 + random.nextInt(8), 1 + random.nextInt(12)));
        for (long i = 1; i <= 120; i++) {
            byte[] command = KvCodec.encode(i == 1 ? new LeaseCommand.Enable() : command(random, whole.revision()));
            StoreView old = sliced.view();
            List<String> oldEvents = allEvents(old, KeyRange.all(), old.eventsSince());
            while (!sliced.prepare(i, i * SECOND_NANOS, command)) {
                cleanUpSometimes(random);
                assertEquals(whole.digest(), sliced.digest());
                if (random.nextInt(10) == 0) {
                    assertSameState(whole, random);
                    Snapshots.restore(sliced, Snapshots.of(whole));
                }
            }
            assertArrayEquals(whole.apply(i, i * SECOND_NANOS, command), sliced.apply(i, i * SECOND_NANOS, command));
            cleanUpSometimes(random);
            assertSameState(whole, random);
            assertEquals(oldEvents, allEvents(old, KeyRange.all(), old.eventsSince()));
        }
    }

    private void cleanUpSometimes(Random random) {
        if (sliced.needsCleanup() && random.nextInt(3) == 0) {
            sliced.cleanUp();
        }
    }

    private void assertSameState(KvStateMachine whole, Random random) {
        assertEquals(whole.digest(), sliced.digest());
        assertArrayEquals(Snapshots.of(whole), Snapshots.of(sliced));
        StoreView view = sliced.view();
        assertEquals(whole.view().footprint(), view.footprint());
        KeyRange keys = keys(random);
        long at = random.nextLong(Math.max(1, view.compacted()), view.revision() + 1);
        KvReply.RangeReply all = (KvReply.RangeReply) view.query(Range.at(keys, at));
        assertEquals(whole.view().query(Range.at(keys, at)), all);
        Range count = new Range(keys, at, 0, Range.Form.COUNT, Range.Filter.NONE, Range.Order.BY_KEY);
        assertEquals(all.pairs().size(), ((KvReply.RangeReply) view.query(count)).count());
        assertEquals(whole.view().query(new HashAt(at)), view.query(new HashAt(at)));

        long from = Math.max(at, view.eventsSince());
        List<String> scanned = new ArrayList<>();
        whole.view().visitEvents(from, event -> {
            if (keys.contains(event.key())) {
                scanned.add(text(event));
            }
        });
        assertEquals(scanned, allEvents(view, keys, from));
        assertEquals(scanned, allEvents(whole.view(), keys, from));
    }

    private static List<String> allEvents(StoreView view, KeyRange keys, long from) {
        List<String> events = new ArrayList<>();
        for (long next = from; next <= view.revision(); ) {
            EventBatch batch = view.events(keys, next, 500);
            batch.events().forEach(event -> events.add(text(event)));
            next = batch.next();
        }
        return events;
    }

    private static String text(Event event) {
        return event.revision() + " " + ByteText.of(event.key()) + " " + event.before() + " " + event.after();
    }

    private static KvCommand command(Random random, long revision) {
        long lease = 1L + random.nextInt(LEASES);
        return switch (random.nextInt(16)) {
            case 0 -> new Compact(Math.max(1, revision - random.nextInt(10)));
            case 1 -> new LeaseCommand.Revoke(lease);
            case 2 -> new LeaseCommand.Expire();
            case 3, 4 -> new LeaseCommand.Grant(lease, 30);
            case 5 -> new DeleteRange(keys(random), random.nextBoolean());
            case 6 ->
                new Transaction(
                        List.of(),
                        List.of(
                                new DeleteRange(keys(random), false),
                                put(random, 0),
                                new DeleteRange(keys(random), true)),
                        List.of());
            default -> put(random, random.nextBoolean() ? lease : 0);
        };
    }

    private static Put put(Random random, long lease) {
        return put(random.nextInt(KEYS), new byte[random.nextInt(10) == 0 ? StoredPair.LARGE_VALUE_BYTES : 2], lease);
    }

    private static Put put(int key, byte[] value, long lease) {
        return new Put(key(key), value, false, lease, false);
    }

    private static KeyRange keys(Random random) {
        int first = random.nextInt(KEYS);
        return random.nextInt(3) == 0
                ? KeyRange.single(key(first))
                : new KeyRange(key(first), key(first + random.nextInt(KEYS)));
    }

    private static byte[] key(int number) {
        return String.valueOf(1000 + number).getBytes(UTF_8);
    }

    @Test
    void largeDeleteAndRevocationTakeOneStepPerBatchOfKeys() {
        steps(new LeaseCommand.Enable());
        steps(new LeaseCommand.Grant(7, 60));
        for (int i = 0; i < 300; i++) {
            assertEquals(1, steps(put(i, new byte[1], i < 100 ? 7 : 0)));
        }
        assertEquals(10, steps(new LeaseCommand.Revoke(7)));
        assertEquals(20, steps(new DeleteRange(KeyRange.all(), false)));
    }

    @Test
    void compactionTakesOneStepAndCleanupReleasesItsPairs() {
        for (int i = 0; i < 100; i++) {
            steps(put(i, new byte[100], 0));
        }
        steps(new DeleteRange(KeyRange.all(), false));
        assertEquals(1, steps(new Compact(sliced.revision())));
        assertEquals(0, sliced.view().footprint());
        assertEquals(100, sliced.view().versions().past().index().size());
        for (int i = 0; i < 20; i++) {
            assertTrue(sliced.needsCleanup());
            sliced.cleanUp();
        }
        assertFalse(sliced.needsCleanup());
        Versions versions = sliced.view().versions();
        assertEquals(0, versions.past().index().size());
        ChangeQueue changes = versions.changes();
        assertEquals(100, changes.end() - changes.indexOf(0), "the deletions can still be watched");
        for (int i = changes.indexOf(0); i < changes.end(); i++) {
            assertEquals(0, changes.get(i).before().valueLength());
        }
    }

    @Test
    void watcherOfAQuietKeyCatchesUpInOneBatch() {
        steps(put(0, new byte[1], 0));
        for (int i = 0; i < 500; i++) {
            steps(put(1, new byte[1], 0));
        }
        EventBatch batch = sliced.view().events(KeyRange.single(key(0)), 1, Long.MAX_VALUE);
        assertEquals(1, batch.events().size());
        assertEquals(sliced.revision() + 1, batch.next());
    }

    @Test
    void onlyRangesThatAreComparedFilteredSortedOrPastAreScannedInSteps() {
        sliced = new KvStateMachine(new StoreLimits(10 * 256, 1, 4, 10));
        for (int i = 0; i < 30; i++) {
            steps(put(i, new byte[1], 0));
        }
        KeyRange one = KeyRange.single(key(0));
        KeyRange all = KeyRange.all();
        Range.Order descending = new Range.Order(Range.Target.KEY, true);
        Range.Filter recent = new Range.Filter(5, 0, 0, 0);
        assertEquals(1, steps(one, Range.of(all)));
        assertEquals(1, steps(one, Range.at(all, 29)));
        assertEquals(3, steps(all, Range.of(one)));
        assertEquals(3, steps(one, Range.at(all, 3)));
        assertEquals(3, steps(one, new Range(all, 0, 1, Range.Form.KEYS, Range.Filter.NONE, descending)));
        assertEquals(6, steps(all, new Range(all, 0, 1, Range.Form.KEYS, recent, Range.Order.BY_KEY)));
    }

    @Tag("slow")
    @Property(tries = 100)
    void scanInStepsGivesTheReplyOfAQuery(@ForAll long seed) {
        Random random = new Random(seed);
        sliced = new KvStateMachine(new StoreLimits(3 * 256, 1, 1 + random.nextInt(8), 10));
        for (int i = 0; i < 80; i++) {
            int key = random.nextInt(25);
            steps(
                    i % 5 == 4
                            ? new DeleteRange(KeyRange.single(key(key)), false)
                            : put(key, new byte[] {(byte) random.nextInt(3)}, 0));
            Transaction transaction = randomScans(random, 2);
            KvReply expected = sliced.view().query(transaction);
            assertEquals(
                    expected, KvCodec.decodeReply(sliced.apply(++index, 0, KvCodec.encode((KvCommand) transaction))));
        }
    }

    private Transaction randomScans(Random random, int depth) {
        KeyRange keys = KeyRange.from(key(random.nextInt(20)));
        Range range = new Range(
                keys,
                random.nextBoolean() ? 0 : 1 + random.nextLong(sliced.revision()),
                random.nextInt(5),
                oneOf(Range.Form.values(), random),
                new Range.Filter(random.nextBoolean() ? 0 : random.nextInt(40), 0, 0, 0),
                new Range.Order(oneOf(Range.Target.values(), random), random.nextBoolean()));
        Compare condition = Compare.number(keys, Compare.Target.VERSION, Compare.Relation.LESS, random.nextInt(8));
        return new Transaction(
                List.of(condition),
                depth == 0 ? List.of(range) : List.of(randomScans(random, depth - 1), range, randomScans(random, 0)),
                List.of(range));
    }

    private static <T> T oneOf(T[] values, Random random) {
        return values[random.nextInt(values.length)];
    }

    private int steps(KeyRange compared, KvOperation then) {
        Compare exists = Compare.number(compared, Compare.Target.VERSION, Compare.Relation.GREATER, 0);
        return steps(new Transaction(List.of(exists), List.of(then), List.of()));
    }

    /** Applies a command as a replica does, and returns the number of steps. */
    private int steps(KvCommand command) {
        byte[] bytes = KvCodec.encode(command);
        int steps = 1;
        index++;
        while (!sliced.prepare(index, 0, bytes)) {
            steps++;
        }
        sliced.apply(index, 0, bytes);
        return steps;
    }
}
