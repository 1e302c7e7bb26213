package dev.seaworthy.engine.evaluation;

/**
 * The bounds of a leader that evaluates calls. Members need not agree on them; the simulator lowers them.
 *
 * @param waitingCallsMax how many proposals may wait for their evaluation, before others are refused
 * @param waitingBytesMax the same in bytes
 * @param batchCallsMax the calls of one job
 * @param batchBytesMax the bytes of outcomes after which a job evaluates no more
 * @param pendingBatchesMax how many jobs may have outcomes that are not applied yet. Each job repeats those outcomes
 * @param partBytesMax the bytes of an outcome in one entry. Larger arrays waste memory in the G1 collector
 */
public record EvaluationLimits(
        int waitingCallsMax,
        long waitingBytesMax,
        int batchCallsMax,
        int batchBytesMax,
        int pendingBatchesMax,
        int partBytesMax) {
    /** The limits of every server. */
    public static final EvaluationLimits DEFAULT = new EvaluationLimits(16_384, 64L << 20, 1024, 1 << 20, 3, 250 << 10);
}
