package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBIterator;

/**
 * Scans LevelDB. Before it reports a damaged block, it visits every pair that the iterator has reached.
 *
 * @param iterators opens an iterator that verifies checksums
 * @param failures describes a failed read
 */
public record LevelDbScan(Supplier<DBIterator> iterators, Function<Exception, StoreException> failures) {
    /** See {@link OrderedStore#scan}. */
    public void run(byte[] from, byte[] to, OrderedStore.Visitor visitor) {
        try (DBIterator pairs = iterators.get()) {
            seek(pairs, from);
            byte[] visited = null;
            DamagedStoreException damage = null;
            while (damage == null) {
                Map.Entry<byte[], byte[]> pair;
                try {
                    pair = next(pairs);
                } catch (DamagedStoreException e) {
                    // The binding moves on before it returns a pair, so the pair before the damage is still due.
                    damage = e;
                    pair = peek(visited == null ? from : Arrays.copyOf(visited, visited.length + 1));
                }
                if (pair == null || Arrays.compareUnsigned(pair.getKey(), to) >= 0) {
                    return;
                }
                visited = pair.getKey();
                visitor.pair(visited, pair.getValue());
            }
            throw damage;
        } catch (IOException | DBException e) {
            throw failures.apply(e);
        }
    }

    /** Separate from the visitor's calls, so that its exceptions are not mistaken for failed reads. */
    private void seek(DBIterator pairs, byte[] from) {
        try {
            // Never use seekToFirst: unlike seek, it does not report a damaged block, and the scan would just end.
            pairs.seek(from);
        } catch (RuntimeException e) {
            throw failures.apply(e);
        }
    }

    private Map.Entry<byte[], byte[]> next(DBIterator pairs) {
        try {
            return pairs.hasNext() ? pairs.next() : null;
        } catch (RuntimeException e) {
            throw failures.apply(e);
        }
    }

    /** The first pair from a key on, without reading beyond it; null if there is none. */
    private Map.Entry<byte[], byte[]> peek(byte[] from) throws IOException {
        try (DBIterator pairs = iterators.get()) {
            seek(pairs, from);
            return pairs.hasNext() ? pairs.peekNext() : null;
        }
    }
}
