package dev.seaworthy.storage.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.DirectoryInUseException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.FolderOwner;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.Inspection;
import dev.seaworthy.storage.directory.Inspector;
import dev.seaworthy.storage.directory.OwnerMarkers;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    /** Other directories of the cluster. */
    private final List<Salvage> others = new ArrayList<>();

    private Salvage(Path data, boolean isStopped) {
        this.data = data;
        identity = readIdentity();
        if (isStopped && identity.isPresent()) {
            OwnerMarkers.require(data);
            judge(/* retries= */ true);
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

    /**
     * The same, with each entry and snapshot from whichever directory has a sound copy.
     *
     * @param others of other members or hosts. A replica in them that has diverged is not used
     * @throws StoreException also if one belongs to another cluster
     */
    public static Salvage ofStopped(Path data, List<Path> others) {
        Salvage salvage = ofStopped(data);
        try {
            for (Path path : others) {
                Salvage other = ofStopped(path);
                salvage.others.add(other);
                if (other.clusterId() == 0 || other.clusterId() != salvage.clusterId()) {
                    throw new StoreException(path + " is not known to be a data directory of the same cluster as "
                            + data + ": leave it out");
                }
            }
            return salvage;
        } catch (RuntimeException e) {
            salvage.close();
            throw e;
        }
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

    private void judge(boolean retries) {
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
            if (retries) {
                // The error may pass, and only the log names a snapshot whose file is lost.
                judge(/* retries= */ false);
            }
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
        return identity.isPresent()
                ? HostDirectory.isOfHost(data)
                : ownGroupIds().findAny().isPresent();
    }

    public IntactCopy ofMember() {
        return bestCopy(all().map(it -> it.judged(DirectoryScan.MEMBER, DirectoryScan.MEMBER)), /* ofMember= */ true);
    }

    private Stream<Salvage> all() {
        return Stream.concat(Stream.of(this), others.stream());
    }

    private static IntactCopy bestCopy(Stream<FoundReplica.Judged> found, boolean ofMember) {
        List<FoundReplica.Judged> replicas = new ArrayList<>(found.toList());
        replicas.subList(1, replicas.size()).removeIf(FoundReplica.Judged::hasDiverged);
        // The later term would win, and silently replace what the other side has committed.
        if (replicas.size() > 1 && replicas.stream().anyMatch(FoundReplica.Judged::hasSplitBrain)) {
            throw new StoreException("one of the directories has halted because of a split brain, so they may have"
                    + " different histories: use only one of them");
        }
        return FoundReplica.bestCopy(replicas, ofMember);
    }

    /** The groups in any of the hosts' directories in ascending order, beginning with the catalog. */
    public List<Long> groupIds() {
        return all().flatMap(Salvage::ownGroupIds).distinct().sorted().toList();
    }

    private Stream<Long> ownGroupIds() {
        return Stream.concat(opened.keySet().stream(), scan.replicas.keySet().stream())
                .filter(id -> id != DirectoryScan.MEMBER && ownReplicaId(id).isPresent());
    }

    /** The copy is empty if the host has no replica of the group. */
    public IntactCopy ofGroup(long groupId) {
        List<Salvage> hosts =
                all().filter(it -> it.ownReplicaId(groupId).isPresent()).toList();
        return hosts.isEmpty()
                ? ofReplica(groupId, 0)
                : bestCopy(
                        hosts.stream()
                                .filter(it -> it.continuesLogOf(hosts.get(0), groupId)
                                        || hosts.get(0).continuesLogOf(it, groupId))
                                .map(it ->
                                        it.judged(groupId, it.replicaOf(groupId).diskId())),
                        /* ofMember= */ false);
    }

    /** A restore begins a new log, whose terms and indexes may repeat those of the retired replicas. */
    private boolean continuesLogOf(Salvage other, long groupId) {
        Member own = replicaOf(groupId);
        Inspection.Log log = judged(groupId, own.diskId()).opened().log();
        return groupId == GroupCatalog.GROUP_ID
                || own.diskId() == other.replicaOf(groupId).diskId()
                || log != null && StoppedHost.configurationOf(log).members().contains(other.replicaOf(groupId));
    }

    private Member replicaOf(long groupId) {
        return new Member(nodeId(), ownReplicaId(groupId).orElseThrow());
    }

    /** Of the group's replicas in all directories; empty if there is none. */
    public Optional<Long> newestReplicaId(long groupId) {
        return all().flatMap(it -> it.ownReplicaId(groupId).stream()).max(Comparator.naturalOrder());
    }

    private Optional<Long> ownReplicaId(long groupId) {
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
        return FoundReplica.bestCopy(List.of(judged(groupId, replicaId)), /* ofMember= */ false);
    }

    private FoundReplica.Judged judged(long groupId, long replicaId) {
        Inspection verdict = opened.get(groupId);
        if (verdict == null || groupId != DirectoryScan.MEMBER && replicaIdOf(verdict) != replicaId) {
            String why =
                    Stream.concat(Stream.of(unopened), scan.unreadable.stream()).collect(Collectors.joining("; "));
            verdict = new Inspection(null, new Verdict.Amnesia(why), null, null, List.of(), 0, List.of());
        }
        return new FoundReplica.Judged(
                scan.replicas.getOrDefault(groupId, new TreeMap<>()).getOrDefault(replicaId, new FoundReplica()),
                verdict);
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
        others.forEach(Salvage::close);
        if (lock != null) {
            lock.close();
        }
    }
}
