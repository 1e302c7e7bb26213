package dev.seaworthy.sim.client;

/** The kinds of operations on the key-value store. */
enum StoreOperationKind {
    GET,
    PUT,
    DELETE,
    CAS,
    /**
     * A read that may see an older state, but none older than the index that the client names. Not part of the history.
     */
    LOCAL_GET,
    /** Reads many keys, now or as of an earlier revision. */
    RANGE,
    /** Compares, and then reads and writes several keys. */
    TRANSACTION,
    /** Discards earlier revisions. */
    COMPACT
}
