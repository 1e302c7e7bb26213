package dev.seaworthy.storage.rotation;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;
import java.util.NavigableSet;

/**
 * The numbered databases of a {@link RotatingStore}. Changes throw as {@link OrderedStore#write} does, and may be
 * repeated after a refusal. Used by one thread at a time.
 */
public interface DatabaseSequence {
    /** The databases that exist, including those that were deleted only in part. A new sequence has the number 0. */
    NavigableSet<Long> numbers();

    /** Opens a database, which the caller has to close. */
    OrderedStore open(long number);

    /** The same for one that is no longer written to. Only its entries need to be readable. */
    OrderedStore openSealed(long number);

    /** Durably creates a database, and leaves it open. After a crash, it has this content or does not exist. */
    OrderedStore create(long number, WriteBatch content);

    /**
     * Releases the memory that an open database needs only while it is written to.
     *
     * @return the store that takes its place, as from {@link #openSealed}
     */
    OrderedStore seal(long number);

    /** Deletes a database that is not open. That is neither atomic nor durable. */
    void delete(long number);
}
