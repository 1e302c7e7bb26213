package dev.seaworthy.cli.zoo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.campaign.RunWatchdog;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.campaign.ScenarioRunner;
import dev.seaworthy.sim.campaign.ScenarioVerdict;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.PatchedClassLoader;
import dev.seaworthy.zoo.PatchedRunner;
import dev.seaworthy.zoo.ZooFolder;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooResult;
import dev.seaworthy.zoo.ZooSearch;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Tag("release")
class ZooSearchTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));
    private static final Runs SPOILS_THREE = (scenario, trace) ->
            scenario.seed() <= 3 ? Optional.of(new Violation("Flaky", "always", 1)) : Optional.empty();

    @TempDir
    private Path zoo;

    @Test
    void seedThatAlsoFailsOnUnpatchedCodeProvesNothing() throws Exception {
        String thrown = "if (voters > 0) { throw new IllegalStateException(\"planted\"); } return 1";
        Path file = PatchFiles.write(zoo, "001-throws.patch", "Quorum", "return voters / 2 + 1", thrown);
        PatchedBuild build = PatchedBuild.of(ZooPatch.read(file), HOME);
        ZooResult found =
                new ZooSearch(ZooSearchTest::scenario, SPOILS_THREE, 10).hunt(build.patch(), new PatchedRunner(build));
        assertTrue(found.isFound());
        assertEquals(4, found.seed());
        assertEquals(3, found.spoiltSeeds());
        ZooResult notFound =
                new ZooSearch(ZooSearchTest::scenario, SPOILS_THREE, 3).hunt(build.patch(), new PatchedRunner(build));
        assertFalse(notFound.isFound());
        assertEquals(3, notFound.seeds());
    }

    @Test
    void aNewSimulatorOverrulesAReusedOne() throws Exception {
        ZooPatch patch =
                ZooOption.select(HOME.resolve(ZooFolder.PATCHES), List.of("1")).get(0);
        Runs clean = (scenario, trace) -> Optional.empty();
        ZooSearch hunt = new ZooSearch(ZooSearchTest::scenario, clean, 5);

        assertFalse(hunt.hunt(patch, SPOILS_THREE, clean).isFound());
        assertTrue(hunt.hunt(patch, clean, SPOILS_THREE).isFound());
    }

    @Test
    void aRunThatNeverEndsShowsTheBug() throws Exception {
        String endless = "while (voters > 0) { java.util.concurrent.locks.LockSupport.park(); } return 1";
        Path file = PatchFiles.write(zoo, "001-loops.patch", "Quorum", "return voters / 2 + 1", endless);
        PatchedBuild build = PatchedBuild.of(ZooPatch.read(file), HOME);
        ZooResult found = new ZooSearch(
                        ZooSearchTest::scenario,
                        (scenario, trace) -> Optional.empty(),
                        1,
                        new RunWatchdog(1_000_000_000))
                .hunt(build.patch(), new PatchedRunner(build));
        assertTrue(found.isFound());
        assertEquals(CrashViolation.PROPERTY, found.violation().property());
    }

    @Test
    void theLoaderHasAnEngineAndASimulatorOfItsOwnWithAssertionsOn() throws Exception {
        PatchedClassLoader loader = new PatchedClassLoader(new TreeMap<>());
        Class<?> core = loader.loadClass(RaftCore.class.getName());
        assertNotSame(RaftCore.class, core);
        assertSame(loader, core.getClassLoader());
        assertTrue(core.desiredAssertionStatus());
        assertNotSame(RaftSimulator.class, loader.loadClass(RaftSimulator.class.getName()));
        assertSame(ScenarioRunner.class, loader.loadClass(ScenarioRunner.class.getName()));
        assertSame(ScenarioVerdict.class, loader.loadClass(ScenarioVerdict.class.getName()));
        assertSame(loader, loader.runner().getClass().getClassLoader());
        assertTrue(loader.runner().run(ScenarioJson.write(scenario(1)), null).isClean());
    }

    private static Scenario scenario(long seed) {
        return new RaftSimulator().scenario(seed, 0);
    }
}
