package dev.seaworthy.server.watch;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** One part of a {@link WatchBudget}: the streams that hold it, and those that wait for it, in order of arrival. */
final class BufferPool {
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

    /** Which batches may use a pool. */
    interface Filter {
        /** @param readBytes how much the batch's client has read before */
        boolean accepts(long readBytes, long batchBytes);
    }

    private final long fullBytes;
    private final Filter filter;

    private final Map<FlowControlledWatchSession, Holder> holders = new LinkedHashMap<>();
    private final TreeSet<Holder> byDeadline = new TreeSet<>();
    private final Set<FlowControlledWatchSession> waiting = new LinkedHashSet<>();
    private long heldBytes;
    private long lastNumber;

    /** What the stream whose turn it is has sent from this pool. */
    private long sentBytes;

    /** @param fullBytes from this sum on, it admits no batch */
    BufferPool(long fullBytes, Filter filter) {
        this.fullBytes = fullBytes;
        this.filter = filter;
    }

    long usedBytes() {
        return heldBytes + sentBytes;
    }

    long sentBytes() {
        return sentBytes;
    }

    /** Whether the batch may use this pool now. If it may only later, its stream gets or keeps a place in the queue. */
    boolean admits(FlowControlledWatchSession session, long bytes) {
        if (!filter.accepts(session.sentBytes(), bytes)) {
            stopWaiting(session);
            return false;
        }
        if (usedBytes() < fullBytes && (waiting.isEmpty() || firstWaiting().equals(session))) {
            return true;
        }
        waiting.add(session);
        return false;
    }

    void onSent(long bytes) {
        sentBytes += bytes;
    }

    /** @param isRead whether what was sent in this turn has left already */
    void endTurn(FlowControlledWatchSession session, boolean isRead, long stalledNanos) {
        if (!isRead && sentBytes > 0) {
            Holder holder = new Holder(session, sentBytes, stalledNanos, ++lastNumber);
            holders.put(session, holder);
            byDeadline.add(holder);
            heldBytes += sentBytes;
        }
        sentBytes = 0;
    }

    void release(FlowControlledWatchSession session) {
        Holder holder = holders.isEmpty() ? null : holders.remove(session);
        if (holder != null) {
            byDeadline.remove(holder);
            heldBytes -= holder.bytes();
        }
    }

    boolean isHeldBy(FlowControlledWatchSession session) {
        return holders.containsKey(session);
    }

    void stopWaiting(FlowControlledWatchSession session) {
        if (hasWaiting()) {
            waiting.remove(session);
        }
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    FlowControlledWatchSession firstWaiting() {
        return waiting.iterator().next();
    }

    /** Whether streams without credit leave no space. */
    boolean isFull() {
        return heldBytes >= fullBytes;
    }

    boolean hasSpaceForWaiting() {
        return hasWaiting() && !isFull();
    }

    /** When {@link #firstToStall} counts as stalled. */
    long firstStallNanos() {
        return byDeadline.first().stalledNanos();
    }

    FlowControlledWatchSession firstToStall() {
        return byDeadline.first().session();
    }
}
