package dev.seaworthy.kv;

/**
 * A query that reads the store: a range, a transaction that changes nothing, or the hash of the history; and any of
 * them by a user.
 */
public sealed interface KvQuery permits Range, Transaction, HashAt, UserQuery {}
