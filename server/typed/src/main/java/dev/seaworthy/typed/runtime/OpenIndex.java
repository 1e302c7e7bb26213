package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Scan;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import java.util.Arrays;
import java.util.Map;

/**
 * An index as one transaction sees it.
 *
 * <p>An entry counts only if its row exists and still has that key. So an index whose function was changed by mistake,
 * or whose table was salvaged, never yields a wrong row. {@link IndexVerifier} finds the entries that are missing.
 */
record OpenIndex<I, K, V>(IndexFormat<I, K, V> format, OpenTransaction tx) {
    /** A write reads so many rows that a unique index still lacks, and otherwise waits for the index. */
    private static final int UNFILLED_ROWS_MAX = 1_000;

    /** The beginnings of a row's entry before and after a write; null where it has none. */
    record Change(OpenIndex<?, ?, ?> index, byte[] rowKey, byte[] before, byte[] after) {
        /** The error if another row has the new key of a unique index; otherwise null. */
        RejectedException conflict() {
            return after == null || Arrays.equals(before, after) ? null : index.conflict(after, rowKey);
        }

        void apply() {
            if (!Arrays.equals(before, after)) {
                index.move(this);
            }
        }
    }

    /** Either row is null if it does not exist. */
    Change changeOf(byte[] rowKey, V before, V after) {
        return new Change(this, rowKey, storedPrefixOf(before), format.prefixOf(after));
    }

    /** A row that is older than the index may have no valid key. It then has no entry, and must remain removable. */
    private byte[] storedPrefixOf(V row) {
        try {
            return format.prefixOf(row);
        } catch (RuntimeException invalid) {
            return null;
        }
    }

    private RejectedException conflict(byte[] prefix, byte[] rowKey) {
        if (format.index.isUnique()) {
            tx.keys.onUniqueKey(format, prefix);
        }
        // The row's own entry is not looked at, because its stored value may be invalid.
        return !format.index.isUnique()
                        || Arrays.equals(tx.read(prefix), format.entryValue(rowKey))
                        || holderOf(prefix) == null
                ? null
                : duplicate();
    }

    private RejectedException duplicate() {
        return new RejectedException("another row has this key of the unique index " + format.name);
    }

    /** The error if a row that a new unique index still lacks has the key which a write gives a row; otherwise null. */
    RejectedException conflictWithUnfilledRows(byte[] rowKey, V row) {
        byte[] from = format.index.isUnique() ? BackgroundTasks.firstUnfilledKey(format, tx) : null;
        byte[] prefix = from == null ? null : format.prefixOf(row);
        byte[] stored = prefix == null ? null : tx.read(rowKey);
        if (prefix == null || Arrays.equals(prefix, prefixOfStored(stored))) {
            return null;
        }
        // Changing a row is the remedy for the duplicate that has stopped the filling.
        long left = stored != null && BackgroundTasks.isParked(format, tx) ? Long.MAX_VALUE : UNFILLED_ROWS_MAX;
        RowCursor cursor = tx.rows().scan(from, Rows.endOf(format.table.prefix), false);
        for (var other = tx.guard.control.next(cursor); other != null; other = tx.guard.control.next(cursor)) {
            if (Arrays.equals(prefix, prefixOfStored(other.getValue()))) {
                return duplicate();
            } else if (--left < 0) {
                throw tx.notReady(format);
            }
        }
        return null;
    }

    /** Null if the row is null, is invalid, or has no key. */
    private byte[] prefixOfStored(byte[] stored) {
        return stored == null ? null : storedPrefixOf(tx.decodeIfValid(format.table, stored));
    }

    /** Whether the index has the entry that this code would write for a stored row, which may be null. */
    boolean hasEntryOf(byte[] rowKey, byte[] stored) {
        byte[] prefix = prefixOfStored(stored);
        return prefix == null || Arrays.equals(tx.read(format.entryKey(prefix, rowKey)), format.entryValue(rowKey));
    }

    /** The key of the row that has this key of a unique index; null if none has. */
    byte[] holderOf(byte[] prefix) {
        byte[] value = tx.read(prefix);
        byte[] rowKey = value == null ? null : format.rowKeyOf(prefix, prefix, value);
        return rowKey == null || rowAt(tx.rows(), prefix, rowKey) == null ? null : rowKey;
    }

    private void move(Change change) {
        byte[] rowKey = change.rowKey();
        if (change.before() != null) {
            byte[] key = format.entryKey(change.before(), rowKey);
            // Until a unique index is filled, the entry can be that of a duplicate.
            if (Arrays.equals(tx.read(key), format.entryValue(rowKey))) {
                tx.write(key, null);
            }
        }
        if (change.after() != null) {
            tx.write(format.entryKey(change.after(), rowKey), format.entryValue(rowKey));
        }
    }

    /** Null unless the row exists, and has this index key. */
    private V rowAt(Rows rows, byte[] prefix, byte[] rowKey) {
        byte[] stored = tx.guard.control.fromDatabase(() -> rows.get(rowKey));
        tx.guard.control.onRead(rowKey, stored);
        V row = stored == null ? null : format.table.values.decode(stored, tx.version());
        return Arrays.equals(storedPrefixOf(row), prefix) ? row : null;
    }

    /** Whether a stored row has another key by now. One that its record refuses may have any. */
    boolean isStale(byte[] prefix, byte[] stored) {
        try {
            return !Arrays.equals(storedPrefixOf(format.table.values.decode(stored, tx.version())), prefix);
        } catch (InvalidValueException e) {
            return false;
        }
    }

    Scan<K, V> find(I key) {
        byte[] prefix = format.keys.encodeKey(key);
        Rows rows = tx.rows();
        if (format.index.isUnique()) {
            byte[] holder = holderOf(prefix);
            TableScan.Source<K, V> table = tx.sourceOf(format.table);
            return holder == null
                    ? new TableScan<>(table, format.table.prefix, format.table.prefix, false)
                    : new TableScan<>(table, holder, Rows.successor(holder), false);
        }
        return new TableScan<>(new TableScan.Source<>(format.table.under(prefix), rows, tx.guard, entry -> {
            V row = rowAt(rows, prefix, format.rowKeyOf(prefix, entry.getKey(), entry.getValue()));
            return row == null ? null : () -> row;
        }));
    }

    Scan<I, Map.Entry<K, V>> scan() {
        Rows rows = tx.rows();
        return new TableScan<>(new TableScan.Source<>(format.keys, rows, tx.guard, entry -> {
            byte[] prefix = format.keys.encodeKey(format.keys.decodeKey(entry.getKey()));
            byte[] rowKey = format.rowKeyOf(prefix, entry.getKey(), entry.getValue());
            V row = rowAt(rows, prefix, rowKey);
            return row == null ? null : () -> Map.entry(format.table.decodeKey(rowKey), row);
        }));
    }
}
