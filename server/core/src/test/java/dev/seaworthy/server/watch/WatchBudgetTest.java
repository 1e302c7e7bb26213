package dev.seaworthy.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.server.watch.WatchFixture.Client;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Streams that resume from the first of ten revisions. An event counts 273 bytes of the budget's 2,000. */
class WatchBudgetTest {
    private static final int EVENT_BYTES = 273;
    private static final long STALL_NANOS = WatchFixture.BUFFERS.stallNanos();

    /** An event is more than half of a full batch. */
    private static final long EVENT_NANOS = 2 * STALL_NANOS;

    private final WatchFixture member = new WatchFixture(new KvStateMachine());

    @BeforeEach
    void write() {
        for (int i = 0; i < 10; i++) {
            member.apply(new Put(WatchFixture.bytes("k"), new byte[200], false));
        }
        member.run();
    }

    /** @param credit for batches, after the confirmation of the watch */
    private Client resume(int credit) {
        Client client = member.open();
        client.credit = 1 + credit;
        client.request(WatchFixture.watch("k", 2, WatchCommand.Options.DEFAULT));
        member.run();
        return client;
    }

    private static long events(Client client) {
        return client.take().stream()
                .filter(reply -> reply.startsWith("0: "))
                .mapToLong(reply -> reply.split(" ").length - 1)
                .sum();
    }

    private List<Client> stall(int count) {
        return IntStream.range(0, count).mapToObj(i -> resume(1)).toList();
    }

    @Test
    void stalledStreamsShareOneBudget() {
        List<Long> unread = stall(100).stream().map(WatchBudgetTest::events).toList();

        assertTrue(unread.get(0) > 1, "a full batch");
        assertEquals(6, unread.stream().mapToLong(it -> it).sum());
        assertEquals(6 * EVENT_BYTES, member.core.bufferedBytes());
    }

    @Test
    void readerIsServedInSmallBatchesWhileHalfOfTheBudgetIsStalled() {
        List<Client> stalled = stall(2);

        Client reader = resume(100);

        assertEquals(11, reader.take().size());
        member.advance(100 * STALL_NANOS);
        assertFalse(stalled.get(0).aborted, "no stream waits for its memory");
    }

    @Test
    void streamsThatKeepAReaderWaitingAreAbortedAsFarAsNeeded() {
        List<Client> stalled = stall(5);
        Client reader = resume(100);
        member.advance(EVENT_NANOS - 1);
        assertEquals(0, events(reader));

        member.advance(1);

        assertEquals(10, events(reader));
        assertEquals(
                List.of(false, true, false, false, false),
                stalled.stream().map(it -> it.aborted).toList());
    }

    @Test
    void streamThatReleasesTheBudgetWaitsBehindOthers() {
        List<Client> stalled = stall(5);
        Client waiting = resume(1);
        Client last = stalled.get(4);
        last.take();

        last.grant(1);
        member.run();

        assertEquals(List.of(1L, 0L), List.of(events(waiting), events(last)));
    }

    @Test
    void budgetIsUnusedWhenAllStreamsHaveEnded() {
        stall(10).forEach(member.core::removeStream);
        member.run();

        assertTrue(member.core.isIdle());
    }

    @Test
    void endedStreamKeepsItsShareUntilItIsAbortedOrRead() {
        List<Client> stalled = stall(5);
        long unreadBytes = member.core.bufferedBytes();
        stalled.forEach(member.core::endStream);
        assertEquals(unreadBytes, member.core.bufferedBytes());

        Client reader = resume(100);
        member.advance(EVENT_NANOS);

        assertEquals(10, events(reader));
        assertEquals(1, stalled.stream().filter(it -> it.aborted).count());
        stalled.forEach(member.core::removeStream);
        assertEquals(0, member.core.bufferedBytes());
    }

    @Test
    void slowReaderOfALargeResponseHasTimeInProportionToItsSize() {
        member.apply(new Put(WatchFixture.bytes("large"), new byte[5000], false));
        member.run();
        List<Client> readers = List.of(member.open(), member.open());
        for (Client reader : readers) {
            reader.credit = 2;
            reader.request(WatchFixture.watch("large", 2, WatchCommand.Options.DEFAULT));
            member.run();
        }

        member.advance(20 * STALL_NANOS);
        assertFalse(readers.get(0).aborted);
        member.advance(STALL_NANOS);
        assertTrue(readers.get(0).aborted);
    }
}
