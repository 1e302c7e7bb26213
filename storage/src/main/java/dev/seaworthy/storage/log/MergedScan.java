package dev.seaworthy.storage.log;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.records.KeyLayout;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;

/** The scan of a store that keeps log entries by their index, and all other records in memory. */
public final class MergedScan {
    /** Each file of such a store begins with a copy of the records. With many logs, files grow to this multiple. */
    public static final int FILE_BYTES_PER_RECORD_BYTE = 4;

    /** The entries of such a store. */
    public interface EntrySource {
        /** Visits those from {@code first} up to {@code end}, exclusive. */
        void scan(long first, long end, OrderedStore.Visitor visitor);
    }

    private MergedScan() {}

    /** Like {@link OrderedStore#scan}. */
    public static void run(
            NavigableMap<byte[], byte[]> records,
            EntrySource entries,
            byte[] from,
            byte[] to,
            OrderedStore.Visitor visitor) {
        if (Arrays.compareUnsigned(from, to) >= 0) {
            return;
        }
        long next = KeyLayout.firstIndexFrom(from);
        for (Map.Entry<byte[], byte[]> record : records.subMap(from, to).entrySet()) {
            long end = KeyLayout.firstIndexFrom(record.getKey());
            entries.scan(next, end, visitor);
            visitor.pair(record.getKey().clone(), record.getValue().clone());
            next = end;
        }
        entries.scan(next, KeyLayout.firstIndexFrom(to), visitor);
    }
}
