package dev.seaworthy.junit;

import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.junit.typed.ShardedSimulation;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sim.shrink.UnrepeatableException;
import dev.seaworthy.sim.testing.Failure;
import dev.seaworthy.sim.testing.GroupSimulation;
import dev.seaworthy.sim.testing.InspectingWorkload;
import dev.seaworthy.sim.testing.SeededSimulation;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.SimulationResult;
import dev.seaworthy.sim.testing.SimulationRunner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** One call of a {@link SimulationTest}: a range of its seeds, or a stored scenario. Not thread-safe. */
public final class Trial {
    private final Sequence sequence;
    private final Path saved;
    private final long fromSeed;
    private final long toSeed;
    private Consumer<SeededSimulation> action = this::runAny;
    private int runs;

    private Trial(Sequence sequence, Path saved, long fromSeed, long toSeed) {
        this.sequence = sequence;
        this.saved = saved;
        this.fromSeed = fromSeed;
        this.toSeed = toSeed;
    }

    /** The state shared by all calls of one test. */
    static final class Sequence {
        private final ScenarioFolder folder;
        private final long shrinkTries;
        private final long lastSeed;
        private final long breakAt;
        private final String method;

        /** By the number of the simulation within the test. */
        private final Map<Integer, List<String>> untestedMethods = new TreeMap<>();

        private final Map<Integer, List<String>> unreached = new TreeMap<>();
        private final Map<Integer, List<String>> withoutSuccess = new TreeMap<>();

        /** Every range of seeds finds the same mistakes in the code of a service. */
        private final Set<String> warnings = new TreeSet<>();

        private boolean failed;

        /** Null until a range of seeds has passed. */
        private List<String> callbacksNeverRun;

        /** @param method the class and the name of the test, as {@link TestMethodSource} takes them */
        Sequence(ScenarioFolder folder, long shrinkTries, long lastSeed, long breakAt, String method) {
            this.breakAt = breakAt;
            this.method = method;
            this.lastSeed = lastSeed;
            this.folder = folder;
            this.shrinkTries = shrinkTries;
        }
    }

    static Trial ofSaved(Sequence sequence, Path file) {
        return new Trial(sequence, file, 0, 0);
    }

    static Trial ofSeeds(Sequence sequence, long from, long to) {
        return new Trial(sequence, null, from, to);
    }

    /** One that runs nothing. */
    static Trial passingTo(Consumer<SeededSimulation> receiver) {
        Trial trial = new Trial(null, null, 0, 0);
        trial.action = receiver;
        return trial;
    }

    /** The name in the test report. */
    String name() {
        return saved == null ? "seeds " + fromSeed + " to " + toSeed : "saved " + saved.getFileName();
    }

    /** The methods that no seed has reached; empty unless this is the last trial of a test that has passed. */
    List<String> callbacksNeverRun() {
        boolean isLast = saved == null && toSeed == sequence.lastSeed;
        return isLast && !sequence.failed && sequence.callbacksNeverRun != null
                ? sequence.callbacksNeverRun
                : List.of();
    }

    boolean hasRun() {
        return runs > 0;
    }

    /**
     * Runs the simulation with this trial's seeds or scenario, ignoring any seeds set on the simulation.
     *
     * @throws AssertionFailedError if a property is broken; the message contains the seed, the property, the story and
     *     the file, and the cause is what the state machine has thrown
     * @throws TestAbortedException if an earlier trial of the test has failed
     */
    public void run(Simulation simulation) {
        action.accept(simulation);
    }

    /** The same for many groups. */
    public void run(GroupSimulation simulation) {
        action.accept(simulation);
    }

    /**
     * The same for a typed service. After the last seed, it warns of the methods that have never succeeded.
     *
     * @throws AssertionError if no command has succeeded in any seed, or the simulation is
     *     {@linkplain ServiceSimulation#strict strict} and has a warning
     */
    public void run(ServiceSimulation<?> simulation) {
        run(simulation.inOneGroup());
        warnOfUntested(simulation.untestedMethods());
    }

    /**
     * The same for a service in shards.
     *
     * @throws AssertionFailedError also if no seed has reached a {@linkplain ShardedSimulation#sometimes situation}
     */
    public void run(ShardedSimulation<?> simulation) {
        run(simulation.onHosts());
        warnOfUntested(simulation.untestedMethods());
        List<String> unreached = inAllSeeds(sequence == null ? null : sequence.unreached, simulation.unreached());
        if (!unreached.isEmpty()) {
            throw new AssertionFailedError(
                    "no seed has reached " + unreached + ": add calls that lead there, or seeds");
        }
    }

    private void requireSuccess(boolean isLacking) {
        List<String> lacking = isLacking ? List.of(InspectingWorkload.NO_SUCCESS) : List.of();
        if (!inAllSeeds(sequence.withoutSuccess, lacking).isEmpty()) {
            throw new AssertionFailedError(InspectingWorkload.NO_SUCCESS);
        }
    }

    private void warnOfUntested(List<String> methods) {
        List<String> untested = inAllSeeds(sequence == null ? null : sequence.untestedMethods, methods);
        if (!untested.isEmpty()) {
            System.getLogger(ServiceSimulation.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            sequence.method + " has not tested " + untested + ": no call of them has succeeded");
        }
    }

    /** After the last range of seeds, returns what all ranges have lacked; before, nothing. */
    private List<String> inAllSeeds(Map<Integer, List<String>> earlier, List<String> lacking) {
        if (sequence == null || saved != null) {
            return List.of();
        }
        List<String> always = earlier.computeIfAbsent(runs, _ -> new ArrayList<>(lacking));
        always.retainAll(lacking);
        return toSeed == sequence.lastSeed ? always : List.of();
    }

    private void runAny(SeededSimulation simulation) {
        runs++;
        if (saved != null) {
            replay(simulation);
            return;
        }
        if (sequence.failed) {
            throw new TestAbortedException("an earlier trial of this test failed; fix that failure first");
        }
        SimulationRunner runner = runnerOf(simulation.seeds(fromSeed, toSeed)).warningOnce(sequence.warnings);
        SimulationResult result = toSeed == sequence.lastSeed ? runner.runLastSeeds() : runner.runSeeds();
        if (result.isClean()) {
            if (sequence.callbacksNeverRun == null) {
                sequence.callbacksNeverRun = new ArrayList<>(result.callbacksNeverRun());
            }
            sequence.callbacksNeverRun.retainAll(result.callbacksNeverRun());
            requireSuccess(runner.lacksSuccess());
            return;
        }
        sequence.failed = true;
        Failure first = result.failures().get(0);
        Failure small = sequence.shrinkTries == 0 ? first : simulation.shrink(first, sequence.shrinkTries);
        Path file = sequence.folder.save(small);
        Path page = sequence.folder.report(file, simulation.report(small, "run the test of " + file.getFileName()));
        throw errorOf(
                small + "\nThe scenario is saved in " + file
                        + " and will be replayed first in future runs. Report: " + page + ". " + result.violations()
                        + " of "
                        + result.totals().seeds()
                        + (result.totals().seeds() == 1 ? " seed" : " seeds")
                        + " failed.\nTo repeat the run before shrinking, set -D" + TrialProvider.FROM + "="
                        + first.seed() + " -D" + TrialProvider.SEEDS + "=1.",
                small);
    }

    private SimulationRunner runnerOf(SeededSimulation simulation) {
        return SimulationRunner.of(simulation).createdBy(TestMethodSource.class, sequence.method + "#" + runs);
    }

    private void replay(SeededSimulation simulation) {
        Scenario scenario = ScenarioJson.read(saved);
        Optional<Failure> failure = runnerOf(simulation).replaySaved(saved, scenario, sequence.breakAt);
        if (failure.isEmpty()) {
            return;
        }
        sequence.failed = true;
        boolean same = scenario.expect() == null || failure.get().violation().isAs(scenario.expect());
        throw errorOf(
                "the scenario in " + saved
                        + (same
                                ? " still fails"
                                : " fails, but not with the failure for which it was saved: " + scenario.expect()
                                        + ". Unless the code has changed since, "
                                        + UnrepeatableException.CAUSES)
                        + ".\n" + failure.get(),
                failure.get());
    }

    private static AssertionFailedError errorOf(String message, Failure failure) {
        return new AssertionFailedError(ConsoleText.of(message), failure.cause().orElse(null));
    }
}
