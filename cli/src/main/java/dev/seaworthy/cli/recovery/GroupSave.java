package dev.seaworthy.cli.recovery;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.service.KvClient;
import dev.seaworthy.storage.Directories;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.group.StoppedHost;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** {@code snapshot save} for a cluster of hosts. */
public record GroupSave(GroupSelection groups, boolean allowStale, ByteProgress progress) {
    /** Writes the file or folder from running hosts. */
    public void fromHosts(KvClient client, ClientOptions options, Path target) throws IOException {
        RunningHosts hosts = new RunningHosts(client, options);
        if (allowStale) {
            hosts.requireAll();
        }
        // One group can have a quorum although the catalog has none.
        GroupCatalog known = hosts.catalog(/* allowStale= */ true);
        write(
                (groupId, out) -> save(hosts, known, groupId, out)
                        // It may have been created or moved since.
                        || save(hosts, hosts.catalog(/* allowStale= */ true), groupId, out),
                target);
    }

    private boolean save(RunningHosts hosts, GroupCatalog catalog, long groupId, OutputStream out) throws IOException {
        GroupPlacement placement = catalog.placement(groupId);
        return (placement != null || groupId == GroupCatalog.GROUP_ID)
                && hosts.source(id -> placement == null ? hosts.ofCatalog() : hosts.of(placement), allowStale)
                        .save(groupId, out);
    }

    /** Writes it from the data directory of a stopped host, which stays as it is. */
    public void fromDirectory(Path data, Path target, Consumer<String> warnings) throws IOException {
        StoreIdentity identity = HostDirectory.identityOf(data);
        RuntimeMarker.require(data, "GroupServer");
        try {
            HostDirectory.read(data, files -> {
                try {
                    StoppedHost host = StoppedHost.view(files, identity.member());
                    write(new StoppedHostSource(data, identity.clusterId(), host, warnings), target);
                    return target;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void write(BackupSource source, Path target) throws IOException {
        if (groups.one().isPresent()) {
            require(source, groups.one().get(), target);
            return;
        }
        deleteFolder(target);
        Files.createDirectory(target);
        Directories.keepPrivate(target);
        try {
            writeFolder(source, target);
        } catch (IOException | RuntimeException e) {
            deleteFolder(target);
            throw e;
        }
    }

    private void writeFolder(BackupSource source, Path folder) throws IOException {
        List<Long> missing = List.of();
        List<Long> missingBefore;
        // A group without a replica may have been deleted, which a newer catalog shows.
        do {
            missingBefore = missing;
            missing = addGroups(source, folder);
        } while (!missingBefore.containsAll(missing));
        for (long groupId : missing) {
            if (!allowStale) {
                throw noReplica(groupId);
            }
            Files.createFile(BackupFiles.lostMarkerOf(folder, groupId));
        }
        Directories.sync(folder);
    }

    /** Saves the catalog, and those of its groups that the folder lacks. Returns the ones without a replica. */
    private List<Long> addGroups(BackupSource source, Path folder) throws IOException {
        require(source, GroupCatalog.GROUP_ID, BackupFiles.fileOf(folder, GroupCatalog.GROUP_ID));
        List<Long> missing = new ArrayList<>();
        for (GroupPlacement placement : BackupFiles.placementsIn(folder)) {
            Path file = BackupFiles.fileOf(folder, placement.groupId());
            if (Files.notExists(file) && !source.save(placement.groupId(), file, progress)) {
                missing.add(placement.groupId());
            }
        }
        return missing;
    }

    private void require(BackupSource source, long groupId, Path file) throws IOException {
        if (!source.save(groupId, file, progress)) {
            throw noReplica(groupId);
        }
    }

    private static BadInputException noReplica(long groupId) {
        return new BadInputException("no working replica of " + BackupFiles.nameOf(groupId)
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
