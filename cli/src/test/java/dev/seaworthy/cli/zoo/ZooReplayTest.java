package dev.seaworthy.cli.zoo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.zoo.Reproducer;
import dev.seaworthy.zoo.ZooCorpus;
import dev.seaworthy.zoo.ZooFolder;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooReplay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaying and recording, in a checkout that has the engine's sources and one patch. */
@Tag("e2e")
@Tag("release")
class ZooReplayTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));
    private static final String BUG = "vote-not-persisted";

    @TempDir
    private Path checkout;

    @Test
    void recordedBugIsReplayedUnlessASearchIsRequested() throws IOException {
        copy(BUG);

        String out = zoo().expect(0).out();
        JsonNode searched = zoo("--seeds", "50", "--json").expect(0).json().at("/bugs/0");

        assertTrue(out.contains(BUG + "  violates PersistBeforeSend") && out.contains("1 of 1 bug replayed."), out);
        assertFalse(searched.get("replayed").asBoolean());
        assertTrue(searched.get("seeds").asLong() > 0, searched::toString);
    }

    @Test
    void bugWithoutAScenarioIsSearchedForAndNothingIsWritten() throws IOException {
        Path file = copy(BUG);
        Files.delete(file);

        assertTrue(zoo().expect(0).out().contains("1 of 1 bug found."));
        assertFalse(Files.exists(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {BUG, "leader-never-quiet"})
    @DefaultCases(1)
    void staleRecordingFailsUntilItIsRecordedAgain(String bug) throws IOException {
        Path file = copy(bug);
        Files.writeString(file, Files.readString(file).replaceFirst("\"culprit\": ?\"", "$0other "));

        String out = zoo().expect(1).out();
        assertTrue(out.contains("; expected ") && out.contains("zoo --record --only " + bug), out);

        zoo("--record").expect(0);
        assertTrue(zoo().expect(0).out().contains("1 of 1 bug replayed."));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the sweeps need syncs of directories")
    void bugThatOnlyASweepFindsIsRecordedAndReplayed() throws IOException {
        Path file = copy("migrated-log-not-verified");
        Files.createSymbolicLink(checkout.resolve("storage"), HOME.resolve("storage"));
        Files.writeString(file, "migration\n");
        assertTrue(zoo().expect(2).err().contains("expected a step of a sweep"));
        Files.delete(file);

        zoo("--from", "150", "--seeds", "1", "--no-sweeps").expect(1);
        JsonNode found = zoo("--record", "--from", "150", "--seeds", "200", "--json")
                .expect(0)
                .json()
                .at("/bugs/0");

        assertEquals(found.get("step").asText(), Files.readAllLines(file).get(0));
        assertTrue(zoo().expect(0).out().contains("1 of 1 bug replayed."));
    }

    @Test
    void recordingRunsPastTheCauseOfTheExpectedHarm() throws IOException {
        Path file = copy("read-without-quorum");
        Files.writeString(file, Files.readString(file).replace("\"culprit\": \"", "\"culprit\": \"other "));

        assertTrue(zoo("--record", "--from", "350", "--seeds", "60")
                .expect(0)
                .out()
                .contains("1 of 1 bug found."));
    }

    @Test
    void recordingDoesNotAcceptAnotherProperty() throws IOException {
        Path file = copy(BUG);
        String ofAnotherOracle = Files.readString(file).replace("PersistBeforeSend", "Quota");
        Files.writeString(file, ofAnotherOracle);

        zoo("--record", "--seeds", "3").expect(1);

        assertEquals(ofAnotherOracle, Files.readString(file));
    }

    @Test
    void scenarioThatPassesWithThePatchIsReported() throws IOException {
        copy(BUG);
        PatchFiles.write(
                checkout.resolve(ZooFolder.PATCHES),
                "001-" + BUG + ".patch",
                "Quorum",
                "voters / 2 + 1",
                "1 + voters / 2");

        JsonNode bug = zoo("--json").expect(1).json().at("/bugs/0");

        assertFalse(bug.get("found").asBoolean());
        assertTrue(bug.get("problem").asText().startsWith("passes with the patch"), bug::toString);
    }

    @Test
    void scenarioThatAlsoFailsWithoutThePatchReproducesNothing() {
        Violation violation = new Violation("Liveness", "stuck", 0);
        Reproducer reproducer = Reproducer.of(ScenarioGenerator.generate(1, 0).expecting(violation.signature()));

        assertTrue(new ZooReplay(patch(BUG), reproducer, violation, null, 0).isReproduced());
        assertFalse(new ZooReplay(patch(BUG), reproducer, violation, violation, 0).isReproduced());
    }

    @ParameterizedTest
    @ValueSource(strings = {BUG, "leader-never-quiet"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
    void malformedRecordingIsBadInput(String bug) throws IOException {
        Path file = Files.writeString(copy(bug), "{}");

        String error = zoo().expect(2).err();

        assertTrue(error.contains(file.toString()) && error.contains("--record"), error);
    }

    /** Copies a patch and its reproducer into the checkout, and returns the file of the reproducer. */
    private Path copy(String bug) throws IOException {
        ZooPatch patch = patch(bug);
        Files.createSymbolicLink(checkout.resolve("engine"), HOME.resolve("engine"));
        Files.createDirectories(checkout.resolve(ZooFolder.PATCHES));
        Files.createDirectories(ZooCorpus.of(checkout).folder());
        Files.copy(patch.file(), checkout.resolve(HOME.relativize(patch.file())));
        Path recorded = ZooCorpus.of(HOME).fileOf(patch);
        return Files.copy(recorded, checkout.resolve(HOME.relativize(recorded)));
    }

    private static ZooPatch patch(String bug) {
        return ZooOption.select(HOME.resolve(ZooFolder.PATCHES), List.of(bug)).get(0);
    }

    private Shell.Outcome zoo(String... options) {
        CommandContext context =
                new CommandContext(RaftSimulator::new, () -> 0, () -> 0, 1, Optional.of(checkout), false, false);
        return Shell.run(
                context, Stream.concat(Stream.of("zoo"), Stream.of(options)).toArray(String[]::new));
    }
}
