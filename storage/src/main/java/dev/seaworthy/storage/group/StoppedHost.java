package dev.seaworthy.storage.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.HostStorage;
import dev.seaworthy.engine.group.HostStorage.Stored;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.Inspection;
import dev.seaworthy.storage.directory.Inspector;
import dev.seaworthy.storage.log.OverlayStore;
import dev.seaworthy.storage.snapshot.SnapshotReader;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** The replicas in the stores of a host that is not running. Not thread safe, and not part of the supported API. */
public final class StoppedHost {
    private static final int READ_BYTES = 1 << 20;

    private final SharedLog log;
    private final BlobStore blobs;
    private final TreeMap<Long, Stored> replicas = new TreeMap<>();

    /** Opens all replicas, which writes to the log as a start does. Throws as {@link SharedLog#open} does. */
    public StoppedHost(SharedLog log, BlobStore blobs) {
        this.log = log;
        this.blobs = blobs;
        log.openReplicas(0).forEach(it -> replicas.put(it.id().groupId(), it));
    }

    /** The same for the files of this host. */
    public static StoppedHost of(HostDirectory files, Member self) {
        return open(files, files.store(), self);
    }

    /** The same for reading only, which works even if the store takes no writes. The slots are still written. */
    public static StoppedHost view(HostDirectory copy, Member self) {
        return open(copy, new OverlayStore(copy.store()), self);
    }

    private static StoppedHost open(HostDirectory files, OrderedStore store, Member self) {
        return new StoppedHost(
                SharedLog.open(store, files.slots(), self, files.verdict(), MarkSync.BEFORE_ACKNOWLEDGING)
                        .withPacks(files.packBytesMax()),
                files.blobs());
    }

    /** The groups of its replicas in ascending order, beginning with the catalog. */
    public List<Long> groupIds() {
        return List.copyOf(replicas.keySet());
    }

    /** See {@link HostStorage#catalogVersion}. */
    public long catalogVersion() {
        return log.catalogVersion();
    }

    /**
     * Describes a replica as the next start would find it.
     *
     * @param contents whether to verify every byte of its snapshot
     * @throws StoreException if there is no such replica
     */
    public Inspection inspect(long groupId, long clusterId, boolean contents) {
        Stored stored = find(groupId);
        StoreIdentity identity = new StoreIdentity(clusterId, stored.id().member());
        if (stored.restored() == null) {
            return new Inspection(
                    identity, new Verdict.Amnesia(stored.evidence()), null, null, List.of(), 0, List.of());
        }
        List<Inspection.Snapshot> snapshots = snapshot(groupId).stream()
                .map(it ->
                        Inspector.snapshot(new PrefixedBlobs(blobs, stored.id()), SnapshotArchive.nameOf(it), contents))
                .toList();
        Verdict verdict =
                stored.evidence().isEmpty() ? new Verdict.Clean() : new Verdict.Damaged(1, 0, stored.evidence());
        if (snapshots.stream().anyMatch(it -> it.damage() != null)) {
            verdict = new Verdict.Amnesia("the snapshot that its log starts from is missing or damaged");
        }
        return new Inspection(
                identity,
                verdict,
                stored.restored().hardState(),
                Inspector.summarize(stored.restored()),
                List.of(),
                0,
                snapshots);
    }

    private Stored find(long groupId) {
        if (!replicas.containsKey(groupId)) {
            throw new StoreException(
                    "this host has no replica of group " + groupId + ": 'seaworthy storage inspect' lists its groups");
        }
        return replicas.get(groupId);
    }

    private Restored usable(long groupId) {
        Stored stored = find(groupId);
        if (stored.restored() == null) {
            throw new AmnesiaException("the replica of group " + groupId + " is lost: " + stored.evidence());
        }
        return stored.restored();
    }

    /**
     * How recent a replica is.
     *
     * @throws StoreException if it is missing or unusable; the same holds for the methods below
     */
    public ReplicaPosition position(long groupId) {
        Inspection.Log summary = Inspector.summarize(usable(groupId));
        return new ReplicaPosition(
                find(groupId).id().member(),
                summary.last(),
                usable(groupId).hardState().recovering(),
                configurationOf(summary));
    }

    /** The newest configuration of a log. */
    public static Configuration configurationOf(Inspection.Log log) {
        return log.configurations().stream()
                .map(Inspection.ConfigurationEntry::configuration)
                .reduce((older, newer) -> newer)
                .orElse(log.snapshot() == null ? log.initial() : log.snapshot().configuration());
    }

    /** See {@link HostStorage#accountsFor}. */
    public LongPredicate accountedReplicaIds() {
        return log.accountedReplicaIds();
    }

    /** The snapshot that a replica's log starts from. */
    private Optional<SnapshotMeta> snapshot(long groupId) {
        return Optional.ofNullable(usable(groupId).start()).map(LogStart::snapshot);
    }

    /** The last entry of the snapshot that a replica's log starts from; 0 if there is none. */
    public long stateIndex(long groupId) {
        return snapshot(groupId).map(it -> it.last().index()).orElse(0L);
    }

    /** The content of that snapshot. */
    public Optional<SnapshotView> state(long groupId) {
        return snapshot(groupId).map(snapshot -> contentOf(groupId, snapshot));
    }

    /** The content of a snapshot of a replica, which may be unusable otherwise. */
    public SnapshotView contentOf(long groupId, SnapshotMeta snapshot) {
        return out -> {
            try (InputStream in = archive(groupId).open(snapshot)) {
                in.transferTo(out);
            }
        };
    }

    private SnapshotArchive archive(long groupId) {
        return new SnapshotArchive(new PrefixedBlobs(blobs, find(groupId).id()));
    }

    /** Reads some entries of a replica's log, beginning with this one. */
    public List<LogEntry> readLog(long groupId, long firstIndex) {
        return log.read(find(groupId).id(), firstIndex, usable(groupId).endOfBatch(firstIndex, READ_BYTES));
    }

    /**
     * Atomically and durably replaces the catalog's log by a snapshot that is more recent. This object must not be used
     * afterwards.
     *
     * @param stateIndex the last entry of the state, which may have more than a damaged log
     * @param hosts the hosts of the cluster from now on; the others are fenced
     */
    public void replaceCatalog(GroupCatalog state, long stateIndex, Configuration hosts) {
        long groupId = GroupCatalog.GROUP_ID;
        Restored old = usable(groupId);
        state.fence(position(groupId).configuration().members().stream()
                .filter(it -> !hosts.contains(it))
                .toList());
        long timeNanos = old.entries().isEmpty()
                ? snapshot(groupId).map(SnapshotMeta::timeNanos).orElse(0L)
                : old.entries().get(old.entries().size() - 1).timeNanos();
        EntryId last = new EntryId(old.hardState().term() + 1, Math.max(stateIndex, old.lastIndex()) + 1);
        SnapshotMeta snapshot = archive(groupId).save(last, timeNanos, last.index(), hosts, state.snapshot());
        new SnapshotReader(new PrefixedBlobs(blobs, find(groupId).id()), snapshot).verify();
        log.remove(find(groupId).id(), state.version());
        // The surviving hosts would take a lower incarnation for a rollback.
        log.createFrom(find(groupId).id(), snapshot, old.hardState().incarnation(), state.version());
        log.commit();
        log.syncMark();
    }
}
