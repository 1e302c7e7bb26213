package dev.seaworthy.server.watch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Enforces the {@link WatchBufferLimits}. What a stream sends in a turn counts until it has credit again.
 *
 * <p>Each reserve is a {@link BufferPool}. A quarter of the rest is the pool of large responses, which a slow client
 * may hold for minutes, and the remainder is open to all other batches. A batch uses the first pool that admits it, or
 * waits for all that it may use. So it waits only while batches of its own kind fill its reserve, and smaller batches
 * cannot overtake it indefinitely in the open pool.
 */
final class WatchBudget {
    /** How many small batches have the size of a full one. */
    private static final int SMALL_BATCHES = 256;

    private final WatchLimits batches;
    private final long stallNanos;
    private final Consumer<FlowControlledWatchSession> scheduleTurn;
    private final List<BufferPool> pools = new ArrayList<>();
    private final BufferPool open;

    /** Full batches leave most of the open pool to the revisions that are too large for a reserve. */
    private final long fullBatchesBytesMax;

    // The current turn.
    private BufferPool admitting;
    private boolean isRefused;

    WatchBudget(WatchLimits batches, WatchBufferLimits limits, Consumer<FlowControlledWatchSession> scheduleTurn) {
        this.batches = batches;
        this.scheduleTurn = scheduleTurn;
        stallNanos = limits.stallNanos();
        long largeBytes = batches.largeResponseBytes();
        for (WatchBufferLimits.Reserve reserve : limits.reserves()) {
            long fullBytes = reserve.bytes() - reserve.batchBytesMax() + 1;
            long batchBytesMax = Math.min(reserve.batchBytesMax(), largeBytes);
            pools.add(new BufferPool(
                    fullBytes, (read, bytes) -> bytes <= batchBytesMax && read >= reserve.readBytesMin()));
        }
        long quarter = limits.bulkBytesMax() / 4;
        open = new BufferPool(limits.bulkBytesMax() - quarter, (read, bytes) -> bytes <= largeBytes);
        pools.add(open);
        pools.add(new BufferPool(Math.max(1, quarter), (read, bytes) -> bytes > largeBytes));
        fullBatchesBytesMax = quarter;
    }

    long usedBytes() {
        long bytes = 0;
        for (BufferPool pool : pools) {
            bytes += pool.usedBytes();
        }
        return bytes;
    }

    /** The size from which no further revision is added to the next batch. */
    long batchBytes() {
        return open.usedBytes() <= fullBatchesBytesMax && !open.hasWaiting()
                ? batches.batchBytes()
                : 1 + batches.batchBytes() / SMALL_BATCHES;
    }

    /**
     * Whether the stream whose turn it is may send a batch. If not, it gets another turn when there is space.
     *
     * @param bytes for a large response, any size that shows that it is one
     */
    boolean admits(FlowControlledWatchSession session, long bytes) {
        for (BufferPool pool : pools) {
            if (pool.admits(session, bytes)) {
                admitting = pool;
                stopWaiting(session);
                return true;
            }
        }
        isRefused = true;
        return false;
    }

    /** Counts the batch that was admitted last, or a fragment of it. */
    void onSent(long bytes) {
        admitting.onSent(bytes);
    }

    /** Called when a stream has credit, which shows that the responses of its earlier turns have left. */
    void release(FlowControlledWatchSession session) {
        pools.forEach(pool -> pool.release(session));
    }

    /** Called after a stream has flushed. */
    void endTurn(FlowControlledWatchSession session, long nowNanos) {
        boolean hasCredit = session.stream().hasCredit();
        if (hasCredit) {
            release(session);
        }
        long sentBytes = 0;
        for (BufferPool pool : pools) {
            sentBytes += pool.sentBytes();
        }
        long allowedNanos = stallNanos * (1 + 2 * sentBytes / batches.batchBytes());
        pools.forEach(pool -> pool.endTurn(session, hasCredit, nowNanos + allowedNanos));
        if (!isRefused || !hasCredit) {
            stopWaiting(session);
        }
        isRefused = false;
        scheduleWaiting();
    }

    /** Called when a stream sends no more. Returns whether its unread events still count. */
    boolean end(FlowControlledWatchSession session) {
        stopWaiting(session);
        scheduleWaiting();
        return pools.stream().anyMatch(pool -> pool.isHeldBy(session));
    }

    /** Called when the transport holds nothing more of a stream that has ended. */
    void remove(FlowControlledWatchSession session) {
        release(session);
        scheduleWaiting();
    }

    private void stopWaiting(FlowControlledWatchSession session) {
        pools.forEach(pool -> pool.stopWaiting(session));
    }

    /** One at a time, so that a release costs the same however many wait. The end of its turn schedules the next. */
    private void scheduleWaiting() {
        for (BufferPool pool : pools) {
            if (pool.hasSpaceForWaiting()) {
                scheduleTurn.accept(pool.firstWaiting());
            }
        }
    }

    /**
     * When {@link #firstToStall} has kept other streams waiting for too long; {@link WatchCore#NEVER} if none waits.
     */
    long stallDeadlineNanos() {
        return stallDeadlineNanos(mostOverdue());
    }

    FlowControlledWatchSession firstToStall() {
        return mostOverdue().firstToStall();
    }

    private BufferPool mostOverdue() {
        return Collections.min(pools, Comparator.comparingLong(this::stallDeadlineNanos));
    }

    /** A stream that waits for several pools needs only one of them. */
    private long stallDeadlineNanos(BufferPool pool) {
        boolean blocks = pool.hasWaiting()
                && pool.isFull()
                && pools.stream()
                        .noneMatch(it ->
                                it.hasSpaceForWaiting() && it.firstWaiting().equals(pool.firstWaiting()));
        return blocks ? pool.firstStallNanos() : WatchCore.NEVER;
    }
}
