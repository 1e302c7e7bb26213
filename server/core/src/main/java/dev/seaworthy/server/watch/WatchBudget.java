package dev.seaworthy.server.watch;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Enforces the {@link WatchBufferLimits}. What a stream sends in a turn counts until it has credit again. The last
 * batch that is admitted may exceed the bound. Streams that find no space get it in the order of their arrival.
 */
final class WatchBudget {
    /** How many small batches have the size of a full one. */
    private static final int SMALL_BATCHES = 256;

    /** A stream without credit, and when it counts as stalled. */
    private record Holder(FlowControlledWatchSession session, long bytes, long stalledNanos, long number)
            implements Comparable<Holder> {
        @Override
        public int compareTo(Holder other) {
            return stalledNanos == other.stalledNanos
                    ? Long.compare(number, other.number)
                    : Long.compare(stalledNanos, other.stalledNanos);
        }
    }

    private final WatchLimits batches;
    private final WatchBufferLimits limits;
    private final Consumer<FlowControlledWatchSession> scheduleTurn;
    private final Map<FlowControlledWatchSession, Holder> holders = new LinkedHashMap<>();
    private final TreeSet<Holder> byDeadline = new TreeSet<>();
    private final Set<FlowControlledWatchSession> waiting = new LinkedHashSet<>();
    private final Set<FlowControlledWatchSession> waitingLarge = new LinkedHashSet<>();
    private long heldBytes;
    private long lastNumber;

    // The current turn.
    private long sentBytes;
    private boolean isRefused;

    WatchBudget(WatchLimits batches, WatchBufferLimits limits, Consumer<FlowControlledWatchSession> scheduleTurn) {
        this.batches = batches;
        this.limits = limits;
        this.scheduleTurn = scheduleTurn;
    }

    long usedBytes() {
        return heldBytes + charge(sentBytes);
    }

    /** One response of any size must leave space for the small batches of other streams. */
    private long charge(long bytes) {
        return Math.min(bytes, limits.bulkBytesMax());
    }

    /** The size from which no further revision is added to the next batch. */
    long batchBytes() {
        return usedBytes() < limits.bulkBytesMax() && waitingLarge.isEmpty()
                ? batches.batchBytes()
                : 1 + batches.batchBytes() / SMALL_BATCHES;
    }

    /** Whether the stream whose turn it is may send a batch. If not, it gets another turn when there is space. */
    boolean admits(FlowControlledWatchSession session) {
        return admits(session, waiting, limits.bytesMax());
    }

    /** The same for a batch that has turned out to be a large response. */
    boolean admitsLarge(FlowControlledWatchSession session) {
        return admits(session, waitingLarge, limits.bulkBytesMax());
    }

    private boolean admits(FlowControlledWatchSession session, Set<FlowControlledWatchSession> queue, long bytesMax) {
        if (usedBytes() < bytesMax
                && (queue.isEmpty() || queue.iterator().next().equals(session))) {
            queue.remove(session);
            return true;
        }
        queue.add(session);
        isRefused = true;
        return false;
    }

    void onSent(long bytes) {
        sentBytes += bytes;
    }

    /** Called when a stream has credit, which shows that the responses of its earlier turns have left. */
    void release(FlowControlledWatchSession session) {
        Holder holder = holders.isEmpty() ? null : holders.remove(session);
        if (holder != null) {
            byDeadline.remove(holder);
            heldBytes -= holder.bytes();
        }
    }

    /** Called after a stream has flushed. */
    void endTurn(FlowControlledWatchSession session, long nowNanos) {
        boolean hasCredit = session.stream().hasCredit();
        if (hasCredit) {
            release(session);
        } else if (sentBytes > 0) {
            long allowedNanos = limits.stallNanos() * (1 + 2 * sentBytes / batches.batchBytes());
            Holder holder = new Holder(session, charge(sentBytes), nowNanos + allowedNanos, ++lastNumber);
            holders.put(session, holder);
            byDeadline.add(holder);
            heldBytes += holder.bytes();
        }
        if (!isRefused || !hasCredit) {
            stopWaiting(session);
        }
        sentBytes = 0;
        isRefused = false;
        scheduleWaiting();
    }

    /** Called when a stream sends no more. Returns whether its unread events still count. */
    boolean end(FlowControlledWatchSession session) {
        stopWaiting(session);
        scheduleWaiting();
        return holders.containsKey(session);
    }

    /** Called when the transport holds nothing more of a stream that has ended. */
    void remove(FlowControlledWatchSession session) {
        release(session);
        scheduleWaiting();
    }

    private void stopWaiting(FlowControlledWatchSession session) {
        waiting.remove(session);
        waitingLarge.remove(session);
    }

    /** One at a time, so that a release costs the same however many wait. The end of its turn schedules the next. */
    private void scheduleWaiting() {
        if (!waiting.isEmpty() && heldBytes < limits.bytesMax()) {
            scheduleTurn.accept(waiting.iterator().next());
        }
        if (!waitingLarge.isEmpty() && heldBytes < limits.bulkBytesMax()) {
            scheduleTurn.accept(waitingLarge.iterator().next());
        }
    }

    /**
     * When {@link #firstToStall} has kept other streams waiting for too long; {@link WatchCore#NEVER} if none waits.
     */
    long stallDeadlineNanos() {
        boolean blocks = !waiting.isEmpty() && heldBytes >= limits.bytesMax()
                || !waitingLarge.isEmpty() && heldBytes >= limits.bulkBytesMax();
        return blocks ? byDeadline.first().stalledNanos() : WatchCore.NEVER;
    }

    FlowControlledWatchSession firstToStall() {
        return byDeadline.first().session();
    }
}
