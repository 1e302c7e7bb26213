package dev.seaworthy.cli.recovery;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.storage.Inspection;
import dev.seaworthy.storage.files.StateFolders;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes backups from the files of a stopped host. They have its whole logs, and need none of the user's code.
 *
 * @param warnings hears of backups from damaged replicas
 */
record StoppedHostSource(Path data, long clusterId, StoppedHost host, Consumer<String> warnings)
        implements BackupSource {
    @Override
    public boolean save(long groupId, OutputStream out) throws IOException {
        if (!host.groupIds().contains(groupId)) {
            return false;
        }
        // A damaged snapshot that is noticed only while it is copied would fail the backup of all groups.
        Inspection found = host.inspect(groupId, clusterId, /* contents= */ true);
        Member replica = found.identity().member();
        StateDirectory files =
                new StateDirectory(data.resolve(StateDirectory.NAME).resolve(StateFolders.nameOf(groupId, replica)));
        if (found.hardState() != null && found.hardState().diverged()) {
            warnings.accept("the replica of group " + groupId + " in " + data
                    + " is not used: it has halted because it differed from the majority. If no other replica is left,"
                    + " start this host once with the divergence policy 'report'");
            return false;
        }
        if (!found.verdict().opens()) {
            // An earlier state of the catalog would silently leave out groups.
            return groupId != GroupCatalog.GROUP_ID && saveWithoutLog(groupId, replica, files, out);
        }
        ReplicaPosition position = host.position(groupId);
        if (new Survivors(List.of(position)).mostRecent().isEmpty()) {
            return false;
        }
        GroupBackup.Content content =
                new GroupBackup.Content(host.state(groupId), host.stateIndex(groupId), databaseIn(files));
        GroupBackup.of(clusterId, groupId, position, position.last(), /* stale= */ true)
                .write(content, files, index -> host.readLog(groupId, index), out);
        if (position.recovering()) {
            warn(groupId, "may have lost entries through damage");
        }
        return true;
    }

    /** One damaged block takes the logs of many small groups, but leaves their databases and snapshots. */
    private boolean saveWithoutLog(long groupId, Member replica, StateDirectory files, OutputStream out)
            throws IOException {
        Optional<Checkpoint> database = databaseIn(files);
        Optional<SnapshotMeta> snapshot = database.isPresent() ? Optional.empty() : host.newestSnapshot(groupId);
        if (database.isEmpty() && snapshot.isEmpty()) {
            return false;
        }
        EntryId last = snapshot.map(SnapshotMeta::last).orElse(EntryId.ZERO);
        GroupBackup.Content content =
                new GroupBackup.Content(snapshot.map(it -> host.contentOf(groupId, it)), last.index(), database);
        new GroupBackup(clusterId, replica.nodeId(), groupId, List.of(replica.nodeId()), last, /* stale= */ true)
                .write(content, files, index -> List.of(), out);
        warn(
                groupId,
                "has lost its log, so only its " + (database.isPresent() ? "database" : "snapshot") + " is saved");
        return true;
    }

    private static Optional<Checkpoint> databaseIn(StateDirectory files) throws IOException {
        return Files.exists(files.latest())
                ? Optional.of(new Checkpoint(new Manifest(0, 0, 0, files.list(files.latest())), files.latest()))
                : Optional.empty();
    }

    private void warn(long groupId, String damage) {
        warnings.accept("warning: this replica of " + BackupFiles.nameOf(groupId) + " " + damage
                + ": save the other replicas, too");
    }
}
