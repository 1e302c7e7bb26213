package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.wire.FrameCodec;

/**
 * The options of a replica.
 *
 * @param core the options of its core
 * @param snapshotEntries number of entries applied between two snapshots; at least 1
 * @param logCacheBytesMax payload bytes of the log above which entries that are durable and applied are evicted from
 *     memory; evicted entries are read from the store when a follower needs them
 * @param snapshotLogBytesMax 0 if {@code snapshotEntries} alone decides. Otherwise snapshots are spaced by their cost:
 *     the next one waits until the entries since the last one take twice its size, or this many bytes if that is less.
 *     And this many bytes of entries, or 256 MiB, count as {@code snapshotEntries}, however few they are. An entry
 *     counts 64 bytes more than its payload
 */
public record ReplicaOptions(CoreOptions core, int snapshotEntries, long logCacheBytesMax, long snapshotLogBytesMax) {
    /** Upper bounds on what a frame adds to the payload of each entry, and to all entries together. */
    private static final int ENTRY_OVERHEAD_BYTES = 40;

    private static final int FRAME_OVERHEAD_BYTES = 256;

    /** Upper bound on what a frame adds to a snapshot chunk, including a configuration, which may be large. */
    private static final int CHUNK_OVERHEAD_BYTES = 1 << 20;

    public ReplicaOptions {
        Limits limits = core.limits();
        long frameBytes = (long) Math.max(limits.appendBytesMax(), limits.entryBytesMax())
                + (long) limits.appendEntriesMax() * ENTRY_OVERHEAD_BYTES
                + FRAME_OVERHEAD_BYTES;
        frameBytes = Math.max(frameBytes, (long) limits.chunkBytesMax() + CHUNK_OVERHEAD_BYTES);
        if (frameBytes > FrameCodec.FRAME_BYTES_MAX) {
            throw new IllegalArgumentException("messages of these limits could take " + frameBytes
                    + " bytes, a frame holds " + FrameCodec.FRAME_BYTES_MAX
                    + ": lower appendBytesMax, entryBytesMax, appendEntriesMax or chunkBytesMax");
        }
        if (snapshotEntries < 1) {
            throw new IllegalArgumentException("snapshotEntries is at least 1, not " + snapshotEntries);
        }
        if (snapshotLogBytesMax < 0) {
            throw new IllegalArgumentException("snapshotLogBytesMax is not negative, got " + snapshotLogBytesMax);
        }
        if (logCacheBytesMax < 0) {
            throw new IllegalArgumentException("logCacheBytesMax is not negative, got " + logCacheBytesMax);
        }
    }

    /** Creates options with a snapshot every {@code snapshotEntries}, whatever it costs. */
    public ReplicaOptions(CoreOptions core, int snapshotEntries, long logCacheBytesMax) {
        this(core, snapshotEntries, logCacheBytesMax, 0);
    }
}
