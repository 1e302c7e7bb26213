package dev.seaworthy.sim.disk;

import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.segment.SegmentFiles;
import dev.seaworthy.storage.segment.SegmentStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One disk as the real {@link SegmentStore} on simulated files. Beside the faults of the {@link SimDisk}, it injects
 * some that must leave the content as it is: power failures during or right after an opening, and during a batch that
 * was never acknowledged. Not thread safe.
 */
final class SegmentBackingStore implements BackingStore {
    private static final int MOMENT = -1;
    private static final int CRASH_IN_OPENING_PERCENT = 40;
    private static final int EXTRA_BATCH_PERCENT = 75;
    private static final int EXTRA_BATCH_PAGES_MAX = 4;
    private static final int DAMAGE_CHECK_PPM = 4_000;

    /** Opening the log writes up to so many batches, before which a batch may lack its mark. */
    private static final int OPENING_BATCHES = 2;

    /** So little space that the store keeps no spare files. */
    private static final long SCARCE_BYTES = 1 << 24;

    /** The calls of the files during which a power failure loses a batch; both inclusive. */
    private record Calls(int first, int last) {}

    private final DrawSequence draws;
    private final boolean isShared;
    private final SimSegments files = new SimSegments();

    /** Since the store was last opened. */
    private final List<Calls> batches = new ArrayList<>();

    private SegmentOptions options;

    /** Null while no store is open, and after a failure of the open one. */
    private Counted usable;

    /** @param isShared whether it holds the logs of a host */
    SegmentBackingStore(DrawSequence draws, boolean isShared) {
        this.isShared = isShared;
        this.draws = draws;
    }

    @Override
    public Opened open(SlotStore slots) {
        boolean isNew = options == null;
        // Small, so that files are begun, recycled and deleted in every run.
        options = new SegmentOptions(SegmentFiles.PAGE_BYTES << draws.below(3), draws.below(3), 0);
        files.setUsableBytes(draws.percent(20) ? SCARCE_BYTES : Long.MAX_VALUE);
        batches.clear();
        try {
            SegmentStore store = isNew ? SegmentStore.create(files, options, isShared) : reopen(slots);
            usable = new Counted(store, slots);
            return new Opened(usable, store.verdict());
        } catch (StoreException e) {
            throw new BackingStoreException("the segments of its disk cannot be opened: " + e.getMessage(), e);
        }
    }

    private SegmentStore reopen(SlotStore slots) {
        while (draws.percent(CRASH_IN_OPENING_PERCENT)) {
            if (draws.percent(30)) {
                files.forgetLastSync();
            }
            boolean needsOpening = files.endsWithFailedSync();
            int first = files.calls();
            SegmentStore store = openExisting(slots);
            // Until the opening is done, a batch whose sync has failed may be lost, but the simulated disk has kept it.
            int earliest = needsOpening ? files.calls() : first;
            if (draws.percent(50)) {
                store.write(new WriteBatch(), true);
            }
            files.crash((int) draws.between(earliest, files.calls()), this::draw);
        }
        return openExisting(slots);
    }

    private SegmentStore openExisting(SlotStore slots) {
        return SegmentStore.open(files, options, isShared, scan -> scan.verify(slots));
    }

    private long draw(long bound, long what) {
        return draws.between(0, bound - 1);
    }

    @Override
    public void writeFailing(OrderedStore store, WriteBatch batch, Failure failure) {
        long usableBytes = files.usableBytes();
        if (failure == Failure.NO_SPACE) {
            files.setUsableBytes(0);
        } else {
            files.fail(failure, this::draw);
        }
        int first = files.calls();
        try {
            usable.store.write(batch, true);
            throw new BackingStoreException(
                    "the segment store acknowledges a batch despite the fault " + failure, null);
        } catch (DiskFullException expected) {
            files.setUsableBytes(usableBytes);
        } catch (InjectedErrorException expected) {
            if (failure == Failure.SYNC) {
                batches.add(new Calls(first, files.lastWrite()));
            }
            requireRejection(usable.store);
            usable = null;
        }
    }

    /** A retry could succeed although the operating system has dropped the earlier pages. */
    private static void requireRejection(SegmentStore failed) {
        try {
            failed.write(new WriteBatch(), true);
        } catch (StoreException expected) {
            return;
        }
        throw new BackingStoreException("the segment store accepts a batch after a failed one", null);
    }

    @Override
    public void crash(int lost, CrashRandom chance) {
        int interrupted = lost;
        if (lost == 0 && usable != null && draws.percent(EXTRA_BATCH_PERCENT)) {
            usable.append(extraBatch());
            interrupted = 1;
        }
        int during = files.calls();
        if (interrupted > 0) {
            Calls calls = batches.get(batches.size() - interrupted);
            during = calls.first() + (int) chance.below(calls.last() - calls.first() + 1L, MOMENT);
        }
        files.crash(during, chance);
        batches.clear();
        usable = null;
    }

    /** Few power failures interrupt a batch of the workload, and few of those batches have several sectors. */
    private WriteBatch extraBatch() {
        byte[] value = new byte[(int) draws.logUniform(64, EXTRA_BATCH_PAGES_MAX * SegmentFiles.PAGE_BYTES)];
        Arrays.fill(value, (byte) draws.below(2));
        return new WriteBatch().put(KeyLayout.entryKey(Integer.MAX_VALUE), value);
    }

    /** Notes which calls belong to which batch. */
    private final class Counted implements OrderedStore {
        private final SegmentStore store;
        private final SlotStore slots;

        private Counted(SegmentStore store, SlotStore slots) {
            this.store = store;
            this.slots = slots;
        }

        @Override
        public void write(WriteBatch batch, boolean sync) {
            if (!isShared && batches.size() >= OPENING_BATCHES && draws.chance(DAMAGE_CHECK_PPM)) {
                SegmentDamageCheck.run(files, slots, options, draws);
            }
            append(batch);
        }

        private void append(WriteBatch batch) {
            int first = files.calls();
            store.write(batch, true);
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
            usable = null;
            store.close();
        }
    }
}
