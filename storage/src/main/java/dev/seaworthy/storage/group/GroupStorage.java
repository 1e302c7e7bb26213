package dev.seaworthy.storage.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.HostStorage;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.host.InitialMembersDigest;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.snapshot.SnapshotReader;
import dev.seaworthy.storage.thread.LogScheduler;
import dev.seaworthy.storage.thread.SnapshotJobs;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageLimits;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * A host's storage on a {@link SharedLog} and a shared {@link BlobStore}. Makes all decisions on the host's thread, and
 * leaves the disk to {@link StorageWorkers}. To end it, the runtime stops those and closes the stores.
 */
public final class GroupStorage implements HostStorage {

    private final SharedLog log;
    private final BlobStore blobs;
    private final AttachedReplica.Shared shared;
    private final LogScheduler scheduler;
    private final SnapshotJobs jobs;
    private final LongPredicate accounted;
    private final long boot;
    private final long founders;
    private final long catalogVersion;
    private final long unboundedLoss;
    private final Map<ReplicaId, AttachedReplica> attached = new HashMap<>();

    /** The snapshots that were found of the replicas that have not been attached yet. */
    private final Map<ReplicaId, List<String>> foundBlobs = new HashMap<>();

    private List<Stored> found = new ArrayList<>();

    /**
     * Verifies the log of every replica, and removes the snapshots that none starts from.
     *
     * @param limits {@link StorageLimits#queueBytesMax} is the memory for the pending writes of all replicas, and also
     *     for the entries that stay loaded
     * @throws AmnesiaException if the data of the host or of its catalog cannot be used
     * @throws StoreException if the stores cannot be read or written
     */
    public GroupStorage(
            SharedLog log, BlobStore blobs, StorageWorkers workers, SpaceBudget space, StorageLimits limits) {
        this.log = log;
        this.blobs = blobs;
        TreeMap<String, List<String>> names = new TreeMap<>();
        for (String name : blobs.names()) {
            String prefix = PrefixedBlobs.prefixOf(name);
            names.computeIfAbsent(prefix, key -> new ArrayList<>()).add(name.substring(prefix.length()));
        }
        for (Stored stored : log.openReplicas(limits.queueBytesMax())) {
            found.add(matchSnapshots(stored, names));
        }
        requireUsableCatalog(found.get(0));
        accounted = log.accountedReplicaIds();
        removeSnapshots(names);
        // Also covers the names of the kept snapshots, which a process killed before its sync may have left unsynced.
        blobs.syncNames();
        boot = log.boot();
        founders = InitialMembersDigest.of(found.get(0).restored());
        catalogVersion = log.catalogVersion();
        unboundedLoss = log.unboundedLoss();
        scheduler = new LogScheduler(log, workers, space, limits);
        jobs = new SnapshotJobs(workers, space, limits, scheduler::usableBytes);
        shared = new AttachedReplica.Shared(log, scheduler, jobs, workers, space);
    }

    static void requireUsableCatalog(Stored catalog) {
        if (catalog.restored() == null) {
            throw new AmnesiaException("the catalog of groups is lost: " + catalog.evidence());
        }
    }

    /** Takes the snapshots that a replica keeps out of {@code names}. One whose data is unusable keeps all. */
    private Stored matchSnapshots(Stored stored, Map<String, List<String>> names) {
        List<String> own = names.getOrDefault(PrefixedBlobs.prefixOf(stored.id()), new ArrayList<>());
        Stored result = stored;
        if (stored.restored() != null) {
            LogStart start = stored.restored().start();
            if (start == null) {
                return stored;
            }
            String needed = SnapshotArchive.nameOf(start.snapshot());
            if (own.remove(needed)) {
                foundBlobs.put(stored.id(), List.of(needed));
                return stored;
            }
            result = SharedLog.unusable(stored.id(), "the snapshot that its log starts from is missing: " + needed);
        }
        foundBlobs.put(stored.id(), List.copyOf(own));
        own.clear();
        return result;
    }

    /** Deletes them only if the log has lost nothing that could refer to them. */
    private void removeSnapshots(Map<String, List<String>> names) {
        Map<String, Boolean> intact = new HashMap<>();
        found.forEach(it -> intact.put(
                PrefixedBlobs.prefixOf(it.id()),
                it.restored() != null && !it.restored().hardState().recovering()));
        names.forEach((prefix, unneeded) -> {
            Consumer<String> remove = intact.getOrDefault(prefix, accountsFor(PrefixedBlobs.replicaIdOf(prefix)))
                    ? blobs::delete
                    : blobs::setAside;
            unneeded.forEach(name -> remove.accept(prefix + name));
        });
    }

    @Override
    public boolean accountsFor(long replicaId) {
        return accounted.test(replicaId);
    }

    /** The {@link InitialMembersDigest} of the cluster's first hosts, if this is one of them. */
    public long founders() {
        return founders;
    }

    /** Ends the saves in progress early, before the workers are stopped. */
    public void cancelSaves() {
        attached.values().forEach(stores -> stores.snapshots().cancelSave());
    }

    @Override
    public long boot() {
        return boot;
    }

    @Override
    public long catalogVersion() {
        return catalogVersion;
    }

    @Override
    public List<Stored> takeReplicas() {
        List<Stored> taken = found;
        found = List.of();
        return taken;
    }

    @Override
    public Map<Long, RecoveryFence> fences() {
        return log.fences();
    }

    @Override
    public void saveFence(ReplicaId id, RecoveryFence fence, Runnable then) {
        scheduler.change(
                () -> {
                    log.saveFence(id, fence);
                    return then;
                },
                false);
    }

    @Override
    public void create(ReplicaId id, Configuration initial, long version, Consumer<Stored> then) {
        change(() -> log.create(id, initial, version), /* needsCommit= */ false, then);
    }

    @Override
    public void saveImage(ReplicaId id, ReplicaImage image, Consumer<SnapshotMeta> then, Consumer<String> onFailure) {
        Runnable[] result = new Runnable[1];
        Runnable work = () -> {
            try {
                SnapshotMeta snapshot = install(id, image);
                result[0] = () -> then.accept(snapshot);
            } catch (IOException | RuntimeException e) {
                result[0] = () -> onFailure.accept(e instanceof StoreException ? e.getMessage() : e.toString());
            }
        };
        shared.workers().submit(StorageWorkers.Lane.SAVE, work, () -> result[0].run());
    }

    private SnapshotMeta install(ReplicaId id, ReplicaImage image) throws IOException {
        image.database().installFor(id);
        BlobStore own = new PrefixedBlobs(blobs, id);
        Configuration alone = Configuration.ofVoters(List.of(id.member()));
        SnapshotMeta snapshot = new SnapshotArchive(own)
                .save(image.last(), image.timeNanos(), image.last().index(), alone, image.state());
        try {
            new SnapshotReader(own, snapshot).verify();
        } catch (StoreException unreadable) {
            deleteImage(id, snapshot);
            throw unreadable;
        }
        return snapshot;
    }

    @Override
    public void discardImage(ReplicaId id, SnapshotMeta snapshot) {
        shared.workers().submit(StorageWorkers.Lane.SAVE, () -> deleteImage(id, snapshot), () -> {});
    }

    private void deleteImage(ReplicaId id, SnapshotMeta snapshot) {
        try {
            new PrefixedBlobs(blobs, id).delete(SnapshotArchive.nameOf(snapshot));
        } catch (StoreException leftForTheNextStart) {
            // No replica depends on it.
        }
    }

    @Override
    public void createFrom(ReplicaId id, SnapshotMeta snapshot, long version, Consumer<Stored> then) {
        foundBlobs.put(id, List.of(SnapshotArchive.nameOf(snapshot)));
        change(() -> log.createFrom(id, snapshot, version), /* needsCommit= */ false, then);
    }

    @Override
    public void read(ReplicaId id, long firstIndex, long lastIndex, Consumer<List<LogEntry>> then) {
        change(() -> log.tryRead(id, firstIndex, lastIndex), /* needsCommit= */ true, then);
    }

    /** Queues a step for the log, and passes on its result once it is durable; see {@link LogScheduler#change}. */
    private <T> void change(Supplier<T> step, boolean needsCommit, Consumer<T> then) {
        Supplier<Runnable> work = () -> {
            T result = step.get();
            return () -> then.accept(result);
        };
        scheduler.change(work, needsCommit);
    }

    @Override
    public void remove(ReplicaId id, long version, Runnable then) {
        // A replica that has never run may be one whose creation is still waiting.
        boolean neverRan = !attached.containsKey(id);
        if (neverRan) {
            attach(id, input -> {});
        }
        AttachedReplica stores = attached.remove(id);
        stores.closeLog();
        scheduler.change(
                () -> {
                    log.remove(id, version);
                    return () -> {
                        stores.removeSnapshots();
                        then.run();
                    };
                },
                neverRan);
    }

    @Override
    public void recordVersion(long version, Runnable then) {
        scheduler.change(
                () -> {
                    log.recordVersion(version);
                    return then;
                },
                false);
    }

    @Override
    public void recordRollback(long incarnation, LongConsumer then) {
        scheduler.changeFirst(() -> {
            long next = log.recordRollback(incarnation);
            return () -> then.accept(next);
        });
    }

    @Override
    public void boundLoss(long incarnation, long version) {
        scheduler.change(
                () -> {
                    log.boundLoss(incarnation, version);
                    return () -> {};
                },
                false);
    }

    @Override
    public long unboundedLoss() {
        return unboundedLoss;
    }

    @Override
    public ReplicaStores attach(ReplicaId id, Consumer<Consumer<Replica>> inbox) {
        PrefixedBlobs own = new PrefixedBlobs(blobs, id);
        foundBlobs.getOrDefault(id, List.of()).forEach(own::found);
        foundBlobs.remove(id);
        AttachedReplica stores = new AttachedReplica(shared, id, own, inbox);
        attached.put(id, stores);
        return stores;
    }

    @Override
    public void flush(long nowNanos) {
        scheduler.flush(nowNanos);
        jobs.flush(nowNanos);
    }

    @Override
    public long nextDeadlineNanos() {
        return Math.min(scheduler.nextDeadlineNanos(), jobs.nextDeadlineNanos());
    }

    @Override
    public DiskCondition condition(long nowNanos) {
        if (scheduler.isFull()) {
            return DiskCondition.FULL;
        }
        return scheduler.isStalled(nowNanos) ? DiskCondition.STALLED : DiskCondition.OK;
    }

    @Override
    public long usableBytes() {
        return scheduler.usableBytes();
    }

    @Override
    public String failure() {
        StorageResult.Failed failed = scheduler.failure() != null ? scheduler.failure() : jobs.failure();
        return failed == null ? null : failed.evidence();
    }
}
