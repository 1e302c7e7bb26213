package dev.seaworthy.storage.log;

import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.records.HardStateRecord;
import dev.seaworthy.storage.records.SlotRecord;

/**
 * The hard state in two copies. Saving overwrites and syncs one copy after the other, and nothing relies on the new
 * state before both are durable. So an interrupted save corrupts at most one copy, and any readable copy is at least as
 * new as every state that was acted on: losing one copy is harmless. Used by one thread at a time.
 */
public final class HardStateCopies {
    private static final Slot[] A_FIRST = {Slot.HARD_STATE_A, Slot.HARD_STATE_B};
    private static final Slot[] B_FIRST = {Slot.HARD_STATE_B, Slot.HARD_STATE_A};

    private final SlotStore slots;
    private HardStateRecord newest;
    /** An older or unreadable copy comes first, so that an interrupted save cannot take the newest state. */
    private Slot[] order;

    private HardStateCopies(SlotStore slots, HardStateRecord newest, Slot[] order) {
        this.slots = slots;
        this.newest = newest;
        this.order = order;
    }

    /** The copies of a store that is being initialized. */
    public static HardStateCopies none(SlotStore slots) {
        return new HardStateCopies(slots, new HardStateRecord(0, HardState.INITIAL), A_FIRST);
    }

    /** @throws AmnesiaException if neither copy can be read */
    public static HardStateCopies read(SlotStore slots) {
        byte[] a = SlotRecord.readOrNull(slots, Slot.HARD_STATE_A);
        byte[] b = SlotRecord.readOrNull(slots, Slot.HARD_STATE_B);
        HardStateRecord newest = newest(a, b);
        if (newest == null) {
            throw new AmnesiaException("neither copy of the hard state (term and vote) can be read");
        }
        return new HardStateCopies(slots, newest, newest.equals(newest(null, b)) ? A_FIRST : B_FIRST);
    }

    /**
     * The newer of two copies; null if neither can be read.
     *
     * @param a the content of one slot; null if it cannot be read
     * @param b the content of the other slot; null if it cannot be read
     */
    public static HardStateRecord newest(byte[] a, byte[] b) {
        HardStateRecord first = a == null ? null : HardStateRecord.decodeOrNull(a);
        HardStateRecord second = b == null ? null : HardStateRecord.decodeOrNull(b);
        if (first == null || second == null) {
            return first == null ? second : first;
        }
        return first.sequence() >= second.sequence() ? first : second;
    }

    public HardState state() {
        return newest.state();
    }

    /** Returns when both copies are durable. */
    public void save(HardState state) {
        newest = new HardStateRecord(newest.sequence() + 1, state);
        byte[] record = newest.encode();
        for (Slot slot : order) {
            slots.write(slot, record);
            slots.sync(slot);
        }
        order = A_FIRST;
    }
}
