package dev.seaworthy.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.server.watch.WatchFixture.Client;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Production's limits with 16 MiB. No time passes unless a test says so, so no stalled stream is aborted. */
class WatchReserveTest {
    private static final int BYTES_MAX = 16 << 20;
    private static final int MEGABYTE = 1_000_000;

    private final WatchFixture member = new WatchFixture(
            new KvStateMachine(), WatchLimits.of(1 << 20, Long.MAX_VALUE / 2), WatchBufferLimits.of(BYTES_MAX));

    private Client watch(String key, long from, int credit) {
        Client client = member.open();
        client.credit = 1 + credit;
        client.request(WatchFixture.watch(key, from, WatchCommand.Options.DEFAULT));
        member.run();
        client.take();
        return client;
    }

    private void put(String key, int bytes) {
        member.apply(new Put(WatchFixture.bytes(key), new byte[bytes], false));
        member.run();
    }

    @ParameterizedTest
    @CsvSource({"200, 1000000, 10", "800, 200000, 50000", "800, 50000, 1000", "6000, 4000, 10"})
    void smallerEventsDoNotWaitForStalledStreams(int streams, int stalledBytes, int bytes) {
        Client reader = watch("small", 0, 100);
        IntStream.range(0, streams).forEach(i -> watch("large", 0, 1));
        put("large", stalledBytes);

        put("small", bytes);

        assertEquals(List.of("0: small3"), reader.take());
        assertTrue(member.core.bufferedBytes() < BYTES_MAX);
    }

    @Test
    void clientThatHasReadMuchDoesNotWaitForOthersWithTheSameEvents() {
        Client reader = watch("large", 0, 100);
        IntStream.range(0, 9).forEach(i -> put("large", MEGABYTE));
        reader.take();
        IntStream.range(0, 200).forEach(i -> watch("large", 2, 1));

        put("large", MEGABYTE);

        assertEquals(List.of("0: large11"), reader.take());
    }

    @Test
    void fullBatchesOfStalledStreamsLeaveSpaceForALargeEvent() {
        IntStream.range(0, 2000).forEach(i -> put("small", 1000));
        IntStream.range(0, 100).forEach(i -> watch("small", 2, 1));
        Client reader = watch("large", 0, 100);

        put("large", MEGABYTE);

        assertEquals(List.of("0: large2002"), reader.take());
    }

    @Test
    void eventsThatHaveWaitedArriveOnceAndInOrderDespiteACompaction() {
        List<Client> stalled =
                IntStream.range(0, 9).mapToObj(i -> watch("large", 0, 1)).toList();
        put("large", MEGABYTE);
        Client waiting = watch("other", 0, 100);
        put("other", 100_000);
        put("other", 100_000);
        put("small", 1);
        member.apply(new Compact(5));
        member.run();
        assertEquals(List.of(), waiting.take());

        stalled.forEach(member.core::removeStream);
        member.run();

        assertEquals(List.of("0: other3", "0: other4"), waiting.take());
    }
}
