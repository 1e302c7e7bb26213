package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.store.Rows;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The scratch space of a {@link Regrouping}, divided into sections. A new group's section has its id. */
record RegroupedRows(SortedPairs scratch) {
    private static final int PREFIX_BYTES = 1 + Long.BYTES;
    private static final int PAGE_BYTES = 256 << 10;

    private static byte[] keyOf(long section, byte[] key) {
        return ByteBuffer.allocate(PREFIX_BYTES + key.length)
                .put((byte) 'g')
                .putLong(section)
                .put(key)
                .array();
    }

    /** Null if there is no such row. */
    byte[] get(long section, byte[] key) {
        return scratch.rows().get(keyOf(section, key));
    }

    void put(long section, byte[] key, byte[] value) {
        scratch.put(keyOf(section, key), value);
    }

    /** The rows of a section in order, in pages that are read when they are needed. Other sections may change. */
    Stream<List<Map.Entry<byte[], byte[]>>> pagesOf(long section) {
        byte[] first = keyOf(section, new byte[0]);
        byte[] end = Rows.endOf(first);
        return Stream.iterate(
                        scratch.page(first, end, PAGE_BYTES),
                        page -> !page.isEmpty(),
                        page -> scratch.page(Rows.successor(page.getLast().getKey()), end, PAGE_BYTES))
                .map(page -> page.stream()
                        .map(it -> Map.entry(
                                Arrays.copyOfRange(it.getKey(), PREFIX_BYTES, it.getKey().length), it.getValue()))
                        .toList());
    }
}
