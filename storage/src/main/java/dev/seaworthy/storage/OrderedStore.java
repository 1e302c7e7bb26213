package dev.seaworthy.storage;

/**
 * An ordered map from byte strings to byte strings on a disk, with exactly the guarantees of LevelDB.
 *
 * <ul>
 *   <li>A {@link WriteBatch} is atomic: after any failure it is present completely or not at all.
 *   <li>A write with {@code sync} returns once the batch and every earlier one are durable.
 *   <li>A process kill loses nothing that was written. A power failure leaves a prefix of the written batches, which
 *       includes at least the last synced one.
 *   <li>A write may fail. Its changes may then be present or not, the store must not be used any longer, and a failed
 *       sync is never retried.
 *   <li>A read that hits damage fails; it never returns wrong data.
 * </ul>
 *
 * <p>Keys are ordered as unsigned bytes. Used by one thread at a time.
 */
public interface OrderedStore extends AutoCloseable {
    /**
     * Writes a batch and, if {@code sync} is set, waits until it is durable.
     *
     * @throws DiskFullException if there is no space for it: nothing was written, and the store stays usable
     * @throws ShortageException if there is no file descriptor for it: nothing was written, and the store stays usable
     * @throws StoreException if it could not be written
     */
    void write(WriteBatch batch, boolean sync);

    /**
     * The value of a key; null if there is none.
     *
     * @throws StoreException if it could not be read
     */
    byte[] get(byte[] key);

    /**
     * Visits the pairs with {@code from <= key < to} in ascending order of key.
     *
     * @throws StoreException if one of them could not be read
     */
    void scan(byte[] from, byte[] to, Visitor visitor);

    /**
     * Tells the store that all log entries with a key below this one are deleted, so that it can free their space. If
     * several logs share the store, the key has the prefix of one, and the others are not meant. Must not block, and
     * changes no contents. By default, does nothing.
     */
    default void reclaimEntriesBefore(byte[] entryKey) {}

    /**
     * Frees the space of all deleted pairs, now or in the background, even at a high cost. Called several times a
     * second while the disk is full. Changes no contents. By default, does nothing.
     *
     * @throws StoreException as {@link #write} does
     */
    default void reclaimSpace() {}

    /**
     * The last log entry that shares its stored value with the one at this index. Deleting entries up to there is
     * cheaper than stopping before it. By default, the index itself.
     *
     * @throws StoreException if the store could not be read
     */
    default long lastEntryStoredWith(long index) {
        return index;
    }

    /**
     * Why the store must not be used any longer although no write has failed, because work in the background has; null
     * if there is no reason. From then on, every write fails. May be called by any thread, also while a write is
     * blocked and after closing.
     */
    default StoreException failure() {
        return null;
    }

    @Override
    void close();

    /** Receives the pairs of a scan. */
    interface Visitor {
        /** Receives the next pair, in ascending order of key. */
        void pair(byte[] key, byte[] value);
    }
}
