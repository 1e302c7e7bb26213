package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.util.ArrayList;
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

    private final DB db;
    private final Function<Exception, StoreException> failures;
    private final Snapshot snapshot;
    private final ReadOptions options;
    private boolean closed;

    /** @param failures describes a failed read */
    public LevelDbSnapshot(DB db, Function<Exception, StoreException> failures) {
        this.db = db;
        this.failures = failures;
        snapshot = db.getSnapshot();
        options = new ReadOptions().verifyChecksums(true).fillCache(false).snapshot(snapshot);
    }

    /** The value of a key; null if there is none. */
    public synchronized byte[] get(byte[] key) {
        requireOpen();
        try {
            return db.get(key, options);
        } catch (DBException e) {
            throw failures.apply(e);
        }
    }

    /** The next pairs from a key on, in ascending order; none only at the end. */
    public List<Map.Entry<byte[], byte[]>> from(byte[] key, int countMax) {
        return page(key, countMax, pairs -> pairs.hasNext() ? pairs.next() : null);
    }

    /**
     * The next pairs below a key, in descending order; none only at the end. The store must have a key that is not
     * below it.
     */
    public List<Map.Entry<byte[], byte[]>> before(byte[] key, int countMax) {
        return page(key, countMax, pairs -> {
            // The binding steps back and forth, and this version of LevelDB can lose its position when it turns
            // forward.
            byte[] position = pairs.peekNext().getKey();
            if (!pairs.hasPrev()) {
                return null;
            }
            pairs.seek(position);
            Map.Entry<byte[], byte[]> previous = pairs.peekPrev();
            pairs.seek(previous.getKey());
            return previous;
        });
    }

    private synchronized List<Map.Entry<byte[], byte[]>> page(
            byte[] key, int countMax, Function<DBIterator, Map.Entry<byte[], byte[]>> step) {
        requireOpen();
        List<Map.Entry<byte[], byte[]>> page = new ArrayList<>();
        try (DBIterator pairs = db.iterator(options)) {
            pairs.seek(key);
            for (long bytes = 0; page.size() < countMax && bytes < PAGE_BYTES_MAX; ) {
                Map.Entry<byte[], byte[]> pair = step.apply(pairs);
                if (pair == null) {
                    break;
                }
                page.add(pair);
                bytes += (long) pair.getKey().length + pair.getValue().length;
            }
            return page;
        } catch (IOException | RuntimeException e) {
            throw failures.apply(e);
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
