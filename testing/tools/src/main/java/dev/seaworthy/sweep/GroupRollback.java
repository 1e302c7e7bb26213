package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertCompletes;
import static dev.seaworthy.sweep.Checks.assertDoesNotThrow;
import static dev.seaworthy.sweep.Checks.assertEquals;
import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.CatalogRecover;
import dev.seaworthy.server.repair.GroupRecover;
import dev.seaworthy.server.repair.GroupRestore;
import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.server.repair.HostEndpoints;
import dev.seaworthy.server.repair.HostFiles;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** The operator saves running groups, which then take further writes, and replaces them by that backup. */
final class GroupRollback implements Trial {
    private static final long UNKNOWN_ID = 9;

    private final HostHistory history;
    private final Map<Long, SimFileSystem> others;
    private final ObedientOperator operator = new ObedientOperator();
    private final Optional<Long> group;
    private boolean isSaved;

    private GroupRollback(HostHistory history, Random random) {
        this.history = history;
        others = history.others(List.of());
        group = random.nextBoolean() ? Optional.empty() : Optional.of(1L);
    }

    static Trial.Setup setUp(Random random) throws IOException {
        HostHistory history = HostHistory.build(random);
        return new Trial.Setup(
                history.toString(), history.machines().get(0).synced(), it -> new GroupRollback(history, it));
    }

    private SweptCluster start(SimFileSystem files) {
        SweptCluster cluster = history.startOthers(others, files);
        cluster.start(1, Layouts.dataOf(files));
        // A routine snapshot is not read back. A wrong one halts its replica, which only a majority can do without.
        Set<Character> spared = history.groups().dependOnFirstHost().stream()
                .map(SweptCluster::seriesOf)
                .collect(Collectors.toSet());
        files.faults().spareSnapshots(spared, cluster::settle);
        return cluster;
    }

    @Override
    public void run(SimFileSystem files) throws IOException {
        SweptCluster cluster = start(files);
        Path backup = Layouts.homeOf(files).resolve("backup");
        if (!isSaved) {
            Directories.delete(backup);
            new GroupSave(group, /* allowStale= */ false, operator)
                    .fromHosts(cluster.endpoints(), BackupFiles.partOf(backup));
            BackupFiles.verify(BackupFiles.partOf(backup), operator);
            if (BackupFiles.isIncomplete(BackupFiles.partOf(backup))) {
                // The command fails, so the operator repeats it. Without a fault, that is a violation.
                throw new IOException("the backup lacks a group: " + operator.warnings);
            }
            Directories.rename(BackupFiles.partOf(backup), backup);
            isSaved = true;
            files.faults().suspend(() -> {
                refuseCatalogRecovery(cluster, Layouts.dataOf(files));
                writeAndMakeMistakes(cluster, backup);
            });
        }
        operator.results.clear();
        new GroupRestore(null, null, /* replace= */ true)
                .run(BackupFiles.verify(backup, operator), cluster.endpoints(), operator);
        if (operator.results.stream().anyMatch(it -> it.hosts().isEmpty())) {
            throw new IOException(operator.results + " " + operator.warnings);
        }
    }

    /** A catalog is not recovered while a majority of the hosts runs, whichever of them the operator calls lost. */
    private void refuseCatalogRecovery(SweptCluster cluster, Path data) {
        cluster.host(1).stop();
        for (boolean confirms : List.of(false, true)) {
            operator.confirms = confirms;
            for (List<Long> lost : List.of(List.<Long>of(), List.of(2L), List.of(UNKNOWN_ID))) {
                CatalogRecover recover = new CatalogRecover(operator, new HostFiles.InDirectory(data), lost);
                Mistakes.refuseAll(List.of(() -> recover.run(cluster.endpoints())));
            }
        }
        cluster.start(1, data);
        cluster.settle();
    }

    /** Each of these commands would destroy data, or cannot succeed. */
    private void writeAndMakeMistakes(SweptCluster cluster, Path backup) {
        cluster.write(1);
        assertTrue(BackupFiles.isAt(backup));
        HostEndpoints hosts = cluster.endpoints();
        BackupFiles files = assertDoesNotThrow(() -> BackupFiles.verify(backup, operator));
        GroupRecover recover = new GroupRecover(operator, backup.getParent(), List.of(), List.of());
        Path ofCatalog = backup.resolveSibling("catalog");
        assertCompletes(() -> new GroupSave(Optional.of(GroupCatalog.GROUP_ID), /* allowStale= */ false, operator)
                .fromHosts(hosts, ofCatalog));
        Mistakes.refuseAll(List.of(
                () -> new GroupRestore(null, null, /* replace= */ true)
                        .run(BackupFiles.verify(ofCatalog, operator), hosts, operator),
                () -> new GroupRestore(null, null, /* replace= */ false).run(files, hosts, operator),
                () -> new GroupRestore(UNKNOWN_ID, List.of(UNKNOWN_ID), /* replace= */ true)
                        .run(files, hosts, operator),
                () -> new GroupSave(Optional.of(UNKNOWN_ID), /* allowStale= */ true, operator)
                        .fromHosts(hosts, backup.resolveSibling("none")),
                () -> recover.run(Optional.of(1L), hosts),
                () -> recover.run(Optional.of(UNKNOWN_ID), hosts)));
        assertEquals(history.groups().written().get(1L) + 2, cluster.write(1));
    }

    @Override
    public void check(SimFileSystem files) {
        SweptCluster cluster = start(files);
        // Without --replace, a repetition cannot know that the groups are those of this backup.
        Mistakes.refuseAll(List.of(() -> new GroupRestore(null, null, /* replace= */ false)
                .run(
                        BackupFiles.verify(Layouts.homeOf(files).resolve("backup"), operator),
                        cluster.endpoints(),
                        operator)));
        cluster.checkServes(history.groups().written());
        cluster.stop();
    }
}
