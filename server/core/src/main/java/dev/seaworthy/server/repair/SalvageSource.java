package dev.seaworthy.server.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.storage.repair.IntactCopy;
import dev.seaworthy.storage.repair.Salvage;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes backups from the files of a stopped host. They need none of the user's code. */
record SalvageSource(Salvage salvage, Operator operator) implements BackupSource {
    @Override
    public boolean save(long groupId, OutputStream out) throws IOException {
        boolean isCatalog = groupId == GroupCatalog.GROUP_ID;
        IntactCopy copy = salvage.ofGroup(groupId);
        String replica = "this replica of " + BackupFiles.nameOf(groupId);
        if (copy.diverged()) {
            operator.onWarning(
                    replica + " is not used: it has halted because it differed from the majority. If no other"
                            + " replica is left, start this host once with the divergence policy 'report'");
            return false;
        }
        boolean isUnused =
                copy.loss().isEmpty() && !copy.configuration().voters().isEmpty();
        if (copy.isEmpty() && !isUnused && !(isCatalog && copy.loss().isPresent())) {
            if (salvage.newestReplicaId(groupId).isPresent()) {
                copy.loss().ifPresent(why -> operator.onWarning(replica + " has nothing intact: " + why));
            }
            return false;
        }
        copy.loss()
                .ifPresent(why -> operator.onWarning(replica + " may have lost entries through damage (" + why
                        + "). Its backup has " + copy.describe() + ": save the other replicas, too"));
        List<Long> hosts = GroupBackup.hostsOf(copy.configuration(), salvage.nodeId());
        new GroupBackup(salvage.clusterId(), salvage.nodeId(), groupId, hosts, copy.last(), /* stale= */ true)
                .write(contentOf(copy, filesOf(copy)), new StateDirectory(salvage.directory()), copy::entriesFrom, out);
        return true;
    }

    static GroupBackup.Content contentOf(IntactCopy copy, Optional<Checkpoint> database) {
        Optional<SnapshotView> state = copy.snapshot().map(snapshot -> out -> {
            try (InputStream in = snapshot.get()) {
                in.transferTo(out);
            }
        });
        return new GroupBackup.Content(state, copy.log().base().index(), database);
    }

    /** The files of its database, which must be closed. */
    static Optional<Checkpoint> filesOf(IntactCopy copy) throws IOException {
        Path folder = copy.neededDatabase().orElse(null);
        return folder == null
                ? Optional.empty()
                : Optional.of(new Checkpoint(new Manifest(0, 0, 0, new StateDirectory(folder).list(folder)), folder));
    }

    @Override
    public List<Long> unplacedGroupIds() throws IOException {
        GroupCatalog catalog = new SalvageSource(salvage, new Operator() {}).catalog();
        return salvage.groupIds().stream()
                .filter(id -> id != GroupCatalog.GROUP_ID && !catalog.isDeleted(id))
                .filter(id -> catalog.placement(id) == null
                        || salvage.newestReplicaId(id).orElseThrow() > catalog.version())
                .toList();
    }
}
