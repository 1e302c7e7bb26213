package dev.seaworthy.engine.core;

/** The condition of the disk that holds a replica's log. If several apply, the store reports the one declared last. */
public enum DiskCondition {
    /** Writes are acknowledged promptly. */
    OK(0, null),
    /** A write has waited longer than usual. For monitoring only: the replica behaves as usual. */
    SLOW(1, null),
    /**
     * A write has waited unacceptably long. The core applies its own bound, {@link Limits#diskStallNanos}: a replica
     * neither leads nor campaigns while its disk has acknowledged nothing for that long.
     */
    STALLED(2, null),
    /** Too much data is queued for the disk: the replica takes no entries until the queue is down to half its limit. */
    BUSY(3, Reason.DISK_BUSY),
    /**
     * The disk is running out of space: the replica takes no entries until there is more. The remaining space is for
     * pending writes and for votes, which continue, and for the entries that lead to free space if no quorum has any.
     */
    FULL(4, Reason.DISK_FULL),
    /** A write has failed: the replica halts. */
    FAILED(5, null);

    private final int number;
    private final Reason refusal;

    DiskCondition(int number, Reason refusal) {
        this.number = number;
        this.refusal = refusal;
    }

    /** The stable number of this condition in the core's encoded state. */
    int number() {
        return number;
    }

    /** @throws IllegalArgumentException if no condition has this number */
    static DiskCondition of(long number) {
        for (DiskCondition condition : values()) {
            if (condition.number == number) {
                return condition;
            }
        }
        throw new IllegalArgumentException("no condition of a disk has number " + number);
    }

    /** Why a replica in this condition refuses entries, from clients and from its leader; null if it takes them. */
    public Reason refusal() {
        return refusal;
    }
}
