package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The keys that a list of operations may write: single keys for puts, ranges for deletions. A put conflicts with any
 * other write of its key, unless the two are in different lists of the same transaction, of which only one is executed.
 * Deletions do not conflict with each other. Not thread safe.
 */
public final class WrittenKeys {
    private final TreeSet<byte[]> puts = new TreeSet<>(Arrays::compareUnsigned);
    /** By first key. None lies within another, so of those that begin up to a key, the last one ends last. */
    private final TreeMap<byte[], KeyRange> deletes = new TreeMap<>(Arrays::compareUnsigned);

    private WrittenKeys() {}

    /** Whether the transaction could write a key twice. */
    public static boolean repeatIn(Transaction transaction) {
        return of(transaction) == null;
    }

    /** Returns the keys that either list may write; null if one of the lists could write a key twice. */
    private static WrittenKeys of(Transaction transaction) {
        WrittenKeys either = of(transaction.then());
        WrittenKeys otherwise = of(transaction.otherwise());
        if (either == null || otherwise == null) {
            return null;
        }
        either.addAll(otherwise);
        return either;
    }

    private static WrittenKeys of(List<KvOperation> operations) {
        WrittenKeys all = new WrittenKeys();
        for (KvOperation operation : operations) {
            WrittenKeys more = new WrittenKeys();
            if (operation instanceof Put put) {
                more.puts.add(put.key());
            } else if (operation instanceof DeleteRange delete) {
                more.addDelete(delete.keys());
            } else if (operation instanceof Transaction inner) {
                more = of(inner);
            }
            if (more == null || all.overlaps(more)) {
                return null;
            }
            all.addAll(more);
        }
        return all;
    }

    private void addAll(WrittenKeys other) {
        puts.addAll(other.puts);
        other.deletes.values().forEach(this::addDelete);
    }

    private void addDelete(KeyRange range) {
        Map.Entry<byte[], KeyRange> before = deletes.floorEntry(range.first());
        if (before != null && !before.getValue().endsBefore(range)) {
            return;
        }
        Map.Entry<byte[], KeyRange> within = deletes.ceilingEntry(range.first());
        while (within != null && !range.endsBefore(within.getValue())) {
            deletes.remove(within.getKey());
            within = deletes.ceilingEntry(range.first());
        }
        deletes.put(range.first(), range);
    }

    /** Iterates only over {@code other}, so that a long list of operations does not take quadratic time. */
    private boolean overlaps(WrittenKeys other) {
        for (byte[] key : other.puts) {
            Map.Entry<byte[], KeyRange> before = deletes.floorEntry(key);
            if (puts.contains(key) || before != null && before.getValue().endsAfter(key)) {
                return true;
            }
        }
        for (KeyRange range : other.deletes.values()) {
            byte[] first = puts.ceiling(range.first());
            if (first != null && range.endsAfter(first)) {
                return true;
            }
        }
        return false;
    }
}
