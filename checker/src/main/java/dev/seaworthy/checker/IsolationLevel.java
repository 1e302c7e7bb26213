package dev.seaworthy.checker;

import java.util.Locale;

/**
 * What a database promises about concurrent transactions, from the weakest level to the strongest. Each level includes
 * those before it. The definitions are Adya's, with the names that Elle gives them.
 */
public enum IsolationLevel {
    /** Transactions read only committed values, and their reads and overwrites form no cycle. */
    READ_COMMITTED,
    /** Each transaction reads one snapshot of the committed state, and no two concurrent ones write the same key. */
    SNAPSHOT_ISOLATION,
    /** The transactions appear to run one after the other. */
    SERIALIZABLE,
    /** Serializable, and a transaction follows the earlier ones of its process that have succeeded. */
    STRONG_SESSION_SERIALIZABLE,
    /** Serializable, and a transaction follows all that had completed when it was invoked. This is linearizability. */
    STRICT_SERIALIZABLE;

    /** Its name in options and reports, such as {@code read-committed}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether this level promises all that the other one does. */
    public boolean includes(IsolationLevel other) {
        return compareTo(other) >= 0;
    }
}
