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

    /** Durably creates a database, and leaves it open. After a crash, it has this content or does not exist. */
    OrderedStore create(long number, WriteBatch content);

    /** Lets an open database release the memory that it needs only while it is written to. */
    void seal(long number);

    /** Deletes a database that is not open. That is neither atomic nor durable. */
    void delete(long number);
}
