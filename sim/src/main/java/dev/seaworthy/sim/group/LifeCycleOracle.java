package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostStorage;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.group.disk.SharedDisk;
import dev.seaworthy.sim.group.disk.StoredReplica;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.Inspection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Follows the replicas on one disk from creation to removal, and compares each verdict with the injected damage. */
public final class LifeCycleOracle {
    private static final String LIFE_CYCLE = "LifeCycle";
    private static final String VERDICT = "Verdict";

    /** What a replica held before it was damaged. */
    private record Intact(HardState hardState, long lastIndex) {}

    private final HostCluster cluster;
    private final SharedDisk disk;
    private final BooleanSupplier hadRollbackProof;
    private final Sentence.Name host;
    private final Set<ReplicaId> created = new LinkedHashSet<>();
    private final Set<ReplicaId> opened = new LinkedHashSet<>();
    private final Set<ReplicaId> removedUnread = new LinkedHashSet<>();
    private final TreeSet<Long> reportedDeleted = new TreeSet<>();

    /** The replicas that have not run since they were damaged. */
    private final Map<ReplicaId, Intact> damaged = new LinkedHashMap<>();

    private List<StoredReplica> present;
    private byte[] hostRecord;
    private boolean sharedDamage;

    /** How many reads had failed when the disk last changed. */
    private int failedReads;

    private Runnable trigger = () -> {};

    LifeCycleOracle(HostCluster cluster, SharedDisk disk, BooleanSupplier hadRollbackProof) {
        this.cluster = cluster;
        this.disk = disk;
        this.hadRollbackProof = hadRollbackProof;
        host = Sentence.node(disk.member.nodeId());
        present = disk.registered();
    }

    /** Runs an action once, when the next replica is created, stopped or removed, or the next deletion is reported. */
    public void onNextChange(Runnable action) {
        trigger = action;
    }

    void onChange(long groupId, Supplier<String> what) {
        cluster.trace((int) disk.member.nodeId(), groupId, what);
        trigger.run();
        trigger = () -> {};
    }

    boolean isDamaged(ReplicaId id) {
        return damaged.containsKey(id) || disk.replica(id).isUnreadable();
    }

    /** A fault is about to damage this replica. */
    void onDamage(StoredReplica replica) {
        if (damaged.putIfAbsent(replica.id, new Intact(replica.log.hardState(), replica.log.lastIndex())) == null) {
            cluster.groups.get(replica.id.groupId()).onDamage(replica);
        }
    }

    /** A fault is about to damage what all replicas share. */
    void onSharedDamage() {
        sharedDamage = true;
        present.forEach(this::onDamage);
        // A removal may be undone, which brings back an earlier state of the replica.
        created.stream()
                .map(disk::replica)
                .filter(replica -> !replica.exists())
                .forEach(replica -> cluster.groups.get(replica.id.groupId()).onDamage(replica));
    }

    /** The disk has lost commits, which may have created and removed replicas, and have recorded deletions. */
    void onRolledBack() {
        present = disk.registered();
        present.forEach(replica -> damaged.putIfAbsent(replica.id, new Intact(HardState.INITIAL, Long.MAX_VALUE)));
        reportedDeleted.clear();
    }

    /** The disk is an older copy, which has no trace of the replicas that were created since. */
    void onDiskRestored() {
        present = disk.registered();
        created.removeIf(id -> !disk.replica(id).exists());
        reportedDeleted.clear();
    }

    @SuppressWarnings("ReferenceEquality") // the disk never modifies an array in place
    void onDiskChanged() {
        noteUnreadRemovals();
        byte[] record = disk.keys.durableValue(SharedDisk.hostRecordKey());
        if (record != hostRecord) {
            hostRecord = record;
            List<StoredReplica> before = present;
            present = disk.registered();
            before.stream().filter(replica -> !present.contains(replica)).forEach(this::onRemoved);
            present.stream().filter(replica -> !before.contains(replica)).forEach(this::onCreated);
        }
    }

    /** A removal counts from its write on. If the sync fails, it becomes durable only at the next start, or never. */
    private void noteUnreadRemovals() {
        boolean hasFailed = disk.keys.failedReads() > failedReads;
        failedReads = disk.keys.failedReads();
        if (hasFailed || !removedUnread.isEmpty()) {
            List<ReplicaId> kept = disk.owners(StoredReplica.REGISTRY);
            kept.forEach(removedUnread::remove);
            present.stream()
                    .map(replica -> replica.id)
                    .filter(id -> hasFailed && !kept.contains(id))
                    .forEach(removedUnread::add);
        }
    }

    private void onCreated(StoredReplica replica) {
        onChange(replica.id.groupId(), () -> "creates " + MemberName.of(replica.id.member()));
        opened.remove(replica.id);
        if (!created.add(replica.id)
                && !(sharedDamage && replica.log.hardState().recovering())) {
            report(replica.id, LIFE_CYCLE, "CREATED_TWICE", "creates", "again, without its votes and entries");
        }
    }

    private void onRemoved(StoredReplica replica) {
        onChange(replica.id.groupId(), () -> "removes " + MemberName.of(replica.id.member()));
        requireRetired(replica.id, "REMOVED_WHILE_PLACED", "removes");
        if (replica.isUnreadable()) {
            removedUnread.add(replica.id);
        }
    }

    /** A removal must succeed even if the keys cannot be read. They then stay until the store is rebuilt. */
    public boolean mayHaveLeftKeys(ReplicaId id) {
        return removedUnread.contains(id) && !disk.replica(id).exists();
    }

    /** A host that starts deletes the databases and snapshots of these replicas. */
    void onLeftoversDeleted(Predicate<ReplicaId> deleted) {
        created.stream()
                .filter(deleted)
                .forEach(id -> requireRetired(id, "DELETED_WHILE_PLACED", "deletes the files of"));
    }

    private void requireRetired(ReplicaId id, String code, String verb) {
        GroupPlacement placement = cluster.groups.get(id.groupId()).placement();
        GroupPlacement.Assignment assigned = placement == null ? null : placement.replicaOn(disk.member);
        if (assigned != null && assigned.member().equals(id.member())) {
            report(id, LIFE_CYCLE, code, verb, "although the catalog has not retired it");
        }
    }

    /** Asks the host about every deleted group, as an operator might at any moment. */
    void askForStatus(GroupHost process) {
        for (long groupId : cluster.catalog.deleted()) {
            if (!reportedDeleted.contains(groupId) && process.status(groupId).state() == GroupStatus.State.DELETED) {
                onReportedDeleted(groupId);
            }
        }
    }

    /** The host has told a client that the group is deleted. */
    void onReportedDeleted(long groupId) {
        if (!cluster.catalog.deleted().contains(groupId)) {
            cluster.world.report(
                    LIFE_CYCLE, "NOT_DELETED", host, " reports group ", groupId, " as deleted, which it is not");
        }
        if (reportedDeleted.add(groupId)) {
            onChange(groupId, () -> "reports the group as deleted");
        }
    }

    void onOpening(HostStorage.Stored stored) {
        ReplicaId id = stored.id();
        Restored found = stored.restored();
        if (reportedDeleted.contains(id.groupId())) {
            report(id, LIFE_CYCLE, "DELETED_GROUP_RUNS", "runs", "after it has reported the group as deleted");
        }
        // After a loss, the host cannot know whether a new replica is one that it had before.
        boolean mayBeLost = opened.add(id) && sharedDamage
                || hadRollbackProof.getAsBoolean()
                        && found != null
                        && found.hardState().recovering();
        Intact before = damaged.get(id);
        if (!isDamaged(id) && !mayBeLost && !stored.evidence().isEmpty()) {
            report(
                    id,
                    VERDICT,
                    "DAMAGE_INVENTED",
                    "finds",
                    stored.verdict() + " without a cause: " + stored.evidence());
        } else if (before != null && found != null && !found.hardState().recovering()) {
            if (found.lastIndex() != before.lastIndex() || !found.hardState().equals(before.hardState())) {
                report(id, VERDICT, "DAMAGE_CONCEALED", "runs", "without recovering what it has lost");
            }
        }
    }

    /** Checks what {@code storage verify} would report after the run. The host's process is unusable afterwards. */
    public void verifyFiles() {
        if (disk.keys.files().isUnreadable(new byte[0], new byte[] {-1})) {
            return;
        }
        disk.volume.close();
        disk.openStopped(cluster.spec, files -> {
            files.groupIds().forEach(it -> onVerified(it, files.inspect(it, /* clusterId= */ 1, /* contents= */ true)));
            return null;
        });
    }

    private void onVerified(long groupId, Inspection found) {
        ReplicaId id = new ReplicaId(groupId, found.identity().member());
        if (!isDamaged(id) && !(found.verdict() instanceof Verdict.Clean)) {
            report(id, VERDICT, "VERIFICATION_FAILED", "fails to verify", "without a cause: " + found.verdict());
        }
    }

    void onOpened(ReplicaId id) {
        damaged.remove(id);
    }

    void onCatalogUnusable(String evidence) {
        ReplicaId catalog = new ReplicaId(GroupCatalog.GROUP_ID, disk.member);
        if (!isDamaged(catalog)) {
            report(catalog, VERDICT, "START_REFUSED", "finds", "unusable without a cause: " + evidence);
        }
    }

    private void report(ReplicaId id, String property, String code, String verb, String rest) {
        cluster.groups
                .get(id.groupId())
                .report(property, code, host, " ", verb, " its replica ", MemberName.in(id.member()), " ", rest);
    }
}
