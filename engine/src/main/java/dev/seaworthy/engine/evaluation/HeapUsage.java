package dev.seaworthy.engine.evaluation;

/**
 * What replicated state takes of the heap.
 *
 * @param outboxBytes the part that is messages in outboxes
 */
public record HeapUsage(long bytes, long outboxBytes) {
    public static final HeapUsage NONE = new HeapUsage(0, 0);
}
