package dev.seaworthy.sim.group.disk;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.sim.disk.BackingStore;
import dev.seaworthy.sim.disk.SimBlobs;
import dev.seaworthy.sim.disk.SimDisk;
import dev.seaworthy.sim.disk.SimStore;
import dev.seaworthy.sim.disk.Volume;
import dev.seaworthy.sim.world.HostSettings;
import dev.seaworthy.sim.world.Machine;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.group.GroupStorage;
import dev.seaworthy.storage.group.LogSalvage;
import dev.seaworthy.storage.group.RebuildPolicy;
import dev.seaworthy.storage.group.SharedLog;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** The disk of one host, through all its processes. A replaced disk is another instance. */
public final class SharedDisk {

    public final Member member;

    /** A job takes effect at one moment of its duration, so its syncs take no time of their own. */
    public final SimDisk keys;

    public final SimBlobs blobs;
    public final Volume volume;

    /** That of the newest process. */
    public SpaceBudget budget;

    private final Map<ReplicaId, StoredReplica> replicas = new LinkedHashMap<>();

    private SharedLog log;
    private boolean isRebuildRequested;

    public final RebuildPolicy.Request rebuildRequest = new RebuildPolicy.Request() {
        @Override
        public boolean isSet() {
            return isRebuildRequested;
        }

        @Override
        public void set() {
            isRebuildRequested = true;
        }
    };

    /** @param backingStore null for none */
    public SharedDisk(Machine machine, Member member, Configuration hosts, BackingStore backingStore) {
        keys = SimDisk.withImmediateSyncs(backingStore);
        volume = machine.replaceDisk(keys);
        blobs = volume.blobs();
        this.member = member;
        try (SimStore fresh = keys.open()) {
            SharedLog.init(fresh, keys.slots(), member, hosts);
        }
        // Losing the first batches would be the same as losing the disk.
        keys.files().writeTable();
    }

    /** The key of the record that changes whenever a replica is created or removed. */
    public static byte[] hostRecordKey() {
        return new byte[] {'V'};
    }

    public StoredReplica replica(ReplicaId id) {
        return replicas.computeIfAbsent(id, key -> new StoredReplica(this, id));
    }

    /** The replicas that are durably registered. */
    public List<StoredReplica> registered() {
        owners(StoredReplica.REGISTRY).forEach(this::replica);
        return replicas.values().stream().filter(StoredReplica::exists).toList();
    }

    /** The replicas that have keys of this kind. */
    public List<ReplicaId> owners(byte kind) {
        return keys.keys(new byte[] {kind}, new byte[] {(byte) (kind + 1)}).stream()
                .map(key -> StoredReplica.ownerOf(key, member.nodeId()))
                .distinct()
                .toList();
    }

    /** @throws StoreException if the storage refuses the data, or an injected error interrupts it */
    public GroupStorage open(HostSettings spec, StorageWorkers workers) {
        return volume.open((store, snapshots) -> {
            log = SharedLog.open(store, keys.slots(), member, store.verdict(), spec.markSync())
                    .withPacks(spec.hosts().packBytesMax());
            budget = new SpaceBudget(volume::usableBytes, spec.storage());
            return new GroupStorage(log, snapshots, workers, budget, spec.storage());
        });
    }

    /** That of the newest process. */
    public SharedLog log() {
        return log;
    }

    /** The newest process closes its files, because it stops or has halted. One that is killed does not. */
    public void onClosing() {
        RebuildPolicy.onClosing(log, rebuildRequest);
    }

    /**
     * Replaces the store by production's copy of it, which has no damaged block.
     *
     * @param losing gets each replica that the copy lacks, before its keys are gone
     * @throws StoreException if the damage affects the whole host, or the disk is full
     */
    public void rebuild(HostSettings spec, Consumer<StoredReplica> losing) {
        SimDisk copy = SimDisk.withImmediateSyncs();
        copy.setFull(volume.usableBytes() == 0);
        try (SimStore source = keys.open();
                SimStore target = copy.open()) {
            LogSalvage.copy(source, keys.slots(), member, spec.hosts().packBytesMax(), target);
        }
        registered().stream().filter(StoredReplica::isUnreadable).forEach(losing);
        keys.files().restoreTable();
        WriteBatch leftOut = new WriteBatch();
        keys.keys(new byte[0], new byte[] {-1}).stream()
                .filter(key -> copy.durableValue(key) == null)
                .forEach(leftOut::delete);
        volume.open((store, snapshots) -> {
            store.write(leftOut, true);
            return null;
        });
        volume.close();
        keys.files().writeTable();
        isRebuildRequested = false;
    }

    /** Whether the disk has no space for a copy, or the damaged block has keys that are needed to find the replicas. */
    public boolean mayFailRebuild() {
        return volume.usableBytes() == 0
                || keys.files().isUnreadable(new byte[] {StoredReplica.LOG + 1}, new byte[] {StoredReplica.SLOTS})
                || keys.files().isUnreadable(hostRecordKey(), new byte[] {-1});
    }

    /** Runs a tool on the files of the stopped host. Throws as {@link #open} does. */
    public <T> T openStopped(HostSettings spec, Function<StoppedHost, T> tool) {
        return volume.open((store, snapshots) -> tool.apply(new StoppedHost(
                SharedLog.open(store, keys.slots(), member, store.verdict(), MarkSync.BEFORE_ACKNOWLEDGING)
                        .withPacks(spec.hosts().packBytesMax()),
                snapshots)));
    }

    /** What a process does last before it exits in an orderly way. */
    public void syncMark() {
        volume.disarm();
        log.syncMark();
    }
}
