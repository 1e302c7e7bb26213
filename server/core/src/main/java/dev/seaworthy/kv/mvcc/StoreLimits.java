package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.KvLimits;

/**
 * The bounds of a store. The first two affect the results of commands, so production always uses {@link #DEFAULT}. Only
 * tests and the simulator change them: they lower them on all replicas alike, so that small stores reach them. Not part
 * of the supported API.
 *
 * @param replyBytesMax see {@link KvLimits#REPLY_BYTES_MAX}
 * @param expiriesMax see {@link KvLimits#EXPIRIES_MAX}
 * @param changesPerChunk the length of the arrays in which the changes since the last compaction are kept
 * @param changesPerBatch how many changes one step of a large command, or of the cleanup after a compaction, handles;
 *     and how many one call of {@link StoreView#events} looks at before it completes a revision
 */
public record StoreLimits(long replyBytesMax, int expiriesMax, int changesPerChunk, int changesPerBatch) {
    /** The limits of every node. */
    public static final StoreLimits DEFAULT =
            new StoreLimits(KvLimits.REPLY_BYTES_MAX, KvLimits.EXPIRIES_MAX, 512, 2_000);

    public StoreLimits {
        if (Math.min(Math.min(replyBytesMax, expiriesMax), Math.min(changesPerChunk, changesPerBatch)) < 1) {
            throw new IllegalArgumentException("every limit of a store must be positive");
        }
    }

    /**
     * How many pairs one step of a command may compare, filter, sort or read at a past revision. It follows the size of
     * a reply, so that small stores reach it.
     */
    public long scanPairsPerStep() {
        return Math.max(1, Math.min(4096, replyBytesMax / 256));
    }

    /** The capacity of a tree node. It follows the length of chunks, so that small stores have deep trees. */
    public int nodeCapacity() {
        return Math.max(3, Math.min(32, changesPerChunk));
    }

    /** One in this many updates of a key is in the {@link PastVersions} index. It follows the length of chunks, too. */
    public int indexStride() {
        return Math.min(8, changesPerChunk);
    }
}
