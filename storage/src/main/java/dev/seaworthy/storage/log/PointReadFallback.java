package dev.seaworthy.storage.log;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.BatchHeader;
import dev.seaworthy.storage.records.KeyLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The keys of one log. A scan that meets a damaged block continues with single reads.
 *
 * <p>LevelDB reads beyond the end of a scan: through deleted keys to the next live one, and in every table up to its
 * next key. The block may thus belong to another log, or to compacted entries. A single read fails only if the block
 * may have that key. The keys of a log are known in advance, because its newest header gives the range of its entries.
 * Compacted entries that have not been deleted yet are left out.
 *
 * <p>Used by one thread at a time.
 *
 * @param onDamage called when a scan has met a damaged block
 */
public record PointReadFallback(OrderedStore store, Runnable onDamage) implements OrderedStore {

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        byte[][] visited = {null};
        try {
            store.scan(from, to, (key, value) -> {
                visited[0] = key;
                visitor.pair(key, value);
            });
        } catch (DamagedStoreException damage) {
            onDamage.run();
            byte[] next = visited[0] == null ? from : Arrays.copyOf(visited[0], visited[0].length + 1);
            readEach(next, to, visitor, damage);
        }
    }

    private void readEach(byte[] from, byte[] to, Visitor visitor, DamagedStoreException damage) {
        HeadRecords head = new HeadRecords();
        for (byte[] key : headKeys()) {
            read(key, head);
            if (Arrays.compareUnsigned(from, key) <= 0 && Arrays.compareUnsigned(key, to) < 0) {
                read(key, visitor);
            }
        }
        if (head.headerTrouble() != null) {
            throw damage;
        }
        long first = Math.max(head.newest().base().entry().index() + 1, KeyLayout.firstIndexFrom(from));
        long end = Math.min(head.newest().last().entry().index() + 1, KeyLayout.firstIndexFrom(to));
        for (long index = first; index < end; index++) {
            read(KeyLayout.entryKey(index), visitor);
        }
    }

    /** The keys of all records of a log that are not entries. */
    public static List<byte[]> headKeys() {
        List<byte[]> keys = new ArrayList<>(List.of(KeyLayout.logStartKey(), KeyLayout.configurationKey()));
        for (int number = 0; number < BatchHeader.KEPT; number++) {
            keys.add(KeyLayout.headerKey(number));
        }
        return keys;
    }

    private void read(byte[] key, Visitor visitor) {
        byte[] value = store.get(key);
        if (value != null) {
            visitor.pair(key, value);
        }
    }

    @Override
    public byte[] get(byte[] key) {
        return store.get(key);
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        store.write(batch, sync);
    }

    @Override
    public void reclaimEntriesBefore(byte[] entryKey) {
        store.reclaimEntriesBefore(entryKey);
    }

    @Override
    public void close() {
        store.close();
    }
}
