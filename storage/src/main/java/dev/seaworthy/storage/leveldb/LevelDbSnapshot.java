package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.Snapshot;

/**
 * The contents of a store at one moment, read with verified checksums and without a cache. Thread-safe: closing waits
 * for a read in progress. It must be closed before the store. Failed reads throw {@link StoreException}.
 */
public final class LevelDbSnapshot implements AutoCloseable {
    private static final int PAGE_BYTES_MAX = 1 << 20;
    private static final Comparator<byte[]> KEY_ORDER = Comparator.nullsLast(Arrays::compareUnsigned);

    private final DB db;
    private final Function<Exception, StoreException> failures;
    private final LevelDbIndexes indexes;
    private final Snapshot snapshot;
    private final ReadOptions options;
    private boolean closed;

    /**
     * @param indexes null if they are not verified
     * @param failures describes a failed read
     */
    public LevelDbSnapshot(DB db, LevelDbIndexes indexes, Function<Exception, StoreException> failures) {
        this.indexes = indexes;
        this.db = db;
        this.failures = failures;
        snapshot = db.getSnapshot();
        options = new ReadOptions().verifyChecksums(true).fillCache(false).snapshot(snapshot);
    }

    /** The value of a key; null if there is none. */
    public synchronized byte[] get(byte[] key) {
        requireOpen();
        try {
            byte[] value = db.get(key, options);
            verifyIndexes(key, key);
            return value;
        } catch (DBException e) {
            throw failures.apply(e);
        }
    }

    /** The next pairs from a key on, in ascending order; none only at the end. */
    public List<Map.Entry<byte[], byte[]>> from(byte[] key, int countMax) {
        return page(key, countMax, null, pairs -> pairs.hasNext() ? pairs.next() : null);
    }

    /**
     * The next pairs below a key, in descending order; none only at the end. The store must have a key that is not
     * below it.
     */
    public List<Map.Entry<byte[], byte[]>> before(byte[] key, int countMax) {
        return page(key, countMax, new byte[0], LevelDbReverseCursor::previous);
    }

    /** @param end the end of the store in the direction of the steps; null for the upper one */
    private synchronized List<Map.Entry<byte[], byte[]>> page(
            byte[] key, int countMax, byte[] end, Function<DBIterator, Map.Entry<byte[], byte[]>> step) {
        requireOpen();
        List<Map.Entry<byte[], byte[]>> page = new ArrayList<>();
        // With a damaged index, the pairs can be on either side of the key.
        List<byte[]> reached = new ArrayList<>(List.of(key));
        try (DBIterator pairs = db.iterator(options)) {
            pairs.seek(key);
            for (long bytes = 0; page.size() < countMax && bytes < PAGE_BYTES_MAX; ) {
                Map.Entry<byte[], byte[]> pair = step.apply(pairs);
                reached.add(pair == null ? end : pair.getKey());
                if (pair == null) {
                    break;
                }
                page.add(pair);
                bytes += (long) pair.getKey().length + pair.getValue().length;
            }
        } catch (IOException | RuntimeException e) {
            throw failures.apply(e);
        }
        verifyIndexes(Collections.min(reached, KEY_ORDER), Collections.max(reached, KEY_ORDER));
        return page;
    }

    private void verifyIndexes(byte[] from, byte[] to) {
        try {
            if (indexes != null) {
                indexes.verify(from, to);
            }
        } catch (IOException e) {
            // A lack of file descriptors is no evidence of damage, and the next read tries again.
            if (!OsErrorAdvice.isShortage(e)) {
                throw failures.apply(e);
            }
        }
    }

    /** A read of a released snapshot would crash the process. */
    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the snapshot is closed");
        }
    }

    @Override
    public synchronized void close() {
        try {
            if (!closed) {
                closed = true;
                snapshot.close();
            }
        } catch (IOException e) {
            throw failures.apply(e);
        }
    }
}
