package dev.seaworthy.storage.directory;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** Where the log of a data directory is, and how its store is created and opened. */
public sealed interface LogLocation permits LogFolder, CustomLogFolder {
    /** The data directory. */
    Path data();

    /** The store's folder. */
    Path path();

    /** The content of the file {@code identity} for a directory whose log is here. */
    byte[] encode(StoreIdentity identity);

    OrderedStore create();

    /** Opens the store with everything that can be kept; a loss is recorded in the slots. */
    LogFolder.OpenedStore open(SlotStore slots);

    /**
     * Opens a store that was closed in good order. Its damage is no loss to the replica, and is recorded nowhere.
     *
     * @throws StoreException if it is damaged
     */
    OrderedStore openIntact();

    /** Reports, on any thread, how many bytes can be written before the store refuses a batch. */
    LongSupplier leftBytes();

    /** The same, but {@link Long#MAX_VALUE} if that cannot be determined: the write itself then reports the problem. */
    default LongSupplier leftBytesOrUnlimited() {
        LongSupplier left = leftBytes();
        return () -> {
            try {
                return left.getAsLong();
            } catch (StoreException e) {
                return Long.MAX_VALUE;
            }
        };
    }
}
