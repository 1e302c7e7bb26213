package dev.seaworthy.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.model.Models;
import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.GroupSimulation;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.SimulationResult;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs simulation tests as a build would, and checks their reports and files. */
@Tag("slow")
class SimulationTestTest {
    /** Whether the simulated counter is broken. */
    private static boolean broken;

    @TempDir
    private Path folder;

    private final List<String> reported = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();
    private final Map<String, String> parameters = new TreeMap<>();
    private final List<Throwable> causes = new ArrayList<>();
    private final List<String> entries = new ArrayList<>();

    /** Run only by the tests below. Fails while {@link #broken} is set. */
    static class Simulated {
        @SimulationTest(seeds = 9, chunk = 3, shrinkTries = 100)
        void aCounter(Trial trial) {
            trial.run(Simulation.of(() -> new Adder(broken))
                    .workload(turn -> turn.chance(50) ? Adder.add(1 + turn.below(9)) : Adder.read())
                    .closing(Adder.read())
                    .model(Models.counter())
                    .withoutScratchChecks()
                    .clients(2, 40));
        }
    }

    /** The same in many groups. */
    static class Sharded {
        @SimulationTest(seeds = 1, shrinkTries = 20)
        void counters(Trial trial) {
            trial.run(GroupSimulation.of(() -> new Adder(broken))
                    .workload(turn -> turn.chance(50) ? Adder.add(1 + turn.below(9)) : Adder.read())
                    .closing(Adder.read())
                    .model(Models.counter())
                    .groupsAtMost(2));
        }
    }

    /** Sends a command that the counter cannot read. */
    static class Throwing {
        @SimulationTest(seeds = 1, shrinkTries = 5)
        void aCounter(Trial trial) {
            trial.run(Simulation.of(() -> new Adder(false)).workload(turn -> Call.command("add", new byte[] {'x'})));
        }
    }

    /** Has no queries. */
    static class WriteOnly {
        @SimulationTest(seeds = 2, chunk = 1)
        void aCounter(Trial trial) {
            trial.run(Simulation.of(() -> new Adder(false))
                    .workload(turn -> Adder.add(1))
                    .withoutScratchChecks());
        }
    }

    /** Has a mistake in its code, and one for the argument 0. */
    static class Typed {
        static final List<String> WARNINGS = new ArrayList<>();

        interface Shares {
            default int divide(int parts) {
                return 100 / parts + Math.min(0, Runtime.getRuntime().availableProcessors());
            }
        }

        @SimulationTest(seeds = 2, chunk = 1)
        void shares(Trial trial) {
            trial.run(ServiceSimulation.of(Service.of(Shares.class, tx -> new Shares() {}))
                    .calls((shares, turn) -> shares.divide(2))
                    .inOneGroup()
                    .onWarning(WARNINGS::add));
        }
    }

    /** Its rules reject every command, while its query succeeds. */
    static class Rejected {
        interface Closed {
            default void enter(String door) {
                throw new RejectedException("closed");
            }

            @Query
            default int guests(String door) {
                return 0;
            }
        }

        static ServiceSimulation<Closed> simulation() {
            return ServiceSimulation.of(Service.of(Closed.class, tx -> new Closed() {}))
                    .calls((closed, turn) -> closed.enter("east"))
                    .calls((closed, turn) -> closed.guests("east"));
        }

        @SimulationTest(seeds = 2, chunk = 1)
        void closed(Trial trial) {
            trial.run(simulation().inOneGroup().withoutScratchChecks());
        }
    }

    /** Run only by the tests below. Lacks the required parameter. */
    static class Misused {
        @SimulationTest
        void withoutATrial() {
            throw new IllegalStateException("never called");
        }
    }

    /** Run only by the tests below. Does not use its trial. */
    static class Idle {
        @SimulationTest(seeds = 1)
        void withoutARun(Trial unused) {}
    }

    @BeforeEach
    @AfterEach
    void mend() {
        broken = false;
    }

    @Test
    void simulationWithoutASuccessfulCommandFailsAfterItsLastSeed() throws IOException {
        execute(Rejected.class);
        assertEquals(List.of("SUCCESSFUL seeds 1 to 1", "FAILED seeds 2 to 2"), reported);
        assertTrue(messages.getLast().startsWith("no command has succeeded"), messages::toString);

        Function<ServiceSimulation<?>, SimulationResult> run =
                it -> it.inOneGroup().seeds(1, 1).withoutScratchChecks().run();
        assertThrows(AssertionError.class, () -> run.apply(Rejected.simulation()));
        assertTrue(run.apply(Rejected.simulation().acceptingNoSuccess()).isClean());

        Function<ServiceSimulation<Rejected.Closed>, SimulationResult> inShards =
                it -> it.inShards(2).onHosts().seeds(1, 1).run();
        assertTrue(inShards.apply(Rejected.simulation().acceptingNoSuccess()).isClean());
        String failure = assertThrows(AssertionError.class, () -> inShards.apply(Rejected.simulation()))
                .getMessage();
        assertTrue(failure.startsWith("no command has succeeded"), failure);
    }

    @Test
    void allChunksPassOnCorrectCodeAndNothingIsSaved() throws IOException {
        execute(Simulated.class);
        assertEquals(
                List.of("SUCCESSFUL seeds 1 to 3", "SUCCESSFUL seeds 4 to 6", "SUCCESSFUL seeds 7 to 9"), reported);
        assertEquals(List.of(), kept());
    }

    @Test
    void failureNamesItsSeedAndIsSavedAndTheRestIsSkipped() throws IOException {
        broken = true;
        execute(Simulated.class);
        assertEquals(List.of("FAILED seeds 1 to 3", "ABORTED seeds 4 to 6", "ABORTED seeds 7 to 9"), reported);
        assertEquals(List.of("Simulated.aCounter-1.html", "Simulated.aCounter-1.json"), kept());
        Scenario scenario = ScenarioJson.read(folder.resolve(kept().get(1)));
        assertEquals("AsSpecified", scenario.expect().property());
        String message = messages.get(0);
        assertTrue(message.startsWith("seed 1 violates AsSpecified: c"), message);
        assertTrue(message.contains("AsSpecified was violated"), message);
        assertTrue(
                message.contains("The scenario is saved in " + folder.resolve("Simulated.aCounter-1.json")), message);
    }

    @Test
    void failureOfManyGroupsIsSavedAndPassesAfterTheFix() throws IOException {
        broken = true;
        execute(Sharded.class);
        assertEquals(List.of("Sharded.counters-1.html", "Sharded.counters-1.json"), kept());

        broken = false;
        reported.clear();
        execute(Sharded.class);
        assertEquals(List.of("SUCCESSFUL saved Sharded.counters-1.json", "SUCCESSFUL seeds 1 to 1"), reported);
    }

    @Test
    void savedScenariosAreReplayedFirst() throws IOException {
        broken = true;
        execute(Simulated.class);
        reported.clear();
        execute(Simulated.class);
        assertEquals(
                List.of(
                        "FAILED saved Simulated.aCounter-1.json",
                        "ABORTED seeds 1 to 3",
                        "ABORTED seeds 4 to 6",
                        "ABORTED seeds 7 to 9"),
                reported);
        assertTrue(messages.get(messages.size() - 4).contains("-1.json still fails"), messages::toString);
    }

    @Test
    void savedScenarioPassesOnceTheBugIsFixed() throws IOException {
        broken = true;
        execute(Simulated.class);
        mend();
        reported.clear();
        execute(Simulated.class);
        assertEquals(4, reported.size());
        assertEquals("SUCCESSFUL saved Simulated.aCounter-1.json", reported.get(0));
        assertTrue(reported.stream().allMatch(line -> line.startsWith("SUCCESSFUL")), reported::toString);
    }

    @Test
    void theScenariosOfOtherTestsAreLeftAlone() throws IOException {
        Files.writeString(folder.resolve("Simulated.aCounterOfSheep-1.json"), "no scenario");
        execute(Simulated.class);
        assertEquals(3, reported.size());
    }

    @Test
    void callbacksThatNoSeedReachedAreReportedOnce() {
        execute(WriteOnly.class);
        assertEquals(1, entries.size());
        assertTrue(entries.get(0).contains("query") && !entries.get(0).contains("apply"), entries::toString);
    }

    @Test
    void moreSeedsCanBeRequestedExternally() {
        execute(Simulated.class, "2");
        assertEquals(List.of("SUCCESSFUL seeds 1 to 2"), reported);
    }

    @Test
    void exceptionOfTheStateMachineIsTheCauseForTheSeedAndForItsScenario() {
        execute(Throwing.class);
        execute(Throwing.class);

        assertEquals(2, causes.size());
        causes.forEach(it -> assertTrue(Arrays.toString(it.getStackTrace()).contains("Adder.apply")));
        assertTrue(messages.get(0).endsWith("-Dseaworthy.from=1 -Dseaworthy.seeds=1."), messages.get(0));
    }

    @Test
    void firstSeedCanBeChosenOrDrawn() {
        for (String from : List.of("70", "random", "random", "new")) {
            parameters.put(TrialProvider.FROM, from);
            execute(Idle.class);
        }

        assertEquals("FAILED seeds 70 to 70", reported.get(0));
        assertNotEquals(reported.get(1), reported.get(2));
        assertEquals("seaworthy.from is 'new', expected a whole number or 'random'", messages.get(3));
    }

    @Test
    void warningsAboutAServiceAreGivenOnceForAllChunks() {
        Typed.WARNINGS.clear();
        execute(Typed.class);
        assertEquals(List.of("SUCCESSFUL seeds 1 to 1", "SUCCESSFUL seeds 2 to 2"), reported);
        assertLinesMatch(List.of(".*calls Runtime.availableProcessors.*", ".*divide\\(0\\) threw.*"), Typed.WARNINGS);
    }

    @Test
    void aMethodWithoutATrialIsRefused() {
        execute(Misused.class);
        assertTrue(messages.get(0).contains("needs one parameter, of type Trial"), messages::toString);
    }

    @Test
    void aMethodThatDoesNotRunItsTrialFails() {
        execute(Idle.class);
        assertEquals(List.of("FAILED seeds 1 to 1"), reported);
        assertTrue(messages.get(0).contains("has tested nothing"), messages::toString);
    }

    private void execute(Class<?> tests, String... seeds) {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests))
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                // The build sets the number of seeds.
                .enableImplicitConfigurationParameters(false)
                .configurationParameter(TrialProvider.SCENARIOS, folder.toString());
        if (seeds.length > 0) {
            request.configurationParameter(TrialProvider.SEEDS, seeds[0]);
        }
        LauncherDiscoveryRequest built =
                request.configurationParameters(parameters).build();
        LauncherFactory.create().execute(built, new Notes());
    }

    private final class Notes implements TestExecutionListener {
        @Override
        public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
            entries.addAll(entry.getKeyValuePairs().values());
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            result.getThrowable().ifPresent(failure -> messages.add(String.valueOf(failure.getMessage())));
            result.getThrowable().map(Throwable::getCause).ifPresent(causes::add);
            if (test.isTest()) {
                reported.add(result.getStatus() + " " + test.getDisplayName());
            }
        }
    }

    private List<String> kept() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
