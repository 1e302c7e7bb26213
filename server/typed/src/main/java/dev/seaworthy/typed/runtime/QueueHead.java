package dev.seaworthy.typed.runtime;

import java.util.Arrays;

/**
 * Remembers where a range begins whose rows are removed from its start. On disk, a scan from the start itself would
 * step over every removed row that LevelDB has not compacted yet.
 *
 * <p>The value of the head's own row is a key, below which the range is empty. That row follows the queue's table
 * directly, so it also ends a scan of an empty queue before the removed rows of the next table.
 *
 * @param key that of the head's own row
 */
record QueueHead(OpenTransaction tx, byte[] key) {
    /** @param name tells the ranges of one table apart */
    static QueueHead of(OpenTransaction tx, TableFormat<?, ?> queue, String name) {
        return new QueueHead(tx, TableFormat.prefixOf(queue.table.name() + " head\0" + name));
    }

    /** Narrows a scan of the queue. */
    <K, V> TableScan<K, V> scan(TableScan.Source<K, V> queue) {
        TableScan<K, V> all = new TableScan<>(queue);
        byte[] first = tx.read(key);
        return first == null ? all : new TableScan<>(queue, first, all.upper(), false);
    }

    /** All rows below this key are removed. */
    void advanceTo(byte[] first) {
        if (tx.rows().base() != null && !tx.isReplicated && !Arrays.equals(tx.read(key), first)) {
            tx.write(key, first);
        }
    }

    /** Called for every row that is added, because a clock can go back. */
    void onAdded(byte[] rowKey) {
        byte[] first = tx.read(key);
        if (first != null && Arrays.compareUnsigned(rowKey, first) < 0) {
            tx.write(key, rowKey);
        }
    }
}
