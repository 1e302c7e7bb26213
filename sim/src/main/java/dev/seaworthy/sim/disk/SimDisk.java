package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.TreeMap;

/**
 * One machine's disk: an ordered store, and slots next to it. Writes are readable at once, and durable once a sync has
 * covered them; a crash undoes any number of unsynced writes, newest first.
 *
 * <p>Writes of batches and of slots are numbered together, from 1. On a disk with {@linkplain #withDeferredSyncs
 * deferred syncs} a write makes nothing durable, even if it requests a sync: the simulated world does, by calling
 * {@link #syncThrough}. Syncs thus take virtual time, while the code above believes it has waited.
 *
 * <p>Not thread safe.
 */
public final class SimDisk {
    private static final CrashRandom NO_CHANCE = (bound, what) -> 0;

    private final boolean defersSyncs;
    /** The real store that goes through the same events; null for none. */
    private BackingStore backingStore;

    private final TreeMap<byte[], byte[]> pairs = new TreeMap<>(new KeyOrder());
    private final EnumMap<Slot, byte[]> slots = new EnumMap<>(Slot.class);
    /** The unsynced writes, oldest first. */
    private final List<UnsyncedWrite> undoLog = new ArrayList<>();

    /** Changes caused by damage that the backing store has not received yet. */
    private WriteBatch deferredChanges = new WriteBatch();

    private final LevelDbModel files = new LevelDbModel(this);
    private long written;
    private long writtenAtOpening;

    private SimStore open;
    private boolean full;
    private boolean failsRead;
    private int failedReads;
    private int failsAfter = -1;
    private boolean interrupts;
    private long version;
    private boolean flipped;
    private long requestedSyncs;

    /** The newest write of a mark; null if there is none. */
    private UnsyncedWrite lastMark;

    private SimDisk(boolean defersSyncs, BackingStore backingStore) {
        this.defersSyncs = defersSyncs;
        this.backingStore = backingStore;
        for (Slot slot : Slot.values()) {
            slots.put(slot, new byte[SlotStore.SLOT_BYTES]);
        }
    }

    /** An empty disk on which a write with sync is durable when it returns. */
    public static SimDisk withImmediateSyncs() {
        return withImmediateSyncs(null);
    }

    /** The same with an empty backing store; null for none. */
    public static SimDisk withImmediateSyncs(BackingStore backingStore) {
        return new SimDisk(false, backingStore);
    }

    /** An empty disk on which nothing is durable before {@link #syncThrough} is called. */
    public static SimDisk withDeferredSyncs() {
        return withDeferredSyncs(null);
    }

    /**
     * An empty disk with deferred syncs and, behind it, a real store that serves the reads.
     *
     * @param backingStore an empty backing store; null for none
     */
    public static SimDisk withDeferredSyncs(BackingStore backingStore) {
        return new SimDisk(true, backingStore);
    }

    /**
     * Opens the store for a process: empty the first time, then with everything that survived.
     *
     * @throws StoreException if another process has it open
     * @throws BackingStoreException if the real store cannot be opened, or holds something else
     */
    public SimStore open() {
        if (open != null) {
            throw new StoreException("the disk is in use by another process: crash it or close its store first");
        }
        open = new SimStore(this);
        writtenAtOpening = written;
        if (backingStore != null) {
            open.standOn(backingStore, deferredChanges);
            deferredChanges = new WriteBatch();
        }
        open.judgeFiles();
        return open;
    }

    /** The slots, for the process that has the store open; they are usable as long as that store is. */
    public SlotStore slots() {
        if (open == null) {
            throw new StoreException("open the store of the disk first");
        }
        return new SimSlots(this, open);
    }

    /** The number of writes so far, which is the number of the last one. */
    public long written() {
        return written;
    }

    /** A number that changes whenever the content of the disk, or its durable part, may have changed. */
    public long version() {
        return version;
    }

    /** The number of unsynced writes. */
    public int unsynced() {
        return undoLog.size();
    }

    /** How often a sync was requested. */
    public long requestedSyncs() {
        return requestedSyncs;
    }

    boolean hasUnsyncedMark() {
        return undoLog.contains(lastMark);
    }

    /**
     * Completes the syncs requested for writes up to {@code write} (inclusive). Writes that are already durable or lost
     * are not affected, nor are those for which no sync was requested.
     */
    public void syncThrough(long write) {
        if (write > written) {
            throw new IllegalArgumentException("cannot sync write " + write + ": " + written + " were written");
        }
        version++;
        undoLog.removeIf(undurable -> undurable.awaited && undurable.number <= write);
    }

    /**
     * The machine loses power, and the first lost write leaves no trace.
     *
     * @see #crash(int, boolean, Chance)
     */
    public void crash(int keep) {
        crash(keep, false, NO_CHANCE);
    }

    /**
     * The machine loses power: the first {@code keep} unsynced writes survive and are durable from now on; the others
     * are lost. Writes of slots for which no sync was requested are lost, too, whatever came after them. After that,
     * the process's stores refuse every call; the restarted process opens new ones.
     *
     * @param keep from 0 to {@link #unsynced()}
     * @param torn whether the first lost write, if it is that of a slot and was being synced, leaves the slot
     *     unreadable. Marks that are synced later rely on a disk that writes whole sectors
     * @param chance draws what the first lost batch leaves in the backing store
     */
    public void crash(int keep, boolean torn, CrashRandom chance) {
        if (keep < 0 || keep > undoLog.size()) {
            throw new IllegalArgumentException("cannot keep " + keep + " of " + undoLog.size() + " unsynced writes");
        }
        version++;
        UnsyncedWrite first = keep < undoLog.size() ? undoLog.get(keep) : null;
        int lostBatches = 0;
        for (int i = undoLog.size() - 1; i >= 0; i--) {
            UnsyncedWrite write = undoLog.get(i);
            if (i >= keep || write.slot != null && !write.asked) {
                undo(write);
                files.onLost(write);
                lostBatches += write.slot == null ? 1 : 0;
                if (write.slot == null && write.number <= writtenAtOpening) {
                    // Its sync had failed, and the real store has made it durable when it was opened again.
                    detachBackingStore();
                }
            }
        }
        if (torn && first != null && first.slot != null && first.asked) {
            byte[] spoilt = new byte[SlotStore.SLOT_BYTES];
            Arrays.fill(spoilt, (byte) 0x55);
            slots.put(first.slot, spoilt);
        }
        undoLog.clear();
        if (open != null) {
            open.refuseBecause("its process has crashed");
            open = null;
        }
        if (backingStore != null) {
            backingStore.crash(lostBatches, chance);
        }
    }

    private void undo(UnsyncedWrite write) {
        if (write.slot != null) {
            slots.put(write.slot, write.before);
            return;
        }
        for (int i = write.replaced.size() - 1; i >= 0; i--) {
            set(write.replaced.get(i));
        }
    }

    void revert(UnsyncedWrite batch) {
        version++;
        undo(batch);
        batch.replaced.forEach(it -> deferredChanges.changes().add(new WriteBatch.Change(it.key(), value(it.key()))));
    }

    public LevelDbModel files() {
        return files;
    }

    /**
     * Damages the disk by erasing every pair from one key (inclusive) to another (exclusive). Allowed only while no
     * process uses the disk and nothing on it is unsynced.
     */
    public void erase(byte[] from, byte[] to) {
        beginDamage();
        pairs.subMap(from, to).keySet().forEach(deferredChanges::delete);
        pairs.subMap(from, to).clear();
    }

    /**
     * Damages the disk by flipping one bit of a value.
     *
     * @param what the bit, counted from the first bit of the first byte
     */
    public void flip(byte[] key, long what) {
        beginDamage();
        flipped = true;
        byte[] value = pairs.get(key).clone();
        StoredBytes.flipBit(value, what);
        set(new WriteBatch.Change(key, value));
        deferredChanges.changes().add(new WriteBatch.Change(key, value));
    }

    /** Goes on without the real store, which cannot go back in time. The power must be off. */
    void detachBackingStore() {
        backingStore = null;
    }

    /** Damages the disk by replacing the content of a slot. */
    public void overwrite(Slot slot, byte[] content) {
        beginDamage();
        flipped = true;
        slots.put(slot, content);
    }

    /** Damages the disk by flipping one bit of a slot. */
    public void flip(Slot slot, long what) {
        byte[] value = slots.get(slot).clone();
        StoredBytes.flipBit(value, what);
        overwrite(slot, value);
    }

    /** Whether a fault has ever flipped a bit. */
    public boolean hasFlippedBits() {
        return flipped;
    }

    /**
     * The unsynced batches that are followed by another batch and do not change the given key, as positions among the
     * unsynced writes.
     */
    public List<Integer> inTheMidst(byte[] untouched) {
        List<Integer> places = new ArrayList<>();
        int last = undoLog.size() - 1;
        while (last >= 0 && undoLog.get(last).slot != null) {
            last--;
        }
        for (int i = 0; i < last; i++) {
            UnsyncedWrite write = undoLog.get(i);
            if (write.slot == null && write.find(untouched) < 0) {
                places.add(i);
            }
        }
        return places;
    }

    /**
     * Damages the disk by losing one unsynced batch, but none of those after it.
     *
     * @return the keys whose values are different for it: none if later batches have written all of them again
     */
    public List<byte[]> loseUnsynced(int place) {
        version++;
        List<byte[]> changed = new ArrayList<>();
        files.writeTable();
        UnsyncedWrite lost = undoLog.remove(place);
        for (int i = lost.replaced.size() - 1; i >= 0; i--) {
            WriteBatch.Change before = lost.replaced.get(i);
            int later = place;
            while (later < undoLog.size() && undoLog.get(later).find(before.key()) < 0) {
                later++;
            }
            if (later == undoLog.size()) {
                if (!Arrays.equals(set(before), before.value())) {
                    changed.add(before.key());
                }
                deferredChanges.changes().add(before);
            } else {
                List<WriteBatch.Change> replaced = undoLog.get(later).replaced;
                replaced.set(undoLog.get(later).find(before.key()), before);
            }
        }
        return changed;
    }

    /** Moves everything to a table, so that no later cut of the log file undoes the damage. */
    private void beginDamage() {
        if (open != null || !undoLog.isEmpty()) {
            throw new IllegalStateException("crash the process first: damage does not wait for its writes");
        }
        version++;
        files.writeTable();
    }

    /** Sets whether the disk is full: a full disk refuses batches, but still accepts writes of slots. */
    public void setFull(boolean full) {
        this.full = full;
    }

    /** Sets whether the next read of pairs fails. */
    public void failNextRead(boolean fails) {
        failsRead = fails;
    }

    /** Makes one write or sync fail after the given number of successful ones; negative for never. */
    public void failAfter(int writes) {
        failsAfter = writes;
        interrupts = false;
    }

    /** The same as the last step before a power failure, which may then tear the write whose sync has failed. */
    public void interruptAfter(int writes) {
        failsAfter = writes;
        interrupts = true;
    }

    /** How many reads have failed because of {@link #failNextRead}. */
    public int failedReads() {
        return failedReads;
    }

    void refuseToRead() {
        if (failsRead) {
            failsRead = false;
            failedReads++;
            throw new InjectedErrorException("the disk cannot read what it holds: input/output error");
        }
    }

    private boolean fails() {
        return failsAfter >= 0 && --failsAfter < 0;
    }

    /** All keys from one (inclusive) to another (exclusive), ascending. */
    public List<byte[]> keys(byte[] from, byte[] to) {
        return pairs.subMap(from, to).keySet().stream().map(byte[]::clone).toList();
    }

    /** The largest key from one (inclusive) to another (exclusive); null if there is none. */
    public byte[] lastKey(byte[] from, byte[] to) {
        return pairs.subMap(from, to).isEmpty()
                ? null
                : pairs.subMap(from, to).lastKey().clone();
    }

    /** Oldest first. */
    List<UnsyncedWrite> unsyncedWrites() {
        return undoLog;
    }

    /**
     * The value that a key would have after a crash that keeps nothing unsynced; null if there would be none. The
     * caller must not modify the array, which stays the same one as long as the value does not change.
     */
    public byte[] durableValue(byte[] key) {
        for (UnsyncedWrite write : undoLog) {
            int position = write.find(key);
            if (position >= 0) {
                return write.replaced.get(position).value();
            }
        }
        return pairs.get(key);
    }

    /**
     * What a slot would hold after a crash that keeps nothing unsynced. The caller must not modify the array, which
     * stays the same one as long as the content does not change.
     */
    public byte[] durableValue(Slot slot) {
        for (UnsyncedWrite write : undoLog) {
            if (write.slot == slot) {
                return write.before;
            }
        }
        return slots.get(slot);
    }

    void write(WriteBatch batch) {
        if (full) {
            throw new DiskFullException(Path.of("."), 0, 1);
        }
        if (fails()) {
            throw new InjectedErrorException("the disk cannot write: input/output error");
        }
        version++;
        List<WriteBatch.Change> changes = batch.changes();
        List<WriteBatch.Change> replaced = new ArrayList<>(changes.size());
        for (int i = 0; i < changes.size(); i++) {
            byte[] key = changes.get(i).key().clone();
            replaced.add(new WriteBatch.Change(
                    key,
                    set(new WriteBatch.Change(
                            key, StoredBytes.copy(changes.get(i).value())))));
        }
        undoLog.add(new UnsyncedWrite(++written, replaced, null, null));
        files.onWritten(undoLog.get(undoLog.size() - 1), batch);
    }

    void write(Slot slot, byte[] content) {
        if (fails()) {
            throw new InjectedErrorException("the disk cannot write: input/output error");
        }
        version++;
        byte[] before = slots.get(slot);
        byte[] after = before.clone();
        System.arraycopy(content, 0, after, 0, content.length);
        slots.put(slot, after);
        UnsyncedWrite write = new UnsyncedWrite(++written, null, slot, before);
        undoLog.add(write);
        lastMark = slot == Slot.MARK_A || slot == Slot.MARK_B ? write : lastMark;
    }

    /**
     * Requests a sync.
     *
     * @param slot the slot to sync; null for the batches
     */
    void sync(Slot slot) {
        requestedSyncs++;
        if (fails()) {
            // After a failed sync, the operating system may discard the data, so that a later sync has nothing left to
            // write.
            undoLog.forEach(write -> write.doomed |= write.slot == slot);
            undoLog.forEach(write -> write.asked |= interrupts && write.slot == slot);
            throw new InjectedErrorException("the disk cannot sync: input/output error");
        }
        for (UnsyncedWrite write : undoLog) {
            if (write.slot == slot && !write.doomed) {
                write.asked = true;
                write.awaited = true;
            }
        }
        if (!defersSyncs) {
            syncThrough(written);
        }
    }

    byte[] value(Slot slot) {
        return slots.get(slot).clone();
    }

    byte[] value(byte[] key) {
        return StoredBytes.copy(pairs.get(key));
    }

    TreeMap<byte[], byte[]> pairs() {
        return pairs;
    }

    /** The process has closed the store; its incomplete syncs are no longer awaited. */
    void closed() {
        // The next process to open the store writes again what a failed sync had left only in memory.
        undoLog.forEach(write -> {
            write.awaited = false;
            write.doomed = false;
        });
        open = null;
    }

    /** Applies a change. Returns the value it replaced; null if there was none. */
    private byte[] set(WriteBatch.Change change) {
        return change.value() == null ? pairs.remove(change.key()) : pairs.put(change.key(), change.value());
    }
}
