package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.PackedStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.WriteBatch;

/** One disk as the real {@link PackedStore}, on a second simulated disk in place of LevelDB. Not thread safe. */
final class PackedBackingStore implements BackingStore {
    private final SimDisk packs = SimDisk.withDeferredSyncs();
    private final int packBytesMax;

    PackedBackingStore(int packBytesMax) {
        this.packBytesMax = packBytesMax;
    }

    @Override
    public Opened open(SlotStore slots) {
        // Batches of earlier processes can no longer be lost, and need not be remembered.
        packs.crash(packs.unsynced());
        return new Opened(new PackedStore(packs.open(), packBytesMax), new Verdict.Clean());
    }

    @Override
    public void writeFailing(OrderedStore store, WriteBatch batch, Failure failure) {
        if (failure != Failure.NO_SPACE) {
            BackingStore.super.writeFailing(store, batch, failure);
            return;
        }
        packs.setFull(true);
        try {
            store.write(batch, true);
            throw new BackingStoreException("the packed store acknowledges a batch on a full disk", null);
        } catch (DiskFullException expected) {
            packs.setFull(false);
        }
    }

    @Override
    public void crash(int lost, CrashRandom chance) {
        packs.crash(packs.unsynced() - lost);
    }
}
