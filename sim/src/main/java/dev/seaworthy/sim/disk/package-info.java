/**
 * The simulated disk: an ordered store, segment files, slots and blobs that may lose unsynced writes in a crash.
 *
 * <p>A {@link dev.seaworthy.sim.disk.SimDisk} outlives processes; each process opens a
 * {@link dev.seaworthy.sim.disk.SimStore} on it, which gives exactly the guarantees of
 * {@link dev.seaworthy.storage.OrderedStore} and no more. {@link dev.seaworthy.sim.disk.DiskLatencyModel} decides how
 * long syncs take.
 *
 * <p>A disk may be backed by a {@link dev.seaworthy.sim.disk.BackingStore}, a real store outside the simulated world
 * that must end up with the same content whatever happens.
 *
 * <p>What survives a crash is a prefix of the batches written, each of them whole, unless a fault does worse: lost
 * batches and entries, flipped bits, reads, writes and syncs that fail, and a disk that is full.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.disk;

import org.jetbrains.annotations.ApiStatus;
