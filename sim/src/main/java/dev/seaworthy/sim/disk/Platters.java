package dev.seaworthy.sim.disk;

/** Supplies the disks of one run with platters. Used by one thread at a time. */
@FunctionalInterface
public interface Platters {
    /** No platters: disks keep their data only in memory. */
    Platters NONE = (node, disk) -> null;

    /** Every disk is also a segment store, on simulated files. */
    Platters SEGMENTS = (node, disk) -> new SegmentPlatter();

    /** Segments for every eighth seed, and none for the others, which run faster. The run is the same either way. */
    static Platters ofSeed(long seed) {
        return seed % 8 == 0 ? SEGMENTS : NONE;
    }

    /**
     * An empty platter for a new disk; null for none.
     *
     * @param node the node of the disk, from 1
     * @param disk the id of the disk
     * @throws PlatterException if none can be created
     */
    Platter platter(int node, long disk);
}
