package dev.seaworthy.storage.leveldb;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.NoSuchElementException;
import org.fusesource.leveldbjni.internal.JniDBIterator;
import org.fusesource.leveldbjni.internal.NativeDB;
import org.fusesource.leveldbjni.internal.NativeIterator;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBIterator;

/**
 * Moves an iterator by one pair, and no further.
 *
 * <p>The binding follows each step backward with a step forward. Such a turn seeks in every level, and this version of
 * LevelDB can lose its position in it. The binding's own {@link NativeIterator} steps backward without turning, so this
 * class takes it from its private field. If that is not accessible, it restores the position with two seeks per pair,
 * and a step forward copies the pair that it leaves once more.
 */
final class LevelDbCursor {
    /** Null if it is not accessible. */
    private static final Field NATIVE_ITERATOR = nativeIteratorField();

    private interface Step {
        void take(NativeIterator iterator) throws NativeDB.DBException;
    }

    private LevelDbCursor() {}

    private static Field nativeIteratorField() {
        try {
            Field field = JniDBIterator.class.getDeclaredField("iterator");
            return field.trySetAccessible() ? field : null;
        } catch (NoSuchFieldException | SecurityException e) {
            return null;
        }
    }

    /** The pair at which the iterator is; null at the end. */
    static Map.Entry<byte[], byte[]> current(DBIterator pairs) {
        return pairs.hasNext() ? pairs.peekNext() : null;
    }

    /** Moves from a pair to the next one and returns that, or null if there is none. */
    static Map.Entry<byte[], byte[]> next(DBIterator pairs) {
        if (NATIVE_ITERATOR == null || !(pairs instanceof JniDBIterator)) {
            pairs.next();
            return current(pairs);
        }
        return step(pairs, NativeIterator::next);
    }

    /**
     * Moves to the previous pair and returns it, or null if there is none. Until the next seek, the iterator must not
     * be moved in any other way.
     *
     * @throws NoSuchElementException if the iterator is not at a pair
     */
    static Map.Entry<byte[], byte[]> previous(DBIterator pairs) {
        if (NATIVE_ITERATOR == null || !(pairs instanceof JniDBIterator)) {
            return previousBySeeks(pairs);
        }
        return step(pairs, NativeIterator::prev);
    }

    private static Map.Entry<byte[], byte[]> step(DBIterator pairs, Step step) {
        // LevelDB would crash the process.
        if (!pairs.hasNext()) {
            throw new NoSuchElementException();
        }
        try {
            step.take((NativeIterator) NATIVE_ITERATOR.get(pairs));
        } catch (NativeDB.DBException | IllegalAccessException e) {
            throw new DBException(e.getMessage(), e);
        }
        return current(pairs);
    }

    private static Map.Entry<byte[], byte[]> previousBySeeks(DBIterator pairs) {
        byte[] position = pairs.peekNext().getKey();
        if (!pairs.hasPrev()) {
            return null;
        }
        pairs.seek(position);
        Map.Entry<byte[], byte[]> previous = pairs.peekPrev();
        pairs.seek(previous.getKey());
        return previous;
    }
}
