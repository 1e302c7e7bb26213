package dev.seaworthy.sim.disk;

import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.segment.SegmentStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;

/**
 * Damages a copy of a disk with segments, on which every batch is acknowledged, and opens its log. The log must be
 * unchanged, or be recovering, or refuse to open. A log that opens must also do so after a power failure during its
 * repair, and the opening after a repair must find no damage.
 */
final class SegmentDamageCheck {
    private final SimSegments files;
    private final SlotCopy slots;
    private final SegmentOptions options;

    private record Opening(Restored restored, Verdict verdict) {}

    private SegmentDamageCheck(SimSegments files, SlotStore slots, SegmentOptions options) {
        this.files = files.copy();
        this.slots = new SlotCopy(slots);
        this.options = options;
    }

    /** @throws BackingStoreException if the damage changes the log unnoticed */
    static void run(SimSegments files, SlotStore slots, SegmentOptions options, DrawSequence draws) {
        Restored intact = new SegmentDamageCheck(files, slots, options).open().restored();
        if (intact.hardState().recovering()) {
            return;
        }
        SegmentDamageCheck damaged = new SegmentDamageCheck(files, slots, options);
        String damage = damaged.files.damage(draws);
        try {
            new SegmentDamageCheck(damaged.files, slots, options).open();
        } catch (AmnesiaException refused) {
            return;
        }
        if (draws.percent(50)) {
            damaged.crashInRepair(draws);
        }
        Restored found = damaged.open().restored();
        if (!found.hardState().recovering() && !contentOf(found).equals(contentOf(intact))) {
            throw new BackingStoreException(damage + ", and the log has changed unnoticed", null);
        }
        Verdict again = damaged.open().verdict();
        if (!(again instanceof Verdict.Clean)) {
            throw new BackingStoreException(damage + ", and after its repair the log is " + again, null);
        }
    }

    private static List<Object> contentOf(Restored log) {
        List<Object> content = new ArrayList<>(Arrays.asList(log.configuration(), log.hardState(), log.start()));
        for (LogEntry entry : log.entries()) {
            content.add(List.of(entry.index(), entry.term(), entry.timeNanos(), ByteBuffer.wrap(entry.payload())));
        }
        return content;
    }

    /** The store records a loss in the slots before it changes a file, so the slots are not rolled back. */
    private void crashInRepair(DrawSequence draws) {
        SegmentStore.open(files, slots, options).close();
        files.crash((int) draws.between(0, files.calls()), (bound, what) -> draws.between(0, bound - 1));
    }

    private Opening open() {
        SegmentStore store = SegmentStore.open(files, slots, options);
        try (DurableLogStore log = DurableLogStore.open(store, slots, store.verdict(), MarkSync.BEFORE_ACKNOWLEDGING)) {
            return new Opening(log.restored(), log.verdict());
        }
    }

    private static final class SlotCopy implements SlotStore {
        private final EnumMap<Slot, byte[]> contents = new EnumMap<>(Slot.class);

        SlotCopy(SlotStore original) {
            for (Slot slot : Slot.values()) {
                contents.put(slot, original.read(slot));
            }
        }

        @Override
        public byte[] read(Slot slot) {
            return contents.get(slot).clone();
        }

        @Override
        public void write(Slot slot, byte[] content) {
            System.arraycopy(content, 0, contents.get(slot), 0, content.length);
        }

        @Override
        public void sync(Slot slot) {}

        @Override
        public void close() {}
    }
}
