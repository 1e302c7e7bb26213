package dev.seaworthy.engine.evaluation;

/**
 * The bounds of a leader that evaluates calls. Members need not agree on them; the simulator lowers them.
 *
 * @param waitingCallsMax how many proposals may wait for their evaluation, before others are refused
 * @param waitingBytesMax the same in bytes
 * @param batchCallsMax the calls of one job
 * @param batchBytesMax the bytes of outcomes after which a job evaluates no more
 * @param pendingPerCallMax how many outcomes may be unapplied for each call of the next job, which has to repeat them
 * @param partBytesMax the bytes of an outcome in one entry. Larger arrays waste memory in the G1 collector
 */
public record EvaluationLimits(
        int waitingCallsMax,
        long waitingBytesMax,
        int batchCallsMax,
        int batchBytesMax,
        int pendingPerCallMax,
        int partBytesMax) {
    /** The limits of every server. */
    public static final EvaluationLimits DEFAULT = new EvaluationLimits(16_384, 64L << 20, 1024, 1 << 20, 8, 250 << 10);
}
