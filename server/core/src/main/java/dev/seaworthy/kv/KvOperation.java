package dev.seaworthy.kv;

/** An operation of a transaction. */
public sealed interface KvOperation permits Put, DeleteRange, Range, Transaction {}
