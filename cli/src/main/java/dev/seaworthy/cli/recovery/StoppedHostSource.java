package dev.seaworthy.cli.recovery;

import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.storage.StateFolders;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes backups from the files of a stopped host. They have its whole logs, and need none of the user's code. */
record StoppedHostSource(Path data, long clusterId, StoppedHost host) implements BackupSource {
    @Override
    public boolean save(long groupId, OutputStream out) throws IOException {
        if (!host.groupIds().contains(groupId)
                || !host.inspect(groupId, clusterId, /* contents= */ false)
                        .verdict()
                        .opens()) {
            return false;
        }
        ReplicaPosition position = host.position(groupId);
        if (new Survivors(List.of(position)).mostRecent().isEmpty()) {
            return false;
        }
        StateDirectory files = new StateDirectory(
                data.resolve(StateDirectory.NAME).resolve(StateFolders.nameOf(groupId, position.member())));
        Optional<Checkpoint> database = Files.exists(files.latest())
                ? Optional.of(new Checkpoint(new Manifest(0, 0, 0, files.list(files.latest())), files.latest()))
                : Optional.empty();
        GroupBackup.Content content = new GroupBackup.Content(host.state(groupId), host.stateIndex(groupId), database);
        GroupBackup.of(clusterId, groupId, position, position.last(), /* stale= */ true)
                .write(content, files, index -> host.readLog(groupId, index), out);
        return true;
    }
}
