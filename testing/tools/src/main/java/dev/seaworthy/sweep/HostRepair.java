package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static dev.seaworthy.sweep.Checks.assertInstanceOf;
import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.CatalogRecover;
import dev.seaworthy.server.repair.GroupRecover;
import dev.seaworthy.server.repair.GroupRestore;
import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.server.repair.HostCallException;
import dev.seaworthy.server.repair.HostFiles;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.storage.repair.Salvage;
import dev.seaworthy.sweep.fs.Faults;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Host 1 has up to two damaged files, and others may be lost. The operator starts it, and does what the messages advise
 * until every group serves. A repetition may be run from another folder, so only the hosts can have kept the data.
 */
final class HostRepair implements Trial {
    private static final int ROUNDS_MAX = 6;
    private static final Pattern SEPARATE_FILE = Pattern.compile("restore the file (\\S+) on its own");

    private final HostHistory history;
    private final Damage damage;
    private final List<Long> lost;
    private final Map<Long, SimFileSystem> others;
    private final ObedientOperator operator = new ObedientOperator();
    private final boolean changesFolder;
    private int attempts;

    /** Whether the data is moved to a new cluster. */
    private boolean isEvacuated;

    /** Whether the advice is to use another copy, because nothing is left of this one. */
    private boolean isGivenUp;

    private HostRepair(HostHistory history, Damage damage, List<Long> lost, Random random) {
        this.history = history;
        this.damage = damage;
        this.lost = lost;
        others = history.others(lost);
        changesFolder = random.nextBoolean();
    }

    static Trial.Setup setUp(Random random) throws IOException {
        HostHistory history = HostHistory.build(random);
        SimFileSystem files = history.machines().get(0);
        String layout = Layouts.vary(files, random);
        Damage damage = new Damage(Layouts.dataOf(files), (1 + random.nextInt(5)) / 2, random);
        if (random.nextInt(10) == 0) {
            files.remountReadOnly(Layouts.dataOf(files));
            layout += ", read-only";
        }
        List<Long> lost = LongStream.rangeClosed(2, history.machines().size())
                .filter(id -> random.nextInt(3) == 0)
                .boxed()
                .toList();
        return new Trial.Setup(
                history + layout + ", lost " + lost + ", " + damage,
                files.synced(),
                it -> new HostRepair(history, damage, lost, it));
    }

    @Override
    public void run(SimFileSystem files) throws IOException {
        Path folder = Layouts.homeOf(files).resolve("attempt-" + (changesFolder ? attempts++ : 0));
        Directories.create(folder);
        try {
            isEvacuated = isEvacuated || !repairInPlace(files, folder);
            if (isEvacuated && !isGivenUp) {
                evacuate(files);
            }
        } finally {
            // Such a message also names the error of the disk, which an operator corrects first.
            if (files.faults().has(Faults.Kind.IO_ERROR)) {
                operator.warnings.removeIf(it -> it.contains(Remedy.Accept.DAMAGED_DATABASE.option));
            }
        }
    }

    /** Returns false if the advice is to save the data and restore it elsewhere. */
    private boolean repairInPlace(SimFileSystem files, Path folder) throws IOException {
        SweptCluster cluster = history.startOthers(others, files);
        for (int round = 0; round < ROUNDS_MAX; round++) {
            if (!cluster.runs(1) && !start(cluster, files)) {
                return false;
            }
            operator.results.clear();
            Optional<Remedy> remedy = operator.run(
                    files,
                    () -> new GroupRecover(operator, folder, List.of(), lost)
                            .run(Optional.empty(), cluster.endpoints()));
            if (remedy.isPresent()) {
                long nodeId = assertInstanceOf(Remedy.RecoverCatalog.class, remedy.get())
                        .nodeId();
                recoverCatalog(nodeId, cluster, nodeId == 1 ? files : others.get(nodeId));
            } else if (isDone(files) && restoreSeparateFiles(cluster, folder, files)) {
                cluster.settle();
                return isDone(files);
            } else {
                followAdviceForGroups(cluster, folder, files);
            }
        }
        throw new AssertionError("a dead end: " + operator.warnings);
    }

    private boolean start(SweptCluster cluster, SimFileSystem files) throws IOException {
        Path data = Layouts.dataOf(files);
        String refusal = "it has halted";
        try {
            // A host that meets a damaged block halts, and its next start rebuilds the log.
            for (int starts = 0; starts < 2 && !cluster.runs(1); starts++) {
                assertEquals(Optional.empty(), operator.run(files, () -> cluster.start(1, data)));
                cluster.settle();
            }
        } catch (IOException | StoreException refused) {
            refusal = refused.getMessage();
        }
        requireNoFault(files, cluster.runs(1));
        if (!cluster.runs(1)) {
            try (Salvage salvage = Salvage.ofStopped(data)) {
                isGivenUp = salvage.remedy() instanceof Remedy.UseOtherCopy && !hasIntactValues();
                if (!isGivenUp) {
                    assertEquals(new Remedy.SaveAndRestore(data, true), salvage.remedy(), refusal);
                }
            }
        }
        return cluster.runs(1);
    }

    private boolean hasIntactValues() {
        return history.groups().written().keySet().stream()
                .anyMatch(groupId -> damage.intactCount(SweptCluster.seriesOf(groupId)) > 0);
    }

    /** After an error of the disk, the operator corrects that, and begins again. */
    private static void requireNoFault(SimFileSystem files, boolean hasSucceeded) throws IOException {
        if (!hasSucceeded && files.faults().struck().isPresent()) {
            throw new IOException("the disk has failed");
        }
    }

    private boolean isDone(SimFileSystem files) throws IOException {
        boolean isDone = operator.results.stream().noneMatch(it -> it.outcome().matches("failed|skipped"));
        requireNoFault(files, false);
        operator.warnings.forEach(operator::acceptAdviceOf);
        return isDone;
    }

    private void recoverCatalog(long nodeId, SweptCluster cluster, SimFileSystem files) throws IOException {
        cluster.host(nodeId).stop();
        HostFiles stopped = new HostFiles.InDirectory(Layouts.dataOf(files));
        List<Long> stillListed = stopped.catalog().position().configuration().members().stream()
                .map(Member::nodeId)
                .filter(lost::contains)
                .toList();
        Optional<Remedy> remedy =
                operator.run(files, () -> new CatalogRecover(operator, stopped, stillListed).run(cluster.endpoints()));
        if (remedy.isPresent()) {
            // It has met a damaged block, and advises to start the host and to repeat. The next round does both.
            assertTrue(nodeId == 1 && !damage.isNone(), () -> "an intact log was called damaged");
            assertEquals(new Remedy.SaveAndRestore(stopped.data(), true), remedy.get());
            return;
        }
        cluster.start(nodeId, stopped.data());
        cluster.settle();
    }

    private void followAdviceForGroups(SweptCluster cluster, Path folder, SimFileSystem files) throws IOException {
        for (Operator.Result failed : List.copyOf(operator.results)) {
            Remedy remedy = failed.remedy().orElse(null);
            if (remedy instanceof Remedy.RestoreGroup other) {
                new GroupRestore(null, other.hosts(), /* replace= */ true)
                        .run(BackupFiles.verify(other.file(), operator), cluster.endpoints(), operator);
            } else if (remedy instanceof Remedy.SaveStoppedGroup stopped) {
                cluster.host(stopped.nodeId()).stop();
                new GroupSave(Optional.of(stopped.groupId()), /* allowStale= */ true, operator)
                        .fromDirectory(Layouts.dataOf(files), folder.resolve("stopped"));
                assertTrue(start(cluster, files));
                restore(folder.resolve("stopped"), cluster);
            }
        }
    }

    private boolean restoreSeparateFiles(SweptCluster cluster, Path folder, SimFileSystem files) throws IOException {
        for (String name : SEPARATE_FILE
                .matcher(String.join("\n", operator.warnings))
                .results()
                .map(it -> it.group(1))
                .distinct()
                .toList()) {
            if (Files.exists(folder.resolve(name))) {
                restore(folder.resolve(name), cluster);
            }
        }
        return isDone(files);
    }

    private void restore(Path backup, SweptCluster cluster) throws IOException {
        try {
            new GroupRestore(null, List.of(1L), /* replace= */ true)
                    .run(BackupFiles.verify(backup, operator), cluster.endpoints(), operator);
        } catch (HostCallException e) {
            operator.onWarning(e.getMessage());
            operator.onResult(new Operator.Result(0, "failed", List.of(), ""));
        }
    }

    private void evacuate(SimFileSystem files) throws IOException {
        Path backup = Layouts.homeOf(files).resolve("salvaged");
        if (Files.notExists(backup)) {
            new GroupSave(Optional.empty(), /* allowStale= */ true, operator)
                    .fromDirectory(Layouts.dataOf(files), BackupFiles.partOf(backup));
            BackupFiles.verify(BackupFiles.partOf(backup), operator);
            Directories.rename(BackupFiles.partOf(backup), backup);
        }
        others.clear();
        if (Files.notExists(servedOf(files).resolve(Layout.IDENTITY))) {
            SweptCluster.format(servedOf(files), 1, 1, LogStoreKind.LEVELDB);
        }
        SweptCluster cluster = startAll(files);
        for (int round = 0; round < ROUNDS_MAX; round++) {
            operator.results.clear();
            restore(backup, cluster);
            if (restoreSeparateFiles(cluster, backup, files)) {
                return;
            }
        }
        throw new AssertionError("a dead end: " + operator.warnings);
    }

    private Path servedOf(SimFileSystem files) {
        return isEvacuated ? Layouts.homeOf(files).resolve("new") : Layouts.dataOf(files);
    }

    private SweptCluster startAll(SimFileSystem files) {
        SweptCluster cluster = history.startOthers(others, files);
        cluster.start(1, servedOf(files));
        cluster.settle();
        return cluster;
    }

    @Override
    public void check(SimFileSystem files) {
        if (isGivenUp) {
            return;
        }
        SweptCluster cluster = startAll(files);
        history.groups().written().forEach((groupId, written) -> {
            // A replica that was never repaired cannot know of a wrong bit that its database does not report.
            boolean isUnchanged = !isEvacuated
                    && Optional.ofNullable(cluster.host(1).host.status(groupId).placement())
                            .filter(it -> !it.founders().isEmpty())
                            .isPresent();
            Optional<String> served = cluster.valuesOf(groupId);
            if (!(damage.concernsDatabase() && isUnchanged && served.isPresent())) {
                operator.checkKept(served.orElse(""), SweptCluster.seriesOf(groupId), written, damage);
            }
        });
        cluster.stop();
    }
}
