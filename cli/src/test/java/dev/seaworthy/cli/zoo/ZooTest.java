package dev.seaworthy.cli.zoo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.seaworthy.cli.Shell;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Every bug of the zoo has a recorded scenario that fails with it as expected, and passes without it. Those that show
 * within a few seeds are also searched for.
 */
@Tag("e2e")
class ZooTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));
    private static final ZooCorpus CORPUS = ZooCorpus.of(HOME);
    private static final long SEEDS_MAX = 200;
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
    Stream<DynamicTest> everyBugShowsInItsRecordedScenario() throws IOException, ZooPatchException {
        List<ZooPatch> patches = ZooFolder.patches(HOME.resolve(ZooFolder.PATCHES));
        for (ZooPatch patch : patches) {
            // The command would search for minutes instead.
            assertTrue(Files.exists(CORPUS.fileOf(patch)), "run ./seaworthy zoo --record --only " + patch.name());
        }

        Shell.Outcome replay = Shell.run("zoo", "--json");

        assertEquals(patches.size(), replay.json().path("bugs").size(), replay.err());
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
