package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.WriteBatch;
import java.util.Arrays;
import java.util.List;

/** An unsynced write, and what it replaced. */
final class UnsyncedWrite {
    final long number;
    /** For a batch, what each change replaced, in the order of the changes; null for a slot. */
    final List<WriteBatch.Change> replaced;
    /** The slot; null for a batch. */
    final Slot slot;

    final byte[] before;
    /**
     * Whether a sync that covers the write was ever requested, and whether the process that requested it still waits.
     */
    boolean asked;

    boolean awaited;
    /** Whether a sync of the write failed, so that no later one covers it. */
    boolean doomed;

    UnsyncedWrite(long number, List<WriteBatch.Change> replaced, Slot slot, byte[] before) {
        this.number = number;
        this.replaced = replaced;
        this.slot = slot;
        this.before = before;
    }

    /** The first change of a key in it; -1 if there is none. */
    int find(byte[] key) {
        for (int i = 0; slot == null && i < replaced.size(); i++) {
            if (Arrays.equals(replaced.get(i).key(), key)) {
                return i;
            }
        }
        return -1;
    }
}
