package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.durable.RestoreOracle;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.HostProcess;
import dev.seaworthy.storage.remedy.RefusalException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Checks that the backup of a group on disk restores its database, and that a wrong or damaged backup is rejected. */
final class GroupBackupOracle {
    private static final String BACKUP = "Backup";

    /** Loads a backup in some way. */
    private interface Loader {
        void load(InputStream backup) throws IOException;
    }

    private final HostCluster cluster;
    private final BackupLoader loader = new BackupLoader(ApplicationLimits.DEFAULT, 0, false);

    GroupBackupOracle(HostCluster cluster) {
        this.cluster = cluster;
    }

    /** Takes a backup of the store on disk, if there is one. The cluster must be at rest. */
    void checkDatabase(Runnable then) {
        GroupGhost group = cluster.groups.get(1L);
        if (group == null || group.isDeleted() || group.durable == null || !(cluster.subject instanceof StoreSubject)) {
            then.run();
            return;
        }
        int leader = group.oracles.leader();
        HostProcess process = cluster.host(leader).process;
        long acknowledged = group.oracles.committedIndex();
        group.onActivity();
        process.execute(thread -> process.port
                .core()
                .backups()
                .capture(
                        group.id,
                        /* allowStale= */ false,
                        reply -> {
                            if (reply instanceof GroupReply.Done<BackupCalls.Captured> done) {
                                restore(group, done.value(), acknowledged);
                                done.value().release().run();
                            } else if (!group.service.model.damage().isAbandoned(leader)) {
                                group.report(BACKUP, "REFUSED", "a cluster at rest gives no backup: ", reply);
                            }
                            cluster.world.after(0, then);
                        }));
    }

    private void restore(GroupGhost group, BackupCalls.Captured captured, long acknowledged) {
        RestoreOracle oracle = new RestoreOracle(group.durable.reference);
        GroupBackup.Content content = captured.content();
        byte[] backup = write(group, captured.head(), content, oracle);
        // What a stopped replica without a snapshot yields.
        byte[] ofLog =
                write(group, captured.head(), new GroupBackup.Content(Optional.empty(), 0, Optional.empty()), oracle);
        for (byte[] valid : List.of(backup, ofLog)) {
            try {
                StateFiles files = oracle.newFiles();
                loadOnDisk(new ByteArrayInputStream(valid), files, oracle);
                oracle.check(files, acknowledged);
            } catch (IOException | RefusalException e) {
                group.report(BACKUP, "UNUSABLE", "its backup cannot be restored");
            }
        }
        Loader onDisk = invalid -> loadOnDisk(invalid, oracle.newFiles(), oracle);
        checkDamaged(backup, onDisk);
        requireRejection("of a database, as a state in memory", backup, this::loadInMemory);
        SnapshotView inMemory =
                new ApplicationStateMachine(cluster.subject.stateMachine(), ApplicationLimits.DEFAULT).snapshot();
        requireRejection(
                "of a state in memory, as a database",
                write(group, captured.head(), withoutDatabase(inMemory, content), oracle),
                onDisk);
        if (oracle.hasCommandUpTo(content.stateIndex())) {
            SnapshotView state = content.state().orElseThrow();
            requireRejection(
                    "without its database",
                    write(group, captured.head(), withoutDatabase(state, content), oracle),
                    onDisk);
        }
    }

    private static GroupBackup.Content withoutDatabase(SnapshotView state, GroupBackup.Content original) {
        return new GroupBackup.Content(Optional.of(state), original.stateIndex(), Optional.empty());
    }

    private static byte[] write(GroupGhost group, GroupBackup head, GroupBackup.Content content, RestoreOracle oracle) {
        return Encodable.toBytes(out ->
                head.write(content, oracle.newFiles(), first -> List.of(group.oracles.committedEntry(first)), out));
    }

    private void loadInMemory(InputStream backup) throws IOException {
        loader.inMemory(backup, cluster.subject.stateMachine());
    }

    /** Checks that the backup of a group in memory is rejected if it is damaged, and as that of a catalog. */
    void checkInMemory(byte[] backup) {
        checkDamaged(backup, this::loadInMemory);
        requireRejection("of a group, as that of the catalog", backup, BackupLoader::catalog);
    }

    private void loadOnDisk(InputStream backup, StateFiles files, RestoreOracle oracle) throws IOException {
        loader.onDisk(backup, files, oracle.factory(), ReplicaImage.DatabaseInstaller.NONE);
    }

    private void checkDamaged(byte[] backup, Loader valid) {
        requireRejection("that is cut off", Arrays.copyOf(backup, backup.length / 2), valid);
        requireRejection("with a byte too many", Arrays.copyOf(backup, backup.length + 1), valid);
        for (int position : new int[] {0, Long.BYTES, backup.length - 1}) {
            byte[] flipped = backup.clone();
            flipped[position] ^= 1;
            requireRejection("with a wrong bit in byte " + position, flipped, valid);
        }
    }

    private void requireRejection(String what, byte[] backup, Loader loading) {
        try {
            loading.load(new ByteArrayInputStream(backup));
        } catch (IOException | RefusalException rejection) {
            return;
        }
        cluster.world.report(BACKUP, "INVALID_ACCEPTED", "a backup ", what, " is accepted");
    }
}
