package dev.seaworthy.typed.store;

import dev.seaworthy.engine.session.SortedTree;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;

/**
 * Merges the changes of {@link Rows} with their base. It reads that in growing pages, so it holds no resources. Not
 * thread safe.
 */
public final class RowCursor {
    private static final int PAGE_ROWS_MAX = 512;

    private final Rows rows;
    private final byte[] from;
    private final byte[] to;
    private final boolean descending;
    private final Iterator<SortedTree.Entry<byte[], byte[]>> ascendingChanges;
    private final ArrayDeque<Map.Entry<byte[], byte[]>> page = new ArrayDeque<>();

    /** The next one; null after the last. */
    private SortedTree.Entry<byte[], byte[]> change;

    /** Where the next page begins; null after the last. */
    private byte[] pageKey;

    private int pageRows = 2;

    RowCursor(Rows rows, byte[] from, byte[] to, boolean descending) {
        this.rows = rows;
        this.from = from;
        this.to = to;
        this.descending = descending;
        ascendingChanges = rows.changes().from(from);
        change = changeAfter(to);
        pageKey = rows.base() == null ? null : descending ? to : from;
    }

    /** Returns the next row; null at the end. */
    public Map.Entry<byte[], byte[]> next() {
        while (true) {
            Map.Entry<byte[], byte[]> row = nextOrRemoved();
            if (row == null
                    || Arrays.compareUnsigned(row.getKey(), from) < 0
                    || Arrays.compareUnsigned(row.getKey(), to) >= 0) {
                return null;
            } else if (row.getValue().length > 0) {
                return row;
            }
        }
    }

    private Map.Entry<byte[], byte[]> nextOrRemoved() {
        if (page.isEmpty() && pageKey != null) {
            LevelDbSnapshot.Page next =
                    rows.base().page(descending ? from : pageKey, descending ? pageKey : to, descending, pageRows);
            page.addAll(next.pairs());
            pageKey = next.rest();
            pageRows = Math.min(2 * pageRows, PAGE_ROWS_MAX);
        }
        if (change == null) {
            return page.poll();
        }
        int order =
                page.isEmpty() ? 1 : Arrays.compareUnsigned(page.peek().getKey(), change.key()) * (descending ? -1 : 1);
        Map.Entry<byte[], byte[]> row = order <= 0 ? page.remove() : null;
        if (order >= 0) {
            row = Map.entry(change.key(), change.value());
            change = changeAfter(change.key());
        }
        return row;
    }

    private SortedTree.Entry<byte[], byte[]> changeAfter(byte[] previous) {
        if (descending) {
            return rows.changes().lower(previous);
        }
        return ascendingChanges.hasNext() ? ascendingChanges.next() : null;
    }
}
