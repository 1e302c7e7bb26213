package dev.seaworthy.engine.group;

import org.jetbrains.annotations.ApiStatus;

/**
 * Divides memory among groups by a dynamic threshold (Choudhury and Hahne, 1998): a group may take more only while it
 * holds less than is still free. One group thus gets about half, and any number of greedy groups leave as much free as
 * each of them holds, so that a modest group is not refused. Not thread safe, and not part of the supported API.
 */
@ApiStatus.Internal
public final class FairShare {
    /** About what a pending request takes beyond its payload, in bytes. */
    public static final int REQUEST_OVERHEAD_BYTES = 256;

    private long freeBytes;

    /** Creates a budget of which nothing is taken. */
    public FairShare(long bytes) {
        freeBytes = bytes;
    }

    /** Whether a group that holds so many bytes may take more. The last amount that it takes may exceed the budget. */
    public boolean admits(long heldBytes) {
        return heldBytes < freeBytes;
    }

    /** Takes bytes from the budget, or returns them if the number is negative. */
    public void take(long bytes) {
        freeBytes -= bytes;
    }

    long freeBytes() {
        return freeBytes;
    }
}
