package dev.seaworthy.sim.server.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.sim.reference.KvReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Revision 2 sets a, 3 sets a and b, 4 sets another key, 5 removes b. */
class WatchOracleTest {
    private static final KeyRange KEYS = new KeyRange(bytes("a"), bytes("c"));

    private final List<String> violations = new ArrayList<>();
    private final KvReference reference = new KvReference();
    private final KvStateMachine store = new KvStateMachine();
    private final WatchOracle oracle = new WatchOracle(reference, found -> violations.add(found.code()));
    private final WatchOracle.Cursor cursor = oracle.open(1, Watch.of(KEYS, 1));
    private final List<Event> events;
    private long index;

    WatchOracleTest() {
        execute(put("a"));
        execute(new Transaction(List.of(), List.of(put("a"), put("b")), List.of()));
        execute(put("z"));
        execute(new DeleteRange(KeyRange.single(bytes("b")), false));
        events = store.view().events(KEYS, 1, Long.MAX_VALUE).events();
        assertEquals(4, events.size());
    }

    private void execute(KvCommand command) {
        store.apply(++index, 0, KvCodec.encode(command));
        reference.apply(command, 0);
    }

    private static Put put(String key) {
        return new Put(bytes(key), bytes("value"), false);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private void receive(int from, int to) {
        cursor.received(events.subList(from, to), false);
    }

    private void assertBroken(String code) {
        assertEquals(List.of(code), violations);
    }

    @Test
    void everyEventOnceAndInOrderIsRight() {
        receive(0, 1);
        cursor.progressed(2);
        receive(1, 3);
        cursor.progressed(4);
        receive(3, 4);
        cursor.progressed(5);
        assertEquals(List.of(), violations);
    }

    @Test
    void anEventThatComesTwiceIsReported() {
        receive(0, 3);
        receive(1, 4);
        assertBroken("REPEATED");
    }

    @Test
    void anEventThatIsLeftOutIsReported() {
        receive(0, 1);
        receive(3, 4);
        assertBroken("LOST");
    }

    @Test
    void aRevisionInTwoPartsIsReported() {
        receive(0, 2);
        assertBroken("SPLIT");
    }

    @Test
    void progressBeforeItsEventsIsReported() {
        receive(0, 1);
        cursor.progressed(3);
        assertBroken("EARLY_PROGRESS");
    }

    @Test
    void aRevisionThatDoesNotExistIsReported() {
        cursor.progressed(6);
        assertBroken("UNCOMMITTED");
    }

    @Test
    void eventsOfAnotherKeyAreReported() {
        List<Event> all = store.view().events(KeyRange.all(), 4, Long.MAX_VALUE).events();
        receive(0, 3);
        cursor.received(all.subList(0, 1), false);
        assertBroken("WRONG");
    }

    @Test
    void aCompactionEndsAWatch() {
        execute(new Compact(5));
        cursor.compacted(5);
        assertEquals(List.of(), violations);
    }

    @Test
    void aCompactionThatDidNotHappenIsReported() {
        execute(new Compact(3));
        cursor.compacted(5);
        assertBroken("WRONG_COMPACTION");
    }

    @Test
    void aRevisionMayContinueAfterAFragment() {
        cursor.received(events.subList(0, 2), true);
        assertEquals(3, cursor.firstMissing());
        receive(2, 4);
        assertEquals(0, cursor.firstMissing());
        assertEquals(List.of(), violations);
    }

    @Test
    void anEventThatTheFilterExcludesIsReported() {
        oracle.open(1, new Watch(KEYS, 1, true, false)).received(events, false);
        assertBroken("WRONG");
    }
}
