package dev.seaworthy.engine.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.Bundle;
import dev.seaworthy.engine.group.BundleTransport;
import dev.seaworthy.engine.wire.FrameRank;
import dev.seaworthy.engine.wire.RankedFrames;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The frames have only the bytes that the queue looks at. */
class SendQueueTest {
    private int dropped;
    private long lastTerm;
    private final List<List<Bundle.Item>> bundles = new ArrayList<>();
    private final BundleTransport.Bundler bundler = this::bundle;

    private record Sized(ByteBuffer[] parts, int bytes) implements OutboundFrame {}

    private SendQueue queue(int framesMax, long bytesMax, long burstBytes) {
        return new SendQueue(new SendQueue.Bounds(framesMax, bytesMax, burstBytes), () -> dropped++);
    }

    private OutboundFrame frame(FrameRank rank, int bytes) {
        return new Sized(RankedFrames.of(rank, ++lastTerm), bytes);
    }

    private ByteBuffer[] bundle(List<Bundle.Item> items) {
        bundles.add(items);
        return new ByteBuffer[0];
    }

    private static List<OutboundFrame> drained(SendQueue queue) {
        List<OutboundFrame> all = new ArrayList<>();
        for (OutboundFrame frame = queue.poll(); frame != null; frame = queue.poll()) {
            all.add(frame);
        }
        return all;
    }

    @Test
    void framesAreSentInOrder() {
        SendQueue queue = queue(10, 100, 1_000);
        OutboundFrame first = frame(FrameRank.ONCE, 1);
        OutboundFrame second = frame(FrameRank.DATA, 1);
        queue.add(first);
        queue.add(second);
        assertEquals(2, queue.bytes());
        assertEquals(List.of(first, second), drained(queue));
        assertEquals(0, queue.bytes());
        assertNull(queue.poll());
    }

    @Test
    void aVoteTakesTheOldestHeartbeatsPlace() {
        SendQueue queue = queue(3, 100, 1_000);
        OutboundFrame older = frame(FrameRank.HEARTBEAT, 1);
        OutboundFrame data = frame(FrameRank.DATA, 1);
        OutboundFrame newer = frame(FrameRank.HEARTBEAT, 1);
        OutboundFrame vote = frame(FrameRank.ONCE, 1);
        List.of(older, data, newer, vote).forEach(queue::add);
        assertEquals(List.of(data, newer, vote), drained(queue));
        assertEquals(1, dropped);
    }

    @Test
    void acknowledgementsAreDroppedBeforeDataAndTheOldestFirst() {
        SendQueue queue = queue(3, 100, 1_000);
        OutboundFrame older = frame(FrameRank.ACKNOWLEDGEMENT, 1);
        OutboundFrame newer = frame(FrameRank.ACKNOWLEDGEMENT, 1);
        OutboundFrame data = frame(FrameRank.DATA, 1);
        OutboundFrame newest = frame(FrameRank.ACKNOWLEDGEMENT, 1);
        List.of(older, newer, data, newest).forEach(queue::add);
        assertEquals(List.of(newer, data, newest), drained(queue));
    }

    @Test
    void newestDataFrameIsDroppedBecauseFramesAfterAGapAreUseless() {
        SendQueue queue = queue(2, 100, 1_000);
        OutboundFrame first = frame(FrameRank.DATA, 1);
        OutboundFrame second = frame(FrameRank.DATA, 1);
        List.of(first, second, frame(FrameRank.DATA, 1)).forEach(queue::add);
        assertEquals(List.of(first, second), drained(queue));
        assertEquals(1, dropped);
    }

    @Test
    void heartbeatDoesNotEvictHigherRankedFrames() {
        SendQueue queue = queue(1, 100, 1_000);
        OutboundFrame vote = frame(FrameRank.ONCE, 1);
        queue.add(vote);
        queue.add(frame(FrameRank.HEARTBEAT, 1));
        assertEquals(List.of(vote), drained(queue));
    }

    @Test
    void bytesAreBoundedButOneFrameAlwaysFits() {
        SendQueue queue = queue(10, 10, 1_000);
        OutboundFrame huge = frame(FrameRank.DATA, 50);
        queue.add(huge);
        queue.add(frame(FrameRank.DATA, 1));
        assertEquals(50, queue.bytes());
        assertEquals(List.of(huge), drained(queue));
    }

    @Test
    void votesOvertakeABacklogWithoutStarvingIt() {
        SendQueue queue = queue(10, 100, 4);
        OutboundFrame data = frame(FrameRank.DATA, 10);
        OutboundFrame heartbeat = frame(FrameRank.HEARTBEAT, 1);
        OutboundFrame vote = frame(FrameRank.ONCE, 4);
        OutboundFrame reply = frame(FrameRank.ACKNOWLEDGEMENT, 4);

        List.of(data, heartbeat, vote, reply).forEach(queue::add);

        assertEquals(List.of(vote, data, reply, heartbeat), drained(queue));
    }

    @Test
    void chunkIsRepeatedOnlyAfterThePeerHasReadItOrTheConnectionHasEnded() {
        SendQueue queue = queue(10, 100, 100);
        OutboundFrame chunk = frame(FrameRank.DATA, 1);
        long earlier = queue.onProbeSent();
        List.of(chunk, chunk).forEach(queue::add);
        assertEquals(List.of(chunk), drained(queue));
        assertTrue(queue.needsProbe());

        long behind = queue.onProbeSent();
        queue.onProbesAnswered(earlier);
        queue.add(chunk);
        assertNull(queue.poll());

        queue.onProbesAnswered(behind);
        queue.add(chunk);
        assertEquals(List.of(chunk), drained(queue));

        queue.clear();
        queue.add(chunk);
        assertEquals(List.of(chunk), drained(queue));
    }

    @Test
    void chunkThatWasStillQueuedWhenTheConnectionEndedCanBeRepeated() {
        SendQueue queue = queue(10, 100, 100);
        OutboundFrame chunk = frame(FrameRank.DATA, 1);
        queue.add(chunk);

        queue.clear();
        queue.add(chunk);

        assertEquals(List.of(chunk), drained(queue));
    }

    @Test
    void copyOfAForwardingFrameIsDroppedOnlyIfItIsLarge() {
        SendQueue queue = queue(10, 10_000, 100);
        OutboundFrame large = forwarding(200);
        OutboundFrame small = forwarding(1);

        List.of(large, large, small, small).forEach(queue::add);

        assertEquals(List.of(large, small, small), drained(queue));
    }

    private static OutboundFrame forwarding(int bodyBytes) {
        ByteBuffer[] parts =
                new ServiceFrame(new Member(1, 1), new Member(2, 2), 1, ByteBuffer.allocate(bodyBytes)).encode(0);
        return () -> parts;
    }

    @Test
    void itemsOfAHostAreRankedAndDeduplicatedBeforeTheyAreBundled() {
        Bundle.Item chunk = new Bundle.Frame(1, 0, RankedFrames.of(FrameRank.DATA, 1));
        Bundle.Item heartbeat = new Bundle.Frame(2, 0, RankedFrames.of(FrameRank.HEARTBEAT, 2));
        Bundle.Item vote = new Bundle.Frame(3, 0, RankedFrames.of(FrameRank.ONCE, 3));
        SendQueue queue = queue(1, chunk.bytes(), 1_000);

        queue.add(List.of(chunk, chunk, heartbeat), bundler);
        queue.add(List.of(vote, new Bundle.Frame(4, 0, RankedFrames.of(FrameRank.DATA, 4))), bundler);

        assertEquals(1, drained(queue).size());
        assertEquals(List.of(List.of(chunk, vote)), bundles);
        queue.add(List.of(chunk), bundler);
        assertNull(queue.poll());
    }

    @Test
    void itemsForAnEarlierProcessOfAHostGetABundleOfTheirOwn() {
        SendQueue queue = queue(10, 1_000, 1_000);
        List<Bundle.Item> items = List.of(new Bundle.Resigned(1, 1));

        queue.add(items, bundler);
        queue.add(List.of(), this::bundle);

        assertEquals(2, drained(queue).size());
        assertEquals(List.of(items, List.of()), bundles);
    }

    @Test
    void floodOfDataDoesNotDisplaceAResignation() {
        SendQueue queue = queue(1, 100, 1_000);
        Bundle.Item resigned = new Bundle.Resigned(1, 1);
        queue.add(List.of(resigned), bundler);

        for (int i = 0; i < 9; i++) {
            queue.add(List.of(new Bundle.Frame(2, 0, RankedFrames.of(FrameRank.DATA, i))), bundler);
        }

        assertEquals(1, drained(queue).size());
        assertEquals(resigned, bundles.get(0).get(0));
    }
}
