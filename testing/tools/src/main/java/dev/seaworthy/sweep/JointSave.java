package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.repair.Salvage;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * The part of {@link JointRepair} for hosts. Host 1 has a damaged file, and is saved together with the intact host 2.
 *
 * @param shared the groups of which host 2 has a replica
 */
record JointSave(Map<Long, Integer> written, List<Long> shared, Damage damage, ObedientOperator operator)
        implements Trial {
    static Trial.Setup setUp(Random random) throws IOException {
        SimFileSystem files = Layouts.newMachine();
        Map<Long, Integer> written = HostHistory.write(
                        List.of(Layouts.dataOf(files), secondOf(files)), /* isDurable= */ false, random)
                .written();
        Damage damage = new Damage(Layouts.dataOf(files), 1, random);
        try (Salvage second = Salvage.ofStopped(secondOf(files))) {
            List<Long> shared = second.groupIds();
            return new Trial.Setup(
                    "2 hosts, " + damage,
                    files.synced(),
                    it -> new JointSave(written, shared, damage, new ObedientOperator()));
        }
    }

    private static Path secondOf(SimFileSystem files) {
        return Layouts.homeOf(files).resolve("second");
    }

    private static Path backupOf(SimFileSystem files) {
        return Layouts.homeOf(files).resolve("salvaged");
    }

    @Override
    public void run(SimFileSystem files) throws IOException {
        Path backup = backupOf(files);
        // A failed attempt may have left it, with a name that is not durable.
        Directories.delete(backup);
        new GroupSave(Optional.empty(), /* allowStale= */ true, operator)
                .fromDirectories(Layouts.dataOf(files), List.of(secondOf(files)), BackupFiles.partOf(backup));
        BackupFiles.verify(BackupFiles.partOf(backup), operator);
        Directories.rename(BackupFiles.partOf(backup), backup);
    }

    @Override
    public void check(SimFileSystem files) throws IOException {
        List<Long> reportedMissing =
                BackupFiles.verify(backupOf(files), new Operator() {}).lost();
        for (long groupId : written.keySet()) {
            MemoryLedger saved = new MemoryLedger();
            Path file = backupOf(files).resolve("group-" + groupId);
            if (Files.exists(file)) {
                new BackupLoader(ApplicationLimits.DEFAULT, 0, /* acceptsDamagedDatabase= */ false)
                        .inMemory(new ByteArrayInputStream(Files.readAllBytes(file)), saved);
            }
            String values = new String(saved.query(null), ISO_8859_1);
            char series = SweptCluster.seriesOf(groupId);
            if (shared.contains(groupId)) {
                assertEquals(Values.upTo(series, written.get(groupId)), values);
            }
            if (reportedMissing.contains(groupId)) {
                assertEquals(0, damage.intactCount(series), "intact values of a group that is reported missing");
            } else {
                operator.checkKept(values, series, written.get(groupId), damage);
            }
        }
    }
}
