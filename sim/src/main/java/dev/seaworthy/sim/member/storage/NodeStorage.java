package dev.seaworthy.sim.member.storage;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.sim.disk.BackingStore;
import dev.seaworthy.sim.disk.InjectedErrorException;
import dev.seaworthy.sim.disk.SimBlobs;
import dev.seaworthy.sim.disk.SimDisk;
import dev.seaworthy.sim.disk.SimStore;
import dev.seaworthy.sim.disk.StoredLog;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.DiskQueue;
import dev.seaworthy.sim.world.Machine;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.Inspector;
import dev.seaworthy.storage.log.PackedStore;
import dev.seaworthy.storage.records.DurabilityMark;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.repair.EntryRun;
import dev.seaworthy.storage.repair.IntactCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A machine's disk, on which each of its processes opens the same log store and snapshot archive as in production. Not
 * thread safe.
 */
public final class NodeStorage {

    private static final byte[] FIRST_ENTRY = KeyLayout.entryKey(0);
    private static final byte[] AFTER_ENTRIES = KeyLayout.entryKey(Long.MAX_VALUE);

    private final StorageOwner node;
    private final World world;
    private final Machine machine;
    public final DiskFaultInjector errors;

    private SimDisk disk;
    private StoredLog durable;

    private DurableLogStore store;
    private NodeLog log;
    private SnapshotArchive archive;
    private NodeSnapshots snapshots;

    public NodeStorage(StorageOwner node, World world) {
        this.node = node;
        this.world = world;
        machine = world.machine(node.id());
        replaceDisk();
        errors = new DiskFaultInjector(node, world);
    }

    public DiskQueue work() {
        return machine.work();
    }

    public NodeLog log() {
        return log;
    }

    public SnapshotStore snapshotStore() {
        snapshots = new NodeSnapshots(node, world, archive);
        return snapshots;
    }

    /** Damages the snapshot of the running process. */
    public void damageSnapshot() {
        snapshots.damage.inject();
    }

    public long usableBytes() {
        return machine.volume().usableBytes();
    }

    /** Initializes an empty disk, durably. */
    public void format(Configuration initial) {
        try (var fresh = disk.open()) {
            DurableLogStore.init(fresh, disk.slots(), initial);
            disk.syncThrough(disk.written());
        }
        // Losing the first batches would be the same as losing the disk.
        disk.files().writeTable();
    }

    /** Replaces the disk with an empty one. */
    public void replaceDisk() {
        BackingStore backing = node.newBackingStore();
        boolean fits = world.scenario().disk().store() == null || backing != null && backing.holdsPacks();
        disk = SimDisk.withDeferredSyncs(fits ? backing : null);
        machine.replaceDisk(disk);
        durable = new StoredLog(disk, new byte[0], disk::durableValue);
    }

    /**
     * Opens the storage for a process that starts, which finds out by itself what became of its data.
     *
     * @throws StoreException if the data on the disk is unusable
     */
    public Restored open() {
        try {
            return machine.volume().open(this::open);
        } catch (DamagedStoreException refused) {
            if (!disk.files().hasDamagedBlock()) {
                throw refused;
            }
            // The refusal must have changed nothing, so a sound copy of the table is a complete repair.
            world.emit(() -> new MachineEvent.StartRefused(node.id(), refused.reason()));
            machine.endProcess();
            disk.files().restoreTable();
            return open();
        }
    }

    private Restored open(SimStore opened, BlobStore blobs) {
        DiskSpec spec = world.scenario().disk();
        MarkSync markSync = spec.markNanos() == null ? MarkSync.BEFORE_ACKNOWLEDGING : MarkSync.LATER;
        long loadedBytesMax =
                Objects.requireNonNullElse(world.scenario().replica().loadedBytesMax(), Long.MAX_VALUE);
        OrderedStore entries = spec.store() == null
                ? opened
                : new PackedStore(opened, 2 * spec.store().blockBytes());
        store = DurableLogStore.open(entries, disk.slots(), opened.verdict(), markSync, loadedBytesMax);
        Restored restored = store.restored();
        LogDevice device = new LogDevice(node, world, store, restored.lastIndex());

        log = spec.mergeBytesMax() == null ? new UnqueuedLog(node, device) : new QueuedLog(node, world, device, store);
        archive = new SnapshotArchive(blobs);
        verifyNewestSnapshot();
        archive.keepSnapshotOf(restored);
        return restored;
    }

    /** Opens the data as {@code recover} does. */
    public IntactCopy readOffline(Optional<Path> database) {
        Restored restored = open();
        Optional<SnapshotMeta> snapshot = Optional.ofNullable(restored.start()).map(LogStart::snapshot);
        return new IntactCopy(
                snapshot.map(it -> () -> archive.open(it)),
                Optional.empty(),
                new EntryRun(
                        snapshot.map(SnapshotMeta::last).orElse(EntryId.ZERO),
                        Inspector.summarize(restored).last(),
                        first -> store.read(first, first)),
                database.stream().toList(),
                Optional.empty(),
                Configuration.NONE,
                Optional.empty(),
                /* diverged= */ false);
    }

    /** Makes the first snapshot and batch of a formatted disk durable. */
    public void writeOffline(Function<SnapshotArchive, StorageBatch> content) {
        open();
        store.write(content.apply(archive));
        machine.volume().completeSyncs();
        onProcessEnded();
        machine.endProcess();
        disk.files().writeTable();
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

    /** The process exits. */
    public void close() {
        try {
            store.close();
        } catch (InjectedErrorException lastSync) {
            // The process exits anyway, and the next one must cope with the unsynced mark.
            world.faults().countFault(FaultKind.WRITE_ERROR);
        }
        archive.close();
    }

    public void onProcessEnded() {
        store = null;
        archive = null;
        errors.onProcessEnded();
    }

    public SimDisk disk() {
        return disk;
    }

    /** What would survive a power failure now. */
    public StoredLog durable() {
        return durable;
    }

    public SimBlobs blobs() {
        return machine.volume().blobs();
    }

    /** Why a process would refuse to start now; null if it would start. The disk cannot be used afterwards. */
    public String refusal() {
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
            onProcessEnded();
            machine.endProcess();
        }
    }

    /** Lets the process, if there is one, check for space. */
    public void checkFreeSpace() {
        if (store != null) {
            log.checkFreeSpace();
        }
    }

    /** What opening found out about the state of the data. */
    public Verdict verdict() {
        return store.verdict();
    }

    /** The index of the first entry of the log on the disk; greater than {@link #lastIndex} if the log is empty. */
    public long firstIndex() {
        return durable.base() + 1;
    }

    /** The index of the last entry on the disk; 0 if there is none. */
    public long lastIndex() {
        byte[] key = disk.lastKey(FIRST_ENTRY, AFTER_ENTRIES);
        return key == null ? 0 : KeyLayout.indexOf(key);
    }

    /** No entry after this index was reported durable to the newest process, or found by it. */
    public long acknowledgedIndex() {
        return log == null ? 0 : log.acknowledgedIndex();
    }

    /** The last index of the newest batch that has a durable mark. */
    public long markedIndex() {
        return Stream.of(Slot.MARK_A, Slot.MARK_B)
                .map(slot -> DurabilityMark.decodeOrNull(disk.durableValue(slot)))
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(DurabilityMark::sequence))
                .map(DurabilityMark::lastIndex)
                .orElse(0L);
    }

    /** Damages the log by erasing the entries from {@code index} (inclusive) on. */
    public void loseFrom(long index) {
        disk.erase(KeyLayout.entryKey(index), AFTER_ENTRIES);
    }
}
