package dev.seaworthy.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.ClusterInitializer;
import dev.seaworthy.cli.node.RecoverCommand;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.storage.repair.Salvage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sample of the sweeps' cases on real files, with real LevelDB and the commands that the messages name. */
@Tag("slow")
class RealRepairTest {
    private final ObedientOperator operator = new ObedientOperator();

    @TempDir
    private Path home;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("seaworthy.sweep.real", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void adviceForAMemberKeepsWhatIsIntact(long seed) throws IOException {
        Random random = new Random(Digest.mix(seed));
        Path data = home.resolve("data");
        SweptMember.build(data, /* isDurable= */ true, random);
        int steps = SweptMember.stepsIn(data, true);
        Damage damage = new Damage(data, 1 + random.nextInt(2), random);
        Remedy remedy = adviceFor(data);
        if (remedy instanceof Remedy.UseOtherCopy) {
            assertEquals(0, damage.intactCount(SweptMember.KEYS) + damage.intactCount(SweptMember.COMMANDS));
            return;
        }

        operator.acceptAdviceOf(Remedy.Accept.DAMAGE.text());
        String machine = "--state-machine=" + DiskLedger.Opener.class.getName();
        if (remedy instanceof Remedy.RecoverMember) {
            follow(remedy, machine, "--confirm=" + RecoverCommand.CONFIRMATION);
        } else {
            follow(remedy, machine);
            Shell.run(
                            "snapshot",
                            "restore",
                            home + "/salvaged",
                            "--dir=" + home + "/new",
                            "--peers=1=localhost:1",
                            "--clients=1=localhost:2")
                    .expect(0);
            data = ClusterInitializer.nodeFolder(home.resolve("new"), 1).resolve("data");
        }

        try (SweptMember member = new SweptMember(data, true)) {
            operator.checkKept(member.valuesOf(SweptMember.KEYS), SweptMember.KEYS, steps, damage);
            operator.checkKept(member.valuesOf(SweptMember.COMMANDS), SweptMember.COMMANDS, steps, damage);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @DefaultCases({1, 2, 3})
    void backupOfADamagedHostHasWhatIsIntact(long seed) throws IOException {
        Random random = new Random(Digest.mix(seed));
        Path data = home.resolve("data");
        Map<Long, Integer> written =
                HostHistory.write(List.of(data), /* isDurable= */ false, random).written();
        Damage damage = new Damage(data, 1 + random.nextInt(2), random);
        adviceFor(data);

        follow(new Remedy.SaveAndRestore(data, true));

        for (long groupId : written.keySet()) {
            MemoryLedger saved = new MemoryLedger();
            Path file = home.resolve("salvaged/group-" + groupId);
            if (Files.exists(file)) {
                new BackupLoader(ApplicationLimits.DEFAULT, 0, false)
                        .inMemory(new ByteArrayInputStream(Files.readAllBytes(file)), saved);
            }
            operator.checkKept(
                    new String(saved.query(null), ISO_8859_1),
                    SweptCluster.seriesOf(groupId),
                    written.get(groupId),
                    damage);
        }
    }

    private static Remedy adviceFor(Path data) {
        String printed = Shell.run("storage", "verify", data.toString()).out();
        try (Salvage salvage = Salvage.ofStopped(data)) {
            assertEquals(
                    printed.startsWith("DAMAGED") || printed.startsWith("AMNESIA"),
                    printed.contains(salvage.remedy().text()),
                    printed);
            return salvage.remedy();
        }
    }

    private void follow(Remedy remedy, String... more) {
        List<String> command = new ArrayList<>(remedy.commands().get(0));
        command.replaceAll(it -> it.equals("salvaged") ? home + "/salvaged" : it);
        command.addAll(List.of(more));
        Shell.Outcome outcome = Shell.run(command.toArray(String[]::new));
        if (operator.acceptAdviceOf(outcome.err().strip())) {
            command.add(Remedy.Accept.DAMAGED_DATABASE.option);
            outcome = Shell.run(command.toArray(String[]::new));
        }
        outcome.expect(0).err().lines().filter(it -> it.startsWith("warning")).forEach(operator::onWarning);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the simulated file system has its paths")
    void realLevelDbReadsTheFilesOfTheSimulatedOne(long seed) throws IOException {
        Path simulated = Layouts.dataOf(Layouts.newMachine());
        SweptMember.build(simulated, /* isDurable= */ false, new Random(Digest.mix(seed)));
        Files.createDirectory(home.resolve("snapshots"));
        for (Path file : Layouts.filesIn(simulated)) {
            Path real = home.resolve(simulated.relativize(file).toString());
            Files.createDirectories(real.getParent());
            Files.write(real, Files.readAllBytes(file));
        }

        assertEquals(SweptMember.stepsIn(simulated, false), SweptMember.stepsIn(home, false));
    }
}
