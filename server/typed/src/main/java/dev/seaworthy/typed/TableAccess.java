package dev.seaworthy.typed;

/**
 * What operators may do with the tables of a running service, through {@code seaworthy service} and HTTP. Where a
 * cluster has users or administrators, they must also be one of the administrators.
 *
 * @see Service#withTableAccess
 */
public enum TableAccess {
    /** Nothing: clients see only what the service's methods return. */
    NONE,

    /** They may read rows, timers and the recent calls. */
    READ,

    /** They may also correct, delete and import rows. */
    WRITE
}
