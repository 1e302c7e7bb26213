package dev.seaworthy.storage.log;

import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.records.BatchHeader;
import dev.seaworthy.storage.records.DurabilityMark;
import dev.seaworthy.storage.records.SlotRecord;

/**
 * The marks of the last two acknowledged batches, written to two slots alternately, so that an interrupted write never
 * destroys the newest complete mark. Used by one thread at a time.
 */
public final class DurabilityMarks {
    private static final Slot[] SLOTS = {Slot.MARK_A, Slot.MARK_B};

    private final SlotStore slots;
    private final MarkSync sync;
    private Slot unsynced;
    private DurabilityMark newest;
    /** A slot whose mark cannot be read; null if both marks can be read. */
    private Slot unreadable;

    private boolean exact;

    private DurabilityMarks(SlotStore slots, MarkSync sync) {
        this.slots = slots;
        this.sync = sync;
    }

    /** The marks of a store that is being initialized. */
    public static DurabilityMarks none(SlotStore slots) {
        return new DurabilityMarks(slots, MarkSync.BEFORE_ACKNOWLEDGING);
    }

    public static DurabilityMarks read(SlotStore slots, MarkSync sync) {
        DurabilityMarks marks = new DurabilityMarks(slots, sync);
        boolean inexact = false;
        for (Slot slot : SLOTS) {
            byte[] content = SlotRecord.readOrNull(slots, slot);
            DurabilityMark mark = content == null ? null : DurabilityMark.decodeOrNull(content);
            marks.unreadable = mark == null ? slot : marks.unreadable;
            inexact |= mark != null && !mark.exact();
            if (mark != null && (marks.newest == null || mark.sequence() > marks.newest.sequence())) {
                marks.newest = mark;
            }
        }
        marks.exact = marks.newest != null && !inexact;
        return marks;
    }

    /** The newest mark that can be read; null if there is none. */
    public DurabilityMark newest() {
        return newest;
    }

    /**
     * The newest batch that may have been acknowledged, judging by the marks. If one mark cannot be read, it may have
     * been that of the next batch. With exact marks this is ruled out if the next batch's mark belongs in the slot that
     * can be read: then {@link #begin} was interrupted while it wrote the second of its two equal marks.
     */
    long newestPossible() {
        if (newest == null) {
            return 0;
        }
        boolean followed = unreadable != null && (!exact || unreadable == slotOf(newest.sequence() + 1));
        return newest.sequence() + (followed ? 1 : 0);
    }

    private static Slot slotOf(long sequence) {
        return SLOTS[(int) (sequence & 1)];
    }

    /**
     * Whether the marks that were read had been synced before their batches were acknowledged, so that no batch newer
     * than them can have been acknowledged. How this process syncs its own marks makes no difference.
     */
    boolean wereExact() {
        return exact;
    }

    /** Durably writes the mark of this batch to both slots. */
    public void begin(BatchHeader header) {
        DurabilityMark mark = DurabilityMark.of(header, header.hash(), sync == MarkSync.BEFORE_ACKNOWLEDGING);
        // Write the next batch's slot first: in this order, newestPossible() recognizes an interrupted write.
        for (long sequence = mark.sequence() + 1; sequence >= mark.sequence(); sequence--) {
            slots.write(slotOf(sequence), mark.encode());
            slots.sync(slotOf(sequence));
        }
        newest = mark;
        unreadable = null;
    }

    /**
     * Records that a batch is durable.
     *
     * @param headerHash the header's {@linkplain BatchHeader#hash() hash}, which the caller has already computed
     */
    public void onAcknowledged(BatchHeader header, long headerHash) {
        DurabilityMark mark = DurabilityMark.of(header, headerHash, sync == MarkSync.BEFORE_ACKNOWLEDGING);
        Slot slot = slotOf(mark.sequence());
        slots.write(slot, mark.encode());
        newest = mark;
        if (sync == MarkSync.BEFORE_ACKNOWLEDGING) {
            slots.sync(slot);
        } else {
            unsynced = slot;
        }
    }

    /** Makes the newest mark durable, if it is not yet. */
    public void sync() {
        if (unsynced != null) {
            slots.sync(unsynced);
            unsynced = null;
        }
    }

    public boolean isUnsynced() {
        return unsynced != null;
    }
}
