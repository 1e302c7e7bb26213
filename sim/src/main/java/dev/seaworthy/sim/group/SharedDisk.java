package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.sim.disk.SimBlobs;
import dev.seaworthy.sim.disk.SimDisk;
import dev.seaworthy.sim.disk.SimStore;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.group.GroupStorage;
import dev.seaworthy.storage.group.SharedLog;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The disk of one host, through all its processes. A replaced disk is another instance. */
final class SharedDisk {
    /** The record that changes whenever a replica is created or removed. */
    static final byte[] HOST_RECORD = {'V'};

    private static final byte[] BEFORE_ALL = {};
    private static final byte[] AFTER_ALL = {-1};

    final Member member;

    /** A job takes effect at one moment of its duration, so its syncs take no time of their own. */
    final SimDisk keys = SimDisk.withImmediateSyncs();

    final SimBlobs blobs = new SimBlobs();

    /** That of the newest process. */
    SpaceBudget budget;

    /** Whether a fault has ever taken even the reserve. */
    boolean wasOutOfSpace;

    private final Map<ReplicaId, StoredReplica> replicas = new LinkedHashMap<>();
    private long usableBytes = Long.MAX_VALUE;

    // Null while no process has the disk open.
    private SimStore store;
    private BlobStore blobStore;
    private SharedLog log;

    SharedDisk(Member member, Configuration hosts) {
        this.member = member;
        try (SimStore fresh = keys.open()) {
            SharedLog.init(fresh, keys.slots(), member, hosts);
        }
    }

    StoredReplica replica(ReplicaId id) {
        return replicas.computeIfAbsent(id, key -> new StoredReplica(this, id));
    }

    /** The replicas that are durably registered. */
    List<StoredReplica> registered() {
        owners(StoredReplica.REGISTRY).forEach(this::replica);
        return replicas.values().stream().filter(StoredReplica::exists).toList();
    }

    /** The replicas that have keys of this kind. */
    List<ReplicaId> owners(byte kind) {
        return keys.keys(new byte[] {kind}, new byte[] {(byte) (kind + 1)}).stream()
                .map(key -> StoredReplica.ownerOf(key, member.nodeId()))
                .distinct()
                .toList();
    }

    /** @throws StoreException if the storage refuses the data, or an injected error interrupts it */
    GroupStorage open(HostSettings spec, StorageWorkers workers) {
        // Opening needs little space, which a full disk keeps in reserve.
        keys.setFull(false);
        store = keys.open();
        blobStore = blobs.open();
        try {
            log = SharedLog.open(store, keys.slots(), member, store.verdict(), spec.markSync())
                    .withPacks(spec.hosts().packBytesMax());
            budget = new SpaceBudget(() -> usableBytes, spec.storage());
            return new GroupStorage(log, blobStore, workers, budget, spec.storage());
        } finally {
            completeSyncs();
            setUsableBytes(usableBytes);
        }
    }

    void completeSyncs() {
        blobs.syncThrough(blobs.operations());
    }

    long usableBytes() {
        return usableBytes;
    }

    void setUsableBytes(long bytes) {
        usableBytes = bytes;
        wasOutOfSpace |= bytes == 0;
        keys.setFull(bytes == 0);
        blobs.setFull(bytes == 0);
    }

    /** Makes a write fail after so many that succeed; negative for never. */
    void failAfter(int writes) {
        keys.failAfter(writes);
        blobs.failAfter(writes);
    }

    void failNextRead(boolean fails) {
        keys.failNextRead(fails);
        blobs.failNextRead(fails);
    }

    /** What a process does last before it exits in an orderly way. */
    void syncMark() {
        failAfter(-1);
        log.syncMark();
    }

    /** The process is gone; the machine keeps what it has written. */
    void close() {
        failAfter(-1);
        failNextRead(false);
        if (store != null) {
            store.close();
            blobStore.close();
        }
        store = null;
    }

    /** Marks that are synced later rely on a disk that writes whole sectors, so only exact ones meet torn slots. */
    MachineEvent.Crashed failPower(HostSettings spec, DrawSequence draws) {
        int unsynced = keys.unsynced();
        int kept = draws.below(unsynced + 1);
        keys.crash(kept, draws.percent(50) && spec.markSync() != MarkSync.LATER);
        blobs.crash((bound, what) -> draws.between(0, bound - 1));
        close();
        return new MachineEvent.Crashed((int) member.nodeId(), unsynced - kept, unsynced, 0);
    }

    /** A batch that writes everything that is durable now. */
    WriteBatch image() {
        WriteBatch image = new WriteBatch();
        for (byte[] key : keys.keys(BEFORE_ALL, AFTER_ALL)) {
            image.changes().add(new WriteBatch.Change(key, keys.durableValue(key)));
        }
        return image;
    }

    /** Sets the store back to an image, as if its device had dropped the later commits. The slots stay as they are. */
    void rollBack(WriteBatch image) {
        keys.erase(BEFORE_ALL, AFTER_ALL);
        keys.setFull(false);
        try (SimStore offline = keys.open()) {
            offline.write(image, true);
        }
    }
}
