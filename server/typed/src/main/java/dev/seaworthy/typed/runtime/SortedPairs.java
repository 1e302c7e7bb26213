package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The scratch space of a tool: a sorted map that need not fit into memory. Not thread safe. */
public interface SortedPairs {
    /** Valid until the next {@link #put}. */
    Rows rows();

    /** @param value not empty */
    void put(byte[] key, byte[] value);

    /** One on the heap. */
    static SortedPairs inMemory() {
        return new SortedPairs() {
            private Rows rows = State.EMPTY.rows();

            @Override
            public Rows rows() {
                return rows;
            }

            @Override
            public void put(byte[] key, byte[] value) {
                rows = rows.with(key, value, 0);
            }
        };
    }

    /** The first pairs with {@code from <= key < to}, up to the one that reaches this size. They stay valid. */
    default List<Map.Entry<byte[], byte[]>> page(byte[] from, byte[] to, long bytesMax) {
        List<Map.Entry<byte[], byte[]>> page = new ArrayList<>();
        RowCursor cursor = rows().scan(from, to, false);
        for (long bytes = 0; bytes < bytesMax; ) {
            var pair = cursor.next();
            if (pair == null) {
                break;
            }
            page.add(pair);
            bytes += (long) pair.getKey().length + pair.getValue().length + Rows.OVERHEAD_BYTES;
        }
        return page;
    }
}
