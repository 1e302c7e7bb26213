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
 * Moves an iterator backward.
 *
 * <p>The binding follows each step backward with a step forward. Such a turn seeks in every level, and this version of
 * LevelDB can lose its position in it. The binding's own {@link NativeIterator} steps backward without turning, so this
 * class takes it from its private field. If that is not accessible, it restores the position with two seeks per pair.
 */
final class LevelDbReverseCursor {
    /** Null if it is not accessible. */
    private static final Field NATIVE_ITERATOR = nativeIteratorField();

    private LevelDbReverseCursor() {}

    private static Field nativeIteratorField() {
        try {
            Field field = JniDBIterator.class.getDeclaredField("iterator");
            return field.trySetAccessible() ? field : null;
        } catch (NoSuchFieldException | SecurityException e) {
            return null;
        }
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
        // LevelDB would crash the process.
        if (!pairs.hasNext()) {
            throw new NoSuchElementException();
        }
        try {
            ((NativeIterator) NATIVE_ITERATOR.get(pairs)).prev();
        } catch (NativeDB.DBException | IllegalAccessException e) {
            throw new DBException(e.getMessage(), e);
        }
        return pairs.hasNext() ? pairs.peekNext() : null;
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
