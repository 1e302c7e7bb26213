package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.log.PackedStore;

/**
 * A real store that goes through everything a {@link SimDisk} goes through: a port, which may be implemented outside
 * the simulated world. The simulated disk still decides the fate of every batch; the backing store reproduces it in one
 * of the ways in which a real disk might, and must hold exactly what the disk holds whenever it is opened. Nothing else
 * about the backing store may be visible to the simulated world.
 *
 * <p>A failure of the real store is a {@link BackingStoreException}, never a failure of the simulated disk.
 *
 * <p>Used by one thread at a time.
 */
public interface BackingStore {
    /**
     * A store that a process has opened.
     *
     * @param store the store; it is closed when the process exits or is killed, and everything written stays
     * @param verdict the result of opening, as far as the store's own files show it
     */
    record Opened(OrderedStore store, Verdict verdict) {}

    /**
     * Opens the store for a process: empty the first time, then with everything that survived. At most one is open at a
     * time.
     *
     * @param slots the slots next to the store, which hold the hard state and the marks
     * @throws BackingStoreException if it cannot be opened
     */
    Opened open(SlotStore slots);

    /** Whether it can hold the keys of a {@link PackedStore}. If not, a disk with packs does without it. */
    default boolean holdsPacks() {
        return false;
    }

    /** The simulated disk is full, and its open store was asked to free space. By default, does nothing. */
    default void reclaimSpace() {}

    /** How a batch fails. */
    enum Failure {
        /** It is rejected, and the store stays usable. */
        NO_SPACE,
        /** It is not written completely. */
        WRITE,
        /** It is written, and the next opening finds it unless the power fails before. */
        SYNC
    }

    /**
     * The simulated disk fails a batch. By default, the real store does not notice.
     *
     * @param store the store that is open
     * @throws BackingStoreException if the store mishandles the failure
     */
    default void writeFailing(OrderedStore store, WriteBatch batch, Failure failure) {
        if (failure == Failure.SYNC) {
            store.write(batch, true);
        }
    }

    /**
     * The power fails: the last {@code lost} batches are lost, all others are durable. What remains of the first lost
     * batch is drawn. A store that is open must not be used any more.
     *
     * @param lost how many batches are lost, all of them written since the store was last opened
     * @throws BackingStoreException if the store cannot be brought into that state
     */
    void crash(int lost, CrashRandom chance);
}
