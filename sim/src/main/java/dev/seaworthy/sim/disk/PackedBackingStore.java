package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.group.PrefixedStore;
import dev.seaworthy.storage.rotation.RotatingStore;
import java.util.ArrayList;
import java.util.List;

/** One disk as the real {@link RotatingStore}, on a second simulated disk in place of LevelDB. Not thread safe. */
final class PackedBackingStore implements BackingStore {
    private final SimDisk packs = SimDisk.withDeferredSyncs();
    private final int packBytesMax;
    private final int databaseBytes;

    /** How many writes the disk had at the opening, and after each batch since. A rotation takes several. */
    private final List<Integer> writes = new ArrayList<>();

    private OrderedStore opened;

    /** @param packBytesMax 0 for the shared store of a host */
    PackedBackingStore(int packBytesMax, int databaseBytes) {
        this.databaseBytes = databaseBytes;
        this.packBytesMax = packBytesMax;
    }

    @Override
    public Opened open(SlotStore slots) {
        // Batches of earlier processes can no longer be lost, and need not be remembered.
        packs.crash(packs.unsynced());
        writes.clear();
        writes.add(0);
        try {
            SimDatabases databases = new SimDatabases(packs.open());
            OrderedStore store = packBytesMax > 0
                    ? new RotatingStore(databases, databaseBytes, packBytesMax)
                    : RotatingStore.shared(databases, databaseBytes, () -> {
                        throw new StoreException("it has lost batches without any damage");
                    });
            opened = store;
            return new Opened(new PrefixedStore(store, new byte[0], batch -> write(store, batch)), new Verdict.Clean());
        } catch (StoreException e) {
            throw new BackingStoreException("the rotating store cannot be opened: " + e.getMessage(), e);
        }
    }

    private void write(OrderedStore store, WriteBatch batch) {
        store.write(batch, true);
        writes.add(packs.unsynced());
    }

    @Override
    public void reclaimSpace() {
        opened.reclaimSpace();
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
        if (lost > 0) {
            int first = writes.size() - lost;
            int before = writes.get(first - 1);
            packs.crash(before + (int) chance.below(writes.get(first) - before, 0));
        }
    }
}
