package dev.seaworthy.kv;

import dev.seaworthy.kv.mvcc.StoreView;

/**
 * The limits on commands. They affect which commands are executed, so they are part of the format and the same on every
 * replica. A transaction beyond one of the first three is {@linkplain Transaction#isLarge large}.
 */
public final class KvLimits {
    /** Maximum number of comparisons, and of operations in either branch, of one transaction. */
    public static final int OPERATIONS_MAX = 128;

    /** Maximum total number of comparisons and operations of a transaction, including nested ones. */
    public static final int OPERATIONS_IN_ALL_MAX = 1024;

    /** Maximum nesting depth of transactions; 1 is a transaction without a nested one. */
    public static final int DEPTH_MAX = 4;

    /** Maximum total number of comparisons and operations of a large transaction, including nested ones. */
    public static final int LARGE_OPERATIONS_IN_ALL_MAX = 1 << 18;

    /** Maximum nesting depth of a large transaction. */
    public static final int LARGE_DEPTH_MAX = 64;

    /**
     * Maximum size in bytes of all pairs in one reply. A command or query that would exceed it is refused and has no
     * effect. {@link StoreView#pairs} reads ranges of any size.
     */
    public static final long REPLY_BYTES_MAX = 64L << 20;

    /** Maximum number of leases renewed by one command. */
    public static final int RENEWALS_MAX = 10_000;

    /** Maximum number of leases that expire by one command. */
    public static final int EXPIRIES_MAX = 256;

    private KvLimits() {}
}
