package dev.seaworthy.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.MemorySlots;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.records.DurabilityMark;
import org.junit.jupiter.api.Test;

/** What can be concluded from two marks, one of which may be torn. Marks of even batches are in {@link Slot#MARK_A}. */
class DurabilityMarksTest {
    private final MemorySlots slots = new MemorySlots();

    @Test
    void newestMarkIsTheNewestPossibleIfBothAreReadable() {
        DurabilityMarks marks = read(new DurabilityMark(6, 0, 0, true), new DurabilityMark(7, 0, 0, true));
        assertEquals(7, marks.newest().sequence());
        assertEquals(7, marks.newestPossible());
    }

    @Test
    void exactMarkInItsOwnSlotWasFollowedByTheUnreadableOne() {
        assertEquals(8, read(null, new DurabilityMark(7, 0, 0, true)).newestPossible());
        assertEquals(7, read(new DurabilityMark(6, 0, 0, true), null).newestPossible());
    }

    /** Opening writes the mark of batch 7 to the slot of batch 8 first. Batch 8 itself would have overwritten it. */
    @Test
    void exactMarkInTheSlotOfTheNextOneWasNotFollowed() {
        assertEquals(7, read(new DurabilityMark(7, 0, 0, true), null).newestPossible());
        assertEquals(6, read(null, new DurabilityMark(6, 0, 0, true)).newestPossible());
    }

    /** The disk may still hold the mark of an opening after a later mark was written but not synced. */
    @Test
    void inexactMarkMayHaveBeenFollowedInEitherSlot() {
        assertEquals(8, read(new DurabilityMark(7, 0, 0, false), null).newestPossible());
        assertEquals(8, read(null, new DurabilityMark(7, 0, 0, false)).newestPossible());
    }

    @Test
    void marksAreExactIfEveryReadableOneIs() {
        assertTrue(read(new DurabilityMark(6, 0, 0, true), new DurabilityMark(7, 0, 0, true))
                .wereExact());
        assertTrue(read(null, new DurabilityMark(7, 0, 0, true)).wereExact());
        assertFalse(read(new DurabilityMark(6, 0, 0, false), new DurabilityMark(7, 0, 0, true))
                .wereExact());
        assertFalse(read(new DurabilityMark(6, 0, 0, true), new DurabilityMark(7, 0, 0, false))
                .wereExact());
        assertFalse(read(null, null).wereExact());
    }

    @Test
    void withoutMarksNothingIsKnownToHaveBeenAcknowledged() {
        DurabilityMarks marks = read(null, null);
        assertNull(marks.newest());
        assertEquals(0, marks.newestPossible());
    }

    private DurabilityMarks read(DurabilityMark inA, DurabilityMark inB) {
        put(Slot.MARK_A, inA);
        put(Slot.MARK_B, inB);
        return DurabilityMarks.read(slots, MarkSync.LATER);
    }

    private void put(Slot slot, DurabilityMark mark) {
        slots.clear(slot);
        if (mark != null) {
            slots.write(slot, mark.encode());
        }
    }
}
