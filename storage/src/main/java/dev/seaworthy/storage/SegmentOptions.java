package dev.seaworthy.storage;

import dev.seaworthy.storage.segment.SegmentFiles;
import dev.seaworthy.storage.segment.SegmentStore;

/**
 * How a {@link SegmentStore} uses the disk. The options may change between openings.
 *
 * @param segmentBytes the size from which a file takes no further batch; from 4 KiB to 256 MiB
 * @param sparesMax how many files that are no longer needed are kept to be overwritten. That is faster than making a
 *     file longer, because a sync has no block lists or sizes to write
 * @param reserveBytes disk space to keep free for everything else that has to be written when the disk is full
 */
public record SegmentOptions(int segmentBytes, int sparesMax, long reserveBytes) {
    /** Files of 16 MiB, up to eight spare ones, and a reserve of 16 MiB. */
    public static final SegmentOptions DEFAULT = new SegmentOptions(16 << 20, 8, 16 << 20);

    private static final int SEGMENT_BYTES_MAX = 256 << 20;

    /** Checks the bounds. */
    public SegmentOptions {
        if (segmentBytes < SegmentFiles.PAGE_BYTES
                || segmentBytes > SEGMENT_BYTES_MAX
                || sparesMax < 0
                || reserveBytes < 0) {
            throw new IllegalArgumentException(
                    "need segments of 4 KiB to 256 MiB and no negative numbers, got segments of " + segmentBytes
                            + " bytes, " + sparesMax + " spares and a reserve of " + reserveBytes + " bytes");
        }
    }
}
