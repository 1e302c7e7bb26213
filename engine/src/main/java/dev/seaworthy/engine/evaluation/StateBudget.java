package dev.seaworthy.engine.evaluation;

/**
 * The heap for the state of all services in one process. Outboxes may take half of it, so that a receiver that is down
 * does not stop other writes. Work that frees memory may exceed it by a reserve of an eighth. Thread-safe.
 */
public final class StateBudget {
    private static final int HEAP_DIVISOR = 3;
    private static final int OUTBOX_DIVISOR = 2;
    private static final int RESERVE_DIVISOR = 8;

    private final long defaultBytesMax;
    private long bytes;
    private long outboxBytes;

    /**
     * The default is a third of the heap, because a replica that receives a snapshot holds two states for a moment.
     *
     * @param heapBytes the maximum size of the heap
     */
    public StateBudget(long heapBytes) {
        defaultBytesMax = heapBytes / HEAP_DIVISOR;
    }

    /** Replaces what one replica has counted. */
    public synchronized void update(HeapUsage before, HeapUsage after) {
        bytes += after.bytes() - before.bytes();
        outboxBytes += after.outboxBytes() - before.outboxBytes();
    }

    /** What all replicas take. */
    public synchronized long usedBytes() {
        return bytes;
    }

    /** The limit for the calls of one evaluator. */
    public long bytesMax(Evaluator evaluator) {
        return evaluator.stateBytesMax() > 0 ? evaluator.stateBytesMax() : defaultBytesMax;
    }

    /** What is left for the calls of one evaluator. */
    public synchronized Headroom headroom(long nodeId, Evaluator evaluator, boolean isDiskLow) {
        // The reserve must not overflow.
        long bytesMax = Math.min(bytesMax(evaluator), Long.MAX_VALUE / 2);
        return new Headroom(
                nodeId,
                bytesMax - bytes,
                bytesMax + bytesMax / RESERVE_DIVISOR - bytes,
                bytesMax / OUTBOX_DIVISOR - outboxBytes,
                isDiskLow);
    }
}
