package dev.seaworthy.sim.disk;

import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;

/**
 * Checks that the mark of an acknowledged batch becomes durable in time. Until it is, the loss of that batch could go
 * unnoticed. Not thread safe.
 */
public final class MarkOracle {
    private final int node;
    private final SimDisk disk;
    private final long markNanos;
    private final ViolationSink sink;
    private long unmarkedNanos = Long.MAX_VALUE;

    /** Judges one process. */
    public MarkOracle(int node, SimDisk disk, long markNanos, ViolationSink sink) {
        this.node = node;
        this.disk = disk;
        this.markNanos = markNanos;
        this.sink = sink;
    }

    /** A job of the log has ended, with its syncs. */
    public void onJobEnded(long nowNanos) {
        unmarkedNanos = disk.hasUnsyncedMark() ? Math.min(unmarkedNanos, nowNanos) : Long.MAX_VALUE;
    }

    /** The log is idle, or begins a write. */
    public void onChanceToSync(long nowNanos) {
        if (nowNanos - markNanos > unmarkedNanos) {
            sink.report(
                    "Recovery",
                    "MARK_OVERDUE",
                    Sentence.node(node),
                    " has not synced the mark of a batch for ",
                    (nowNanos - unmarkedNanos) / 1_000_000,
                    " ms");
        }
    }
}
