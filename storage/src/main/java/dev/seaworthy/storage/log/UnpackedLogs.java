package dev.seaworthy.storage.log;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogId;
import dev.seaworthy.storage.records.PackRecord;
import java.util.Arrays;
import java.util.List;

/**
 * The pairs of a host whose logs are each a {@link PackedStore}, with one pair per entry. It supports only scans of
 * whole logs, which is what a migration needs. Not part of the supported API.
 */
public record UnpackedLogs(OrderedStore store) implements OrderedStore {
    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        byte[][] previous = {{}};
        store.scan(from, to, (key, value) -> {
            if (LogId.isEntryKey(key) && PackRecord.resembles(value)) {
                unpack(key, value, previous[0], visitor);
            } else {
                visitor.pair(key, value);
            }
            previous[0] = key;
        });
    }

    /** A pack that is damaged or overlaps the pair before it becomes an empty record, as in a {@link PackedStore}. */
    private static void unpack(byte[] key, byte[] pack, byte[] previousKey, Visitor visitor) {
        LogId log = LogId.of(key);
        List<byte[]> records = PackRecord.decode(KeyLayout.entryKey(LogId.indexOf(key)), pack);
        long index = LogId.indexOf(key) - records.size() + 1;
        if (records.isEmpty() || Arrays.compareUnsigned(log.entryKey(index), previousKey) <= 0) {
            visitor.pair(key, new byte[0]);
            return;
        }
        for (byte[] record : records) {
            visitor.pair(log.entryKey(index++), record);
        }
    }

    @Override
    public byte[] get(byte[] key) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
}
