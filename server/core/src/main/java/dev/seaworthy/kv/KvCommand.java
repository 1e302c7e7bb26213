package dev.seaworthy.kv;

import java.util.List;

/** A command that may change the store and therefore goes through the log. */
public sealed interface KvCommand
        permits Put, DeleteRange, Transaction, Compact, LeaseCommand, AuthCommand, UserCommand {
    /**
     * Returns a transaction that sets a key if it has the expected value and otherwise reads the key.
     *
     * @param expected the value that the key must have; null if it must be absent
     */
    static Transaction compareAndSet(byte[] key, byte[] expected, byte[] value) {
        KeyRange range = KeyRange.single(key);
        Compare compare = expected == null
                ? Compare.number(range, Compare.Target.CREATE_REVISION, Compare.Relation.EQUAL, 0)
                : Compare.value(range, Compare.Relation.EQUAL, expected);
        return new Transaction(List.of(compare), List.of(new Put(key, value, false)), List.of(Range.of(range)));
    }
}
