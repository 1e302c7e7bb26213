package dev.seaworthy.server.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.repair.Salvage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes the backup of a group to a file, or those of all groups to a folder. That has a marker for each group that
 * could not be saved. Running groups {@linkplain DeliveryHolds hold} each other's messages meanwhile.
 *
 * @param group empty for all
 */
public record GroupSave(Optional<Long> group, boolean allowStale, Operator operator) {
    /** Writes the file or folder from running hosts. */
    public void fromHosts(HostEndpoints endpoints, Path target) throws IOException {
        RunningHosts hosts = new RunningHosts(endpoints);
        if (allowStale) {
            hosts.requireAll();
        }
        // One group can have a quorum although the catalog has none.
        GroupCatalog known = hosts.catalog(/* allowStale= */ true);
        BackupSource source = (groupId, out) -> save(hosts, known, groupId, out)
                // It may have been created or moved since.
                || save(hosts, hosts.catalog(/* allowStale= */ true), groupId, out);
        if (group.isPresent()) {
            write(source, target, operator);
            return;
        }
        DeliveryHolds holds = new DeliveryHolds(endpoints, /* isOfRestore= */ false);
        holds.begin(known.placementsAfter(GroupCatalog.GROUP_ID).stream()
                .filter(it -> hosts.of(it).canElect())
                .map(GroupPlacement::groupId)
                .toList());
        List<Long> saved = null;
        try {
            write(source, target, (step, count) -> {
                operator.add(step, count);
                holds.renewIfDue();
            });
            saved = BackupFiles.groupIdsIn(target);
        } finally {
            // A stale copy may be older than its hold, and a missing group has not waited.
            if (holds.end(saved == null ? List.of() : saved)
                    && saved != null
                    && !allowStale
                    && !BackupFiles.isIncomplete(target)) {
                BackupFiles.markConsistent(target);
            }
        }
    }

    private boolean save(RunningHosts hosts, GroupCatalog catalog, long groupId, OutputStream out) throws IOException {
        GroupPlacement placement = catalog.placement(groupId);
        if (placement == null) {
            return groupId == GroupCatalog.GROUP_ID
                    && hosts.source(id -> hosts.ofCatalog(), allowStale).save(groupId, out);
        }
        // Among many groups, each one without a quorum would use up the timeout.
        return (allowStale || group.isPresent() || hosts.of(placement).canElect())
                && hosts.source(id -> hosts.of(placement), allowStale).save(groupId, out);
    }

    /** Writes it from the data directory of a stopped host, which stays as it is. */
    public void fromDirectory(Path data, Path target) throws IOException {
        fromDirectories(data, List.of(), target);
    }

    /** The same with what is intact in the directories of other stopped hosts. */
    public void fromDirectories(Path data, List<Path> others, Path target) throws IOException {
        try (Salvage salvage = Salvage.ofStopped(data, others)) {
            if (salvage.identity().isPresent()) {
                // Rejects the directory of a member.
                HostDirectory.identityOf(data);
            }
            RuntimeMarker.requireUnlessDamaged(data, "GroupServer");
            write(new SalvageSource(salvage, operator), target, operator);
        }
    }

    private void write(BackupSource source, Path target, BackupProgress progress) throws IOException {
        if (group.isPresent()) {
            require(source, group.get(), target);
            return;
        }
        deleteFolder(target);
        Files.createDirectory(target);
        Directories.keepPrivate(target);
        try {
            writeFolder(source, target, progress);
        } catch (IOException | RuntimeException e) {
            deleteFolder(target);
            throw e;
        }
    }

    private void writeFolder(BackupSource source, Path folder, BackupProgress progress) throws IOException {
        Set<Long> unavailable = new TreeSet<>();
        List<Long> missing = List.of();
        List<Long> missingBefore;
        // A group without a replica may have been deleted, which a newer catalog shows.
        do {
            missingBefore = missing;
            missing = addGroups(source, folder, unavailable, progress);
        } while (!missingBefore.containsAll(missing));
        for (long groupId : missing) {
            Files.createFile(BackupFiles.lostMarkerOf(folder, groupId));
        }
        for (long groupId : source.unplacedGroupIds()) {
            Path file = BackupFiles.fileOf(folder, groupId);
            if (Files.notExists(file)
                    && source.saveVerified(groupId, file, operator).isPresent()) {
                operator.onWarning("the catalog lacks group " + groupId + ", so restore the file " + file.getFileName()
                        + " on its own");
            }
        }
        Directories.sync(folder);
    }

    /**
     * Saves the catalog, and those of its groups that the folder lacks. Returns the ones that it could not.
     *
     * @param unavailable the groups that have used up the timeout before
     */
    private List<Long> addGroups(BackupSource source, Path folder, Set<Long> unavailable, BackupProgress progress)
            throws IOException {
        require(source, GroupCatalog.GROUP_ID, BackupFiles.fileOf(folder, GroupCatalog.GROUP_ID));
        List<Long> missing = new ArrayList<>();
        for (GroupPlacement placement : BackupFiles.placementsIn(folder)) {
            long id = placement.groupId();
            Path file = BackupFiles.fileOf(folder, id);
            try {
                if (Files.notExists(file) && (unavailable.contains(id) || !source.save(id, file, progress))) {
                    missing.add(id);
                }
            } catch (HostCallException e) {
                if (e.kind() == HostCallException.Kind.REFUSED) {
                    throw e;
                }
                operator.onWarning("group " + id + " was not saved: " + e.getMessage());
                Files.deleteIfExists(file);
                unavailable.add(id);
                missing.add(id);
            }
        }
        return missing;
    }

    private void require(BackupSource source, long groupId, Path file) throws IOException {
        if (!source.save(groupId, file, operator)) {
            throw noReplica(groupId);
        }
    }

    private static StoreException noReplica(long groupId) {
        return new StoreException("no working replica of " + BackupFiles.nameOf(groupId)
                + " was found: check the id, and name its hosts");
    }

    /** Deletes what this command, or a killed one, has written. Fails if there is anything else. */
    private static void deleteFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.filter(BackupFiles::isPartOfFolder).toList()) {
                    Files.delete(file);
                }
            }
        }
        Files.deleteIfExists(folder);
    }
}
