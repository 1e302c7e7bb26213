package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.SegmentStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import java.util.ArrayList;
import java.util.List;

/** One disk as the real {@link SegmentStore} on simulated files. Not thread safe. */
final class SegmentPlatter implements Platter {
    /** Small, so that files are begun, recycled and deleted in every run. */
    private static final SegmentOptions OPTIONS = new SegmentOptions(8 << 10, 1, 0);

    private static final int MOMENT = -1;

    /** The calls of the files during which a power failure loses a batch; both inclusive. */
    private record Calls(int first, int last) {}

    private final SimSegments files = new SimSegments();
    private final List<Calls> batches = new ArrayList<>();
    private boolean made;

    @Override
    public Opened open(SlotStore slots) {
        try {
            SegmentStore store = made ? SegmentStore.open(files, slots, OPTIONS) : SegmentStore.create(files, OPTIONS);
            made = true;
            return new Opened(new Counted(store), store.verdict());
        } catch (StoreException e) {
            throw new PlatterException("the segments of its disk cannot be opened: " + e.getMessage(), e);
        }
    }

    @Override
    public void crash(int lost, Chance chance) {
        int during = files.calls();
        if (lost > 0) {
            Calls calls = batches.get(batches.size() - lost);
            during = calls.first() + (int) chance.below(calls.last() - calls.first() + 1L, MOMENT);
        }
        files.crash(during, chance);
        batches.clear();
    }

    /** Notes which calls belong to which batch. */
    private final class Counted implements OrderedStore {
        private final OrderedStore store;

        private Counted(OrderedStore store) {
            this.store = store;
        }

        @Override
        public void write(WriteBatch batch, boolean sync) {
            int first = files.calls();
            store.write(batch, sync);
            batches.add(new Calls(first, files.lastWrite()));
        }

        @Override
        public byte[] get(byte[] key) {
            return store.get(key);
        }

        @Override
        public void scan(byte[] from, byte[] to, Visitor visitor) {
            store.scan(from, to, visitor);
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
