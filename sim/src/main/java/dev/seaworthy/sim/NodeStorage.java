package dev.seaworthy.sim;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.sim.disk.CrashRandom;
import dev.seaworthy.sim.disk.SimBlobs;
import dev.seaworthy.sim.disk.SimDisk;
import dev.seaworthy.sim.disk.SimStore;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.KeyLayout;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.thread.StorageLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A machine's disk, on which each of its processes opens the same log store and snapshot archive as in production. Not
 * thread safe.
 */
final class NodeStorage {
    private static final int CRASH_TORN = 0;
    private static final int CRASH_BACKING_STORE = 2;
    private static final int CRASH_BLOBS = 3;
    private static final int FULL = 9;

    private static final byte[] FIRST_ENTRY = KeyLayout.entryKey(0);
    private static final byte[] AFTER_ENTRIES = KeyLayout.entryKey(Long.MAX_VALUE);

    private final SimNode node;
    private final World world;
    private final DiskQueue work;
    private final DiskFaultInjector errors;

    private SimDisk disk;
    private DurableState durable;
    private SimBlobs blobs = new SimBlobs();
    private DurableLogStore store;
    private NodeLog log;
    private SnapshotArchive archive;
    private long usableBytes = Long.MAX_VALUE;

    NodeStorage(SimNode node, World world) {
        this.node = node;
        this.world = world;
        disk = emptyDisk();
        durable = new DurableState(disk);
        work = new DiskQueue(node.id(), world);
        errors = new DiskFaultInjector(node, world);
    }

    private SimDisk emptyDisk() {
        return SimDisk.withDeferredSyncs(
                world.backingStores().create(node.id(), node.member().diskId()));
    }

    DiskQueue work() {
        return work;
    }

    LogStore logStore() {
        return log;
    }

    SnapshotStore snapshotStore() {
        return new NodeSnapshots(node, world, archive);
    }

    DiskFaultInjector errors() {
        return errors;
    }

    long usableBytes() {
        return usableBytes;
    }

    int unsynced() {
        return disk.unsynced();
    }

    /** Initializes an empty disk, durably. */
    void format(Configuration initial) {
        try (var fresh = disk.open()) {
            DurableLogStore.init(fresh, disk.slots(), initial);
            disk.syncThrough(disk.written());
        }
    }

    /** Replaces the disk with an empty one. */
    void replaceDisk() {
        disk = emptyDisk();
        blobs = new SimBlobs();
        usableBytes = Long.MAX_VALUE;
        durable = new DurableState(disk);
    }

    /**
     * Opens the storage for a process that starts, which finds out by itself what became of its data.
     *
     * @throws StoreException if the data on the disk is unusable
     */
    Restored open() {
        // Opening needs little space, which a full disk keeps in reserve.
        disk.setFull(false);
        SimStore opened = disk.open();
        DiskSpec spec = world.scenario().disk();
        MarkSync markSync = spec.markNanos() == null ? MarkSync.BEFORE_ACKNOWLEDGING : MarkSync.LATER;
        long loadedBytesMax =
                Objects.requireNonNullElse(world.scenario().replica().loadedBytesMax(), Long.MAX_VALUE);
        store = DurableLogStore.open(opened, disk.slots(), opened.verdict(), markSync, loadedBytesMax);
        Restored restored = store.restored();
        LogDevice device = new LogDevice(node, world, store, restored.lastIndex());

        log = spec.mergeBytesMax() == null ? new UnqueuedLog(node, device) : new QueuedLog(node, world, device, store);
        archive = new SnapshotArchive(blobs.open());
        verifyNewestSnapshot();
        archive.keepSnapshotOf(restored);
        // Opening includes a sync, which takes no virtual time.
        disk.syncThrough(disk.written());
        blobs.syncThrough(blobs.operations());
        disk.setFull(usableBytes == 0);
        return restored;
    }

    /** Production does this while it opens the log. */
    private void verifyNewestSnapshot() {
        try {
            archive.setVerified(archive.verifyNewest());
        } catch (StoreException damaged) {
            // If the snapshot is needed, opening it reports the failure.
            archive.setVerified(null);
        }
    }

    /** What {@link #open} has just returned, with all payloads, for the oracles and the timeline. */
    Restored withAllPayloads(Restored restored) {
        long base = restored.base().index();
        List<LogEntry> entries =
                new ArrayList<>(store.read(base + 1, base + restored.unloaded().count()));
        entries.addAll(restored.entries());
        return new Restored(restored.configuration(), restored.hardState(), restored.start(), entries);
    }

    /**
     * The machine loses power: the first {@code keep} unsynced writes survive, and a random part of the unsynced
     * snapshot data.
     */
    void crash(int keep, int incarnation) {
        boolean torn = world.draws().below(2, RandomStream.CRASH, node.id(), incarnation, CRASH_TORN) == 0;
        disk.crash(keep, torn, chanceOf(incarnation, CRASH_BACKING_STORE));
        blobs.crash(chanceOf(incarnation, CRASH_BLOBS));
        end();
    }

    private CrashRandom chanceOf(int incarnation, int part) {
        return (bound, what) ->
                world.draws().below(bound, RandomStream.CRASH, node.id(), incarnation, what << 2 | part);
    }

    /** The process is killed; the machine keeps what the process wrote. */
    void kill() {
        store.close();
        archive.close();
        end();
    }

    private void end() {
        store = null;
        archive = null;
        errors.onProcessEnded();
        work.onProcessEnded();
    }

    SimDisk disk() {
        return disk;
    }

    /** What would survive a power failure now. */
    DurableState durable() {
        return durable;
    }

    SimBlobs blobs() {
        return blobs;
    }

    /** Why a process would refuse to start now; null if it would start. The disk cannot be used afterwards. */
    String refusal() {
        try {
            Restored restored = open();
            if (restored.start() != null) {
                archive.open(restored.start().snapshot()).close();
            }
            return null;
        } catch (StoreException e) {
            return e.getMessage();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            store = null;
            archive = null;
            work.onProcessEnded();
        }
    }

    /** Fills up the disk: completely, or until only the reserve for writes in progress is left. */
    void fillDisk(int cause) {
        boolean atAll = world.draws().below(2, RandomStream.DAMAGE, node.id(), cause, FULL) == 0;
        usableBytes = atAll ? 0 : StorageLimits.DEFAULT.fullBytes() - 1;
        disk.setFull(atAll);
        blobs.setFull(atAll && world.scenario().disk().limitsSnapshots());
        world.emit(() -> new DiskEvent.SpaceLeft(node.id(), usableBytes));
        checkFreeSpace();
    }

    /** Frees the space that {@link #fillDisk} took. */
    void freeDisk() {
        if (usableBytes < Long.MAX_VALUE) {
            usableBytes = Long.MAX_VALUE;
            disk.setFull(false);
            blobs.setFull(false);
            checkFreeSpace();
        }
    }

    /** Lets the process, if there is one, check for space. */
    void checkFreeSpace() {
        if (store != null) {
            log.checkFreeSpace();
        }
    }

    /** What opening found out about the state of the data. */
    Verdict verdict() {
        return store.verdict();
    }

    /** The index of the first entry of the log on the disk; greater than {@link #lastIndex} if the log is empty. */
    long firstIndex() {
        return durable.base() + 1;
    }

    /** The index of the last entry on the disk; 0 if there is none. */
    long lastIndex() {
        byte[] key = disk.lastKey(FIRST_ENTRY, AFTER_ENTRIES);
        return key == null ? 0 : KeyLayout.indexOf(key);
    }

    /** No entry after this index was reported durable to the newest process, or found by it. */
    long acknowledgedIndex() {
        return log == null ? 0 : log.acknowledgedIndex();
    }

    /** Damages the log by erasing the entries from {@code index} (inclusive) on. */
    void loseFrom(long index) {
        disk.erase(KeyLayout.entryKey(index), AFTER_ENTRIES);
    }
}
