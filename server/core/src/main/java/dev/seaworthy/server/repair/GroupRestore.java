package dev.seaworthy.server.repair;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Restores backups of groups into running hosts.
 *
 * @param groupId the id that the only group gets; null for its own
 * @param hostIds the hosts for the replicas; null for those that each group had
 * @param replace whether groups that exist lose their data
 */
public record GroupRestore(Long groupId, List<Long> hostIds, boolean replace) {
    /** Checks all backups against the cluster, and then restores them one by one. */
    public void run(BackupFiles files, HostEndpoints endpoints, Operator operator) throws IOException {
        boolean isFolder = Files.isDirectory(files.path());
        if (isFolder && groupId != null) {
            throw new StoreException(
                    "to restore one group, name its file, such as " + BackupFiles.fileOf(files.path(), groupId));
        }
        if (!isFolder && files.backups().get(0).head().groupId() == GroupCatalog.GROUP_ID) {
            throw new StoreException("the catalog is restored together with its groups: name the folder of"
                    + " 'snapshot save --all-groups'. If hosts have survived, use 'seaworthy recover'");
        }
        RunningHosts hosts = new RunningHosts(endpoints);
        hosts.requireAll();
        GroupCatalog catalog = hosts.catalog(/* allowStale= */ false);
        GroupResults results = new GroupResults(operator);
        RestoreMarker marker = new RestoreMarker(files.path(), hosts.clusterId());
        List<GroupPlacement> kept = new ArrayList<>();
        Map<BackupFiles.Item, BackupCalls.Target> plan = plan(files, catalog, hosts, marker, kept, results);
        DeliveryHolds holds = new DeliveryHolds(endpoints, /* isOfRestore= */ true);
        List<Long> ids = Stream.concat(
                        kept.stream().map(GroupPlacement::groupId),
                        plan.values().stream().map(BackupCalls.Target::groupId))
                .toList();
        // The catalog does not say from which backup they were restored, so success would be a guess.
        if (!replace && plan.isEmpty() && !kept.isEmpty()) {
            throw new StoreException("nothing was changed, because all groups exist. If they were restored from this"
                    + " backup, that is complete. Otherwise give --replace, which deletes their data");
        }
        String why = replace ? "it has been restored before" : "an earlier restore or recovery has created it";
        kept.forEach(it -> results.add(it.groupId(), "kept", it.hosts(), ", because " + why));
        // A restored group must not exchange messages with one that is yet to be replaced.
        boolean mixesHistories = isFolder && replace;
        if (mixesHistories) {
            holds.beginLasting(ids.stream()
                    .filter(it -> catalog.placement(it) != null
                            && hosts.of(catalog.placement(it)).canElect())
                    .toList());
        }
        List<Long> done = new ArrayList<>();
        for (Map.Entry<BackupFiles.Item, BackupCalls.Target> step : plan.entrySet()) {
            BackupCalls.Target target = step.getValue();
            results.attempt(target.groupId(), isFolder, hosts, () -> {
                hosts.restore(step.getKey().file(), target, operator);
                if (isFolder && replace) {
                    marker.add(step.getKey().head(), hosts.restoredReplicaId(target), operator);
                }
                if (mixesHistories) {
                    holds.beginLasting(List.of(target.groupId()));
                }
                done.add(target.groupId());
                results.add(target.groupId(), "restored", target.nodeIds(), "");
            });
        }
        if (mixesHistories && done.size() < plan.size() && done.size() + kept.size() > 0) {
            operator.onWarning("the groups receive no calls from each other until a repetition of this command has"
                    + " restored the rest. To go on without that, run 'seaworthy service resume --all-groups'");
        } else if (isFolder) {
            Collection<Long> held = holds.release(mixesHistories ? ids : done, mixesHistories);
            if (mixesHistories && !held.isEmpty()) {
                operator.onWarning("the groups " + held + " have not answered. If they run a typed service with a"
                        + " GroupOutbox, they receive its calls only after 'seaworthy service resume --all-groups'");
            }
        }
        if (done.size() == plan.size()) {
            marker.delete();
        }
        files.lost().forEach(id -> results.addFailure(id, "missing", " in the backup"));
    }

    private Map<BackupFiles.Item, BackupCalls.Target> plan(
            BackupFiles files,
            GroupCatalog catalog,
            RunningHosts hosts,
            RestoreMarker marker,
            List<GroupPlacement> kept,
            GroupResults results) {
        boolean isFolder = Files.isDirectory(files.path());
        Map<BackupFiles.Item, BackupCalls.Target> plan = new LinkedHashMap<>();
        for (BackupFiles.Item item :
                files.backups().subList(isFolder ? 1 : 0, files.backups().size())) {
            long id = Objects.requireNonNullElse(groupId, item.head().groupId());
            GroupPlacement present = catalog.placement(id);
            if (isFolder && catalog.isDeleted(id)) {
                results.addFailure(id, "deleted", " since; to get it back, restore its file with another --group");
            } else if (isFolder
                    && present != null
                    && (replace
                            ? marker.has(item.head(), present)
                            : present.founders().isEmpty())
                    && hosts.of(present).canElect()) {
                kept.add(present);
            } else if (present == null || replace || awaitsBackup(present, hosts)) {
                requireNotDeleted(id, files.originOf(item), catalog);
                plan.put(item, target(id, Objects.requireNonNullElse(hostIds, item.hosts()), present, hosts));
            } else {
                throw new StoreException("nothing was changed, because group " + id + " exists: restore "
                        + files.originOf(item) + " with --replace, which deletes its data, or with another --group");
            }
        }
        return plan;
    }

    /** Refuses a change of the number of groups that would leave some groups with the old division, or without data. */
    public void requireRoomFor(int groups, int oldGroups, HostEndpoints endpoints) throws IOException {
        GroupCatalog catalog = new RunningHosts(endpoints).catalog(/* allowStale= */ false);
        for (long id = 1; id <= Math.max(groups, oldGroups); id++) {
            String objection = null;
            if (id <= groups && catalog.isDeleted(id)) {
                objection = "was deleted, and its id cannot be used again: restore on other hosts";
            } else if (catalog.placement(id) != null && id > groups) {
                objection =
                        "would keep its old data: delete the groups above " + groups + ", or restore on other hosts";
            } else if (catalog.placement(id) != null && !replace) {
                objection = "exists: give --replace, which deletes its data, also to repeat an interrupted restore";
            }
            if (objection != null) {
                throw new StoreException("nothing was changed, because group " + id + " " + objection);
            }
        }
    }

    /** Whether a restore was interrupted after the catalog had replaced the replicas. */
    private static boolean awaitsBackup(GroupPlacement placement, RunningHosts hosts) {
        GroupPlacement.Assignment first = placement.restoringReplica();
        return first != null
                && hosts.contains(first.host())
                && hosts.lacksReplica(first, placement.groupId())
                && hosts.of(placement).mostRecent().isEmpty();
    }

    private static void requireNotDeleted(long id, Path file, GroupCatalog catalog) {
        if (catalog.isDeleted(id)) {
            throw new StoreException("nothing was changed, because group " + id + " was deleted: restore " + file
                    + " with another --group");
        }
    }

    /** @param present null if the group does not exist */
    static BackupCalls.Target target(long id, List<Long> nodeIds, GroupPlacement present, RunningHosts hosts) {
        try {
            CatalogCommand.requireValid(id, nodeIds);
        } catch (IllegalArgumentException e) {
            throw new StoreException(e.getMessage() + ": see --group and --hosts", e);
        }
        hosts.requireAnswers(nodeIds, "start them, or choose others for group " + id + " with --hosts");
        return new BackupCalls.Target(id, nodeIds, present == null ? 0 : present.version());
    }
}
