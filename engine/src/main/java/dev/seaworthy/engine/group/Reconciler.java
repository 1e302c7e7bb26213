package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Creates and removes this host's replicas as its copy of the catalog says.
 *
 * <p>After a restart that copy is older than the disk, until it has been replayed. Acting on it would remove a new
 * replica, or create a removed one again without its votes. The disk therefore records the catalog's version with each
 * change, and nothing is done before the copy has reached it.
 */
final class Reconciler {
    private static final int GROUPS_PER_RUN_MAX = 256;

    private final HostContext host;
    private final GroupMover mover;
    private final GroupCatalog catalog;
    private final TreeSet<Long> changed;

    /** The groups whose replicas are created when the disk has space again. */
    private final TreeSet<Long> awaitingSpace = new TreeSet<>();

    /** The number of removals and deletions that are not durable yet, by group. */
    private final TreeMap<Long, Integer> removing = new TreeMap<>();

    /** The replicas whose restore has ended without creating them. They may have a database nevertheless. */
    private final List<ReplicaId> abandoned = new ArrayList<>(0);

    /** @param changed the groups whose placement has changed, which the catalog adds */
    Reconciler(HostContext host, GroupCatalog catalog, TreeSet<Long> changed, GroupMover mover) {
        this.host = host;
        this.catalog = catalog;
        this.changed = changed;
        this.mover = mover;
    }

    boolean hasWork() {
        return !changed.isEmpty() && catalog.version() >= host.ports.storage().catalogVersion();
    }

    /** Whether the group is deleted, and no restart of this host can bring its replica back. */
    boolean isDurablyDeleted(long groupId) {
        return catalog.isDeleted(groupId) && !changed.contains(groupId) && !removing.containsKey(groupId);
    }

    void run() {
        if (!awaitingSpace.isEmpty() && host.disk() != DiskCondition.FULL) {
            changed.addAll(awaitingSpace);
            awaitingSpace.clear();
        }
        if (!changed.isEmpty() && !hasWork()) {
            host.probe(HostProbe.CATALOG_BEHIND_DISK);
        }
        List<Long> deleted = new ArrayList<>(0);
        for (int done = 0; done < GROUPS_PER_RUN_MAX && hasWork(); done++) {
            long groupId = changed.pollFirst();
            if (catalog.isDeleted(groupId) && host.groups.get(groupId) == null) {
                deleted.add(groupId);
            }
            reconcile(groupId);
        }
        if (!deleted.isEmpty()) {
            recordDeletions(deleted);
        }
    }

    /** This host may have skipped the creation of their replicas, which a slower replay would not do. */
    private void recordDeletions(List<Long> groupIds) {
        groupIds.forEach(this::beginRemoval);
        host.ports.storage().recordVersion(catalog.version(), () -> groupIds.forEach(this::endRemoval));
    }

    private void beginRemoval(long groupId) {
        removing.merge(groupId, 1, Integer::sum);
    }

    private void endRemoval(long groupId) {
        removing.computeIfPresent(groupId, (id, count) -> count == 1 ? null : count - 1);
    }

    private void reconcile(long groupId) {
        deleteAbandoned();
        GroupPlacement placement = catalog.placement(groupId);
        GroupPlacement.Assignment assigned = placement == null ? null : placement.replicaOn(host.self);
        Group existing = host.groups.get(groupId);
        if (existing != null && (assigned == null || !assigned.member().equals(existing.id.member()))) {
            remove(existing);
        }
        host.fences.onPlaced(groupId, placement);
        boolean isMissing = assigned != null && host.groups.get(groupId) == null && restoringReplica(groupId) == null;
        if (isMissing && host.disk() == DiskCondition.FULL) {
            awaitingSpace.add(groupId);
        } else if (isMissing) {
            Group group = new Group(host, new ReplicaId(groupId, assigned.member()), host.ports.applications());
            host.groups.add(group);
            host.creations.onCreated(group);
            host.ports
                    .storage()
                    .create(
                            group.id,
                            placement.initialConfiguration(assigned.member()),
                            catalog.version(),
                            group::onStored);
        }
        mover.track(groupId, host.groups.get(groupId) != null && placement.moving());
    }

    /** This host's replica of a group if it starts from a backup, so that it is not created empty; otherwise null. */
    ReplicaId restoringReplica(long groupId) {
        GroupPlacement placement = catalog.placement(groupId);
        GroupPlacement.Assignment first = placement == null ? null : placement.restoringReplica();
        return first != null && first.host().equals(host.self) ? new ReplicaId(groupId, first.member()) : null;
    }

    void createRestored(ReplicaId id, SnapshotMeta snapshot, Runnable then) {
        // The removal of its predecessor may still wait for its turn.
        reconcile(id.groupId());
        Group group = new Group(host, id, host.ports.applications());
        host.groups.add(group);
        host.ports.storage().createFrom(id, snapshot, catalog.version(), stored -> {
            group.onStored(stored);
            then.run();
        });
        mover.track(id.groupId(), true);
    }

    /** A restore has not created its replica. A repeated recovery may read its files, until the catalog retires it. */
    void onRestoreAbandoned(ReplicaId id) {
        abandoned.add(id);
        deleteAbandoned();
    }

    private void deleteAbandoned() {
        for (ReplicaId id : List.copyOf(abandoned)) {
            GroupPlacement placement = catalog.placement(id.groupId());
            GroupPlacement.Assignment assigned = placement == null ? null : placement.replicaOn(host.self);
            Group existing = host.groups.get(id.groupId());
            if (existing != null && existing.id.equals(id)) {
                // After a move, it was created without the image. Its removal deletes its database.
                abandoned.remove(id);
            } else if (assigned == null || !assigned.member().equals(id.member())) {
                abandoned.remove(id);
                host.ports.applications().delete(id);
            }
        }
    }

    private void remove(Group group) {
        host.groups.remove(group);
        beginRemoval(group.groupId());
        group.stop();
        host.ports.storage().remove(group.id, catalog.version(), () -> {
            endRemoval(group.groupId());
            host.ports.applications().delete(group.id);
            host.ports.observer().onRemoved(group.id);
        });
    }
}
