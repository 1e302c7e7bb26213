package dev.seaworthy.engine.durable;

import java.util.stream.IntStream;

/**
 * The bounds of a durable state machine. Members need not agree on them; the simulator lowers them.
 *
 * @param batchCommandsMax the commands in one transaction
 * @param batchBytesMax the bytes of commands, or of their results and events, after which a transaction takes no more
 * @param backlogEntriesMax how many entries of its log a leader may have left to apply, before it refuses proposals
 * @param waitingQueriesMax how many queries may wait or run
 * @param deltaRecordsMin how many transactions store only their changes of sessions, timers and events, before one may
 *     store all of them again; fewer if they take {@code batchBytesMax}
 * @param runningQueriesMax how many queries are handed to the workers at a time
 * @param stalledTimeoutsMax for how many election timeouts a leader keeps its log for a member whose fetch or
 *     installation makes no progress
 */
public record DurableLimits(
        int batchCommandsMax,
        int batchBytesMax,
        int backlogEntriesMax,
        int waitingQueriesMax,
        int deltaRecordsMin,
        int runningQueriesMax,
        int stalledTimeoutsMax) {
    /** The limits of every server. */
    public static final DurableLimits DEFAULT = new DurableLimits(1024, 4 << 20, 16_384, 8192, 256, 64, 600);

    public DurableLimits {
        if (IntStream.of(
                        batchCommandsMax,
                        batchBytesMax,
                        backlogEntriesMax,
                        waitingQueriesMax,
                        deltaRecordsMin,
                        runningQueriesMax,
                        stalledTimeoutsMax)
                .anyMatch(limit -> limit < 1)) {
            throw new IllegalArgumentException("every limit of a durable state machine must be positive");
        }
    }

    /** A copy with another {@code runningQueriesMax}. */
    public DurableLimits withRunningQueriesMax(int queries) {
        return new DurableLimits(
                batchCommandsMax,
                batchBytesMax,
                backlogEntriesMax,
                waitingQueriesMax,
                deltaRecordsMin,
                queries,
                stalledTimeoutsMax);
    }
}
