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
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.ReadOptions;

/**
 * The contents of a store at one moment, read with verified checksums and without a cache. Thread-safe: closing waits
 * for a read in progress. Failed reads throw {@link StoreException}. {@link LevelDbViews} explains how it works.
 */
public final class LevelDbSnapshot implements AutoCloseable {
    private static final int PAGE_BYTES_MAX = 1 << 20;
    private static final Comparator<byte[]> KEY_ORDER = Comparator.nullsLast(Arrays::compareUnsigned);

    /**
     * @param pairs about a megabyte at most
     * @param rest the {@code from} of the next page, or its {@code to} if descending; null after the last page
     */
    public record Page(List<Map.Entry<byte[], byte[]>> pairs, byte[] rest) {}

    private final DB db;
    private final Function<Exception, StoreException> failures;
    private final LevelDbIndexes indexes;
    private final LevelDbViews views;
    private final ReadOptions options = new ReadOptions().verifyChecksums(true).fillCache(false);

    /** Null as long as the store has not changed. */
    private volatile DBIterator pinned;

    /** The range that the last seek for a missing key has found empty, perhaps in many steps. Null is the end. */
    private byte[] gapFrom;

    private byte[] gapTo;
    private boolean closed;

    /**
     * @param indexes null if they are not verified
     * @param failures describes a failed read
     */
    public LevelDbSnapshot(
            DB db, LevelDbViews views, LevelDbIndexes indexes, Function<Exception, StoreException> failures) {
        this.indexes = indexes;
        this.db = db;
        this.views = views;
        this.failures = failures;
        views.add(this);
    }

    /** Called with the lock of the views, and not with this one, so that no write waits for a read. */
    void pin() {
        if (pinned == null) {
            pinned = db.iterator(options);
        }
    }

    /** The value of a key; null if there is none. */
    public synchronized byte[] get(byte[] key) {
        requireOpen();
        byte[] value;
        try {
            value = db.get(key, options);
            // Only after the read, because a write may have overtaken it.
            if (pinned != null && views.mayHaveChanged(key, this)) {
                value = seek(key);
            }
        } catch (RuntimeException e) {
            throw failures.apply(e);
        }
        verifyIndexes(key, key);
        return value;
    }

    private byte[] seek(byte[] key) {
        if (KEY_ORDER.compare(gapFrom, key) <= 0 && KEY_ORDER.compare(key, gapTo) < 0) {
            return null;
        }
        pinned.seek(key);
        Map.Entry<byte[], byte[]> pair = LevelDbCursor.current(pinned);
        if (pair != null && Arrays.equals(pair.getKey(), key)) {
            return pair.getValue();
        }
        gapFrom = key;
        gapTo = pair == null ? null : pair.getKey();
        return null;
    }

    /**
     * Reads the first pairs with {@code from <= key < to}, or the last ones in descending order. LevelDB steps over
     * deleted pairs one by one, so the read ends at the first pair outside the range, and without another step if no
     * further key can be in the range.
     *
     * @param to for a descending read, the store must have a key that is not below it
     */
    public synchronized Page page(byte[] from, byte[] to, boolean descending, int countMax) {
        requireOpen();
        List<Map.Entry<byte[], byte[]>> page = new ArrayList<>();
        byte[] start = descending ? to : from;
        if (KEY_ORDER.compare(from, to) >= 0) {
            return new Page(page, null);
        }
        // With a damaged index, the pairs can be on either side of the start.
        List<byte[]> reached = new ArrayList<>(List.of(start));
        byte[] rest = start;
        // An iterator that has failed once keeps failing, so each page has its own while that is possible.
        try (DBIterator present = pinned == null ? db.iterator(options) : null) {
            DBIterator pairs = pinned == null ? present : pinned;
            pairs.seek(start);
            for (long bytes = 0; rest != null && page.size() < countMax && bytes < PAGE_BYTES_MAX; ) {
                Map.Entry<byte[], byte[]> pair = descending
                        ? LevelDbCursor.previous(pairs)
                        : page.isEmpty() ? LevelDbCursor.current(pairs) : LevelDbCursor.next(pairs);
                byte[] key = pair != null ? pair.getKey() : descending ? new byte[0] : null;
                reached.add(key);
                rest = null;
                if (pair != null && KEY_ORDER.compare(from, key) <= 0 && KEY_ORDER.compare(key, to) < 0) {
                    page.add(pair);
                    bytes += (long) key.length + pair.getValue().length;
                    byte[] bound = descending ? key : Arrays.copyOf(key, key.length + 1);
                    rest = Arrays.equals(bound, descending ? from : to) ? null : bound;
                }
            }
        } catch (IOException | RuntimeException e) {
            throw failures.apply(e);
        }
        verifyIndexes(Collections.min(reached, KEY_ORDER), Collections.max(reached, KEY_ORDER));
        return new Page(page, rest);
    }

    /** Describes damage that only the reader can see in these contents. */
    public StoreException damaged(String reason) {
        return failures.apply(new IOException("Corruption: " + reason));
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

    /** A read of a closed iterator would crash the process. */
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
                views.remove(this);
                if (pinned != null) {
                    pinned.close();
                }
            }
        } catch (IOException e) {
            throw failures.apply(e);
        }
    }
}
