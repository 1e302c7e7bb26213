package dev.seaworthy.storage;

import java.util.List;

/**
 * Named byte strings (blobs) on a disk, with exactly the guarantees of a POSIX directory.
 *
 * <ul>
 *   <li>A blob is written as an unnamed {@link Draft}. Publishing the draft names it in one atomic step, which replaces
 *       any older blob of that name. A published blob never changes.
 *   <li>A process kill undoes no publish or delete, but all drafts are lost.
 *   <li>After a power failure, each name may independently have reverted to its state before any publish or delete that
 *       no {@link #syncNames} has covered. Only those bytes of a draft or blob are certain that its own
 *       {@link Draft#sync} has covered; the others may be missing or arbitrary. Neither kind of sync implies the other.
 *   <li>A write may fail, which makes the draft unusable. A failed sync is never retried.
 *   <li>A read may hit damage: it fails or, unlike a read of an {@link OrderedStore}, returns wrong bytes. Contents
 *       must carry their own checksums.
 * </ul>
 *
 * <p>Names are 1 to {@value #NAME_MAX} lowercase letters, digits and hyphens. Thread safe, except that each draft is
 * used by one thread at a time.
 */
public interface BlobStore extends AutoCloseable {
    /** The maximum length of a name, in characters. */
    int NAME_MAX = 100;

    /**
     * Creates an empty draft.
     *
     * @throws StoreException if it could not be created
     */
    Draft draft();

    /**
     * The names of all blobs, ascending.
     *
     * @throws StoreException if they could not be read
     */
    List<String> names();

    /**
     * The size of a blob in bytes.
     *
     * @throws StoreException if there is no blob of this name, or it could not be read
     */
    long size(String name);

    /**
     * Reads part of a blob.
     *
     * @param offset start of the part, in bytes
     * @param bytes size of the part
     * @throws StoreException if there is no blob of this name, it is too short, or it could not be read
     */
    byte[] read(String name, long offset, int bytes);

    /**
     * Like {@link #read(String, long, int)}, into the start of an array, whose content is undefined after a failure.
     */
    default void read(String name, long offset, int bytes, byte[] into) {
        System.arraycopy(read(name, offset, bytes), 0, into, 0, bytes);
    }

    /**
     * Deletes a blob, if it exists.
     *
     * @throws StoreException if it could not be deleted
     */
    void delete(String name);

    /**
     * Removes the name of a blob, but keeps its content for an operator. By default, leaves the blob as it is.
     *
     * @throws StoreException if it could not be moved
     */
    default void setAside(String name) {}

    /**
     * Returns once every publish and delete so far is durable.
     *
     * @throws StoreException if that failed, and on every later call
     */
    void syncNames();

    /** Closes the store; its drafts are lost. Idempotent. */
    @Override
    void close();

    /** A blob that is being written and has no name yet. */
    interface Draft extends AutoCloseable {
        /**
         * Appends bytes. The caller may reuse the array afterwards.
         *
         * @throws StoreException if they could not be written
         */
        void append(byte[] bytes, int from, int count);

        /**
         * Returns once all bytes appended so far are durable.
         *
         * @throws StoreException if that failed, and on every later call
         */
        void sync();

        /**
         * Names the draft and ends it. The name is visible when this returns and becomes durable with the next
         * {@link BlobStore#syncNames}; the bytes are durable only if they were synced before.
         *
         * @throws StoreException if it could not be named; the name then has its old meaning or refers to this blob
         */
        void publish(String name);

        /** Discards the draft unless it was published. Never fails. Idempotent. */
        @Override
        void close();
    }
}
