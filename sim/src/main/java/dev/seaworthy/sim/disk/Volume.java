package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.Slot;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The keys, slots and snapshots on one disk, which share its space. Not thread safe. */
public final class Volume {
    private final SimDisk keys;
    private final SimBlobs blobs = new SimBlobs();
    private final boolean limitsSnapshots;
    private long usableBytes = Long.MAX_VALUE;
    private boolean wasExhausted;

    // Those of the newest process; null before the first.
    private SimStore store;
    private BlobStore blobStore;

    /** @param limitsSnapshots whether a full disk also affects snapshots */
    public Volume(SimDisk keys, boolean limitsSnapshots) {
        this.keys = keys;
        this.limitsSnapshots = limitsSnapshots;
    }

    public SimDisk keys() {
        return keys;
    }

    public SimBlobs blobs() {
        return blobs;
    }

    /** Lets a process open its storage. That takes no virtual time, and only the space that a full disk reserves. */
    public <T> T open(BiFunction<SimStore, BlobStore, T> opening) {
        keys.setFull(false);
        blobStore = blobs.open();
        store = keys.open();
        try {
            return opening.apply(store, blobStore);
        } finally {
            completeSyncs();
            setUsableBytes(usableBytes);
        }
    }

    /** Returns what puts the present content back. Both need the power to be off. */
    public Runnable backUp() {
        Map<byte[], byte[]> pairs = new TreeMap<>(keys.pairs());
        Map<Slot, byte[]> slots = new EnumMap<>(Slot.class);
        Stream.of(Slot.values()).forEach(slot -> slots.put(slot, keys.value(slot)));
        Runnable restoreBlobs = blobs.backUp();
        return () -> {
            keys.detachBackingStore();
            slots.forEach(keys::overwrite);
            keys.pairs().clear();
            keys.pairs().putAll(pairs);
            restoreBlobs.run();
        };
    }

    /** Completes all syncs that have been requested. */
    public void completeSyncs() {
        if (keys.unsynced() > 0) {
            keys.syncThrough(keys.written());
        }
        blobs.syncThrough(blobs.operations());
    }

    /** {@link Long#MAX_VALUE} unless a fault has filled the disk. */
    public long usableBytes() {
        return usableBytes;
    }

    /** With 0, writes fail. */
    public void setUsableBytes(long bytes) {
        usableBytes = bytes;
        wasExhausted |= bytes == 0;
        keys.setFull(bytes == 0);
        blobs.setFull(bytes == 0 && limitsSnapshots);
    }

    /** Whether a fault has ever taken even the reserve. */
    public boolean wasExhausted() {
        return wasExhausted;
    }

    /** Makes a write of keys, and one of a snapshot, fail after so many that succeed; negative for never. */
    public void failAfter(int writes) {
        keys.failAfter(writes);
        blobs.failAfter(writes);
    }

    /** Sets whether the next read of keys, and that of a snapshot, fail. */
    public void failNextRead(boolean fails) {
        keys.failNextRead(fails);
        blobs.failNextRead(fails);
    }

    /** Cancels the errors that have not struck. */
    public void disarm() {
        failAfter(-1);
        failNextRead(false);
    }

    /** Closes what a process has left open. */
    public void close() {
        disarm();
        if (store != null) {
            store.close();
        }
        if (blobStore != null) {
            blobStore.close();
        }
    }
}
