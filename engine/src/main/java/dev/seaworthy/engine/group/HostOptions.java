package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Limits;

/**
 * The options of a host. Immutable. Start with {@link #DEFAULT}.
 *
 * @param limits the limits of each group; the timeouts must be the same on all hosts
 * @param snapshotEntries how many entries a group applies between two snapshots
 * @param memoryBytesMax the memory that all groups share for pending requests, pending writes and cached entries, a
 *     third each; at least 12 times {@link Limits#entryBytesMax}
 * @param snapshotBytesPerSecond the rate at which the host sends snapshots, for all groups together
 * @param groupsPerHostMax requests through this host are refused if they would give any host more groups than this
 * @param balancesLeaders whether this host transfers leaderships to hosts that have fewer
 */
public record HostOptions(
        Limits limits,
        int snapshotEntries,
        long memoryBytesMax,
        long snapshotBytesPerSecond,
        int groupsPerHostMax,
        boolean balancesLeaders) {
    /** Leaves room for the headers of an entry in a frame. */
    private static final int ENTRY_BYTES_MAX = 32 << 20;

    private static final int ENTRIES_IN_MEMORY_MIN = 12;

    /**
     * A heartbeat every 100 ms, election timeouts of 500 to 1,000 ms, entries of 2 MiB, a snapshot every 10,000
     * entries, 192 MiB of memory, snapshots at 64 MiB/s, 20,000 groups per host, and balanced leaders.
     */
    public static final HostOptions DEFAULT = new HostOptions(
            Limits.DEFAULT
                    .withTimeoutsNanos(100_000_000L, 500_000_000L, 1_000_000_000L)
                    .withDiskStallNanos(2_000_000_000L)
                    .withEntryBytesMax(2 << 20)
                    .withInflightBytesMax(1 << 20)
                    .withTrailingEntries(1_000),
            10_000,
            192L << 20,
            64L << 20,
            20_000,
            true);

    public HostOptions {
        if (snapshotEntries < 1 || snapshotBytesPerSecond < 1 || groupsPerHostMax < 1) {
            throw new IllegalArgumentException(
                    "snapshotEntries, snapshotBytesPerSecond and groupsPerHostMax must be positive, not "
                            + snapshotEntries + ", " + snapshotBytesPerSecond + " and " + groupsPerHostMax);
        }
        if (Math.max(limits.entryBytesMax(), Math.max(limits.appendBytesMax(), limits.chunkBytesMax()))
                > ENTRY_BYTES_MAX) {
            throw new IllegalArgumentException("entryBytesMax, appendBytesMax and chunkBytesMax of a host are at most "
                    + ENTRY_BYTES_MAX + ": lower them");
        }
        if (memoryBytesMax < (long) ENTRIES_IN_MEMORY_MIN * limits.entryBytesMax()) {
            throw new IllegalArgumentException("memoryBytesMax, " + memoryBytesMax + ", must be at least "
                    + ENTRIES_IN_MEMORY_MIN + " times entryBytesMax, " + limits.entryBytesMax() + ": raise it first");
        }
    }

    /** The memory for each of its three uses, in bytes. */
    public long memoryPartBytes() {
        return memoryBytesMax / 3;
    }

    /** A copy with other {@code limits}. */
    public HostOptions withLimits(Limits other) {
        return new HostOptions(
                other, snapshotEntries, memoryBytesMax, snapshotBytesPerSecond, groupsPerHostMax, balancesLeaders);
    }

    /** A copy with another {@code snapshotEntries}. */
    public HostOptions withSnapshotEntries(int entries) {
        return new HostOptions(
                limits, entries, memoryBytesMax, snapshotBytesPerSecond, groupsPerHostMax, balancesLeaders);
    }

    /** A copy with another {@code memoryBytesMax}. */
    public HostOptions withMemoryBytesMax(long bytes) {
        return new HostOptions(
                limits, snapshotEntries, bytes, snapshotBytesPerSecond, groupsPerHostMax, balancesLeaders);
    }

    /** A copy with another {@code snapshotBytesPerSecond}. */
    public HostOptions withSnapshotBytesPerSecond(long bytes) {
        return new HostOptions(limits, snapshotEntries, memoryBytesMax, bytes, groupsPerHostMax, balancesLeaders);
    }

    /** A copy with another {@code groupsPerHostMax}. */
    public HostOptions withGroupsPerHostMax(int groups) {
        return new HostOptions(
                limits, snapshotEntries, memoryBytesMax, snapshotBytesPerSecond, groups, balancesLeaders);
    }

    /** A copy with another {@code balancesLeaders}. */
    public HostOptions withBalancesLeaders(boolean balances) {
        return new HostOptions(
                limits, snapshotEntries, memoryBytesMax, snapshotBytesPerSecond, groupsPerHostMax, balances);
    }
}
