package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;

/** One process's handle to the slots of a {@link SimDisk}; usable as long as the process's store is. */
record SimSlots(SimDisk disk, SimStore store) implements SlotStore {

    @Override
    public byte[] read(Slot slot) {
        store.refuseUnlessUsable();
        return disk.value(slot);
    }

    @Override
    public void write(Slot slot, byte[] content) {
        store.refuseUnlessUsable();
        if (content.length > SLOT_BYTES) {
            throw new IllegalArgumentException(content.length + " bytes in a slot of " + SLOT_BYTES);
        }
        disk.write(slot, content);
    }

    @Override
    public void sync(Slot slot) {
        store.refuseUnlessUsable();
        disk.sync(slot);
    }

    @Override
    public void close() {
        // The slots are closed with the store.
    }
}
