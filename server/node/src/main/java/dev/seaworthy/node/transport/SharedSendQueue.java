package dev.seaworthy.node.transport;

import dev.seaworthy.engine.link.OutboundFrame;
import dev.seaworthy.engine.link.SendQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** A {@link SendQueue} to which any thread may add. Thread-safe. */
final class SharedSendQueue {
    /** Small enough for the receiver to start on one bundle while the next is on its way. */
    private static final int BURST_BYTES = 256 << 10;

    private final SendQueue queue;

    SharedSendQueue(TransportOptions options, LongAdder dropped) {
        queue = new SendQueue(
                new SendQueue.Bounds(options.queuedFramesMax(), options.queuedBytesMax(), BURST_BYTES),
                dropped::increment);
    }

    /** Returns whether the queue was empty, so that the link must be notified. */
    synchronized boolean add(Consumer<SendQueue> addition) {
        boolean wasEmpty = queue.isEmpty();
        addition.accept(queue);
        return wasEmpty;
    }

    synchronized OutboundFrame poll() {
        return queue.poll();
    }

    synchronized boolean needsProbe() {
        return queue.needsProbe();
    }

    synchronized void onProbeSent() {
        queue.onProbeSent();
    }

    synchronized void onProbesAnswered(long total) {
        queue.onProbesAnswered(total);
    }

    synchronized void clear() {
        queue.clear();
    }

    synchronized boolean isEmpty() {
        return queue.isEmpty();
    }

    synchronized long bytes() {
        return queue.bytes();
    }
}
