package dev.seaworthy.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.kv.watch.WatcherRegistry;
import dev.seaworthy.server.watch.WatchFixture.Client;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Revision 32 deletes the keys k10 to k39, which exceeds all bounds of the fixture. */
class LargeRevisionTest {
    private WatchFixture member = new WatchFixture(new KvStateMachine(new StoreLimits(1 << 20, 1, 4, 5)));

    @BeforeEach
    void fill() {
        IntStream.range(10, 40).forEach(i -> member.put("k" + i));
    }

    private Client watching(String prefix, boolean fragments) {
        WatchCommand.Options options = new WatchCommand.Options(true, true, false, false, fragments);
        Client client = member.open()
                .request(new WatchCommand.Create(0, KeyRange.prefix(WatchFixture.bytes(prefix)), 0, options));
        client.take();
        client.credit = 1;
        return client;
    }

    private void deleteAll() {
        member.apply(new DeleteRange(KeyRange.all(), false));
        member.run();
    }

    private static String deleted(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> "k" + i + 32).collect(Collectors.joining(" ", "0: ", ""));
    }

    @Test
    void largeResponseWaitsUntilEarlierOnesAreReadOrTheirStreamsEnd() {
        Client first = watching("k", false);
        Client second = watching("k", false);
        Client third = watching("k", false);
        Client small = watching("k2", false);
        deleteAll();
        assertEquals(List.of(deleted(10, 40)), first.take());
        assertEquals(List.of(deleted(20, 30)), small.take());
        assertEquals(List.of(), second.take());
        first.grant(1);
        member.run();
        assertEquals(List.of(deleted(10, 40)), second.take());
        assertEquals(List.of(), third.take());
        member.core.removeStream(second);
        member.run();
        assertEquals(List.of(deleted(10, 40)), third.take());
    }

    @Test
    void fragmentsDoNotWaitForAnUnreadLargeResponse() {
        watching("k", false);
        Client client = watching("k", true);
        deleteAll();
        assertEquals(List.of(deleted(10, 12) + " ..."), client.take());
    }

    @Test
    void stalledWatcherHoldsOnlyOneFragmentOfABufferedRevision() {
        WatchLimits limits = new WatchLimits(500, 200, 2, new WatcherRegistry.Buffer(100, 1 << 20), 1000, 50);
        member = new WatchFixture(new KvStateMachine(), limits, new WatchBufferLimits(2000, 100, List.of()));
        fill();
        watching("k", false);
        Client stalled = watching("k", true);
        Client reader = watching("k2", false);
        deleteAll();
        assertEquals(List.of(deleted(20, 30)), reader.take());
        for (int i = 10; i < 38; i += 2) {
            assertEquals(List.of(deleted(i, i + 2) + " ..."), stalled.take());
            stalled.grant(1);
        }
        assertEquals(List.of(deleted(38, 40)), stalled.take());
    }

    @Test
    void fragmentsNeedCreditAndNoOtherReplyComesBetweenThem() {
        Client client = watching("k2", true);
        deleteAll();
        client.request(WatchFixture.watch("other"));
        for (int i = 20; i < 28; i += 2) {
            assertEquals(List.of(deleted(i, i + 2) + " ..."), client.take());
            client.grant(1);
        }
        assertEquals(List.of(deleted(28, 30), "Created[1, 32]"), client.take());
    }

    @Test
    void compactionEndsAWatchBetweenFragments() {
        Client client = watching("k", true);
        deleteAll();
        member.put("a");
        member.apply(new Compact(33));
        member.run();
        client.request(WatchFixture.watch("other")).grant(5);
        assertEquals(List.of(deleted(10, 12) + " ...", "Compacted[0, 33, 33]", "Created[1, 33]"), client.take());
    }

    @Test
    void revisionThatFitsNoMessageEndsTheWatchAsCompacted() {
        Client client = watching("k", false);
        client.messageBytesMax = 2_000;
        deleteAll();
        assertEquals(List.of("Compacted[0, 32, 33]"), client.take());
    }
}
