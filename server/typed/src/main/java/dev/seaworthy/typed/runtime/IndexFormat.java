package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.codec.Schema;
import java.util.Arrays;

/**
 * The entries of one index. An entry's key is {@code #table.index}, a zero byte, the index key and the row's key, and
 * its value is {@code 1}. In a unique index, the row's key follows that value instead. Immutable.
 */
final class IndexFormat<I, K, V> {
    private static final byte[] MARK = {'1'};

    final Index<I, K, V> index;
    final TableFormat<K, V> table;

    /** The table's name, a dot, and its own. */
    final String name;

    final TableFormat<I, Boolean> keys;

    /** The key of its row in {@link TableFormat#TASKS}. */
    final byte[] taskKey;

    IndexFormat(Index<I, K, V> index, TableFormat<K, V> table) {
        this.index = index;
        this.table = table;
        name = table.table.name() + "." + index.name();
        keys = new TableFormat<>(Table.of("#" + name, index.keyType(), Boolean.class));
        taskKey = TableFormat.TASKS.encodeKey(name);
    }

    /** The beginning of the key of a row's entry; null if the row is null or has none. */
    byte[] prefixOf(V row) {
        return row == null ? null : index.keyOf(row).map(keys::encodeKey).orElse(null);
    }

    byte[] entryKey(byte[] prefix, byte[] rowKey) {
        return index.isUnique() ? prefix : join(prefix, rowKey, table.prefix.length);
    }

    byte[] entryValue(byte[] rowKey) {
        return index.isUnique() ? join(MARK, rowKey, table.prefix.length) : MARK;
    }

    /** The key of the row to which an entry with this beginning refers. */
    byte[] rowKeyOf(byte[] prefix, byte[] entryKey, byte[] entryValue) {
        return rowKeyOf(table.prefix, index.isUnique(), prefix, entryKey, entryValue);
    }

    static byte[] rowKeyOf(byte[] tablePrefix, boolean isUnique, byte[] prefix, byte[] entryKey, byte[] entryValue) {
        return isUnique ? join(tablePrefix, entryValue, MARK.length) : join(tablePrefix, entryKey, prefix.length);
    }

    private static byte[] join(byte[] head, byte[] tail, int tailFrom) {
        byte[] all = Arrays.copyOf(head, head.length + tail.length - tailFrom);
        System.arraycopy(tail, tailFrom, all, head.length, tail.length - tailFrom);
        return all;
    }

    void describe(Schema schema) {
        keys.describeKey(schema.root("index " + name, index.since()), index.isUnique() ? "unique key" : "key");
    }
}
