package dev.seaworthy.cli.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.sim.PlantedSimulator;
import dev.seaworthy.sim.campaign.Simulator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the manifests, as a shell expands them in each pod. */
@Timeout(120)
@Tag("e2e")
@EnabledOnOs(value = OS.LINUX, disabledReason = "runs the commands of a Linux container")
class KubernetesJobTest {
    private static final Path MANIFESTS =
            Path.of(System.getProperty("seaworthy.home"), "deploy", "kubernetes", "campaign.yaml");
    private static final Simulator PLANTED = new PlantedSimulator();

    @TempDir
    private Path volume;

    @Test
    void mergeWaitsForAllShardsAndEqualsASingleMachineRun() throws Exception {
        Semaphore looks = new Semaphore(0);
        CommandContext watched = Shell.surroundings(PLANTED, () -> {
            looks.release();
            return 0;
        });
        String[] merge = arguments("sim merge", 0);
        CompletableFuture<Shell.Outcome> result = CompletableFuture.supplyAsync(() -> Shell.run(watched, merge));
        // It reads the clock when it starts, and before each look.
        looks.acquire(3);
        for (int index = 0; index < 3; index++) {
            Shell.run(PLANTED, arguments("sim --seeds", index)).expect(0);
        }

        String hash = Shell.run(PLANTED, "sim", "--seeds", "11..1000", "--json")
                .json()
                .get("hash")
                .asText();
        assertTrue(result.get().expect(0).out().contains(hash), result.get().out());
    }

    @Test
    void mergeNamesTheMissingShardsAfterItsTimeout() throws Exception {
        Shell.run(PLANTED, arguments("sim --seeds", 1)).expect(0);
        AtomicLong clock = new AtomicLong();
        CommandContext hasty = Shell.surroundings(PLANTED, () -> clock.getAndAdd(TimeUnit.MINUTES.toNanos(40)));

        String out = Shell.run(hasty, arguments("sim merge", 0)).expect(3).out();

        assertTrue(out.contains("shard 3 of seeds 11..1000 in 3 shards is missing"), out);
        assertEquals(TimeUnit.MINUTES.toNanos(3 * 40), clock.get());
    }

    @Test
    void filesOfAnotherCampaignOnTheVolumeAreNotTakenAsResults() throws Exception {
        Shell.run(PLANTED, "sim", "--seeds", "11..20", "--shard", "1/1", "--out", volume.toString())
                .expect(0);

        String err = Shell.run(PLANTED, arguments("sim merge", 0)).expect(2).err();

        assertTrue(err.contains("not of seeds 11..1000"), err);
    }

    @Test
    void onlyAViolationFailsAJobPermanentlyAndAJvmCrashDoesNot() throws Exception {
        int shard = Shell.run(PLANTED, arguments("sim --seeds", 0, "1..4", "1")).code();
        int result = Shell.run(PLANTED, arguments("sim merge", 0, "1..4", "1")).code();

        List<List<String>> rules = Pattern.compile("onExitCodes: .*\\[(.*)]")
                .matcher(Files.readString(MANIFESTS))
                .results()
                .map(rule -> List.of(rule.group(1).split(", ", -1)))
                .toList();
        assertTrue(rules.get(0).contains("" + shard) && rules.get(1).contains("" + result), rules::toString);
        assertTrue(rules.stream().noneMatch(codes -> codes.contains("1")), rules::toString);
    }

    private String[] arguments(String start, int index) throws IOException {
        return arguments(start, index, "11..1000", "3");
    }

    private String[] arguments(String start, int index, String seeds, String shards) throws IOException {
        Matcher command = Pattern.compile("exec /opt/seaworthy/seaworthy (" + start + ".*)")
                .matcher(Files.readString(MANIFESTS));
        assertTrue(command.find(), start);
        ProcessBuilder shell = new ProcessBuilder("sh", "-uc", "printf '%s\\n' " + command.group(1));
        shell.environment()
                .putAll(Map.of("SEEDS", seeds, "SHARDS", shards, "PATIENCE", "1h", "JOB_COMPLETION_INDEX", "" + index));
        return shell.start()
                .inputReader(StandardCharsets.UTF_8)
                .lines()
                .map(word -> word.equals("/campaign") ? volume.toString() : word)
                .toArray(String[]::new);
    }
}
