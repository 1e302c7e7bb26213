package dev.seaworthy.cli.zoo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.depth.Depth;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.PatchedRunner;
import dev.seaworthy.zoo.ZooCorpus;
import dev.seaworthy.zoo.ZooFolder;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooPatchException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Every bug of the zoo has a recorded scenario that fails with it as expected, and passes without it. Those that show
 * within a few seeds are also searched for. By default, only a sample is replayed.
 */
@Tag("e2e")
class ZooTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));
    private static final ZooCorpus CORPUS = ZooCorpus.of(HOME);
    private static final long SEEDS_MAX = 200;
    private static final int OF_CHANGES_MAX = 20;
    private static final List<String> QUICK = List.of(
            "vote-not-persisted",
            "quorum-is-half",
            "ack-before-sync",
            "sessions-lost-on-restart",
            "leader-counts-undurable-entries",
            "append-not-synced",
            "deposed-leader-not-told",
            "unanswered-entries-sent-with-every-heartbeat",
            "lost-chunk-never-resent",
            "forwarded-write-not-deduplicated");

    /** One for each property of the hosts. */
    private static final List<String> QUICK_IN_GROUPS = List.of(
            "quiet-follower-misses-lost-leader",
            "replica-id-reused",
            "removed-replica-created-again",
            "snapshots-of-removed-replica-kept",
            "halted-group-stops-host",
            "shared-commit-not-synced",
            "flood-takes-all-memory",
            "snapshots-not-throttled",
            "catalog-batch-repeated",
            "lost-commits-ignored",
            "leader-never-quiet");

    @TestFactory
    Stream<DynamicTest> everyBugShowsInItsRecordedScenario() throws Exception {
        List<ZooPatch> patches = ZooFolder.patches(HOME.resolve(ZooFolder.PATCHES));
        for (ZooPatch patch : patches) {
            // The command would search for minutes instead.
            assertTrue(Files.exists(CORPUS.fileOf(patch)), "run ./seaworthy zoo --record --only " + patch.name());
        }

        List<ZooPatch> chosen = Depth.IS_FULL ? patches : sample(patches);
        String names = chosen.stream().map(ZooPatch::name).collect(Collectors.joining(","));
        Shell.Outcome replay = Depth.IS_FULL ? Shell.run("zoo", "--json") : Shell.run("zoo", "--json", "--only", names);

        assertEquals(chosen.size(), replay.json().path("bugs").size(), replay.err());
        return replay.json()
                .get("bugs")
                .valueStream()
                .map(bug -> dynamicTest(
                        bug.get("name").asText(),
                        () -> assertTrue(
                                bug.get("replayed").asBoolean()
                                        && bug.get("found").asBoolean(),
                                bug::toString)));
    }

    /** For each property the bug with the shortest recording, and the bugs of the classes that have changed last. */
    private static List<ZooPatch> sample(List<ZooPatch> patches) throws Exception {
        Map<String, ZooPatch> byProperty = new TreeMap<>();
        Comparator<ZooPatch> byLength =
                Comparator.comparingLong(patch -> CORPUS.fileOf(patch).toFile().length());
        for (ZooPatch patch : patches) {
            byProperty.merge(
                    CORPUS.read(patch).orElseThrow().expect().property(), patch, BinaryOperator.minBy(byLength));
        }
        Stream<ZooPatch> ofChanges = changedFiles().stream()
                .flatMap(file -> patches.stream()
                        .filter(patch -> patch.replacements().stream()
                                .anyMatch(it -> file.endsWith("/" + it.className() + ".java"))))
                .distinct()
                .limit(OF_CHANGES_MAX);
        return Stream.concat(byProperty.values().stream(), ofChanges).distinct().toList();
    }

    /** The files of the last commits, the newest first; none without Git or its history. */
    private static List<String> changedFiles() throws InterruptedException {
        ProcessBuilder log = new ProcessBuilder("git", "log", "-10", "--min-parents=1", "--name-only", "--format=")
                .directory(HOME.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try {
            Process git = log.start();
            List<String> files = git.inputReader(StandardCharsets.UTF_8).readAllLines();
            git.waitFor();
            return files;
        } catch (IOException noGit) {
            return List.of();
        }
    }

    @Tag("release")
    @Test
    void quickBugsAreFoundInTheFirstSeeds() {
        String names = String.join(",", QUICK) + "," + String.join(",", QUICK_IN_GROUPS);

        Shell.run("zoo", "--only", names, "--seeds", Long.toString(SEEDS_MAX)).expect(0);
    }

    @Test
    void theScenarioOfIdleLeasesFailsWithoutTheIdleEntry() throws IOException, ZooPatchException {
        Scenario scenario = ScenarioJson.read(
                CORPUS.folder().resolveSibling("scenarios/leaders-change-faster-than-a-lease-ends.json"));
        ZooPatch patch = ZooPatch.read(HOME.resolve("testing/zoo/patches/108-no-entry-while-leases-idle.patch"));
        Optional<Violation> found = new PatchedRunner(PatchedBuild.of(patch, HOME)).run(scenario, null);
        assertTrue(found.isPresent() && found.get().isAs(scenario.expect()), found::toString);
    }
}
