package dev.seaworthy.sim.disk;

import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.storage.log.MultiplexedStore;

/** Supplies the disks of one run with backing stores. Used by one thread at a time. */
@FunctionalInterface
public interface BackingStoreFactory {
    /** No backing stores: disks keep their data only in memory. */
    BackingStoreFactory NONE = (node, disk) -> null;

    /** Every disk is also a segment store, on simulated files with faults that the seed draws. */
    static BackingStoreFactory segments(long seed) {
        KeyedRandom draws = new KeyedRandom(seed);
        return (node, disk) -> new SegmentBackingStore(
                new DrawSequence(draws, RandomStream.SEGMENTS, node, disk), /* isShared= */ false);
    }

    /**
     * Every disk is also a rotating store, with packs of 64 bytes to 8 KiB and databases of 1 to 16 KiB, depending on
     * the seed.
     */
    static BackingStoreFactory packed(long seed) {
        return (node, disk) -> new PackedBackingStore(64 << Math.floorMod(seed / 4, 8), 1024 << Math.floorMod(seed, 5));
    }

    /**
     * Segments and packs for a quarter of the seeds each, and none for the others, which run faster. The run is the
     * same either way.
     */
    static BackingStoreFactory ofSeed(long seed) {
        return switch (Math.floorMod(seed, 4)) {
            case 0 -> segments(seed);
            case 2 -> packed(seed);
            default -> NONE;
        };
    }

    /** The same for hosts, whose logs share the store. Chunks and steps are small, so that entries are copied often. */
    static BackingStoreFactory ofHosts(long seed) {
        KeyedRandom random = new KeyedRandom(seed);
        return (node, disk) -> {
            DrawSequence draws = new DrawSequence(random, RandomStream.SEGMENTS, node, disk);
            MultiplexedStore.Limits limits = new MultiplexedStore.Limits(
                    256 << draws.below(8), 64 << draws.below(6), 512L * draws.below(4), 1024);
            return switch (draws.below(8)) {
                case 0 -> new MultiplexedBackingStore(new SegmentBackingStore(draws, /* isShared= */ true), limits);
                case 1 -> new MultiplexedBackingStore(new PackedBackingStore(0, 1024 << draws.below(5)), limits);
                default -> null;
            };
        };
    }

    /**
     * An empty backing store for a new disk; null for none.
     *
     * @param node the node of the disk, from 1
     * @param disk the id of the disk
     * @throws BackingStoreException if none can be created
     */
    BackingStore create(int node, long disk);
}
