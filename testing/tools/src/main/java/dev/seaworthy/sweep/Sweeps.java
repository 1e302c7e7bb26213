package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.EndlessRunException;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.campaign.RunWatchdog;
import dev.seaworthy.sim.campaign.ScenarioVerdict;
import dev.seaworthy.sim.campaign.Simulator;
import dev.seaworthy.sim.campaign.Totals;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.storage.platform.OperatingSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.slf4j.MDC;

/**
 * Runs all sweeps for a seed: several setups without an interruption, and one with faults at a sample of the calls. It
 * implements only interfaces of the JDK, so that a copy in a class loader with other production code can be called.
 * Thread safe.
 */
@SuppressWarnings("overloads") // the two andThen are never called
public final class Sweeps implements LongConsumer, BiFunction<String, Consumer<Throwable>, ScenarioVerdict> {
    /** What a class loader with other production code must define, beside the simulator. */
    public static final List<String> PACKAGES =
            List.of("dev.seaworthy.service.", "dev.seaworthy.node.", "dev.seaworthy.sweep.");

    /** The sweeps' share is counted in seeds, not in time, so that a result depends only on its range of seeds. */
    private static final int SCENARIOS_PER_SEED = 50;

    /** In the log's diagnostic context while a step runs. The command hides the warnings that its faults cause. */
    public static final String LOG_KEY = "seaworthy.sweep";

    private static final int SETUPS_PER_SEED = 25;

    /** Begins the names under which {@link Totals#cases} counts the steps of each sweep. */
    private static final String CASE = "sweep ";

    /** False on Windows, where production's code cannot sync directories, as the simulated file system requires. */
    public static boolean areSupported() {
        return OperatingSystem.CURRENT.syncsDirectories();
    }

    /** The sample that follows the scenario of this seed, if any does. */
    public static Optional<SweepStep> after(long scenarioSeed) {
        return areSupported() && scenarioSeed > 0 && scenarioSeed % SCENARIOS_PER_SEED == 0
                ? Optional.of(SweepStep.all(scenarioSeed / SCENARIOS_PER_SEED))
                : Optional.empty();
    }

    /** What the sweeps add to each seed of a campaign: nothing if it has chosen its scenarios, or real disks. */
    public static LongFunction<Optional<CampaignResult>> shareOf(Simulator simulator, Portfolio portfolio) {
        boolean isDefault = simulator instanceof RaftSimulator && portfolio.equals(Portfolio.DEFAULT);
        return seed -> after(seed).filter(step -> isDefault).flatMap(Sweeps::watched);
    }

    /** How many steps of each sweep have passed. */
    public static SortedMap<String, Long> stepsIn(Totals totals) {
        SortedMap<String, Long> steps = new TreeMap<>();
        totals.cases()
                .subMap(CASE, CASE + Character.MAX_VALUE)
                .forEach((name, count) -> steps.put(name.substring(CASE.length()), count));
        return steps;
    }

    /** Runs a step, or a sample up to its first failure. */
    public static RunResult run(SweepStep step) {
        return resultOf(step, new Sweeps().apply(step.toString(), failure -> {}));
    }

    /** The verdict of a step as the result of a run. Its hash covers only the number of steps of each sweep. */
    public static RunResult resultOf(SweepStep step, ScenarioVerdict verdict) {
        SortedMap<String, Long> cases = new TreeMap<>();
        verdict.faults().forEach((sweep, steps) -> cases.put(CASE + sweep, steps));
        String hash = new Digest()
                .add(cases.toString().getBytes(StandardCharsets.UTF_8))
                .hex();
        Optional<Violation> violation = Optional.ofNullable(verdict.violated()).map(it -> new Violation(it, 0));
        return new RunResult(step.seed(), hash, 0, 0, 0, 0, 0, 0, new TreeMap<>(), violation, new TreeMap<>(), cases);
    }

    /** A failure that was seen from outside a step, such as a timeout. */
    public static Violation violationOf(SweepStep step, Throwable failure) {
        return new Violation(new SweepError(step, "no verdict", failure).violated(), 0);
    }

    private static Optional<CampaignResult> watched(SweepStep step) {
        RunResult result;
        try {
            result = RunWatchdog.DEFAULT.run(() -> run(step));
        } catch (EndlessRunException endless) {
            result = resultOf(
                    step, new ScenarioVerdict(violationOf(step, endless).violated(), 0, new TreeMap<>()));
        } catch (InterruptedException abandoned) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        return Optional.of(CampaignResult.ofChecks(result));
    }

    /** Runs the sample of a seed, and throws if a step fails, or if the sample has missed all calls of a sweep. */
    @Override
    public void accept(long seed) {
        SortedMap<String, Long> steps = new TreeMap<>();
        runSample(seed, steps);
        for (Sweep sweep : Sweep.values()) {
            assertTrue(steps.get(SweepStep.word(sweep)) > 1 || sweep == Sweep.MEMBER_REPAIR, "no fault has struck");
        }
        runUndisturbed(seed, steps);
    }

    /**
     * Runs a {@link SweepStep}. In place of faults, the verdict counts the steps of each sweep that have passed.
     *
     * @param onFailure receives the failure with its stack traces
     */
    @Override
    public ScenarioVerdict apply(String text, Consumer<Throwable> onFailure) {
        SweepStep step = SweepStep.parse(text).orElseThrow();
        SortedMap<String, Long> steps = new TreeMap<>();
        MDC.put(LOG_KEY, text);
        try {
            if (step.sweep().equals(SweepStep.ALL)) {
                runSample(step.seed(), steps);
                runUndisturbed(step.seed(), steps);
            } else {
                runOne(step, steps);
            }
            return new ScenarioVerdict(null, 0, steps);
        } catch (SweepError failure) {
            onFailure.accept(failure);
            return new ScenarioVerdict(failure.violated(), 0, steps);
        } finally {
            MDC.remove(LOG_KEY);
        }
    }

    private static void runSample(long seed, SortedMap<String, Long> steps) {
        for (Sweep sweep : Sweep.values()) {
            int stride = switch (sweep) {
                case HOST_REPAIR, GROUP_RESTORE -> 100;
                // Most of their calls are those of MEMBER_REPAIR.
                case TABLE_REPAIR, JOINT_REPAIR -> 200;
                case HOST_MIGRATION -> 150;
                default -> 60;
            };
            steps.put(SweepStep.word(sweep), 1L + sweep.run(seed, stride));
        }
    }

    private static void runUndisturbed(long seed, SortedMap<String, Long> steps) {
        runOne(new SweepStep(SweepStep.MISTAKES, seed, null, 0), steps);
        for (int i = 0; i < SETUPS_PER_SEED; i++) {
            runOne(Sweep.MEMBER_REPAIR.step(seed * SETUPS_PER_SEED + i, null, 0), steps);
            runOne(Sweep.HOST_REPAIR.step(seed * SETUPS_PER_SEED + i, null, 0), steps);
            runOne(
                    (i % 5 == 0 ? Sweep.JOINT_REPAIR : Sweep.TABLE_REPAIR).step(seed * SETUPS_PER_SEED + i, null, 0),
                    steps);
        }
    }

    private static void runOne(SweepStep step, SortedMap<String, Long> steps) {
        if (step.sweep().equals(SweepStep.MISTAKES)) {
            try {
                Mistakes.makeAll(new Random(Digest.mix(step.seed())));
            } catch (IOException | RuntimeException | AssertionError | VirtualMachineError e) {
                throw new SweepError(step, "commands that must be refused", e);
            }
        } else {
            Sweep sweep = Sweep.valueOf(SweepStep.constant(step.sweep()));
            sweep.attempt(step.seed(), sweep.setUp(step.seed()), step.fault(), step.call());
        }
        steps.merge(step.sweep(), 1L, Long::sum);
    }
}
