package dev.seaworthy.storage.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.DirectoryInUseException;
import dev.seaworthy.storage.DirectoryLock;
import dev.seaworthy.storage.Inspection;
import dev.seaworthy.storage.Inspector;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.FolderOwner;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.OwnerMarkers;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The intact copies in the data directory of a member or a host, including what was cut off or set aside. Snapshots and
 * entries verify themselves, so no other file is needed to read them, and nothing is written.
 *
 * <p>Whether a copy is complete is a separate question, which the verdict of a start answers. That opens a temporary
 * copy of the log. If it cannot, the copy counts as one that may have lost entries.
 *
 * <p>Not thread safe. Methods throw {@link StoreException} if the files cannot be listed or opened.
 */
public final class Salvage implements AutoCloseable {
    private final Path data;
    private final Optional<StoreIdentity> identity;

    /** What a start finds, by group. */
    private final TreeMap<Long, Inspection> opened = new TreeMap<>();

    /** Why a replica has no verdict. */
    private String unopened = "the log has no record of it";

    /** Whether a replica with this id, and without a verdict, was removed on purpose. */
    private LongPredicate wasRemoved = replicaId -> false;

    private final DirectoryLock lock;
    private final DirectoryScan scan;

    private Salvage(Path data, boolean isStopped) {
        this.data = data;
        identity = readIdentity();
        if (isStopped && identity.isPresent()) {
            OwnerMarkers.require(data);
            judge();
        }
        lock = isStopped ? DirectoryLock.acquireIfExists(data) : null;
        try {
            scan = new DirectoryScan(data);
        } catch (IOException | StoreException e) {
            close();
            throw e instanceof StoreException own ? own : new StoreException(data + " cannot be listed", e);
        }
    }

    /**
     * Reads a directory, and keeps its process from starting until this is closed.
     *
     * @throws DirectoryInUseException if it runs
     * @throws StoreException if it is no data directory, is mixed with other data, or has an unknown format
     */
    public static Salvage ofStopped(Path data) {
        return new Salvage(data, true);
    }

    /** Reads the directory of this process. Its log may change meanwhile, and a read then fails. */
    public static Salvage ofRunningHost(Path data) {
        return new Salvage(data, false);
    }

    private Optional<StoreIdentity> readIdentity() {
        try {
            if (HostDirectory.isOfHost(data)) {
                return Optional.of(HostDirectory.identityOf(data));
            }
            // Rejects a custom store, whose files only its own code can read.
            DataDirectory.logStoreOf(data);
            return Optional.of(DataDirectory.identityOf(data));
        } catch (AmnesiaException e) {
            unopened = e.verdict().why();
            return Optional.empty();
        }
    }

    private void judge() {
        try {
            if (!HostDirectory.isOfHost(data)) {
                opened.put(DirectoryScan.MEMBER, Inspector.inspect(data));
                return;
            }
            wasRemoved = HostDirectory.read(data, files -> {
                StoppedHost host =
                        StoppedHost.view(files, identity.orElseThrow().member());
                host.groupIds()
                        .forEach(id -> opened.put(
                                id, host.inspect(id, clusterId(), /* contents= */ id == GroupCatalog.GROUP_ID)));
                return host.accountedReplicaIds();
            });
        } catch (DirectoryInUseException e) {
            throw e;
        } catch (AmnesiaException e) {
            unopened = e.verdict().why();
        } catch (DamagedStoreException e) {
            unopened = "the log's folder " + e.reason();
        } catch (StoreException e) {
            unopened = "its log could not be checked (" + e.getMessage() + ")";
        }
    }

    public Path directory() {
        return data;
    }

    /** Empty if that file is lost. */
    public Optional<StoreIdentity> identity() {
        return identity;
    }

    /** 0 if it is unknown. */
    public long clusterId() {
        return identity.map(StoreIdentity::clusterId)
                .orElseGet(() -> FolderOwner.clusterIn(data.resolve(Layout.SNAPSHOTS)));
    }

    /** 1 if it is unknown. */
    public long nodeId() {
        return identity.map(it -> it.member().nodeId()).orElse(1L);
    }

    public boolean isOfHost() {
        return identity.isPresent() ? HostDirectory.isOfHost(data) : !groupIds().isEmpty();
    }

    public IntactCopy ofMember() {
        return ofReplica(DirectoryScan.MEMBER, DirectoryScan.MEMBER);
    }

    /** The groups of a host in ascending order, beginning with the catalog. */
    public List<Long> groupIds() {
        return Stream.concat(opened.keySet().stream(), scan.replicas.keySet().stream())
                .filter(id -> id != DirectoryScan.MEMBER && newestReplicaId(id).isPresent())
                .distinct()
                .sorted()
                .toList();
    }

    /** The copy is empty if the host has no replica of the group. */
    public IntactCopy ofGroup(long groupId) {
        return ofReplica(groupId, newestReplicaId(groupId).orElse(0L));
    }

    public Optional<Long> newestReplicaId(long groupId) {
        Optional<Inspection> registered = Optional.ofNullable(opened.get(groupId));
        Stream<Long> found =
                registered.isPresent() && FoundReplica.lossOf(registered.get()).isEmpty()
                        ? Stream.empty()
                        : scan.replicas.getOrDefault(groupId, new TreeMap<>()).keySet().stream();
        return Stream.concat(registered.map(Salvage::replicaIdOf).stream(), found.filter(id -> !wasRemoved.test(id)))
                .max(Comparator.naturalOrder());
    }

    private static long replicaIdOf(Inspection replica) {
        return replica.identity().member().diskId();
    }

    /** Verifies the replica's snapshot on each call. */
    public IntactCopy ofReplica(long groupId, long replicaId) {
        Inspection verdict = opened.get(groupId);
        if (verdict == null || groupId != DirectoryScan.MEMBER && replicaIdOf(verdict) != replicaId) {
            String why =
                    Stream.concat(Stream.of(unopened), scan.unreadable.stream()).collect(Collectors.joining("; "));
            verdict = new Inspection(null, new Verdict.Amnesia(why), null, null, List.of(), 0, List.of());
        }
        return scan.replicas
                .getOrDefault(groupId, new TreeMap<>())
                .getOrDefault(replicaId, new FoundReplica())
                .bestCopy(verdict);
    }

    /** How to get the intact copies served again, if the directory is damaged. */
    public Remedy remedy() {
        boolean isUsable = identity.isPresent() && Files.isWritable(data);
        if (isOfHost()) {
            Inspection catalog = opened.get(GroupCatalog.GROUP_ID);
            return isUsable && catalog != null && catalog.verdict().opens()
                    ? new Remedy.RecoverGroups()
                    : new Remedy.SaveAndRestore(data, true);
        }
        if (ofMember().isEmpty()) {
            return new Remedy.UseOtherCopy();
        }
        return isUsable ? new Remedy.RecoverMember(data) : new Remedy.SaveAndRestore(data, false);
    }

    @Override
    public void close() {
        if (lock != null) {
            lock.close();
        }
    }
}
